/**
 * Directors: nodes that forward calls from outside the cluster to its workers.
 */
@NullMarked
package io.rpcnet.director;

import org.jspecify.annotations.NullMarked;
