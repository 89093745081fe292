/**
 * Auto-configuration of directors.
 */
@NullMarked
package io.rpcnet.director;

import org.jspecify.annotations.NullMarked;
