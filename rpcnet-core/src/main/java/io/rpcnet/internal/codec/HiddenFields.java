package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.JsonViews;

/**
 * Warns about the fields that an application hides from its HTTP clients, but that are
 * part of its RPC payloads. It compares what the serializers of both mappers report.
 * <p>
 * This takes time and needs beans, so the types are only collected at startup.
 */
final class HiddenFields {

	private static final Logger logger = LoggerFactory.getLogger(HiddenFields.class);

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_DEPTH = 32;

	private final ApplicationJackson application;

	private final Queue<Payload> waiting = new ConcurrentLinkedQueue<>();

	private final Set<List<?>> seen = new HashSet<>();

	HiddenFields(ApplicationJackson application) {
		this.application = application;
	}

	/**
	 * Remember the payloads of a method.
	 * @param views the views of the handler, or null in a client, which sends only
	 * arguments
	 */
	void add(ContractMethod method, @Nullable JsonViews views) {
		BiConsumer<Type, @Nullable Class<?>> add = (type, view) -> this.waiting
			.add(new Payload(method.route(), type, view));
		if (views != null && method.resultType() != null) {
			add.accept(method.resultType(), views.ofResult());
		}
		method.values()
			.forEach((value) -> add.accept(value.type(), (views != null) ? views.ofParameter(value.position()) : null));
		if (method.stream() != null) {
			add.accept(method.stream().type(), (views != null) ? views.ofParameter(method.stream().position()) : null);
		}
		method.errors().forEach((error) -> error.properties().forEach((property) -> add.accept(property.type(), null)));
	}

	/** Check the payloads that have been added. */
	synchronized void check(ObjectMapper rpc) {
		Lazy<ObjectMapper> http = new Lazy<>(() -> Objects.requireNonNullElseGet(this.application.httpMapper(),
				() -> this.application.withModuleBeans(rpc)));
		for (Payload payload = this.waiting.poll(); payload != null; payload = this.waiting.poll()) {
			try {
				if (!this.application.isOptedOut() && !PayloadCodecs.isMessage(payload.type())
						&& (http.get() != rpc || payload.view() != null)) {
					compare(rpc, http.get(), payload, rpc.constructType(payload.type()), null, null, 0);
				}
			}
			catch (RuntimeException ex) {
				// The application is closing, or startup has reported an unusable type
				logger.debug("Cannot compare the fields of '{}'", payload.route(), ex);
			}
		}
	}

	private void compare(ObjectMapper rpc, ObjectMapper http, Payload payload, JavaType declared,
			@Nullable BeanProperty inRpc, @Nullable BeanProperty inHttp, int depth) {
		JavaType type = DeclaredType.innermost(declared);
		if (depth > MAX_DEPTH
				|| !this.seen.add(Arrays.asList(type, payload.view(), (inRpc != null) ? inRpc.getMember() : null))) {
			return;
		}
		if (Libraries.contain(type.getRawClass())
				|| type.getRawClass().getName().startsWith("org.springframework.data.")) {
			type.getBindings()
				.getTypeParameters()
				.forEach((content) -> compare(rpc, http, payload, content, null, null, depth + 1));
			return;
		}
		Map<String, BeanProperty> sent = written(
				rpc.writerWithView(this.application.appliesViews() ? payload.view() : null), type, inRpc);
		Map<String, BeanProperty> shown = written(http.writerWithView(payload.view()), type, inHttp);
		List<String> hidden = new ArrayList<>();
		sent.forEach((name, property) -> {
			BeanProperty other = shown.get(name);
			if (other == null || !Objects.equals(other.getAnnotation(JsonSerialize.class),
					property.getAnnotation(JsonSerialize.class))) {
				hidden.add(property.getName());
			}
			else {
				compare(rpc, http, payload, property.getType(), property, other, depth + 1);
			}
		});
		if (!hidden.isEmpty() && this.seen.add(List.of(type, hidden))) {
			logger.warn(
					"Calls to '{}' include the fields {} of {}, which the application hides or replaces over HTTP. {}",
					payload.route(), hidden, type.getRawClass().getName(),
					this.application.appliesViews()
							? "Configure RpcNet's mapper in the same way with an RpcMapperCustomizer"
							: "Set 'rpcnet.serialization.apply-modules-and-views' to true to do the same, or to false to remove this warning");
		}
		TypeInspector.subtypes(rpc, type)
			.filter((subtype) -> !subtype.equals(type))
			.forEach((subtype) -> compare(rpc, http, payload, subtype, inRpc, inHttp, depth + 1));
	}

	/** Return the properties that a writer writes, by a name that both mappers share. */
	private static Map<String, BeanProperty> written(ObjectWriter writer, JavaType type, @Nullable BeanProperty place) {
		Map<String, BeanProperty> found = new TreeMap<>();
		JsonFormatVisitorWrapper.Base visitor = new JsonFormatVisitorWrapper.Base() {

			@Override
			public JsonObjectFormatVisitor expectObjectFormat(JavaType ignored) {
				return new Collector(getContext(), found);
			}

		};
		// Gives the visitor a context that has the view
		writer.acceptJsonFormatVisitor(String.class, visitor);
		visitor.getContext().findContentValueSerializer(type, place).acceptJsonFormatVisitor(visitor, type);
		return found;
	}

	private record Payload(String route, Type type, @Nullable Class<?> view) {
	}

	private static final class Collector extends JsonObjectFormatVisitor.Base {

		private final Map<String, BeanProperty> found;

		private Collector(SerializationContext context, Map<String, BeanProperty> found) {
			super(context);
			this.found = found;
		}

		@Override
		public void property(BeanProperty property) {
			optionalProperty(property);
		}

		// The mappers may differ in their naming strategy, and in using a field or its
		// getter
		@Override
		public void optionalProperty(BeanProperty property) {
			this.found.put(
					property.getMember().getName().replaceFirst("^(get|is)(?=\\p{Lu})", "").toLowerCase(Locale.ROOT),
					property);
		}

	}

}
