/**
 * The base classes and utilities that the extensions of Jackson share.
 */
@NullMarked
package io.rpcnet.internal.codec.jackson.support;

import org.jspecify.annotations.NullMarked;
