/**
 * Finds the declarations of services and clients that would not work as they are written.
 * Open {@link ServiceChecks} first.
 */
@NullMarked
package io.rpcnet.internal.check.service;

import org.jspecify.annotations.NullMarked;
