package io.rpcnet.internal.codec.shape;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.NullValueProvider;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.impl.MethodProperty;
import tools.jackson.databind.deser.impl.NullsConstantProvider;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.util.LinkedNode;

import io.rpcnet.internal.cbor.CborInput;
import io.rpcnet.internal.cbor.CborName;
import io.rpcnet.internal.cbor.CborObjectReader;
import io.rpcnet.internal.cbor.CborReader;
import io.rpcnet.internal.cbor.UnusualCborException;
import io.rpcnet.internal.codec.jackson.GetterOnlyCollections;
import io.rpcnet.internal.codec.jackson.PayloadModule;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.PrimitiveParameters;

/**
 * Finds the reader that stands in for the deserializer of a class. It expects the fields
 * in the order in which this side writes them. Each method throws an exception if Jackson
 * has to read the whole object.
 */
final class ObjectReaderFinder {

	private static final String KOTLIN_INSTANTIATOR = "tools.jackson.module.kotlin.KotlinValueInstantiator";

	private final PayloadReader payload;

	private final DeserializationContext context;

	private final ReaderFinder values;

	private final BeanDeserializer bean;

	private final ValueInstantiator instantiator;

	private final boolean kotlin;

	ObjectReaderFinder(PayloadReader payload, DeserializationContext context, BeanDeserializer bean) {
		this.payload = payload;
		this.context = context;
		this.values = new ReaderFinder(payload, context);
		this.bean = bean;
		this.instantiator = PrimitiveParameters.unwrap(bean.getValueInstantiator());
		this.kotlin = this.instantiator.getClass().getName().equals(KOTLIN_INSTANTIATOR);
	}

	CborObjectReader find() throws IllegalAccessException {
		Settings settings = new Settings(this.bean);
		Set<?> ignored = Objects.requireNonNullElse(settings.take("_ignorableProps", Set.class), Set.of());
		Class<?> view = settings.has("_needViewProcesing") ? this.context.getActiveView() : null;
		Object withArguments = settings.take("_propertyBasedCreator", Object.class);
		settings.requireOnly("_valueInstantiator");
		UnusualCborException.require(!this.bean.isCaseInsensitive());
		Executable creator = creator();
		CborObjectReader reader = new CborObjectReader((creator instanceof Constructor<?> constructor)
				? MethodHandles.lookup().unreflectConstructor(constructor)
				: MethodHandles.lookup().unreflect((Method) creator));
		List<SettableBeanProperty> arguments = new ArrayList<>((withArguments != null)
				? List.of(new Settings(withArguments).require("_propertiesInOrder", SettableBeanProperty[].class))
				: List.of());
		for (String name : writtenNames()) {
			SettableBeanProperty property = arguments.stream()
				.filter((each) -> each.getName().equals(name))
				.findFirst()
				.orElseGet(() -> this.bean.findProperty(PropertyName.construct(name)));
			if (property == null || !isRead(property, view)) {
				addSkipped(reader, name);
			}
			else if (arguments.remove(property)) {
				addArgument(reader, property, creator, !ignored.contains(name));
			}
			else {
				// Jackson would call such setters in reverse order
				UnusualCborException.require(creator.getParameterCount() == 0);
				addSetter(reader, property);
			}
		}
		arguments.forEach((unwritten) -> addArgument(reader, unwritten, creator, false));
		return reader.complete();
	}

	private boolean isRead(SettableBeanProperty property, @Nullable Class<?> view) {
		if (view != null && !property.visibleInView(view)) {
			UnusualCborException
				.require(!this.context.isEnabled(DeserializationFeature.FAIL_ON_UNEXPECTED_VIEW_PROPERTIES));
			return false;
		}
		return !property.isIgnorable()
				&& !(this.bean.getValueType().isRecordType() && GetterOnlyCollections.fills(property));
	}

	private Executable creator() {
		UnusualCborException.require(this.kotlin || this.instantiator.getClass() == StdValueInstantiator.class);
		Settings settings = new Settings(this.instantiator);
		UnusualCborException.require(!settings.has("nullToEmptyCollection") && !settings.has("nullToEmptyMap")
				&& !settings.has("nullIsSameAsDefault"));
		AnnotatedWithParams creator = this.instantiator.canCreateFromObjectWith()
				? this.instantiator.getWithArgsCreator() : this.instantiator.getDefaultCreator();
		// Kotlin hides a constructor whose parameters are value classes
		UnusualCborException.require(!this.kotlin || creator.getParameterCount() == 0
				|| (creator.getMember() instanceof Constructor<?> constructor
						&& Modifier.isPublic(constructor.getModifiers()) && !constructor.isSynthetic()));
		return (Executable) creator.getMember();
	}

	private List<String> writtenNames() {
		List<String> names = new ArrayList<>();
		JacksonInternals.serializationContext(this.payload.mapper())
			.findValueSerializer(this.bean.getValueType())
			.properties()
			.forEachRemaining((property) -> names.add(property.getName()));
		// Otherwise, a serializer of the application decides the order
		UnusualCborException.require(!names.isEmpty() || this.bean.getPropertyCount() == 0);
		return names;
	}

	private void addArgument(CborObjectReader reader, SettableBeanProperty property, Executable creator,
			boolean accepted) {
		NullValueProvider nulls = property.getNullValueProvider();
		UnusualCborException.require(property.getClass() == CreatorProperty.class
				&& property.getInjectableValueId() == null && !NullsConstantProvider.isSkipper(nulls));
		CborReader value = value(property);
		if (value == null) {
			PayloadReader payload = this.payload;
			int name = CborName.of(property.getName()).length();
			ReadSession.Part part = property::deserialize;
			value = (in) -> payload.session(in).readProperty(name, null, part);
		}
		int index = property.getCreatorIndex();
		if (this.kotlin && !creator.getParameterTypes()[index].isPrimitive()
				&& Nullness.forParameter(creator.getParameters()[index]) == Nullness.NON_NULL) {
			value = new NonNull(value);
		}
		ValueDeserializer<?> deserializer = property.getValueDeserializer();
		CborReader missing = (this.kotlin || property.isRequired()) ? CborReader.UNUSUAL
				: this.values.constant(deserializer, (context) -> {
					Object absent = nulls.getAbsentValue(context);
					return (absent != null) ? absent : deserializer.getAbsentValue(context);
				});
		reader.addArgument(property.getName(), index, accepted ? value : CborReader.UNUSUAL, missing);
	}

	private void addSetter(CborObjectReader reader, SettableBeanProperty property) {
		boolean standard = property.getClass() == MethodProperty.class
				&& !NullsConstantProvider.isSkipper(property.getNullValueProvider());
		CborReader value = standard ? value(property) : null;
		MethodHandle setter = Settings.tryTo(() -> (property.getMember().getMember() instanceof Method method)
				? MethodHandles.lookup().unreflect(method).asFixedArity()
				: MethodHandles.lookup().unreflectSetter((Field) property.getMember().getMember()));
		if (value != null && setter != null) {
			reader.addSetter(property.getName(), setter, value);
			return;
		}
		PayloadReader payload = this.payload;
		int name = CborName.of(property.getName()).length();
		reader.addStep(property.getName(),
				(owner, in) -> payload.session(in).readProperty(name, owner, (parser, context) -> {
					property.deserializeAndSet(parser, context, owner);
					return null;
				}));
	}

	private @Nullable CborReader value(SettableBeanProperty property) {
		CborReader value = this.values.find(property.getValueDeserializer(), property.getValueTypeDeserializer(),
				property.getType());
		NullValueProvider nulls = property.getNullValueProvider();
		return (value != null) ? value.orNull(this.values.constant(nulls, nulls::getNullValue)) : null;
	}

	/** Add a field that the class writes but does not read, such as a computed one. */
	private void addSkipped(CborObjectReader reader, String name) {
		this.bean.properties()
			.forEachRemaining((each) -> UnusualCborException
				.require(!each.findAliases(this.context.getConfig()).contains(PropertyName.construct(name))));
		LinkedNode<DeserializationProblemHandler> handler = this.context.getConfig().getProblemHandlers();
		for (; handler != null; handler = handler.next()) {
			UnusualCborException.require(PayloadModule.isStandard(handler.value().getClass()));
		}
		reader.addStep(name, (owner, in) -> in.skipValue(true));
	}

	private record NonNull(CborReader value) implements CborReader {

		@Override
		public Object read(CborInput in) {
			return Objects.requireNonNull(this.value.read(in));
		}

	}

}
