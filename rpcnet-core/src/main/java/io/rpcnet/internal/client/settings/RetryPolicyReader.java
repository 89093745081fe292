package io.rpcnet.internal.client.settings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.settings.PropertyChecks;

/**
 * Reads the settings of retries, and rejects impossible values. Those of a method
 * override those of its contract, which override those of all clients.
 */
final class RetryPolicyReader {

	private static final String RETRY = ".retry";

	private static final String ATTEMPT_TIMEOUT = ".attempt-timeout";

	private RetryPolicyReader() {
	}

	static RetryPolicy read(RpcClientProperties client) {
		RpcClientProperties.Retry retry = client.retry();
		return read(RetryPolicy.DEFAULT, ContractSettingsReader.CLIENT, retry.maxAttempts(), retry.backoff(),
				retry.budgetPercent(), client.attemptTimeout());
	}

	static RetryPolicy read(RetryPolicy common, RpcClientProperties.Contract contract, String path) {
		RpcClientProperties.ContractRetry retry = contract.retry();
		return (retry != null) ? read(common, path, retry.maxAttempts(), retry.backoff(), retry.budgetPercent(),
				contract.attemptTimeout()) : read(common, path, null, null, null, contract.attemptTimeout());
	}

	static RetryPolicy read(RetryPolicy common, RpcClientProperties.Method method, String path) {
		RpcClientProperties.MethodRetry retry = method.retry();
		return (retry != null) ? read(common, path, retry.maxAttempts(), retry.backoff(), null, method.attemptTimeout())
				: read(common, path, null, null, null, method.attemptTimeout());
	}

	private static RetryPolicy read(RetryPolicy common, String path, @Nullable Integer maxAttempts,
			@Nullable Duration backoff, @Nullable Integer budgetPercent, @Nullable Duration attemptTimeout) {
		PropertyChecks.require(maxAttempts == null || maxAttempts >= 1, path + RETRY + ".max-attempts", maxAttempts,
				"Expected 1 or more: the first attempt counts, so 1 disables retries.");
		PropertyChecks.require(budgetPercent == null || (budgetPercent >= 0 && budgetPercent <= 100),
				path + RETRY + ".budget-percent", budgetPercent, "Expected a percentage from 0 to 100.");
		return new RetryPolicy((maxAttempts != null) ? maxAttempts : common.maxAttempts(),
				(backoff != null) ? duration(backoff, path + RETRY + ".backoff") : common.backoff(),
				(budgetPercent != null) ? budgetPercent : common.budgetPercent(),
				(attemptTimeout != null) ? duration(attemptTimeout, path + ATTEMPT_TIMEOUT) : common.attemptTimeout(),
				(attemptTimeout != null) ? path + ATTEMPT_TIMEOUT : common.attemptTimeoutKey());
	}

	private static Duration duration(Duration value, String key) {
		return CallSettings.capped(PropertyChecks.positive(value, key));
	}

	/**
	 * Reject an attempt timeout that is set for a single method which is not idempotent.
	 * That of a contract or of all clients only skips these methods.
	 */
	static void requireIdempotent(RpcClientProperties.Method method, String route, String path) {
		if (method.attemptTimeout() != null) {
			throw new InvalidConfigurationPropertyValueException(path + ATTEMPT_TIMEOUT, method.attemptTimeout(),
					("'%s' is not idempotent, so its calls must not be retried after a timeout. Use 'timeout', "
							+ "or declare @RpcMethod(idempotent = true) if a call is safe to retry.")
						.formatted(route));
		}
	}

}
