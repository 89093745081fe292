/**
 * {@code benchmarks/certificate-rotation}: calls while the CA is replaced.
 */

@NullMarked
package io.rpcnet.benchmarks.rotation;

import org.jspecify.annotations.NullMarked;
