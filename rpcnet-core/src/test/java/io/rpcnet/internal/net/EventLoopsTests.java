package io.rpcnet.internal.net;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the end of {@link EventLoops}.
 */
class EventLoopsTests {

	// Reactor reads files when it is first used, which must not happen on an event loop
	@BeforeAll
	static void initializeReactor() {
		Mono.fromDirect(Mono.empty()).block();
	}

	@Test
	void whenOneOfThemClosesThemThenTheyLiveUntilConnectionsAreClosed() throws Exception {
		Sinks.Empty<Void> connections = Sinks.empty();
		EventLoops loops = new EventLoops("test-end", 1);
		loops.closeAfter(connections.asMono());
		loops.group().submit(loops::close).sync();
		assertThat(loops.group().isShuttingDown()).isFalse();
		connections.tryEmitEmpty();
		assertThat(loops.group().isShuttingDown()).isTrue();
	}

	@Test
	void whenSeveralGroupsOfConnectionsCloseThenLoopsWaitForAll() throws Exception {
		Sinks.Empty<Void> first = Sinks.empty();
		EventLoops loops = new EventLoops("test-end", 1);
		loops.closeAfter(first.asMono());
		loops.closeAfter(Mono.empty());
		loops.group().submit(loops::close).sync();
		assertThat(loops.group().isShuttingDown()).isFalse();
		first.tryEmitEmpty();
	}

}
