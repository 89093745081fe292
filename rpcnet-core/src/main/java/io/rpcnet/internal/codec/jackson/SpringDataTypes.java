package io.rpcnet.internal.codec.jackson;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.data.web.PagedModel;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.JavaType;

import io.rpcnet.internal.codec.jackson.SpringDataModels.PageModel;
import io.rpcnet.internal.codec.jackson.SpringDataModels.PageParameters;
import io.rpcnet.internal.codec.jackson.SpringDataModels.SliceModel;
import io.rpcnet.internal.codec.jackson.SpringDataModels.SortOrder;

/**
 * Sends Spring Data's pages, slices, page requests and sort orders as
 * {@link SpringDataModels}. Requires Spring Data, which is optional.
 */
public final class SpringDataTypes extends ModelTypes {

	private static final long serialVersionUID = 1L;

	private static final Map<Class<?>, Class<?>> MODELS = Map.of(Page.class, PageModel.class, PageImpl.class,
			PageModel.class, PagedModel.class, PageModel.class, Slice.class, SliceModel.class, SliceImpl.class,
			SliceModel.class, Pageable.class, PageParameters.class, PageRequest.class, PageParameters.class, Sort.class,
			SortOrder[].class);

	public static Collection<Class<?>> models() {
		return MODELS.values();
	}

	@Override
	boolean covers(Class<?> actual) {
		return MODELS.keySet().stream().anyMatch((type) -> type.isAssignableFrom(actual));
	}

	@Override
	@Nullable Class<?> modelOf(Class<?> declared) {
		return MODELS.get(declared);
	}

	@Override
	Object toModel(Object value, JavaType model, DatabindContext context) {
		if (value instanceof Page<?> page && model.hasRawClass(PageModel.class)) {
			return PageModel.of(page);
		}
		if (value instanceof PagedModel<?> page) {
			return PageModel.of(page);
		}
		if (value instanceof Slice<?> slice) {
			return SliceModel.of(slice);
		}
		return (value instanceof Sort sort) ? SortOrder.of(sort).toArray(SortOrder[]::new)
				: PageParameters.of((Pageable) value);
	}

	@Override
	Object fromModel(Object model, JavaType type, DatabindContext context) {
		if (model instanceof PageModel<?> page) {
			return type.hasRawClass(PagedModel.class) ? new PagedModel<>(page.toPage()) : page.toPage();
		}
		if (model instanceof PageParameters request) {
			return request.toPageable((PageSizes) context.getAttribute(PageSizes.class));
		}
		return (model instanceof SliceModel<?> slice) ? slice.toSlice()
				: SortOrder.toSort(List.of((SortOrder[]) model));
	}

}
