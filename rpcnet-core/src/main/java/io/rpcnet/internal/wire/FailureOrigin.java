package io.rpcnet.internal.wire;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Where a call has failed, as far as its ERROR frame tells.
 */
public enum FailureOrigin {

	/** The node has rejected the call, so that any client may send it to another node. */
	REJECTION("executed", false),

	/**
	 * The handler has not run, but typed clients do not retry the call by themselves.
	 */
	BEFORE_HANDLER("started", false),

	/** A call that the handler or an interceptor has made. */
	NESTED_CALL("nested", true),

	/** The handler has thrown a business error that its method does not declare. */
	UNDECLARED_ERROR("declared", false),

	/** The handler may have run. */
	UNKNOWN("", false);

	private final String field;

	private final boolean value;

	FailureOrigin(String field, boolean value) {
		this.field = field;
		this.value = value;
	}

	ObjectNode writeTo(ObjectNode data) {
		return (this != UNKNOWN) ? data.put(this.field, this.value) : data;
	}

	static FailureOrigin of(JsonNode data) {
		for (FailureOrigin origin : values()) {
			if (data.path(origin.field).asBoolean(!origin.value) == origin.value) {
				return origin;
			}
		}
		return data.path("forwarded").asBoolean(true) ? UNKNOWN : BEFORE_HANDLER;
	}

}
