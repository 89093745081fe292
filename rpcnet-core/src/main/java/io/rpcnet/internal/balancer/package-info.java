/**
 * Connects to nodes, and chooses one for each call. Open {@link NodeConnections} first,
 * then {@link LoadBalancingSelector}.
 * <p>
 * A node that is not ready gets a call only if no readier node is connected and
 * responsive. A ready node that fails the call or is at capacity is still preferred. For
 * a second after such a node was connected, calls wait for nodes whose first connection
 * is still being opened.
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
 * A client of directors treats each IP address of their names as a node: see
 * {@link DirectorNodes}. If connections share a director while another director has none,
 * the client opens connections until one reaches another director that has at least as
 * many attached workers. That connection replaces an old one, which closes after its last
 * call. The client stops after 20 attempts in about three minutes, and starts again when
 * the directors change.
 * <p>
 * While a restarted director lacks its attached workers, a client retries its calls on
 * another director, after the first director's {@code wait-for-worker}. It sends one-way
 * calls only to the directors with the most attached workers, and a new connection waits
 * up to two seconds for such a director.
 */
@NullMarked
package io.rpcnet.internal.balancer;

import org.jspecify.annotations.NullMarked;
