/**
 * Finds the services of the application, and adds health and the catalog. Open
 * {@link ServiceBeans} first.
 */
@NullMarked
package io.rpcnet.internal.export;

import org.jspecify.annotations.NullMarked;
