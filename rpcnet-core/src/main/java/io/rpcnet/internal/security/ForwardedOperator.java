package io.rpcnet.internal.security;

import java.security.Principal;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * An operator whose name comes from a node that is not a trusted director. That node
 * could claim any name, so the operator gets only read permissions that it also has.
 *
 * @param operator the claimed identity
 * @param forwarder the verified identity of the node
 */
public record ForwardedOperator(Caller operator, Caller forwarder) implements Caller {

	/** Not {@code views}: a director would pass the name on with its own authority. */
	static final Set<String> ROUTES = Set.of("rpcnet.Node.view", "rpcnet.Node.attached");

	private static final Set<String> PERMISSIONS = Set.of("rpcnet:read", "rpcnet:messages");

	@Override
	public boolean has(String permission) {
		return PERMISSIONS.contains(permission) && this.operator.has(permission) && this.forwarder.has(permission);
	}

	@Override
	public @Nullable Principal principal() {
		return this.operator.principal();
	}

	@Override
	public @Nullable String certificateNames() {
		return this.operator.certificateNames();
	}

}
