/**
 * Auto-configuration of certificate expiry warnings.
 */
@NullMarked
package io.rpcnet.tls;

import org.jspecify.annotations.NullMarked;
