/**
 * Finds a method in the catalog of a node, and converts arguments to its payload.
 */
@NullMarked
package io.rpcnet.internal.cli.call;

import org.jspecify.annotations.NullMarked;
