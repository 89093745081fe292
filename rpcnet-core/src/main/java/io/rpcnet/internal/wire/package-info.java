/**
 * Writes and reads the metadata, payloads and errors of calls. Open {@link CallMetadata}
 * first. {@link BorrowedPayload} shows who owns the bytes of a payload, and for how long.
 * <p>
 * The guide's page "Wire protocol" specifies these formats, except for the following.
 * <h2>Attaching a worker</h2>
 * <p>
 * An attached worker connects to a director and sends a SETUP with these metadata
 * entries:
 * <ul>
 * <li>{@code message/x.rpcnet.attach.v0}: the worker's node description, in the internal
 * format that members exchange by gossip.</li>
 * <li>{@code message/x.rpcnet.attached-to.v0}: the ids of the directors to which the
 * worker is already attached, one per line. These directors reject the new
 * connection.</li>
 * <li>{@code message/x.rpcnet.replacing.v0}: the ids of the directors whose connection
 * the worker is replacing, one per line. A listed director closes the worker's old
 * connection after its last call, and any other director closes it immediately.</li>
 * </ul>
 * <p>
 * To reject the worker, a director sends an ERROR frame with the code 0x3
 * (REJECTED_SETUP). To accept it, the director responds with a SETUP that contains a
 * {@code message/x.rpcnet.attached.v0} entry, whose lines are the director's id, the
 * number of directors, and the id of each director. If the director verifies the tokens
 * of users for the worker, it adds an empty {@code message/x.rpcnet.issuer.v0} entry, and
 * the worker treats certificates as a node with an issuer does. For the rest of the
 * protocol, the director is then the client, and the worker is the server.
 * <p>
 * Both sides send notices as METADATA_PUSH frames with composite metadata:
 * <ul>
 * <li>{@code message/x.rpcnet.attach.v0} from the worker: its state, weight or tags have
 * changed. A worker reports that it is draining through this state, not with a drain
 * notice.</li>
 * <li>A replacement notice from the worker: it has opened a new connection. The director
 * closes the old connection after its last call.</li>
 * <li>{@code message/x.rpcnet.attached.v0} from the director: the list of directors has
 * changed.</li>
 * <li>A replacement notice from the director: the worker must open a new connection.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.internal.wire;

import org.jspecify.annotations.NullMarked;
