package io.rpcnet;

import java.util.Locale;

/**
 * The outcome of a failed call. Each status has its own RSocket error code, so that any
 * RSocket client can tell them apart.
 *
 * @since 0.1.0
 */
public enum RpcStatus {

	/** The payload of the request cannot be read as the method expects it. */
	INVALID_ARGUMENT(0x301, false),

	/** The caller has not proved its identity. */
	UNAUTHENTICATED(0x302, false),

	/** The caller is known but lacks a permission. */
	PERMISSION_DENIED(0x303, false),

	/** The thing that the call is about does not exist. */
	NOT_FOUND(0x304, false),

	/** The node does not have the route, or not in this version. Another node may. */
	UNIMPLEMENTED(0x305, true),

	/** No response came before the deadline. */
	DEADLINE_EXCEEDED(0x306, false),

	/** A limit was reached: of size, rate or concurrent calls. */
	RESOURCE_EXHAUSTED(0x307, false),

	/** No node could take the call. The request was certainly not executed. */
	UNAVAILABLE(0x308, true),

	/**
	 * The connection was lost before the response came. The request may have been
	 * executed.
	 */
	ABORTED(0x309, false),

	/** The handler failed unexpectedly. */
	INTERNAL(0x30A, false),

	/** The caller or the server cancelled the call. */
	CANCELLED(0x30B, false);

	private final int errorCode;

	private final boolean retryable;

	RpcStatus(int errorCode, boolean retryable) {
		this.errorCode = errorCode;
		this.retryable = retryable;
	}

	/**
	 * Return the code of the RSocket ERROR frame that carries this status.
	 * @return the code, in RSocket's range for applications
	 */
	public int errorCode() {
		return this.errorCode;
	}

	/**
	 * Return whether a call with this status may be sent to another worker, unless its
	 * exception says otherwise.
	 * @return whether the call can be retried elsewhere
	 */
	public boolean isRetryable() {
		return this.retryable;
	}

	/**
	 * Return the {@code type} that an error of this status has on the wire by default.
	 * @return the type, such as {@code rpcnet/not_found}
	 */
	public String type() {
		return "rpcnet/" + name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the status for the error code of a peer.
	 * <p>
	 * RSocket's own codes have the status of the same meaning: REJECTED (0x202) is
	 * {@link #UNAVAILABLE}, CANCELED (0x203) is {@link #CANCELLED}, INVALID (0x204) is
	 * {@link #INVALID_ARGUMENT}. An unknown code is {@link #INTERNAL}.
	 * @param errorCode the code of the ERROR frame
	 * @return the status, never null
	 */
	public static RpcStatus ofErrorCode(int errorCode) {
		for (RpcStatus status : values()) {
			if (status.errorCode == errorCode) {
				return status;
			}
		}
		return switch (errorCode) {
			case 0x202 -> UNAVAILABLE;
			case 0x203 -> CANCELLED;
			case 0x204 -> INVALID_ARGUMENT;
			default -> INTERNAL;
		};
	}

}
