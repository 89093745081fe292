/**
 * Reports what HTTP clients and controllers lose when their calls use RPC. Each check
 * lists all that applies and omits only {@link HarmlessExtensions}, so a gap causes a
 * needless finding instead of silence. {@link Replacement} determines its severity. Open
 * {@link MigrationChecks} first.
 */

@NullMarked
package io.rpcnet.internal.check.migration;

import org.jspecify.annotations.NullMarked;
