package io.rpcnet.internal.call;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link FatalErrors}.
 */
class FatalErrorsTests {

	private final LinkageError fatal = new LinkageError("broken");

	private final List<Throwable> reported = new ArrayList<>();

	@Test
	void errorThatAnOperatorRethrowsIsReported() {
		Flux<Object> items = Flux.range(1, 2).map((item) -> {
			throw this.fatal;
		}).contextWrite(FatalErrors.hook(this.reported::add));
		assertThat(catchThrowable(items::blockLast)).isSameAs(this.fatal);
		assertThat(this.reported).containsExactly(this.fatal);
	}

	@Test
	void errorThatAnInnerPublisherSignalsIsLeftToTheApplication() {
		Flux<Object> items = Flux.range(1, 2)
			.flatMap((item) -> Mono.error(this.fatal).hide())
			.onErrorReturn("recovered");
		assertThat(items.contextWrite(FatalErrors.hook(this.reported::add)).blockLast()).isEqualTo("recovered");
		assertThat(this.reported).isEmpty();
	}

}
