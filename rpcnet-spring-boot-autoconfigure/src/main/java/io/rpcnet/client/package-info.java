/**
 * Auto-configuration of typed clients, and their registration as beans. Start with
 * {@link io.rpcnet.client.ImportRpcClients}.
 */
@NullMarked
package io.rpcnet.client;

import org.jspecify.annotations.NullMarked;
