package io.rpcnet.behaviour.http;

import java.io.IOException;
import java.net.Socket;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

import io.rpcnet.behaviour.EventParser;
import io.rpcnet.behaviour.Feed;
import io.rpcnet.behaviour.HttpCaller.Response;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Streams as server-sent events, and clients that disconnect or do not read.
 */
interface HttpStreamBehaviour extends HttpFixture {

	@Test
	default void streamEndsWithCompleteWhateverTheClientAccepts() {
		Response response = post("count", "{\"items\":2}", "Accept", "application/json");
		assertThat(response.header("Content-Type")).startsWith("text/event-stream");
		assertThat(withoutHeartbeats(response)).isEqualTo("data: 1\n\ndata: 2\n\nevent: complete\ndata: {}\n\n");
	}

	@Test
	default void failureAfterAnItemIsTheLastEvent() {
		Response response = post("countAndCrash", "{\"items\":1}");
		assertThat(response.status()).isEqualTo(200);
		assertThat(withoutHeartbeats(response)).isEqualTo("""
				data: 1

				event: error
				data: {"type":"rpcnet/internal","title":"Internal Server Error","status":500,"requestId":"%s",\
				"retryable":false}

				""".formatted(response.requestId()));
	}

	private static String withoutHeartbeats(Response response) {
		return response.body().replaceAll("(?m)^:\n\n", "");
	}

	@Test
	default void idleStreamHasHeartbeats() {
		String id = newEndlessId();
		Flux<EventParser.Event> events = cluster().http().events("behaviour.Jobs/v1/stream", withId(id));
		assertThat(events.skipWhile(EventParser.Event.HEARTBEAT::equals).take(2).collectList().block(SOON))
			.containsExactly(new EventParser.Event(null, '"' + id + '"'), EventParser.Event.HEARTBEAT);
	}

	@Test
	default void whenClientOfIdleStreamDisconnectsThenHandlerIsCancelled() throws IOException {
		String id = newEndlessId();
		try (Socket client = cluster().http().open("behaviour.Jobs/v1/stream", withId(id))) {
			assertThat(client.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
			ledger().awaitStart(id);
		}
		await().until(() -> ledger().isCancelled(id));
	}

	@Test
	default void whenClientDoesNotReadThenHandlerPausesUntilItDoes() throws IOException {
		String id = newId();
		try (Socket client = cluster().http().open("behaviour.Feed/v1/flood", withId(id))) {
			int items = ledger().awaitPause(id);
			// Socket buffers hold a few megabytes
			assertThat(items).isLessThan(500);
			client.getInputStream().skipNBytes((items + 1L) * Feed.ITEM_SIZE);
			assertThat(ledger().executions(id).size()).isGreaterThan(items);
		}
		await().until(() -> ledger().isFinished(id));
	}

}
