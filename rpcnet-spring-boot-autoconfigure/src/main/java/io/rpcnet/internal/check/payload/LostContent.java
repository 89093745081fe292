package io.rpcnet.internal.check.payload;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonFilter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.codec.TypeInspector;
import io.rpcnet.internal.codec.UnusableTypes;
import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.Projections;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds the content of payloads that would be lost: Jackson reports nothing, as it
 * ignores fields that it does not know. It also finds filters and subtypes that make
 * calls fail. It creates no object of the application. Not thread-safe.
 */
final class LostContent {

	private static final Logger logger = LoggerFactory.getLogger(LostContent.class);

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_DEPTH = 32;

	private final ObjectMapper mapper;

	private final ResolvedTypes writing;

	private final Set<Object> seen = new HashSet<>();

	private final List<Finding> findings = new ArrayList<>();

	LostContent(ObjectMapper mapper) {
		this.mapper = mapper;
		this.writing = new ResolvedTypes(mapper, true, null);
	}

	/** Check the types of a payload that no earlier one has used in the same way. */
	List<Finding> check(Payload payload) {
		this.findings.clear();
		if (!PayloadCodecs.isMessage(payload.type())) {
			visit(this.mapper.constructType(payload.type()), payload, 0);
		}
		return List.copyOf(this.findings);
	}

	private void visit(@Nullable JavaType type, Payload payload, int depth) {
		if (type == null || type.isPrimitive() || type.isThrowable() || depth > MAX_DEPTH
				|| !this.seen.add(List.of(type, payload.client(), payload.sent()))) {
			return;
		}
		List<@Nullable JavaType> content = new ArrayList<>(type.getBindings().getTypeParameters());
		content.add(type.getKeyType());
		content.add(type.getContentType());
		try {
			check(type, payload, content);
		}
		catch (RuntimeException | LinkageError ex) {
			// The codec reports a type that cannot be written or read at all
			logger.debug("Cannot check the content of {}", type, ex);
		}
		content.forEach((each) -> visit(each, payload, depth + 1));
	}

	/** Check one type, and add the types whose values arrive inside it. */
	private void check(JavaType type, Payload payload, List<@Nullable JavaType> content) {
		Class<?> raw = type.getRawClass();
		if (type.isEnumType()) {
			if (this.seen.add(raw)) {
				new LostConstants(this.mapper).check(raw).forEach(this.findings::add);
			}
		}
		else if (!type.isArrayType() && !type.isJavaLangObject() && !FileTypes.isFile(raw)) {
			checkSubtypes(type, payload, content);
			ValueSerializer<?> writer = JacksonInternals.serializationContext(this.mapper)
				.findContentValueSerializer(type, null);
			if (writer instanceof BeanSerializerBase || JacksonInternals.writesNothing(writer)) {
				checkBean(type, properties(writer, content), payload, content);
			}
			else if (!Libraries.contain(raw)) {
				AnnotatedMember value = TypeInspector.describe(this.mapper.serializationConfig(), type)
					.findJsonValueAccessor();
				content.add((value != null) ? value.getType() : null);
				if (value == null && type.isContainerType()
						&& this.writing.handlers(type, null, true).stream().noneMatch(ResolvedTypes::mayHide)) {
					checkContainer(raw);
				}
			}
		}
	}

	private void checkSubtypes(JavaType type, Payload payload, List<@Nullable JavaType> content) {
		TypeInspector.subtypes(this.mapper, type)
			.filter((subtype) -> !subtype.hasRawClass(type.getRawClass()))
			.forEach((subtype) -> {
				content.add(subtype);
				if (!payload.sent() && subtype.isConcrete() && reading().findTypeDeserializer(type) != null) {
					warnOfFailure(payload, subtype, UnusableTypes.whyUnreadable(this.mapper, subtype));
				}
			});
	}

	private void warnOfFailure(Payload payload, JavaType type, @Nullable String reason) {
		if (reason != null && this.seen.add(List.of(type.getRawClass(), reason))) {
			this.findings.add(Finding.warning(StartupWarning.UNUSABLE_TYPE, type.getRawClass().getName(),
					"Calls to '%s' will fail if they contain a %s: %s.".formatted(payload.route(),
							ClassUtils.getShortName(type.getRawClass()), reason)));
		}
	}

	private void checkContainer(Class<?> type) {
		Losses lost = new Losses(StartupWarning.LOST_PROPERTY, type);
		ExposedFields exposure = new ExposedFields(type, null, List.of());
		ReflectionUtils.doWithFields(type,
				(field) -> lost.add(field.getName(),
						"only the elements of a collection or map are sent. "
								+ "Use a record with the elements and the fields that the receiver needs",
						// A collection in a collection usually stores its elements
						!ExposedFields.isContainer(field.getType()) && exposure.isExposed(field)),
				(field) -> !Libraries.contain(field.getDeclaringClass()) && FieldNames.isContent(field)
						&& field.getAnnotations().length == 0 && exposure.mayDiffer(field));
		lost.finding().forEach(this.findings::add);
	}

	private void checkBean(JavaType type, Map<String, PropertyWriter> written, Payload payload,
			List<@Nullable JavaType> content) {
		Class<?> raw = type.getRawClass();
		if (payload.sent() && lacksFilter(type, written)) {
			warnOfFailure(payload, type,
					"RpcNet's mapper has no filter for its @JsonFilter. Set a filter provider with an RpcMapperCustomizer");
		}
		ValueDeserializer<?> found = reading().findContextualValueDeserializer(type, null);
		List<PropertyWriter> arriving = new ArrayList<>(written.values());
		if (found instanceof BeanDeserializerBase reader && !type.isContainerType() && canCreate(reader)) {
			if (Libraries.contain(raw)) {
				if (written.keySet().stream().noneMatch(reader::hasProperty)) {
					this.findings.add(
							Finding.error(StartupWarning.LOST_PROPERTY, raw.getName(),
									("Values of %s arrive empty, because Jackson does not support this class. "
											+ "Use an array, a collection or a record instead")
										.formatted(raw.getName())));
				}
				return;
			}
			LostFields fields = new LostFields(reading().introspectBeanDescription(type), written, reader,
					this.mapper.deserializationConfig(), payload);
			this.findings.addAll(fields.check());
			arriving.removeIf((property) -> !fields.arrives(property));
			reader.properties()
				.forEachRemaining(
						(each) -> new LostConstants(this.mapper).check(raw, each).forEach(this.findings::add));
		}
		else if (!Projections.createsProxies(found)) {
			return;
		}
		arriving.removeIf(this.writing::isAnnotatedWithHandler);
		// EntityModel has such a map, whose types the application cannot change
		arriving.removeIf((property) -> property instanceof AnyGetterWriter && Contract.isOfFramework(raw));
		arriving.forEach((property) -> content.add(property.getType()));
	}

	// Otherwise, calls fail visibly, or a delegating creator reads the whole value
	private static boolean canCreate(BeanDeserializerBase reader) {
		ValueInstantiator creator = reader.getValueInstantiator();
		return (creator.canCreateUsingDefault() || creator.canCreateFromObjectWith())
				&& !creator.canCreateUsingDelegate();
	}

	private boolean lacksFilter(JavaType type, Map<String, PropertyWriter> written) {
		SerializationConfig config = this.mapper.serializationConfig();
		return config.getFilterProvider() == null
				&& (TypeInspector.describe(config, type).getClassInfo().hasAnnotation(JsonFilter.class)
						|| written.values().stream().anyMatch((each) -> each.getAnnotation(JsonFilter.class) != null));
	}

	/**
	 * Return the ordinary properties, and add the types of unwrapped ones to the content.
	 */
	private static Map<String, PropertyWriter> properties(ValueSerializer<?> writer, List<@Nullable JavaType> content) {
		Map<String, PropertyWriter> properties = new LinkedHashMap<>();
		writer.properties().forEachRemaining((property) -> {
			if (property instanceof BeanPropertyWriter nested && nested.isUnwrapping()) {
				content.add(nested.getType());
			}
			else {
				properties.put(property.getName(), property);
			}
		});
		return properties;
	}

	private DeserializationContext reading() {
		return JacksonInternals.deserializationContext(this.mapper);
	}

}
