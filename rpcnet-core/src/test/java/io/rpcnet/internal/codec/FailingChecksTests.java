package io.rpcnet.internal.codec;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.MockedStatic;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.wire.ArgumentForm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mockStatic;

/**
 * Tests that a check which fails, for example in {@link JacksonInternals}, affects
 * neither startup nor calls.
 */
@ExtendWith(OutputCaptureExtension.class)
class FailingChecksTests {

	private static final String WARNING = "will fail";

	@Test
	void whenInternalsArePresentThenTheCheckWarns(CapturedOutput output) {
		startAndCall();
		assertThat(output).contains(WARNING);
	}

	@Test
	void whenInternalsAreMissingThenOnlyWarningsAreLost(CapturedOutput output) {
		try (MockedStatic<JacksonInternals> internals = mockStatic(JacksonInternals.class, (call) -> {
			throw new NoSuchMethodError();
		})) {
			startAndCall();
			internals.verify(() -> JacksonInternals.deserializationContext(any()), atLeastOnce());
		}
		assertThat(output).doesNotContain(WARNING);
	}

	private static void startAndCall() {
		List<PayloadCodec> formats = PayloadCodecs.with(List.of());
		ContractMethod method = Contract.of(Orders.class).methods().get(0);
		MethodCodecs codecs = new MethodCodecs(method, formats, ListedErrors.NONE, new JsonViews(method, Orders.class));
		codecs.check(method);
		Object[] arguments = new Object[2];
		codecs.preferred(PayloadCodecs.CBOR)
			.arguments()
			.decode(Format.CBOR.parse("[{\"article\": \"tea\"}]"), ArgumentForm.ARRAY, arguments);
		assertThat(((Order) arguments[0]).article).isEqualTo("tea");
	}

	interface Orders {

		void place(Order order, @Nullable Runnable callback);

	}

	public static class Order {

		public String article;

	}

}
