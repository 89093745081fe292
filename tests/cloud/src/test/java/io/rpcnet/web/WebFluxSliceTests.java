package io.rpcnet.web;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webflux.test.autoconfigure.WebFluxTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.reactive.server.WebTestClient;

/**
 * Tests for {@link RpcProblemAutoConfiguration} in a {@link WebFluxTest}.
 */
@Tag("slow")
@WebFluxTest
@ContextConfiguration(classes = ReactiveFailuresTests.Page.class)
class WebFluxSliceTests {

	@Test
	void sliceRespondsLikeTheApplication(@Autowired WebTestClient web) {
		web.get().uri("/stock/NOT_FOUND").exchange().expectStatus().isNotFound();
	}

}
