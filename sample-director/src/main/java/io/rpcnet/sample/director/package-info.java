/**
 * A director that distributes a document to workers, and the client that submits the
 * document. This package contains the contracts, the service and the calls; the text
 * processing is in {@code text}. Open {@link io.rpcnet.sample.director.DocumentAnalyzer}
 * first.
 */
@NullMarked
package io.rpcnet.sample.director;

import org.jspecify.annotations.NullMarked;
