/**
 * Serves the web page that shows the running cluster. Open {@link WebUiResponses} first.
 */
@NullMarked
package io.rpcnet.internal.page;

import org.jspecify.annotations.NullMarked;
