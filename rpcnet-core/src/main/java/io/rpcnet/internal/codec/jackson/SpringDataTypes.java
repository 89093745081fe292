package io.rpcnet.internal.codec.jackson;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.data.web.PagedModel;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.std.StdConvertingSerializer;

import io.rpcnet.internal.codec.jackson.SpringDataModels.PageModel;
import io.rpcnet.internal.codec.jackson.SpringDataModels.PageParameters;
import io.rpcnet.internal.codec.jackson.SpringDataModels.SliceModel;
import io.rpcnet.internal.codec.jackson.SpringDataModels.SortOrder;

/**
 * Sends Spring Data's pages, slices, page requests and sort orders as
 * {@link SpringDataModels}. The declared type selects the model. A subclass of the
 * application, or a type that a module handles, keeps its own shape. Requires Spring
 * Data, which is optional.
 */
public final class SpringDataTypes extends ValueSerializerModifier implements Deserializers {

	private static final long serialVersionUID = 1L;

	private static final Map<Class<?>, Class<?>> MODELS = Map.of(Page.class, PageModel.class, PageImpl.class,
			PageModel.class, PagedModel.class, PageModel.class, Slice.class, SliceModel.class, SliceImpl.class,
			SliceModel.class, Pageable.class, PageParameters.class, PageRequest.class, PageParameters.class, Sort.class,
			SortOrder[].class);

	static void addTo(JacksonModule.SetupContext context) {
		SpringDataTypes types = new SpringDataTypes();
		context.addSerializerModifier(types).addDeserializers(types);
	}

	public static Collection<Class<?>> models() {
		return MODELS.values();
	}

	private static @Nullable JavaType model(JavaType type, MapperConfig<?> config) {
		Class<?> model = MODELS.get(type.getRawClass());
		if (model == null || config.findMixInClassFor(type.getRawClass()) != null) {
			return null;
		}
		return (model.getTypeParameters().length == 0) ? config.constructType(model)
				: config.getTypeFactory().constructParametricType(model, type.containedTypeOrUnknown(0));
	}

	private static Object toModel(Object value, JavaType model) {
		if (value instanceof Page<?> page && model.hasRawClass(PageModel.class)) {
			return PageModel.of(new PagedModel<>(page), page.getSort());
		}
		if (value instanceof PagedModel<?> page) {
			return PageModel.of(page, Sort.unsorted());
		}
		if (value instanceof Slice<?> slice) {
			return SliceModel.of(slice);
		}
		return (value instanceof Sort sort) ? SortOrder.of(sort).toArray(SortOrder[]::new)
				: PageParameters.of((Pageable) value);
	}

	private static Object fromModel(Object model, JavaType type, DatabindContext context) {
		if (model instanceof PageModel<?> page) {
			return type.hasRawClass(PagedModel.class) ? new PagedModel<>(page.toPage()) : page.toPage();
		}
		if (model instanceof PageParameters request) {
			return request.toPageable((PageSizes) context.getAttribute(PageSizes.class));
		}
		return (model instanceof SliceModel<?> slice) ? slice.toSlice()
				: SortOrder.toSort(List.of((SortOrder[]) model));
	}

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
			ValueSerializer<?> serializer) {
		JavaType type = description.getType();
		return (serializer instanceof BeanSerializerBase && MODELS.keySet().stream().anyMatch(type::isTypeOrSubTypeOf))
				? new Serializer(serializer, type) : serializer;
	}

	@Override
	public @Nullable ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
			BeanDescription.Supplier description) {
		JavaType model = model(type, config);
		return (model != null) ? new StdConvertingDeserializer<>(
				new ModelConverter(model, type, (context, value) -> fromModel(value, type, context))) : null;
	}

	@Override
	public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
		return MODELS.containsKey(type);
	}

	/**
	 * Replaces itself when Jackson prepares it for a place, which has the declared type.
	 */
	private static final class Serializer extends WrappingSerializer {

		private final JavaType actual;

		private Serializer(ValueSerializer<?> bean, JavaType actual) {
			super(bean);
			this.actual = actual;
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> bean) {
			return new Serializer(bean, this.actual);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			JavaType place = DeclaredType
				.innermost(Objects.requireNonNullElse(DeclaredType.of(context, property), this.actual));
			JavaType declared = this.actual.isTypeOrSubTypeOf(place.getRawClass()) ? place : this.actual;
			JavaType model = model(declared, context.getConfig());
			ValueSerializer<?> chosen = (model != null)
					? new StdConvertingSerializer(
							new ModelConverter(declared, model, (ignored, value) -> toModel(value, model)))
					: this._delegatee;
			return chosen.createContextual(context, property);
		}

	}

}
