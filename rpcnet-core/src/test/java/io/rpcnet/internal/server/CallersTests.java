package io.rpcnet.internal.server;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Callers}.
 */
class CallersTests {

	private final Callers callers = new Callers();

	@Test
	void callsOfAllConnectionsOfACallerAreCounted() {
		Callers.Connection first = this.callers.connect("till", null);
		this.callers.connect("till", null).count("shop.Stock.count");
		first.count("shop.Stock.count");
		first.count("rpcnet.Health.health");
		first.close();
		first.close();
		this.callers.connect("", null);
		assertThat(this.callers.all()).containsExactly(new Callers.Caller("", 1, 0, List.of()),
				new Callers.Caller("till", 1, 2, List.of()));
	}

	@Test
	void namesTakeNoMoreRoomThanTheyShould() {
		List<Callers.Connection> connections = IntStream.range(0, Callers.MAX_CALLERS)
			.mapToObj((number) -> this.callers.connect("x".repeat(500) + number, null))
			.toList();
		assertThat(this.callers.all()).hasSize(1).allMatch((caller) -> caller.name().length() == 100);
		connections.forEach(Callers.Connection::close);
		IntStream.range(0, 2 * Callers.MAX_CALLERS).forEach((number) -> this.callers.connect("till-" + number, null));
		assertThat(this.callers.all()).hasSize(Callers.MAX_CALLERS + 1)
			.contains(new Callers.Caller(Callers.OTHERS, Callers.MAX_CALLERS, 0, List.of()));
	}

	@Test
	void whoIsGoneMakesRoomForOthers() {
		IntStream.range(0, Callers.MAX_CALLERS)
			.forEach((number) -> this.callers.connect("till-" + number, null).close());
		this.callers.connect("new", null);
		assertThat(this.callers.all()).containsExactly(new Callers.Caller("new", 1, 0, List.of()));
	}

	@Test
	void callsOfAMemberAreCountedUnderItsIdAndInTheTotal() {
		this.callers.connect("shop", "web-1").count("shop.Stock.count");
		this.callers.connect("shop", null).count("shop.Stock.count");
		assertThat(this.callers.all())
			.containsExactly(new Callers.Caller("shop", 2, 2, List.of(new Callers.CallingNode("web-1", 1, 1))));
	}

	@Test
	void whenIdsExceedTheLimitThenDisconnectedOnesAreEvictedAndTheTotalStays() {
		Callers.Connection first = this.callers.connect("shop", "first");
		first.count("shop.Stock.count");
		first.close();
		IntStream.range(0, 2 * Callers.MAX_CALLERS).forEach((number) -> this.callers.connect("shop", "web-" + number));
		Callers.Caller shop = this.callers.all().get(0);
		assertThat(shop.nodes()).hasSize(Callers.MAX_CALLERS).noneMatch((node) -> node.id().equals("first"));
		assertThat(shop).extracting(Callers.Caller::connections, Callers.Caller::requests)
			.containsExactly(2 * Callers.MAX_CALLERS, 1L);
	}

}
