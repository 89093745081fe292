package io.rpcnet.internal.codec.jackson;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;
import org.springframework.data.web.PagedModel;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.PayloadCodecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SpringDataTypes} and {@link Projections}.
 */
@ParameterizedClass
@ValueSource(strings = { PayloadCodecs.CBOR, PayloadCodecs.JSON })
class SpringDataTypesTests {

	private static final Sort SORT = Sort.by(Sort.Order.desc("a").ignoreCase().nullsLast(), Sort.Order.asc("b"));

	private static final Page<Item> PAGE = new PageImpl<>(List.of(new Tea("a")), PageRequest.of(2, 1, SORT), 7);

	private final PayloadCodec format;

	SpringDataTypesTests(String mimeType) {
		this.format = mimeType.equals(PayloadCodecs.CBOR) ? Format.cbor() : Format.json();
	}

	@Test
	void valuesArrive() {
		All all = new All(PAGE, List.of(PAGE, Page.empty()), PAGE.getPageable(), Pageable.unpaged(SORT), SORT,
				Sort.unsorted());
		assertThat(send(All.class, all)).isEqualTo(all);
		assertThat(send(Sort.class, SORT)).isEqualTo(SORT);
		assertThat(send(PageRequest.class, PageRequest.of(1, 5000))).isEqualTo(PageRequest.of(1, 5000));
	}

	@Test
	void declaredTypeSelectsTheShape() {
		Others received = send(Others.class, new Others(PAGE, new PageImpl<>(PAGE.getContent(), PAGE.getPageable(), 7) {
		}, new PagedModel<>(PAGE)));
		assertThat(received.slice().nextPageable()).isEqualTo(PAGE.nextPageable());
		assertThat(received.subclass()).isEqualTo(PAGE);
		assertThat(received.model().getMetadata()).isEqualTo(new PagedModel<>(PAGE).getMetadata());
	}

	@Test
	void requestMayNameItsPageAsAResponseDoes() {
		assertThat(this.format.value(Pageable.class)
			.decode(this.format.value(Object.class).encode(Map.of("number", 2, "size", 5))))
			.isEqualTo(PageRequest.of(2, 5));
	}

	@Test
	void invalidValuesAreRejected() {
		Map.of(Map.of("page", -1), Pageable.class, Map.of("size", 0), Pageable.class,
				Map.of("content", List.of(), "totalElements", 7), Page.class, List.of(Map.of()), Sort.class)
			.forEach((value, type) -> assertThatExceptionOfType(RpcException.class)
				.isThrownBy(() -> this.format.value(type).decode(this.format.value(Object.class).encode(value)))
				.returns(RpcStatus.INVALID_ARGUMENT, RpcException::status));
	}

	@Test
	void projectionArrives() {
		Shelf shelf = new SpelAwareProxyProjectionFactory().createProjection(Shelf.class, Map.of("name", "a", "day",
				LocalDate.EPOCH, "item", new Tea("b"), "below", List.of(Map.of("name", "c", "item", new Tea("d")))));
		Shelf received = send(Shelf.class, shelf);
		assertThat(
				List.of(received.label(), received.getDay(), received.getItem(), received.getBelow().get(0).getItem()))
			.containsExactly("a!", LocalDate.EPOCH, new Tea("b"), new Tea("d"));
		assertThat(send(Shelf.class, received)).isEqualTo(received).hasSameHashCodeAs(received);
	}

	private <T> T send(Class<T> type, T value) {
		ValueCodec codec = this.format.value(type);
		return type.cast(codec.decode(codec.encode(value)));
	}

	sealed interface Item {

	}

	record Tea(String name) implements Item {
	}

	record All(Page<Item> page, List<Page<Item>> pages, Pageable request, Pageable unpaged, Sort sort, Sort unsorted) {
	}

	record Others(Slice<Item> slice, Page<Item> subclass, PagedModel<Item> model) {
	}

	interface Shelf {

		@JsonProperty("title")
		String getName();

		@JsonFormat(pattern = "dd.MM.yyyy")
		@Nullable LocalDate getDay();

		Item getItem();

		@Nullable List<Shelf> getBelow();

		default String label() {
			return getName() + "!";
		}

	}

}
