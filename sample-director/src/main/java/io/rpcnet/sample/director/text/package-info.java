/**
 * The text processing behind the word count: reading files, splitting them into chunks,
 * merging counts and printing reports. Nothing in this package makes an RPC call. Open
 * {@link io.rpcnet.sample.director.text.Analysis} first.
 */
@NullMarked
package io.rpcnet.sample.director.text;

import org.jspecify.annotations.NullMarked;
