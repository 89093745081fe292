package io.rpcnet.internal.security;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.GrantedAuthority;

/**
 * The permissions of a caller, under each name that a rule may use.
 */
final class Permissions {

	/** Grants every permission. */
	static final String ALL = "*";

	/** Spring Security's prefix for scopes. */
	static final String SCOPE = "SCOPE_";

	/** Spring Security's default prefix for roles. */
	static final String ROLE = "ROLE_";

	/** Spring Security's prefix for authentication factors. */
	private static final String FACTOR = "FACTOR_";

	private Permissions() {
	}

	/**
	 * Return the prefix of authorities, which is that of scopes unless one is configured.
	 */
	static String prefix(@Nullable String configured) {
		return (configured != null) ? configured : SCOPE;
	}

	/**
	 * Return whether a name is neither a role nor an authentication factor. Clients
	 * choose the scopes that they request: a scope with the name of a role must not grant
	 * the role.
	 * @param name the name without a prefix
	 */
	static boolean isPlain(String name) {
		return !name.startsWith(ROLE) && !name.startsWith(FACTOR);
	}

	/**
	 * Return the names of authorities, each with and without its prefix.
	 * @param prefix the prefix that some of them have, in addition to {@value #SCOPE}
	 */
	static Set<String> of(Collection<? extends GrantedAuthority> authorities, String prefix) {
		Set<String> names = new HashSet<>();
		for (GrantedAuthority granted : authorities) {
			String name = granted.getAuthority();
			if (name != null) {
				names.add(name);
				addWithoutPrefix(names, name, prefix);
				addWithoutPrefix(names, name, SCOPE);
			}
		}
		// Only a property of this node can grant all permissions
		names.remove(ALL);
		return names;
	}

	private static void addWithoutPrefix(Set<String> names, String name, String prefix) {
		String rest = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
		if (isPlain(rest)) {
			names.add(rest);
		}
	}

}
