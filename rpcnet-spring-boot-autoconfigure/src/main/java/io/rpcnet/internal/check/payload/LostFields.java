package io.rpcnet.internal.check.payload;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.PropertyWriter;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.jackson.FieldNames;
import io.rpcnet.internal.codec.jackson.GetterOnlyCollections;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Compares what Jackson writes of a bean with what it reads back. A getter loses nothing
 * if the fields that it reads arrive, because it then computes the same value for the
 * receiver.
 * <p>
 * The loss of an {@link ExposedFields exposed} field is an error for the side that causes
 * it. The other side may have callers or services with other classes, so it only warns.
 */
final class LostFields {

	private final BeanDescription bean;

	private final Class<?> type;

	private final Payload payload;

	private final Map<String, PropertyWriter> written;

	private final Map<String, SettableBeanProperty> unwritten = new LinkedHashMap<>();

	private final Map<String, PropertyWriter> unread;

	/** The fields that the receiver does not set. */
	private final Set<Field> unset = new LinkedHashSet<>();

	/** The fields whose properties use other fields of the same name. */
	private final Set<Field> confused = new LinkedHashSet<>();

	private final ExposedFields exposure;

	private final boolean open;

	LostFields(BeanDescription bean, Map<String, PropertyWriter> written, BeanDeserializerBase reader,
			DeserializationConfig config, Payload payload) {
		this.bean = bean;
		this.type = bean.getBeanClass();
		this.payload = payload;
		this.written = written;
		this.open = reader.hasAnySetter();
		this.unread = new LinkedHashMap<>(written);
		ReflectionUtils.doWithFields(this.type, this.unset::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().contains("$")
						&& !Libraries.contain(field.getDeclaringClass())
						&& !field.isAnnotationPresent(JsonUnwrapped.class));
		List<Member> setters = new ArrayList<>();
		AnnotatedMember creator = reader.getValueInstantiator().getWithArgsCreator();
		this.exposure = new ExposedFields(this.type, (creator != null) ? creator.getMember() : null, setters);
		reader.properties().forEachRemaining((property) -> {
			if (!property.isIgnorable() && (!GetterOnlyCollections.fills(property) || findFilledField(property))
					&& match(property, config) && !GetterOnlyCollections.fills(property)
					&& property.getMember() instanceof AnnotatedMethod setter) {
				setters.add(setter.getMember());
			}
		});
		matchExternallyTyped();
		if (this.open) {
			this.unread.keySet().retainAll(bean.getIgnoredPropertyNames());
		}
		this.unset.removeIf((field) -> !this.exposure.mayDiffer(field));
	}

	/** Return whether a collection without a setter has a field that can be filled. */
	private boolean findFilledField(SettableBeanProperty property) {
		Field field = FieldNames.ofProperty(this.bean, property.getName());
		if (field != null) {
			return !this.exposure.hasParameter(field)
					|| FieldUse.of(this.type, List.of(this.type.getDeclaredConstructors())).creates(field);
		}
		return this.unset.removeIf(FieldUse.of(this.type, property.getMember().getMember())::returnsOnly);
	}

	/** Record a property that is read, and return whether it is also written. */
	private boolean match(SettableBeanProperty property, DeserializationConfig config) {
		Field field = FieldNames.ofProperty(this.bean, property.getName());
		this.unset.remove(field);
		PropertyWriter writer = this.written.get(property.getName());
		if (field != null && writer != null && isConfused(field, writer.getMember(), property.getMember())) {
			this.confused.add(field);
		}
		List<String> names = Stream
			.concat(Stream.of(property.getName()),
					property.findAliases(config).stream().map(PropertyName::getSimpleName))
			.toList();
		boolean matched = this.unread.keySet().removeAll(names);
		if (!matched) {
			this.unwritten.put(property.getName(), property);
		}
		return matched;
	}

	// A setter of the subclass may pass its value on, and so may a constructor
	private boolean isConfused(Field own, @Nullable AnnotatedMember accessor, @Nullable AnnotatedMember mutator) {
		Field read = visibleTo(accessor, own);
		if (!read.equals(own)) {
			return Modifier.isPublic(own.getModifiers())
					|| (mutator instanceof AnnotatedField && visibleTo(mutator, own).equals(own));
		}
		return !visibleTo(mutator, own).equals(own);
	}

	/** Return the field that a member means by the name of another one. */
	private Field visibleTo(@Nullable AnnotatedMember member, Field own) {
		Field found = (member != null && member.getDeclaringClass().isAssignableFrom(this.type))
				? ReflectionUtils.findField(member.getDeclaringClass(), own.getName()) : null;
		return (found != null && FieldNames.isContent(found)) ? found : own;
	}

	// Jackson reads a property whose type name is in another one, but does not list it
	private void matchExternallyTyped() {
		for (BeanPropertyDefinition property : this.bean.findProperties()) {
			AnnotatedMember mutator = property.getMutator();
			JsonTypeInfo info = (mutator != null) ? mutator.getAnnotation(JsonTypeInfo.class) : null;
			if (info != null && info.include() == JsonTypeInfo.As.EXTERNAL_PROPERTY) {
				this.unset.remove(FieldNames.ofProperty(this.bean, property.getName()));
				this.unread.remove(property.getName());
				this.unwritten.remove(info.property());
			}
		}
	}

	/** Return whether the receiver reads a property that is written. */
	boolean arrives(PropertyWriter property) {
		return !this.unread.containsKey(property.getName());
	}

	List<Finding> check() {
		Losses lost = new Losses(StartupWarning.LOST_PROPERTY, this.type);
		Losses unsent = new Losses(StartupWarning.WRITE_ONLY_PROPERTY, this.type);
		this.unread.values().forEach((property) -> checkUnread(property, lost));
		this.unwritten.values().forEach((property) -> checkUnwritten(property, lost, unsent));
		this.confused.forEach((field) -> lost.add(field.getName(),
				"%s shadows a field that the getter or setter uses. Remove or rename one of the fields"
					.formatted(field.getDeclaringClass().getSimpleName()),
				true));
		if (!this.open) {
			checkInaccessible(lost);
		}
		return Stream.concat(lost.finding(), unsent.finding()).toList();
	}

	private void checkUnwritten(SettableBeanProperty property, Losses lost, Losses unsent) {
		Field field = FieldNames.ofProperty(this.bean, property.getName());
		if (field == null || property.getInjectableValueId() != null || !this.exposure.mayDiffer(field)) {
			return;
		}
		JsonIgnoreProperties ignored = this.bean.getClassInfo().getAnnotation(JsonIgnoreProperties.class);
		if (!ExcludedFields.isExcluded(this.bean, property, field)) {
			lost.add(field.getName(), "there is no getter. Add a getter, or make the class a record",
					this.payload.sent() && this.exposure.isExposed(field));
		}
		else if (this.payload.client() && this.payload.sent() && (property.getAnnotation(JsonProperty.class) != null
				|| (ignored != null && ignored.allowSetters()))) {
			unsent.add(property.getName(),
					("it is write-only, so the client of '%s' does not send it. "
							+ "Use a separate type for the argument, in which the property is not hidden")
						.formatted(this.payload.route()),
					true);
		}
	}

	private void checkUnread(PropertyWriter property, Losses lost) {
		Field field = FieldNames.ofProperty(this.bean, property.getName());
		SettableBeanProperty renamed = this.unwritten.values()
			.stream()
			.filter((parameter) -> parameter.isCreatorProperty() && parameter.getInjectableValueId() == null
					&& parameter.getType().hasRawClass(property.getType().getRawClass())
					&& FieldNames.ofProperty(this.bean, parameter.getName()) == null)
			.findFirst()
			.orElse(null);
		boolean received = !this.payload.sent();
		if (renamed != null) {
			lost.add(property.getName(),
					"the constructor parameter is named '%s'. Use the same name, or add @JsonProperty"
						.formatted(renamed.getName()),
					field != null && this.payload.client());
		}
		else if (field != null && this.unset.contains(field)) {
			// A service makes a property read-only so that its callers cannot set it
			boolean intended = !this.payload.client() && isReadOnly(property);
			lost.add(field.getName(), "Jackson writes the property but does not read it. "
					+ "Add a setter, or a parameter to a constructor with @JsonCreator, and remove READ_ONLY if it has that",
					received && !intended && this.exposure.isExposed(field));
		}
		else if (field == null && !this.unset.isEmpty()) {
			List<Field> needed = this.unset.stream().filter(use(property)::hasInput).toList();
			if (!needed.isEmpty()) {
				lost.add(property.getName(),
						("Jackson writes the property but does not read it, and does not set the fields %s. "
								+ "Add a setter, name the getter after its field, or annotate a constructor with @JsonCreator")
							.formatted(needed.stream().map(Field::getName).toList()),
						received && needed.stream()
							.anyMatch((each) -> !ExcludedFields.isExcluded(this.bean, each)
									&& this.exposure.isExposed(each)));
			}
		}
	}

	private boolean isReadOnly(PropertyWriter property) {
		JsonProperty annotation = property.getAnnotation(JsonProperty.class);
		JsonIgnoreProperties ignored = this.bean.getClassInfo().getAnnotation(JsonIgnoreProperties.class);
		return (annotation != null && annotation.access() == JsonProperty.Access.READ_ONLY)
				|| this.bean.getIgnoredPropertyNames().contains(property.getName())
				|| (ignored != null && ignored.allowGetters());
	}

	private void checkInaccessible(Losses lost) {
		for (Field field : this.unset) {
			if (!FieldNames.isContent(field) || ExcludedFields.isExcluded(this.bean, field)) {
				continue;
			}
			if (Modifier.isPublic(field.getModifiers())
					&& !field.equals(ReflectionUtils.findField(this.type, field.getName()))) {
				lost.add(field.getName(),
						"a subclass shadows the public field of %s. Remove or rename one of the fields"
							.formatted(field.getDeclaringClass().getSimpleName()),
						true);
			}
			else if (this.written.values().stream().noneMatch((property) -> use(property).hasInput(field))) {
				lost.add(field.getName(),
						"there is neither a getter nor a setter. "
								+ "Add @JsonProperty to the field, or @JsonIgnore if the receiver does not need it",
						this.exposure.isExposed(field));
			}
		}
	}

	private FieldUse use(PropertyWriter property) {
		return FieldUse.of(this.type, (property.getMember() != null) ? property.getMember().getMember() : null);
	}

}
