package io.rpcnet.internal.check.migration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link ControllerReview} with tracing and calls over HTTP.
 */
@Tag("slow")
class TracedControllerReviewTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.warnings.fail=true", "rpcnet.warnings.ignore=plaintext", "rpcnet.http.contracts=Greeter",
				"rpcnet.http.anonymous=Greeter");

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void defaultsAreHarmless(WebApplicationType stack) {
		assertThatNoException().isThrownBy(() -> this.nodes.start(Shop.class, (builder) -> builder.web(stack)));
	}

	public interface Greeter {

		@PostMapping("/greet")
		String greet(String name);

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class Shop implements Greeter {

		@Override
		public String greet(String name) {
			return name;
		}

	}

}
