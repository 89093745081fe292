package io.rpcnet.internal.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

import io.rpcnet.internal.codec.PayloadChecks.Payload;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.JacksonMappers;
import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about the fields that an application hides from its HTTP clients, but that are
 * part of its RPC payloads, and about those that only RPC callers can set. It compares
 * what the serializers and deserializers of both mappers report. Not thread-safe.
 */
final class HiddenFields {

	private static final Logger logger = LoggerFactory.getLogger(HiddenFields.class);

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_DEPTH = 32;

	private final ApplicationJackson application;

	private final Set<List<?>> seen = new HashSet<>();

	private final Lazy<ObjectMapper> unconfigured = new Lazy<>(
			() -> JsonMapper.builder().addModules(JacksonMappers.findModules()).build());

	HiddenFields(ApplicationJackson application) {
		this.application = application;
	}

	void check(ObjectMapper rpc, List<Payload> payloads) {
		Lazy<ObjectMapper> http = new Lazy<>(() -> Objects.requireNonNullElseGet(this.application.httpMapper(),
				() -> this.application.withModuleBeans(rpc)));
		for (Payload payload : payloads) {
			try {
				if (!this.application.isOptedOut() && !PayloadCodecs.isMessage(payload.type())
						&& (http.get() != rpc || payload.view() != null)) {
					compare(rpc, http.get(), payload, rpc.constructType(payload.type()), null, null, 0);
				}
			}
			catch (RuntimeException | LinkageError ex) {
				// The application is closing, or startup has reported an unusable type
				logger.debug("Cannot compare the fields of '{}'", payload.route(), ex);
			}
		}
	}

	private void compare(ObjectMapper rpc, ObjectMapper http, Payload payload, JavaType declared,
			@Nullable BeanProperty inRpc, @Nullable BeanProperty inHttp, int depth) {
		JavaType type = DeclaredType.innermost(declared);
		if (depth > MAX_DEPTH || !this.seen
			.add(Arrays.asList(type, payload.view(), payload.input(), (inRpc != null) ? inRpc.getMember() : null))) {
			return;
		}
		if (Libraries.contain(type.getRawClass()) || FileTypes.isFile(type.getRawClass())
				|| type.getRawClass().getName().startsWith("org.springframework.data.")) {
			type.getBindings()
				.getTypeParameters()
				.forEach((content) -> compare(rpc, http, payload, content, null, null, depth + 1));
			return;
		}
		Map<String, BeanProperty> sent = payload.input() ? read(rpc, type, inRpc)
				: written(rpc.writerWithView(this.application.appliesViews() ? payload.view() : null), type, inRpc);
		Map<String, BeanProperty> shown = payload.input() ? read(http, type, inHttp)
				: written(http.writerWithView(payload.view()), type, inHttp);
		List<String> hidden = new ArrayList<>();
		sent.forEach((name, property) -> {
			BeanProperty other = shown.get(name);
			if (other != null && conversion(other).equals(conversion(property))) {
				compare(rpc, http, payload, property.getType(), property, other, depth + 1);
			}
			// RpcNet reads more properties than Jackson does by default
			else if (!payload.input() || read(this.unconfigured.get(), type, null).containsKey(name)) {
				hidden.add(property.getName());
			}
		});
		if (!hidden.isEmpty() && this.seen.add(List.of(type, hidden))) {
			StartupWarning.HIDDEN_FIELD.reportFor(type.getRawClass().getName(), logger, payload.input()
					? "Callers of '{}' can set the fields {} of {}, which the application ignores or converts over HTTP. {}"
					: "Calls to '{}' include the fields {} of {}, which the application hides or replaces over HTTP. {}",
					payload.route(), hidden, type.getRawClass().getName(),
					this.application.appliesViews()
							? "Configure RpcNet's mapper in the same way with an RpcMapperCustomizer"
							: "Set 'rpcnet.serialization.apply-modules-and-views' to true to do the same, or to false to remove this warning");
		}
		TypeInspector.subtypes(rpc, type)
			.filter((subtype) -> !subtype.equals(type))
			.forEach((subtype) -> compare(rpc, http, payload, subtype, inRpc, inHttp, depth + 1));
	}

	// A module that sanitizes input replaces the deserializer of strings
	private static List<?> conversion(BeanProperty property) {
		return (property instanceof SettableBeanProperty input)
				? Arrays.asList(input.getAnnotation(JsonDeserialize.class),
						input.getType().hasRawClass(String.class) ? input.getValueDeserializer().getClass() : null)
				: Arrays.asList(property.getAnnotation(JsonSerialize.class));
	}

	/** Return the properties that a mapper reads, by their names in the class. */
	private static Map<String, BeanProperty> read(ObjectMapper mapper, JavaType type, @Nullable BeanProperty place) {
		Map<String, BeanProperty> found = new TreeMap<>();
		DeserializationContext context = JacksonInternals.deserializationContext(mapper);
		ValueDeserializer<?> reader = context.findContextualValueDeserializer(type, place);
		if (((reader.getDelegatee() != null) ? reader.getDelegatee() : reader) instanceof BeanDeserializerBase bean) {
			for (BeanPropertyDefinition declared : context.introspectBeanDescription(type).findProperties()) {
				SettableBeanProperty property = bean.findProperty(declared.getFullName());
				if (property != null && !property.isIgnorable()) {
					found.put(declared.getInternalName(), property);
				}
			}
		}
		return found;
	}

	/** Return the properties that a writer writes, by a name that both mappers share. */
	private static Map<String, BeanProperty> written(ObjectWriter writer, JavaType type, @Nullable BeanProperty place) {
		Map<String, BeanProperty> found = new TreeMap<>();
		JsonFormatVisitorWrapper.Base visitor = new JsonFormatVisitorWrapper.Base() {

			@Override
			public JsonObjectFormatVisitor expectObjectFormat(JavaType ignored) {
				return collector(getContext(), found);
			}

		};
		// Gives the visitor a context that has the view
		writer.acceptJsonFormatVisitor(String.class, visitor);
		visitor.getContext().findContentValueSerializer(type, place).acceptJsonFormatVisitor(visitor, type);
		return found;
	}

	private static JsonObjectFormatVisitor collector(SerializationContext context, Map<String, BeanProperty> found) {
		return new JsonObjectFormatVisitor.Base(context) {

			@Override
			public void property(BeanProperty property) {
				optionalProperty(property);
			}

			// The mappers may differ in their naming strategy, and in using a field or
			// its getter
			@Override
			public void optionalProperty(BeanProperty property) {
				String member = property.getMember().getName();
				found.put(member.replaceFirst("^(get|is)(?=\\p{Lu})", "").toLowerCase(Locale.ROOT), property);
			}

		};
	}

}
