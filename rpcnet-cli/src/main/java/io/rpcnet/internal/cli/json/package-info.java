/**
 * JSON as nodes send it and people read it. Open {@link io.rpcnet.internal.cli.json.Json}
 * first.
 */
@NullMarked
package io.rpcnet.internal.cli.json;

import org.jspecify.annotations.NullMarked;
