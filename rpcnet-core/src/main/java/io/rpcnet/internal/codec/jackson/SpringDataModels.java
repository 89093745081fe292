package io.rpcnet.internal.codec.jackson;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.data.web.PagedModel;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.InvalidDefinitionException;

/**
 * The models in which Spring Data's types are sent. Their properties are part of every
 * {@link JsonView}.
 */
final class SpringDataModels {

	private SpringDataModels() {
	}

	private static Pageable request(int number, int size, @Nullable List<SortOrder> orders) {
		Sort sort = SortOrder.toSort(orders);
		return (size != 0) ? PageRequest.of(number, size, sort) : Pageable.unpaged(sort);
	}

	/**
	 * The shape of {@link PagedModel}. A sorted page also has its order, without which
	 * {@code nextPageable()} would request other rows.
	 */
	@JsonView(Object.class)
	record PageModel<T>(@JsonProperty(required = true) List<T> content,
			@JsonProperty(required = true) PageMetadata page,
			@JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<SortOrder> sort,
			@Derived @Nullable PageableProperties pageable, @Derived @Nullable Integer size,
			@Derived @Nullable Integer number, @Derived @Nullable Integer numberOfElements,
			@Derived @Nullable Boolean first, @Derived @Nullable Boolean last, @Derived @Nullable Boolean empty,
			@Derived @Nullable Long totalElements, @Derived @Nullable Integer totalPages) {

		static PageModel<?> of(Page<?> page) {
			return new PageModel<>(page.getContent(), PageMetadata.of(new PagedModel<>(page)),
					SortOrder.of(page.getSort()), PageableProperties.of(page.getPageable()), page.getSize(),
					page.getNumber(), page.getNumberOfElements(), page.isFirst(), page.isLast(), page.isEmpty(),
					page.getTotalElements(), page.getTotalPages());
		}

		static PageModel<?> of(PagedModel<?> model) {
			return new PageModel<>(model.getContent(), PageMetadata.of(model), null, null, null, null, null, null, null,
					null, null, null);
		}

		Page<T> toPage() {
			Page<T> plain = new PageImpl<>(this.content, request(this.page.number, this.page.size, this.sort),
					this.page.totalElements);
			return (plain.getTotalElements() < this.page.totalElements)
					? new OffsetPage<>(plain, this.page.totalElements) : plain;
		}

	}

	/**
	 * A page that began at another offset than its number implies, so that
	 * {@link PageImpl} would reduce its total.
	 */
	private static final class OffsetPage<T> extends PageImpl<T> {

		private static final long serialVersionUID = 1L;

		private final long total;

		private OffsetPage(Page<T> page, long total) {
			super(page.getContent(), page.getPageable(), total);
			this.total = total;
		}

		@Override
		public long getTotalElements() {
			return this.total;
		}

		@Override
		public <U> Page<U> map(Function<? super T, ? extends U> converter) {
			return new OffsetPage<>(super.map(converter), this.total);
		}

	}

	@JsonView(Object.class)
	record PageMetadata(int size, int number, long totalElements, long totalPages) {

		static PageMetadata of(PagedModel<?> model) {
			PagedModel.PageMetadata page = Objects.requireNonNull(model.getMetadata());
			return new PageMetadata((int) page.size(), (int) page.number(), page.totalElements(), page.totalPages());
		}

	}

	@JsonView(Object.class)
	record SliceModel<T>(@JsonProperty(required = true) List<T> content,
			@JsonProperty(required = true) SliceMetadata page,
			@JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<SortOrder> sort,
			@Derived @Nullable PageableProperties pageable, @Derived @Nullable Integer size,
			@Derived @Nullable Integer number, @Derived @Nullable Integer numberOfElements,
			@Derived @Nullable Boolean first, @Derived @Nullable Boolean last, @Derived @Nullable Boolean empty) {

		static SliceModel<?> of(Slice<?> slice) {
			return new SliceModel<>(slice.getContent(),
					new SliceMetadata(slice.getSize(), slice.getNumber(), slice.hasNext()),
					SortOrder.of(slice.getSort()), PageableProperties.of(slice.getPageable()), slice.getSize(),
					slice.getNumber(), slice.getNumberOfElements(), slice.isFirst(), slice.isLast(), slice.isEmpty());
		}

		Slice<T> toSlice() {
			return new SliceImpl<>(this.content, request(this.page.number, this.page.size, this.sort),
					this.page.hasNext);
		}

	}

	@JsonView(Object.class)
	record SliceMetadata(int size, int number, @JsonProperty(required = true) boolean hasNext) {
	}

	@JsonView(Object.class)
	record PageParameters(@JsonAlias("number") int page, @Nullable Integer size, @Nullable List<SortOrder> sort,
			boolean unpaged, @Derived @Nullable Integer pageNumber, @Derived @Nullable Integer pageSize,
			@Derived @Nullable Long offset, @Derived @Nullable Boolean paged) {

		static PageParameters of(Pageable request) {
			if (request.isUnpaged()) {
				return new PageParameters(0, null, SortOrder.of(request.getSort()), true, null, null, null, false);
			}
			if (request.getOffset() != (long) request.getPageNumber() * request.getPageSize()) {
				throw InvalidDefinitionException.from((JsonGenerator) null,
						"its offset is not the start of a page. Pass the offset as a number", (JavaType) null);
			}
			return new PageParameters(request.getPageNumber(), request.getPageSize(), SortOrder.of(request.getSort()),
					false, request.getPageNumber(), request.getPageSize(), request.getOffset(), true);
		}

		Pageable toPageable(@Nullable PageSizes sizes) {
			int requested = (this.size != null) ? this.size
					: Objects.requireNonNullElse(sizes, PageSizes.DEFAULT).standard();
			Integer max = (sizes != null) ? sizes.max() : null;
			if (max != null && (this.unpaged || requested > max)) {
				throw new RejectedValueException(
						"the page size is limited to %d. Request smaller pages, or raise 'rpcnet.serialization.max-page-size' on the server"
							.formatted(max),
						Pageable.class);
			}
			return this.unpaged ? request(0, 0, this.sort)
					: PageRequest.of(this.page, requested, SortOrder.toSort(this.sort));
		}

	}

	@JsonView(Object.class)
	record SortOrder(@JsonProperty(required = true) String property, Sort.@Nullable Direction direction,
			boolean ignoreCase, Sort.@Nullable NullHandling nullHandling) {

		static List<SortOrder> of(Sort sort) {
			return sort
				.map((order) -> new SortOrder(order.getProperty(), order.getDirection(), order.isIgnoreCase(),
						order.getNullHandling()))
				.toList();
		}

		static Sort toSort(@Nullable List<SortOrder> orders) {
			return (orders != null) ? Sort.by(orders.stream().map(SortOrder::toOrder).toList()) : Sort.unsorted();
		}

		private Sort.Order toOrder() {
			return new Sort.Order(this.direction, this.property, this.ignoreCase,
					(this.nullHandling != null) ? this.nullHandling : Sort.NullHandling.NATIVE);
		}

	}

	@JsonView(Object.class)
	record PageableProperties(int pageNumber, int pageSize, long offset, boolean paged, boolean unpaged,
			SortProperties sort) {

		static @Nullable PageableProperties of(Pageable request) {
			Sort sort = request.getSort();
			return request.isUnpaged() ? null
					: new PageableProperties(request.getPageNumber(), request.getPageSize(), request.getOffset(), true,
							false, new SortProperties(sort.isSorted(), sort.isUnsorted(), sort.isEmpty()));
		}

	}

	@JsonView(Object.class)
	record SortProperties(boolean sorted, boolean unsorted, boolean empty) {
	}

	/**
	 * A bean property of Spring Data's own class. It is only written, for receivers that
	 * declare a class of their own.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@JacksonAnnotationsInside
	@JsonProperty(access = JsonProperty.Access.READ_ONLY)
	@JsonInclude(JsonInclude.Include.NON_NULL)
	@interface Derived {

	}

}
