package io.rpcnet.internal.check.payload;

import java.lang.reflect.AnnotatedElement;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyMetadata;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.std.NullSerializer;

import io.rpcnet.internal.codec.TypeInspector;
import io.rpcnet.internal.codec.jackson.PayloadModule;
import io.rpcnet.internal.codec.jackson.support.BeanReaders;
import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.contract.Supertypes;

/**
 * Tells how a mapper writes or reads types, after it has applied all its configuration.
 *
 * @param mapper the mapper
 * @param writing whether to look at serializers rather than at deserializers
 * @param view the JSON view of the method, or null for the default view of the mapper
 */
record ResolvedTypes(ObjectMapper mapper, boolean writing, @Nullable Class<?> view) {

	/** What applies to all values of one of these types is a format, not a mask. */
	private static final List<Class<?>> FORMATTED = List.of(Number.class, Boolean.class, Enum.class, UUID.class,
			Date.class, Calendar.class, TemporalAccessor.class, TemporalAmount.class, ZoneId.class);

	private static final Pattern GETTER_PREFIX = Pattern.compile("^(get|is)(?=\\p{Lu})");

	private static final List<String> INJECTIONS = List.of("Autowired", "Value", "Inject", "Resource");

	/**
	 * Return the properties of a class, by a name that does not depend on the mapper.
	 * @param place the property that contains the object, or null
	 */
	Map<String, BeanProperty> properties(JavaType type, @Nullable BeanProperty place) {
		Map<String, BeanProperty> found = this.writing ? written(type, place) : read(type, place);
		return found.isEmpty() ? onlyValue(type) : found;
	}

	// With @JsonValue, one property stands for the whole object
	private Map<String, BeanProperty> onlyValue(JavaType type) {
		AnnotatedMember accessor = TypeInspector.describe(this.mapper.serializationConfig(), type)
			.findJsonValueAccessor();
		if (accessor == null) {
			return Map.of();
		}
		BeanProperty value = new BeanProperty.Std(PropertyName.construct(accessor.getName()), accessor.getType(), null,
				accessor, PropertyMetadata.STD_OPTIONAL);
		return Map.of(this.writing ? key(value) : StringUtils.uncapitalize(withoutPrefix(value)), value);
	}

	private Map<String, BeanProperty> written(JavaType type, @Nullable BeanProperty place) {
		JavaType shown = type;
		// An annotation can limit an object to the properties of a supertype
		if (place instanceof BeanPropertyWriter writer && writer.getSerializationType() != null
				&& !writer.getSerializationType().equals(writer.getType())) {
			shown = DeclaredType.innermost(writer.getSerializationType());
		}
		Map<String, BeanProperty> found = new TreeMap<>();
		JacksonInternals.serializationContext(this.mapper)
			.findContentValueSerializer(shown, place)
			.properties()
			.forEachRemaining((property) -> {
				if (!(property instanceof BeanPropertyWriter writer) || isInView(writer.getViews())) {
					found.put(key(property), property);
				}
			});
		return found;
	}

	// Mappers may differ in their naming strategy, and in using a field or its getter
	private static String key(BeanProperty property) {
		return withoutPrefix(property).toLowerCase(Locale.ROOT);
	}

	private static String withoutPrefix(BeanProperty property) {
		String member = (property.getMember() != null) ? property.getMember().getName() : property.getName();
		return GETTER_PREFIX.matcher(member).replaceFirst("");
	}

	private @Nullable Class<?> activeView() {
		return (this.view != null) ? this.view : config().getActiveView();
	}

	private boolean isInView(Class<?> @Nullable [] views) {
		Class<?> active = activeView();
		return active == null
				|| ((views == null || views.length == 0) ? this.mapper.isEnabled(MapperFeature.DEFAULT_VIEW_INCLUSION)
						: Stream.of(views).anyMatch((each) -> each.isAssignableFrom(active)));
	}

	private Map<String, BeanProperty> read(JavaType type, @Nullable BeanProperty place) {
		Map<String, BeanProperty> found = new TreeMap<>();
		DeserializationContext context = JacksonInternals.deserializationContext(this.mapper);
		BeanDeserializerBase bean = BeanReaders.find(context, type, place);
		Class<?> active = activeView();
		if (bean != null) {
			for (BeanPropertyDefinition declared : context.introspectBeanDescription(type).findProperties()) {
				SettableBeanProperty property = bean.findProperty(declared.getFullName());
				if (property != null && !property.isIgnorable() && (active == null || property.visibleInView(active))) {
					found.put(declared.getInternalName(), property);
				}
			}
		}
		return found;
	}

	/**
	 * Return whether an annotation gives a property its own serializer or deserializer.
	 */
	boolean isAnnotatedWithHandler(BeanProperty property) {
		return property.getMember() != null && annotatedHandler(property.getMember()) != null;
	}

	private @Nullable Object annotatedHandler(Annotated annotated) {
		MapperConfig<?> config = config();
		return this.writing ? config.getAnnotationIntrospector().findSerializer(config, annotated)
				: config.getAnnotationIntrospector().findDeserializer(config, annotated);
	}

	/**
	 * Return what may hide or change the values of a place: the application's classes
	 * that handle them or their elements, and the rules that omit a part of them.
	 * @param place the property, or null for a whole payload
	 */
	List<Object> conversions(JavaType type, @Nullable BeanProperty place) {
		List<@Nullable Object> found = new ArrayList<>();
		if (place != null) {
			found.add(place.getClass());
			addAnnotated(place, found);
		}
		for (JavaType level = type; level != null; level = level.getContentType()) {
			found.addAll(handlers(level, place, level == type));
			MapperConfig<?> config = config();
			AnnotatedClass annotated = config.classIntrospectorInstance().introspectClassAnnotations(level);
			found.add(injection(annotatedHandler(annotated)));
			if (this.writing) {
				found.add(config.getAnnotationIntrospector().findFilterId(config, annotated));
			}
		}
		JavaType innermost = DeclaredType.innermost(type);
		Class<?> value = ClassUtils.resolvePrimitiveIfNecessary(innermost.getRawClass());
		if (FORMATTED.stream().anyMatch((each) -> each.isAssignableFrom(value))) {
			found.removeAll(handlers(innermost, null, false));
		}
		return found.stream()
			.filter(Objects::nonNull)
			.<Object>map(Objects::requireNonNull)
			.filter(ResolvedTypes::mayHide)
			.toList();
	}

	static boolean mayHide(Object conversion) {
		return !(conversion instanceof Class<?> type) || type == NullSerializer.class
				|| !PayloadModule.isStandard(type);
	}

	private void addAnnotated(BeanProperty place, List<@Nullable Object> found) {
		MapperConfig<?> config = config();
		AnnotationIntrospector annotations = config.getAnnotationIntrospector();
		AnnotatedMember member = place.getMember();
		if (member == null) {
			return;
		}
		List<@Nullable Object> handlers = this.writing
				? Arrays.asList(annotatedHandler(member), annotations.findSerializationConverter(config, member),
						annotations.findSerializationContentConverter(config, member),
						annotations.findContentSerializer(config, member),
						annotations.findKeySerializer(config, member))
				: Arrays.asList(annotatedHandler(member), annotations.findDeserializationConverter(config, member),
						annotations.findDeserializationContentConverter(config, member),
						annotations.findContentDeserializer(config, member),
						annotations.findKeyDeserializer(config, member));
		handlers.forEach((each) -> found.add((each == null || each instanceof Class) ? each : each.getClass()));
		handlers.forEach((each) -> found.add(injection(each)));
		if (this.writing) {
			JsonInclude.Value inclusion = place.findPropertyInclusion(config, place.getType().getRawClass());
			Collections.addAll(found, inclusion.getValueFilter(), inclusion.getContentFilter());
		}
		found.add(annotations.findFilterId(config, member));
		found.add(member.getAnnotation(JsonIdentityReference.class));
		if (place.getType().isMapLikeType()) {
			found.addAll(annotations.findPropertyIgnoralByName(config, member).getIgnored());
			found.add(annotations.findPropertyInclusionByName(config, member).getIncluded());
		}
	}

	/** Return a mark if the class in an annotation gets beans from this mapper. */
	private @Nullable String injection(@Nullable Object handler) {
		return (handler instanceof Class<?> type && config().getHandlerInstantiator() != null
				&& Supertypes.classes(type)
					.flatMap((each) -> Stream.<AnnotatedElement>concat(Stream.of(each.getDeclaredFields()),
							Stream.of(each.getDeclaredMethods())))
					.flatMap((member) -> Stream.of(member.getAnnotations()))
					.anyMatch((annotation) -> INJECTIONS.contains(annotation.annotationType().getSimpleName())))
							? "beans of " + type.getName() : null;
	}

	/**
	 * Return the classes of a serializer or deserializer and of those that it wraps.
	 * @param whole whether the type is that of the place, not of its elements
	 */
	List<Class<?>> handlers(JavaType type, @Nullable BeanProperty place, boolean whole) {
		List<Class<?>> found = new ArrayList<>();
		if (this.writing) {
			SerializationContext context = JacksonInternals.serializationContext(this.mapper);
			ValueSerializer<?> writer = (whole && place instanceof BeanPropertyWriter own && own.hasSerializer())
					? own.getSerializer() : context.findContentValueSerializer(type, place);
			for (; writer != null; writer = writer.getDelegatee()) {
				found.add(writer.getClass());
			}
		}
		else {
			ValueDeserializer<?> reader = (whole && place instanceof SettableBeanProperty own)
					? own.getValueDeserializer()
					: JacksonInternals.deserializationContext(this.mapper).findContextualValueDeserializer(type, place);
			for (; reader != null; reader = reader.getDelegatee()) {
				found.add(reader.getClass());
			}
		}
		return found;
	}

	private MapperConfig<?> config() {
		return this.writing ? this.mapper.serializationConfig() : this.mapper.deserializationConfig();
	}

}
