/**
 * Applies changed timeouts, retries and concurrency limits to a running application, and
 * shows their effective values. Open {@link CallPolicies} first.
 */
@NullMarked
package io.rpcnet.internal.policy;

import org.jspecify.annotations.NullMarked;
