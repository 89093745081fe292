package io.rpcnet.cli;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcService;

/**
 * A service that responds with what it has received.
 */
@NullUnmarked
@RpcService
@RpcContract(name = "shop.Desk")
public class Desk {

	final AtomicInteger calls = new AtomicInteger();

	private <T> T received(T value) {
		this.calls.incrementAndGet();
		return value;
	}

	public String ping() {
		return received("pong");
	}

	public String say(String text) {
		return received("<" + text + ">");
	}

	public String label(String article, List<String> tags) {
		return received(article + " " + tags);
	}

	public String search(String customer, @Nullable Status status, Optional<String> after) {
		return received(customer + " " + status + " " + after);
	}

	public String configure(Map<String, String> settings) {
		return received(settings.toString());
	}

	public String stock(Map<String, Line> shelves) {
		return received(shelves.toString());
	}

	public String pay(Payment payment) throws DeclinedException {
		return received(payment.toString());
	}

	public Order place(Order order) {
		return received(order);
	}

	public Values echo(Values values) {
		return received(values);
	}

	public String book(Booking booking) {
		return received(booking.toString());
	}

	public String upload(byte[] content) {
		return received(HexFormat.of().formatHex(content));
	}

	public byte[] copy(byte[] content) {
		return received(content);
	}

	public Flux<String> lines(Flux<Line> lines) {
		return received(lines.map(Line::toString));
	}

	public Mono<Long> sum(Flux<Long> numbers) {
		return received(numbers.reduce(0L, Long::sum));
	}

	// Not counted: a cancelled call may start during the next test
	public Flux<String> prefix(int width, Flux<String> names) {
		return names.map((name) -> width + name);
	}

	@RpcError(type = "shop/declined")
	public static class DeclinedException extends Exception {

		private final Status status;

		public DeclinedException(Status status) {
			this.status = status;
		}

		public Status getStatus() {
			return this.status;
		}

	}

	public enum Status {

		NEW, @JsonAlias("SETTLED")
		PAID

	}

	public sealed interface Payment {

		record Card(String number) implements Payment {
		}

		record Cash(int cents) implements Payment {
		}

	}

	public record Line(@JsonAlias("item") String article, int pieces) {
	}

	public record Order(List<Line> lines, Map<Status, Integer> counts, Payment payment, @Nullable Order previous) {

		public int getTotal() {
			return 7;
		}

	}

	@JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
	public record Booking(@JsonFormat(with = JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY) List<String> guests,
			@JsonFormat(pattern = "dd.MM.yyyy") LocalDate day) {
	}

	public record Values(Byte int8, Short int16, Integer int32, Long int64, BigInteger big, Float single, Double real,
			BigDecimal decimal, String text, Character letter, Boolean flag, Status status, Instant instant, Date date,
			LocalDate day, LocalDateTime local, Duration duration, UUID id, byte[] bytes, Map<Long, String> names) {
	}

}
