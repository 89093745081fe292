/**
 * Typed clients. Start with {@link io.rpcnet.client.RpcClient}.
 * <h2>Startup and shutdown</h2>
 * <p>
 * An application normally joins its cluster after all beans are created. A call from a
 * constructor or {@code @PostConstruct} method makes it join earlier, and other nodes
 * then see it as {@code STARTING}. The time that it needs to contact its seeds does not
 * count toward {@code rpcnet.client.wait-for-worker}.
 * <p>
 * The first connection to a member, or to a server that is addressed by name, can take
 * longer than that property's default, for example while both JVMs warm up. Unless a
 * shorter time is set, a call therefore waits for that connection until its deadline, or
 * until the member has been unresponsive for 20 seconds. Likewise, it waits up to 30
 * seconds for the first lookup of a name or in a service registry.
 * <p>
 * Connections close after the beans that use a client are destroyed, so
 * {@code @PreDestroy} methods and {@code SmartLifecycle.stop()} can make calls. After the
 * application context has closed, calls fail with UNAVAILABLE. Repeated failures are
 * delayed by up to a second, so that Reactor's {@code retry()} does not become a busy
 * loop.
 * <p>
 * An application leaves the cluster at the beginning of its shutdown, and then receives
 * no membership updates. If a node that it calls is replaced during that time, it asks a
 * member or a seed for the new node, and briefly reopens its gossip port to receive the
 * reply.
 * <h2>Connections</h2>
 * <p>
 * A client replaces a connection after about 940 million calls, before RSocket runs out
 * of stream ids. It also does so at the maximum age that the server sets, so that
 * certificates are verified again and load balancers can choose a new target. No call
 * fails or waits.
 * <p>
 * In the call header of a request, a typed client sends the deadline and the request id.
 * It adds the caller's span if tracing is enabled, and the required node tags if a
 * director must select a worker by its tags.
 * <p>
 * A blocking method without interceptors decodes a response larger than 32 KB on the
 * calling thread. Otherwise, a response larger than 1 MB is decoded on one of the
 * {@code rpcnet-call} threads instead of the event loop. That thread then also runs the
 * caller's Reactor operators. Stream items are decoded on the event loop, whatever their
 * size.
 * <h2>HTTP clients that use RPC</h2>
 * <p>
 * If the {@code protocol} of a contract is {@code rpc}, startup reports the options of
 * its HTTP client that do not apply to RPC calls. A lazily initialized client is checked
 * when it is created, and an error then prevents its creation.
 * <h2>DNS addresses</h2>
 * <p>
 * A {@code dns:host:port} address stands for all IPv4 and IPv6 addresses of the name, and
 * can be mixed with plain addresses. If several entries have the same IP address and
 * port, the first entry applies. {@code rpcnet.client.directors},
 * {@code rpcnet.node.attach-to} and {@code rpcnet.cluster.seeds} reject the prefix,
 * because they always use all addresses of a name.
 * <p>
 * The client reads the hosts file, or queries the name servers in
 * {@code /etc/resolv.conf} with its search domains, and bypasses the JVM's DNS cache. It
 * resolves the name every 10 seconds, and up to once a second when a server drains or
 * disconnects, or while no server is connected. If a name server reports that the name
 * does not exist (NXDOMAIN), the next one is asked only on a system without that file,
 * such as Windows.
 * <ul>
 * <li>If an address is removed, in-flight calls complete, and new calls go to other
 * servers. The address stays in use until one of the listed servers is connected.</li>
 * <li>If a lookup fails or returns no address, the client keeps the last addresses and
 * logs a warning. The application still starts, and calls that find no server report the
 * cause.</li>
 * <li>If the last server drains or disconnects, a DNS cache may not list its successor
 * yet. For 30 seconds, calls therefore wait until their timeout, unless
 * {@code wait-for-worker} is below its default.</li>
 * </ul>
 * <h2>Service registries</h2>
 * <p>
 * With {@code rpcnet.client.discovery=spring-cloud}, each contract needs either fixed
 * {@code addresses} or a service id. Instances on different hosts count as separate
 * nodes, even if they have the same instance id. A draining node notifies its callers
 * directly, so they do not have to wait for the registry.
 * <h2 id="load-balancing">Load balancing</h2>
 * <p>
 * A node that is not ready gets a call only if no readier node is connected and
 * responsive. A ready node that fails the call or is at capacity is still preferred. For
 * a second after such a node was connected, calls wait for nodes whose first connection
 * is still being opened.
 * <p>
 * In the default {@code strict} readiness mode, that applies only to the node's own
 * calls, such as those of an {@code ApplicationRunner}. Other calls wait for a ready
 * node, or fail over to another region.
 * <p>
 * If an unexecuted call would fail after all of its retries, it goes on to at most three
 * nodes of the same region that have not been ready yet.
 * <p>
 * The {@code p2c} strategy draws two nodes at random, which keeps callers from all
 * choosing the same node. The probability of a node depends on its weight and its recent
 * responses:
 * <ul>
 * <li>A node that takes more than twice the average of all nodes is drawn less often, and
 * at ten times the average almost never. Calls are compared with calls to the same
 * method. The latency of a stream is the time to its first item.</li>
 * <li>Latency is averaged over about the last 10 responses, or up to 100 if they arrive
 * within 500 ms. Differences of less than a millisecond are ignored.</li>
 * <li>Cancelled calls, and errors such as {@code NOT_FOUND} that are no failure of the
 * node, count only if they took longer than a normal response, so that fast errors do not
 * attract calls.</li>
 * <li>If all nodes are new, slow start does not change their shares.</li>
 * </ul>
 * <p>
 * Calls shift back to the preferred zone as they left it, over ten seconds. While they
 * are away, 1 in 50 calls stays. If the zone is slow because it is overloaded, only some
 * calls shift. At ten calls per second, detecting a difference can take minutes. High
 * latency alone does not move the affinity keys of a node.
 * <p>
 * Affinity keys are assigned by rendezvous hashing, which distributes them in proportion
 * to the weights of the nodes. With {@code prefer-zone}, each zone has a separate node
 * for a key, and weights apply within the zone. Another node receives the call if the
 * caller has more than ten in-flight calls to the key's node, and more than twice as many
 * as to the average node.
 * <p>
 * A client treats an IPv4 and an IPv6 address as one node if both connections present the
 * same certificate names and the same random id, which a server generates when it starts
 * listening.
 * <p>
 * A client of directors treats each IP address of their names as a node. It resolves the
 * names every 30 seconds, and whenever it connects. If connections share a director while
 * another director has none, the client opens connections until one reaches another
 * director that has at least as many attached workers. That connection replaces an old
 * one, which closes after its last call. The client stops after 20 attempts in about
 * three minutes, and starts again when the directors change.
 * <p>
 * While a restarted director lacks its attached workers, a client retries its calls on
 * another director, after the first director's {@code wait-for-worker}.
 * <h2 id="retries">Retries</h2>
 * <p>
 * All attempts share the deadline of the call. The time to the first item of a stream
 * starts at the subscription, even if no item has been requested. Retries follow these
 * rules:
 * <ul>
 * <li>Three kinds of rejection are retried beyond the maximum number of attempts: the
 * node does not have the method, the node is out of memory for large payloads, or another
 * region has no worker.</li>
 * <li>A retry goes to another node if there is one, and otherwise to the same node. It
 * never goes back to a node that rejected the call because it is draining or lacks the
 * method. A node that lacks a method is avoided for that method until its connection
 * closes.</li>
 * <li>A node is at capacity if it has reached a limit, its handler queue is full, or it
 * cannot meet the deadline. If a handler's own thread pool rejects a task, the call
 * counts as executed.</li>
 * <li>Until a node accepts a stream parameter, the client sends only the first item and
 * keeps it for the next attempt, so it subscribes to the caller's stream only once.</li>
 * <li>If a one-way method has returned, and its attempts end for lack of capacity or of a
 * node, they start anew after a delay that doubles from 20 ms to one second.</li>
 * <li>If no node takes the call within {@code wait-for-worker}, the call fails. If a
 * director finds no worker within its own {@code wait-for-worker}, the call fails with
 * UNAVAILABLE, unless the director fails over to another region, or the client is
 * connected to a director with more attached workers.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.client;

import org.jspecify.annotations.NullMarked;
