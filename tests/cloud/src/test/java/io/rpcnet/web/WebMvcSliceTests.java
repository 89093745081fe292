package io.rpcnet.web;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcProblemAutoConfiguration} in a {@link WebMvcTest}.
 */
@Tag("slow")
@WebMvcTest
@ContextConfiguration(classes = ReactiveFailuresTests.Page.class)
class WebMvcSliceTests {

	@Test
	void sliceRespondsLikeTheApplication(@Autowired MockMvcTester mvc) {
		assertThat(mvc.get().uri("/stock/NOT_FOUND")).hasStatus(404).bodyText().contains("No tea");
	}

}
