package io.rpcnet.internal.security;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.security.DefaultRule;

/**
 * The condition under which a caller may call a method.
 *
 * @param kind whether the method is open, closed, or needs an identified caller
 * @param all the permissions that the caller needs, each of them
 * @param any the permissions of which the caller needs one; empty for none
 * @param implied whether the application has no access rules, and only its other security
 * configuration closes the method to anonymous callers
 */
public record AccessRule(DefaultRule kind, List<String> all, List<String> any, boolean implied) {

	static final AccessRule OPEN = of(DefaultRule.PERMIT);

	static final AccessRule IMPLIED = new AccessRule(DefaultRule.AUTHENTICATED, List.of(), List.of(), true);

	private static final String OPENING = " To admit anonymous callers to methods without a rule, "
			+ "set 'rpcnet.security.default-rule' to 'permit' on the node that serves them.";

	public AccessRule {
		all = List.copyOf(all);
		any = List.copyOf(any);
	}

	static AccessRule of(DefaultRule kind) {
		return new AccessRule(kind, List.of(), List.of(), false);
	}

	static AccessRule of(RequiresPermission annotation) {
		return new AccessRule(DefaultRule.AUTHENTICATED, Arrays.asList(annotation.value()),
				Arrays.asList(annotation.anyOf()), false);
	}

	static AccessRule ofPermissions(List<String> permissions) {
		return new AccessRule(DefaultRule.AUTHENTICATED, permissions, List.of(), false);
	}

	/**
	 * Return the rule of a method that needs one permission.
	 * @param permission the permission
	 * @return the rule
	 */
	public static AccessRule ofPermission(String permission) {
		return ofPermissions(List.of(permission));
	}

	/**
	 * Return a rule that requires further permissions, besides all that this one does.
	 */
	AccessRule and(List<String> permissions) {
		return (this.kind == DefaultRule.DENY) ? this : new AccessRule(DefaultRule.AUTHENTICATED,
				Stream.concat(this.all.stream(), permissions.stream()).distinct().toList(), this.any, false);
	}

	/**
	 * Return the rule of calls over HTTP. These are anonymous only if
	 * {@code rpcnet.http.anonymous} lists their contract, which an implied rule respects.
	 */
	public AccessRule overHttp() {
		return this.implied ? OPEN : this;
	}

	/**
	 * Return whether both rules accept the same callers.
	 */
	boolean isSameAs(AccessRule other) {
		return this.kind == other.kind && Set.copyOf(this.all).equals(Set.copyOf(other.all))
				&& Set.copyOf(this.any).equals(Set.copyOf(other.any));
	}

	/**
	 * Return the arguments of the annotation that would set this rule.
	 */
	String describe() {
		String all = String.join(", ", this.all);
		return this.any.isEmpty() ? "(%s)".formatted(all) : "(%s, any of %s)".formatted(all, this.any);
	}

	/**
	 * Return whether the rule accepts every caller, also an anonymous one.
	 */
	boolean isOpen() {
		return this.kind == DefaultRule.PERMIT;
	}

	/**
	 * Return whether some caller can meet the rule.
	 * @param granted all permissions that callers can have
	 */
	boolean canBeMetBy(Set<String> granted) {
		return granted.contains(Permissions.ALL) || (granted.containsAll(this.all)
				&& (this.any.isEmpty() || this.any.stream().anyMatch(granted::contains)));
	}

	/**
	 * Check a caller.
	 * @param route the called route, for the message
	 * @return the failure that rejects the call, or null when the caller may call
	 */
	public @Nullable RpcException rejection(Caller caller, String route) {
		if (isOpen()) {
			return null;
		}
		if (this.kind == DefaultRule.DENY) {
			return new RpcException(RpcStatus.PERMISSION_DENIED, "No caller is allowed to call '%s'.".formatted(route));
		}
		if (caller.principal() == null) {
			String why = caller.whyAnonymous();
			return new RpcException(RpcStatus.UNAUTHENTICATED,
					"'%s' requires authentication: send a bearer token with the request or, over RSocket, in SETUP.%s"
						.formatted(route, (why.isEmpty() && this.implied) ? OPENING : why));
		}
		return isMetBy(caller) ? null : new RpcException(RpcStatus.PERMISSION_DENIED,
				"'%s' requires %s, which %s does not have.".formatted(route, missing(caller), nameOf(caller)));
	}

	private static String nameOf(Caller caller) {
		return caller.name().isEmpty() ? "the caller" : "'" + Printable.text(caller.name()) + "'";
	}

	private boolean isMetBy(Caller caller) {
		for (String permission : this.all) {
			if (!caller.has(permission)) {
				return false;
			}
		}
		return this.any.isEmpty() || this.any.stream().anyMatch(caller::has);
	}

	private String missing(Caller caller) {
		StringJoiner missing = new StringJoiner(" and ");
		this.all.stream()
			.filter((each) -> !caller.has(each))
			.map("the permission '%s'"::formatted)
			.forEach(missing::add);
		if (!this.any.isEmpty() && this.any.stream().noneMatch(caller::has)) {
			missing.add("one of the permissions %s".formatted(this.any));
		}
		return missing.toString();
	}

}
