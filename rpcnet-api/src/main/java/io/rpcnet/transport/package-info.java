/**
 * The RPC listener. Start with {@link io.rpcnet.transport.RpcServer}.
 * <p>
 * The rsocket-java library provides connection setup, keepalive, streams, fire-and-forget
 * requests and fragmented requests. RpcNet's own code handles request-response calls
 * whose request fits in one frame.
 * <p>
 * If a Kubernetes Service is named {@code rpcnet-server}, Kubernetes sets the
 * {@code RPCNET_SERVER_PORT} variable to a URL. RpcNet ignores such a URL, so it does not
 * override {@code rpcnet.server.port}.
 * <h2 id="connections">Connections</h2>
 * <p>
 * A client replaces a connection after about 940 million calls, before RSocket runs out
 * of stream ids. It also does so when the server asks for it at the connection's maximum
 * age, so that certificates are verified again and load balancers can choose a new
 * target. New calls use the new connection, and the old connection closes after its last
 * call, so no call fails or waits.
 * <p>
 * A client sends a KEEPALIVE frame if a call is waiting and nothing arrives for half a
 * second. After another second without data, the node is unresponsive until it sends data
 * again, and the client logs both changes at INFO. A slow handler or a slow upload does
 * not make a node unresponsive. If all nodes are unresponsive, the client keeps sending
 * calls to them.
 * <p>
 * A node that keeps receiving and has nothing to send confirms the data four times a
 * second. A client can therefore tell a slow link from a frozen node during an upload.
 * With a server that sends no such receipts, an upload delays the detection by up to five
 * seconds. Any data of a call counts as a sign of life for the keepalive.
 * <h2 id="large-payloads">Large payloads</h2>
 * <p>
 * Payloads over 128 KB are sent in fragments of that size. Smaller payloads overtake
 * them, so a small call waits only for data that is already in transit. The sender adapts
 * the amount of data in transit to the speed of the receiver, which it measures with
 * KEEPALIVE frames between the fragments. A receiver that does not respond to these
 * frames gets a slower transfer. Likewise, the producer of a stream pauses while 32 KB or
 * more are in transit and the receiver has not caught up.
 * <h2 id="limits">Limits</h2>
 * <p>
 * Each connection has these limits:
 * <ul>
 * <li>A peer that ignores the rejection of a payload is disconnected after another 64 MB
 * of it, or the maximum payload size if that is more. For REQUEST_FNF, the limit is 2
 * GB.</li>
 * <li>A frame that is incomplete, too long or of an unknown type closes the connection,
 * as does invalid TLS data. A warning is logged at most every ten seconds. Up to 1,000
 * unexpected frames per minute, such as a second SETUP, are ignored, as RSocket
 * requires.</li>
 * <li>If a client does not read its responses, its streams pause. When the unsent data
 * exceeds the maximum payload size plus the maximum frame size, the server stops reading
 * from the connection.</li>
 * <li>The server disconnects a client that sends nothing for longer than the maximum
 * lifetime in its SETUP frame. Typed clients set that time to
 * {@code rpcnet.client.keepalive-max-lifetime}.</li>
 * </ul>
 * <p>
 * The guide has a table of the memory that payloads may take. Its unit, a share, is a
 * sixteenth of the heap after the first 40 MB, or of half of a heap under 80 MB. The
 * limits are low because a payload exists twice while it is passed on. Requests and
 * responses that arrive in fragments each have three thresholds:
 * <ul>
 * <li>Above 3 shares, their senders are paused for up to 4 seconds at a time. Smaller
 * calls on the same connections continue.</li>
 * <li>Above 4 shares, only one partly received payload may continue. Any other is
 * rejected when its next fragment arrives.</li>
 * <li>Above 5 shares, all partly received payloads are rejected.</li>
 * </ul>
 * <p>
 * For responses, requests count only with their excess over 3 shares, and at most with 2.
 * The request of a stream counts until its first item, or for 10 seconds.
 * <p>
 * A call to a method whose recent responses are over 128 KB is rejected if large requests
 * and unsent responses leave less of 8 shares than its connection has not sent, or less
 * than one. That is checked on arrival, and again before a handler starts. The responses
 * that it then reserves may take two thirds of what the unsent ones leave. Responses of 4
 * KB to 128 KB count while their client does not keep up, and fail only behind another
 * megabyte of them.
 * <p>
 * When memory is low, payloads that have made no progress for one minute are also
 * rejected. A rejected request has not been executed, so typed clients retry it on
 * another node or, if there is none, on the same node until the deadline.
 * <h2 id="decoded-requests">Decoded requests</h2>
 * <p>
 * Before a node decodes arguments or an item of over 4 KB from CBOR, JSON or protobuf, it
 * estimates how much heap the values will take, from the payload and the declared types.
 * All these values together may take 3/8 of the heap. Those that need less than 1/256 of
 * the heap may take another 1/16, so that large requests cannot keep them out. Arguments
 * count until their call has ended and its handler has returned. An item counts until the
 * handler has requested another one. The excess fails with {@code RESOURCE_EXHAUSTED}:
 * <ul>
 * <li>If other requests take the memory, the failure is retryable. Typed clients retry
 * rejected arguments as described above.</li>
 * <li>If the payload can never fit, the failure is not retryable, and the HTTP status is
 * 413. That includes a payload whose decoding would briefly take over 3/4 of the heap: a
 * long string in CBOR takes three times its size, or five times if it is not ASCII. In
 * JSON, it takes five or eight times its size, and in protobuf three or nine times. A
 * long list of numbers in protobuf takes three times its decoded size.</li>
 * </ul>
 * <p>
 * Requests of 4 KB to 128 KB count by their size while they wait for a thread, and raw
 * bytes until their handler has returned. These may take another quarter of the heap.
 * <p>
 * The estimate follows the size of references in the JVM, which is larger with ZGC and
 * from a heap of 32 GB. To count what field initializers allocate, the node creates a few
 * instances of each class with a default constructor. The estimate omits what other
 * constructors and custom deserializers add, and the items that a handler collects or
 * prefetches. Lite messages of protobuf and custom formats are not counted.
 * <h2 id="node-protocol">Protocol between nodes</h2>
 * <p>
 * The guide specifies the wire protocol for other RSocket implementations. RpcNet's own
 * nodes also use these entries in the SETUP metadata:
 * <ul>
 * <li>{@code message/x.rpcnet.member.v0}: Empty. Marks the client as a cluster member
 * that reports its own call statistics.</li>
 * <li>{@code message/x.rpcnet.node-id.v0}: The client's node id, in at most 128 bytes of
 * UTF-8. Sent by members that cannot be queried for call statistics, only so that the
 * server counts their calls.</li>
 * <li>{@code message/x.rpcnet.directors.v0}: Empty. Asks a director to list all
 * directors, so that the client can spread its connections. The director sends a
 * METADATA_PUSH frame immediately and after each change. Its {@code
 * message/x.rpcnet.attached.v0} entry contains lines with the sender's id, the number of
 * directors, and each director's id. A {@code message/x.rpcnet.attached-workers.v0} entry
 * contains the number of attached workers as text, if there are any.</li>
 * <li>{@code message/x.rpcnet.instance.v0}: Empty. Requests a METADATA_PUSH frame with an
 * entry of this type before the server's first response. The entry begins with a random
 * 16-byte id, which is constant until the server stops listening. Typed clients use it to
 * recognize a dual-stack server.</li>
 * <li>{@code message/x.rpcnet.intended-member.v0}: The id of the member that the client
 * wants to reach, in UTF-8. Any other node rejects the SETUP, except a member behind the
 * same load balancer (same RPC address, different gossip address).</li>
 * </ul>
 * <p>
 * In the metadata of a request:
 * <ul>
 * <li>{@code message/x.rpcnet.caller.v0}: The names in the original caller's certificate,
 * one per line, which a director sends if that caller has no token. The first name
 * identifies the caller, and each further name is prefixed with its kind, such as {@code
 * DNS:}. The server uses this entry only in anonymous calls from a trusted director.</li>
 * </ul>
 * <p>
 * In the call header, by type:
 * <ul>
 * <li>7: Empty. Marks a call from a director in another region. If the receiving director
 * has no worker for the call, it rejects the call immediately with the error type {@code
 * rpcnet/no_worker} instead of trying a third region.</li>
 * <li>9: Empty. Marks type 1 as a general timeout, which limits a one-way call only until
 * its handler starts, and only if its caller waits for that. A director forwards neither
 * item.</li>
 * </ul>
 * <p>
 * In the JSON data of an error, only when {@code false}:
 * <ul>
 * <li>{@code declared}: {@code false} for a business error that the method does not
 * declare. A calling handler passes the error on only if its own method declares it.</li>
 * <li>{@code forwarded}: {@code false} if a director found no worker for the request in
 * time. Typed clients then retry the call only on a director with more attached
 * workers.</li>
 * </ul>
 * <p>
 * A voucher consists of {@code application/x-www-form-urlencoded} fields in UTF-8, and is
 * at most 65,536 bytes long. Unknown fields are ignored. A director never forwards a
 * voucher that it receives.
 * <ul>
 * <li>{@code name}: The caller's name, which may be empty.</li>
 * <li>{@code authority}: Repeatable. A Spring Security authority, which also counts as a
 * permission.</li>
 * <li>{@code permission}: Repeatable. A permission that is not a Spring Security
 * authority.</li>
 * <li>{@code issuer}, {@code audience}: The claims of a JWT, which the worker compares
 * with its properties. {@code audience} is repeatable.</li>
 * <li>{@code status}, {@code reason}: Sent instead of the other fields if the director
 * rejected the token. Calls that require authentication fail with this status and
 * message.</li>
 * <li>{@code undecided}: {@code true}, together with {@code status}, if the director has
 * an issuer. All other calls then also fail, except health checks.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.transport;

import org.jspecify.annotations.NullMarked;
