package io.rpcnet.internal.codec;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import io.rpcnet.internal.cbor.CborEnum;
import io.rpcnet.internal.cbor.CborField;
import io.rpcnet.internal.cbor.CborList;
import io.rpcnet.internal.cbor.CborMap;
import io.rpcnet.internal.cbor.CborRecord;
import io.rpcnet.internal.cbor.CborScalars;
import io.rpcnet.internal.cbor.CborShape;
import io.rpcnet.internal.cbor.PlainShapeFinder;
import io.rpcnet.internal.cbor.UnusualCborException;
import io.rpcnet.internal.codec.jackson.PayloadModule;
import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Finds the shapes of simple types. A record is simple if Jackson writes its components
 * one by one under their own names, and creates it by its canonical constructor, and if
 * its components are simple in turn.
 */
final class JacksonShapeFinder {

	private static final List<String> TELLING_ANNOTATIONS = List.of("com.fasterxml.jackson.", "tools.jackson.",
			"java.beans.", "kotlin.");

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_RECORDS = 100;

	private final ObjectMapper mapper;

	private final Map<JavaType, CborRecord> records = new HashMap<>();

	private JacksonShapeFinder(ObjectMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Find the shape of a type.
	 * @param mapper the mapper that writes and reads types without a shape
	 * @return the shape, or null if Jackson has to handle the whole type
	 */
	static @Nullable CborShape find(ObjectMapper mapper, JavaType type) {
		// A native image interprets method handles that are not constants, which is slow
		if (NativeDetector.inNativeImage()
				|| !mapper.registeredModules().stream().allMatch(JacksonShapeFinder::isKnown)) {
			return null;
		}
		try {
			return new JacksonShapeFinder(mapper).shape(type);
		}
		// Not simple, ambiguous, or in a closed module: Jackson reports errors
		catch (RuntimeException | IllegalAccessException ex) {
			return null;
		}
	}

	// Any other module may change how a type is written and read
	private static boolean isKnown(JacksonModule module) {
		return module instanceof PayloadModule
				|| module.getClass().getName().startsWith("tools.jackson.module.kotlin.");
	}

	private CborShape shape(JavaType type) throws IllegalAccessException {
		Class<?> raw = type.getRawClass();
		CborShape scalar = CborScalars.of(raw);
		if (scalar != null) {
			return scalar;
		}
		if (raw == List.class || raw == Collection.class) {
			return new CborList(shape(type.getContentType()));
		}
		if (raw == Map.class && type.getKeyType().hasRawClass(String.class)) {
			return new CborMap(shape(type.getContentType()));
		}
		if (raw.isEnum()) {
			return CborEnum.of(this.mapper, type);
		}
		UnusualCborException.require(raw.isRecord());
		return record(type);
	}

	private CborRecord record(JavaType type) throws IllegalAccessException {
		CborRecord known = this.records.get(type);
		if (known != null) {
			return known;
		}
		UnusualCborException.require(this.records.size() < MAX_RECORDS);
		CborRecord record = new CborRecord();
		this.records.put(type, record);
		complete(record, type);
		return record;
	}

	private void complete(CborRecord record, JavaType type) throws IllegalAccessException {
		RecordComponent[] components = type.getRawClass().getRecordComponents();
		UnusualCborException.require(components.length > 0 && components.length <= CborRecord.MAX_FIELDS);
		UnusualCborException.require(!hasTellingInterface(type.getRawClass()));
		BeanDescription written = TypeInspector.describe(this.mapper.serializationConfig(), type);
		UnusualCborException.require(annotated(written.getClassInfo()).noneMatch(JacksonShapeFinder::isTelling));
		// A native image or a shrinker may have removed the constructor
		Constructor<?> constructor = Objects.requireNonNull(BeanUtils.findPrimaryConstructor(type.getRawClass()));
		List<String> names = Stream.of(components).map(RecordComponent::getName).toList();
		List<BeanPropertyDefinition> read = TypeInspector.describe(this.mapper.deserializationConfig(), type)
			.findProperties();
		MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type.getRawClass(), MethodHandles.lookup());
		List<BeanPropertyDefinition> properties = written.findProperties();
		UnusualCborException.require(properties.size() == components.length);
		List<CborField> fields = new ArrayList<>();
		int[] order = new int[components.length];
		for (BeanPropertyDefinition property : properties) {
			String name = property.getName();
			int index = names.indexOf(name);
			UnusualCborException.require(
					read.stream().anyMatch((each) -> each.getName().equals(name) && isSetBy(constructor, index, each)));
			UnusualCborException.require(components[index].getAccessor().equals(property.getAccessor().getMember()));
			order[index] = fields.size();
			fields.add(CborField.of(components[index], lookup, shape(property.getAccessor().getType())));
		}
		record.complete(fields, lookup.unreflectConstructor(constructor), order);
	}

	// Jackson has special rules for collections, map entries and similar types
	private static boolean hasTellingInterface(Class<?> type) {
		return ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.anyMatch((candidate) -> Libraries.contain(candidate)
					&& !PlainShapeFinder.HARMLESS_INTERFACES.contains(candidate));
	}

	private static Stream<Annotated> annotated(AnnotatedClass type) {
		List<AnnotatedWithParams> creators = new ArrayList<>(type.getConstructors());
		creators.addAll(type.getFactoryMethods());
		List<Annotated> all = new ArrayList<>(creators);
		for (AnnotatedWithParams creator : creators) {
			for (int i = 0; i < creator.getParameterCount(); i++) {
				all.add(creator.getParameter(i));
			}
		}
		type.fields().forEach(all::add);
		type.memberMethods().forEach(all::add);
		return Stream.concat(Stream.of(type), all.stream());
	}

	// Jackson has already added the annotations of supertypes, and resolved composed ones
	private static boolean isTelling(Annotated annotated) {
		return annotated.annotations()
			.map(Annotation::annotationType)
			.anyMatch((type) -> TELLING_ANNOTATIONS.stream().anyMatch(type.getName()::startsWith));
	}

	private static boolean isSetBy(Constructor<?> constructor, int index, BeanPropertyDefinition property) {
		AnnotatedParameter parameter = property.getConstructorParameter();
		return parameter != null && parameter.getIndex() == index
				&& constructor.equals(parameter.getOwner().getAnnotated());
	}

}
