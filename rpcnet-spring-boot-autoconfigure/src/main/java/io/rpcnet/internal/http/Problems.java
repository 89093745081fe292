package io.rpcnet.internal.http;

import java.nio.charset.StandardCharsets;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

import io.rpcnet.RpcException;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.web.HttpFailures;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * Describes failures as problem details, and logs the messages that callers do not
 * receive. Thread-safe.
 *
 * @see "RFC 9457: Problem Details for HTTP APIs"
 */
public final class Problems {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private static final String MESSAGE = "An HTTP call to {}: {}";

	private static final String NOT_READY_REASONS = "a runner has not returned, the application has published "
			+ "REFUSING_TRAFFIC, or a health indicator fails";

	private final WarningThrottle overload = new WarningThrottle(logger);

	/**
	 * Create the response to a failed request.
	 * @param target what was called, for the log
	 * @param withToken whether the request had a bearer token
	 */
	HttpReply reply(RpcException failure, String target, boolean withToken) {
		HttpStatus status = status(failure);
		HttpReply reply = HttpReply.of(status, MediaType.APPLICATION_PROBLEM_JSON_VALUE, json(failure, target));
		reply.headers().putAll(HttpFailures.headers(status, failure));
		return (withToken && status == HttpStatus.UNAUTHORIZED)
				? reply.header(HttpHeaders.WWW_AUTHENTICATE, "Bearer error=\"invalid_token\"") : reply;
	}

	/**
	 * Describe a failure on a single line.
	 * @param failure a failure that has a request id
	 * @param target what was called, for the log
	 */
	byte[] json(RpcException failure, String target) {
		HttpStatus status = status(failure);
		ObjectNode problem = JsonNodeFactory.instance.objectNode()
			.put("type", HttpFailures.relativeUri(failure.type()).toString())
			.put("title", status.getReasonPhrase())
			.put("status", status.value());
		if (status.is4xxClientError()) {
			problem.put("detail", failure.getMessage());
			String details = (failure.getCause() != null) ? RemoteFailure.of(failure.getCause()).details() : null;
			if (details != null) {
				problem.putRawValue("details", new RawValue(details));
			}
		}
		else {
			log(failure, status, target);
			if (NotExecutedException.NOT_READY.equals(failure.type())) {
				// Only the log names beans and indicators, as the caller may be anonymous
				problem.put("detail", NotExecutedException.notReady(NOT_READY_REASONS).getMessage());
			}
		}
		problem.put("requestId", failure.requestId()).put("retryable", failure.isRetryable());
		return problem.toString().getBytes(StandardCharsets.UTF_8);
	}

	private void log(RpcException failure, HttpStatus status, String target) {
		String subject = "'%s' failed with the status %d, request id %s".formatted(target, status.value(),
				failure.requestId());
		if (status == HttpStatus.INTERNAL_SERVER_ERROR) {
			logger.warn(MESSAGE, Printable.text(subject), Printable.text(failure.getMessage()));
		}
		else {
			// During an outage or a drain, all calls fail in the same way
			this.overload.warn(MESSAGE, subject, String.valueOf(failure.getMessage()));
		}
	}

	/** Return whether the status of a failure tells clients to send the request again. */
	static boolean invitesRetry(RpcException failure) {
		HttpStatus status = status(failure);
		return status == HttpStatus.TOO_MANY_REQUESTS || status == HttpStatus.SERVICE_UNAVAILABLE;
	}

	private static HttpStatus status(RpcException failure) {
		if (failure.getCause() instanceof HttpRejection rejection) {
			return rejection.httpStatus();
		}
		return switch (failure.status()) {
			case UNIMPLEMENTED -> HttpStatus.NOT_FOUND;
			case RESOURCE_EXHAUSTED -> exhausted(failure);
			default -> HttpFailures.status(failure, true);
		};
	}

	// For a payload that is too large, a 429 would invite retries that cannot succeed
	private static HttpStatus exhausted(RpcException failure) {
		if (LimitException.exceeds(failure, LimitException.REQUEST_SIZE)) {
			return HttpStatus.CONTENT_TOO_LARGE;
		}
		return LimitException.exceeds(failure, LimitException.RESPONSE_SIZE) ? HttpStatus.INTERNAL_SERVER_ERROR
				: HttpStatus.TOO_MANY_REQUESTS;
	}

}
