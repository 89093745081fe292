package io.rpcnet.docs.spring;

import java.util.List;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.rsocket.RSocketRequester;
import org.springframework.messaging.rsocket.RSocketRequester.RetrieveSpec;
import reactor.test.StepVerifier;

import io.rpcnet.docs.EachFormat;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.moving.Shipping.Parcel;
import io.rpcnet.docs.moving.Shipping.Quote;
import io.rpcnet.docs.moving.Shipping.Stop;
import io.rpcnet.docs.moving.ShippingAfter;
import io.rpcnet.docs.moving.ShippingBefore;
import io.rpcnet.docs.moving.ShippingBoth;

/**
 * Tests for the service that the guide moves from {@code @MessageMapping}. Its callers
 * stay as they are.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MovedControllerTests {

	@RegisterExtension
	static final GuideApplication before = GuideApplication.ofSpring(ShippingBefore.class, "spring-server.yml");

	@RegisterExtension
	static final GuideApplication after = GuideApplication.ofRpc(ShippingAfter.class, "shop.yml");

	@RegisterExtension
	static final Clients callersBefore = new Clients(before);

	@RegisterExtension
	static final Clients callersAfter = new Clients(after);

	@EachFormat
	void responsesAreEqual(String format) {
		for (Clients callers : new Clients[] { callersBefore, callersAfter }) {
			RSocketRequester shipping = callers.bean(format, RSocketRequester.class);
			StepVerifier.create(call(shipping, "quote").retrieveMono(Quote.class))
				.expectNext(new Quote(50, 1))
				.verifyComplete();
			StepVerifier.create(call(shipping, "stops").retrieveFlux(Stop.class))
				.expectNext(new Stop("Hamburg"), new Stop("DE"))
				.verifyComplete();
		}
	}

	// Closing its application disposes the event loops of all of Spring's servers
	@Test
	@Order(Integer.MAX_VALUE)
	void bothServersRunInOneApplication() {
		try (ConfigurableApplicationContext both = before.start(ShippingBoth.class, "shop.yml",
				"--spring.rsocket.server.port=0", "--spring.rsocket.server.address=127.0.0.1", "--rpcnet.server.port=0",
				"--rpcnet.server.address=127.0.0.1");
				ConfigurableApplicationContext caller = before.start(CheckoutApplication.class, "spring-client.yml",
						"--shop.host=localhost", "--shop.port=" + port(both, "rpcnet"))) {
			RSocketRequester old = both.getBean(RSocketRequester.Builder.class).tcp("127.0.0.1", port(both, "rsocket"));
			for (RSocketRequester shipping : List.of(old, caller.getBean(RSocketRequester.class))) {
				StepVerifier.create(call(shipping, "quote").retrieveMono(Quote.class))
					.expectNext(new Quote(50, 1))
					.verifyComplete();
			}
		}
	}

	private static int port(ConfigurableApplicationContext application, String server) {
		return application.getEnvironment()
			.getRequiredProperty("local.%s.server.port".formatted(server), Integer.class);
	}

	private static RetrieveSpec call(RSocketRequester shipping, String method) {
		return shipping.route("shop.Shipping." + method).data(new Parcel("DE", 500));
	}

}
