package io.rpcnet.internal.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Membership that no other node can join, such as that of a test. A call that no member
 * can serve then fails at once.
 */
public interface ClosedMembership {

	/**
	 * Explain that no member exports a contract.
	 * @param contract the name of the contract
	 * @param version its version
	 * @return what is missing and what to do, in sentences; null while members may still
	 * add contracts, because the application is starting
	 */
	@Nullable String missing(String contract, int version);

}
