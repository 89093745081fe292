package io.rpcnet.test;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.netty.buffer.ByteBuf;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.NullUnmarked;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * A contract with many kinds of types. {@code format-1/rpcnet-contracts.json} is what
 * RpcNet wrote for it at commit 9200900a, so it must not change.
 */
@Validated
@NullUnmarked
interface Warehouse {

	Item save(@Valid Item item, @NotNull Long version, int attempt);

	Optional<Item> find(UUID id);

	Mono<List<Item>> search(Map<String, Object> filter);

	Flux<Event> watch(Size size, Flux<Integer> pieces);

	Integer count(byte[] image);

	enum Size {

		SMALL, LARGE

	}

	enum Level {

		LOW, HIGH;

		@JsonValue
		int code() {
			return ordinal();
		}

	}

	record Item(@NotBlank String name, long id, @JsonSerialize(using = ToStringSerializer.class) long serial,
			BigDecimal price, float weight, char initial, Size size, Level level, Instant created, Date changed,
			LocalDateTime counted, @JsonFormat(pattern = "dd.MM.yyyy") LocalDate expires, Duration shelfLife,
			Map<Long, List<Item>> parts, Map<Size, Integer> pieces, Set<String> tags, long[] codes, byte[] image,
			ByteBuf label, OptionalLong batch, Object extra, Event last, @JsonUnwrapped Shelf shelf, Notes notes,
			@JsonProperty(required = true) String owner,
			@JsonProperty(access = JsonProperty.Access.WRITE_ONLY, required = true) String secret) {

		public boolean isHeavy() {
			return this.weight > 10;
		}

	}

	record Shelf(int aisle) {
	}

	sealed interface Event {

		record Added(int pieces) implements Event {
		}

		record Sold(@NonNull String customer) implements Event {
		}

	}

	class Notes {

		public String author;

		@JsonAnySetter
		void add(String name, String note) {
			this.author = note;
		}

	}

}
