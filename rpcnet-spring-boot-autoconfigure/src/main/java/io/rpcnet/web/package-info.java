/**
 * How RpcNet affects an application's own HTTP requests: the responses to failed calls.
 */
@NullMarked
package io.rpcnet.web;

import org.jspecify.annotations.NullMarked;
