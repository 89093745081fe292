/**
 * Reads and validates the properties of outgoing calls. Start with
 * {@link ContractSettingsReader}.
 */
@NullMarked
package io.rpcnet.internal.client.settings;

import org.jspecify.annotations.NullMarked;
