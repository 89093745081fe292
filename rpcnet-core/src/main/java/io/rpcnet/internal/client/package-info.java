/**
 * Sends a call, and retries it where that is safe. Open {@link ClientInvoker} first, then
 * {@link AttemptSender}.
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
 * <li>A node cannot reject a one-way call, so before the first one the client asks the
 * nodes for their methods through {@code rpcnet.Catalog}. Nodes that do not provide this
 * list are still called.</li>
 * <li>If no node takes the call within {@code wait-for-worker}, the call fails. If a
 * director finds no worker within its own {@code wait-for-worker}, the call fails with
 * UNAVAILABLE, unless the director fails over to another region, or the client is
 * connected to a director with more attached workers.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.internal.client;

import org.jspecify.annotations.NullMarked;
