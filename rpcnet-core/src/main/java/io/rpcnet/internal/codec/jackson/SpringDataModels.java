package io.rpcnet.internal.codec.jackson;

import java.util.List;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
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

import io.rpcnet.internal.log.WarningThrottle;

/**
 * The models in which Spring Data's types are sent. Their properties are part of every
 * {@link JsonView}.
 */
final class SpringDataModels {

	// Logging configurations refer to this name
	private static final WarningThrottle warnings = new WarningThrottle(
			LoggerFactory.getLogger("io.rpcnet.internal.codec.SpringDataModels"));

	private SpringDataModels() {
	}

	private static Pageable pageable(int number, int size, @Nullable List<SortOrder> orders) {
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
			@JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<SortOrder> sort) {

		static PageModel<?> of(PagedModel<?> model, Sort sort) {
			PagedModel.PageMetadata page = Objects.requireNonNull(model.getMetadata());
			return new PageModel<>(model.getContent(),
					new PageMetadata((int) page.size(), (int) page.number(), page.totalElements(), page.totalPages()),
					SortOrder.of(sort));
		}

		Page<T> toPage() {
			return new PageImpl<>(this.content, pageable(this.page.number, this.page.size, this.sort),
					this.page.totalElements);
		}

	}

	@JsonView(Object.class)
	record PageMetadata(int size, int number, long totalElements, long totalPages) {
	}

	@JsonView(Object.class)
	record SliceModel<T>(@JsonProperty(required = true) List<T> content,
			@JsonProperty(required = true) SliceMetadata page,
			@JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<SortOrder> sort) {

		static SliceModel<?> of(Slice<?> slice) {
			return new SliceModel<>(slice.getContent(),
					new SliceMetadata(slice.getSize(), slice.getNumber(), slice.hasNext()),
					SortOrder.of(slice.getSort()));
		}

		Slice<T> toSlice() {
			return new SliceImpl<>(this.content, pageable(this.page.number, this.page.size, this.sort),
					this.page.hasNext);
		}

	}

	@JsonView(Object.class)
	record SliceMetadata(int size, int number, @JsonProperty(required = true) boolean hasNext) {
	}

	@JsonView(Object.class)
	record PageParameters(int page, @Nullable Integer size, @Nullable List<SortOrder> sort, boolean unpaged) {

		static PageParameters of(Pageable request) {
			if (request.isUnpaged()) {
				return new PageParameters(0, null, SortOrder.of(request.getSort()), true);
			}
			if (request.getOffset() != (long) request.getPageNumber() * request.getPageSize()) {
				throw InvalidDefinitionException.from((JsonGenerator) null,
						"its offset is not the start of a page. Pass the offset as a number", (JavaType) null);
			}
			return new PageParameters(request.getPageNumber(), request.getPageSize(), SortOrder.of(request.getSort()),
					false);
		}

		Pageable toPageable(@Nullable PageSizes sizes) {
			int requested = (this.size != null) ? this.size
					: Objects.requireNonNullElse(sizes, PageSizes.DEFAULT).standard();
			if (sizes != null && (this.unpaged || requested > sizes.max())) {
				warnings.warn("A requested page was reduced to {} elements: {}", String.valueOf(sizes.max()),
						"request smaller pages, or raise 'rpcnet.serialization.max-page-size'");
				return pageable(this.page, sizes.max(), this.sort);
			}
			return this.unpaged ? pageable(0, 0, this.sort)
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

}
