/**
 * Settings of access control: who may call which method.
 */
@NullMarked
package io.rpcnet.security;

import org.jspecify.annotations.NullMarked;
