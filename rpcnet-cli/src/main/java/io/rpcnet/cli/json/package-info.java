/**
 * JSON as nodes send it and people read it. Open {@link io.rpcnet.cli.json.Json} first.
 * <p>
 * The public types of this package serve the CLI and the web UI. They are not meant for
 * applications.
 */
@NullMarked
package io.rpcnet.cli.json;

import org.jspecify.annotations.NullMarked;
