package io.rpcnet.observability;

import java.util.ArrayList;
import java.util.List;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.contract.Contract;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClientSpan}.
 */
class ClientSpanTests {

	private final List<String> events = new ArrayList<>();

	@Test
	void eachFurtherAttemptIsAnEvent() {
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig().observationHandler(new ObservationHandler<>() {

			@Override
			public void onEvent(Observation.Event event, Observation.Context context) {
				ClientSpanTests.this.events.add(event.getName() + " " + event.getContextualName());
			}

			@Override
			public boolean supportsContext(Observation.Context context) {
				return true;
			}

		});
		RpcClientObservationContext context = new RpcClientObservationContext(Contract.of(Named.class).methods().get(0),
				"4f2a");
		ClientSpan span = new ClientSpan(Observation.start("call", () -> context, registry), context, null);
		span.sentTo("one");
		span.repeated(RetryReason.LOST.toString());
		span.sentTo("two");
		span.end(null, null);
		assertThat(this.events).containsExactly("rpc.retry lost: sent to two after one");
		assertThat(context.getNode()).isEqualTo("two");
	}

	private interface Named {

		Mono<String> name();

	}

}
