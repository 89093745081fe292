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
 * {@code @PreDestroy} methods and {@code SmartLifecycle.stop()} can make calls.
 * <h2>Connections</h2>
 * <p>
 * A client replaces a connection after about 940 million calls, before RSocket runs out
 * of stream ids. It also does so at the maximum age that the server sets, so that
 * certificates are verified again and load balancers can choose a new target. No call
 * fails or waits.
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
 * disconnects, or while no server is connected.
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
 */
@NullMarked
package io.rpcnet.client;

import org.jspecify.annotations.NullMarked;
