package io.rpcnet.test;

/**
 * Records the changes of one direction of one method.
 *
 * @param direction the direction
 * @param method the method
 * @param breaking collects the changes that break callers
 * @param warnings collects the changes that affect only some kinds of callers or values
 */
record Findings(Direction direction, MethodVersions method, ContractChanges breaking, ContractChanges warnings) {

	static final String LOST = "any value that callers of %s send for it is ignored";

	boolean isRequest() {
		return this.direction == Direction.REQUEST;
	}

	/**
	 * Record a breaking change.
	 * @param effect what happens to callers, with {@code %s} for the method
	 */
	void add(String change, String effect) {
		this.breaking.add(change, effect, this.method.name());
	}

	void warn(String change, String effect) {
		this.warnings.add(change, effect, this.method.name());
	}

}
