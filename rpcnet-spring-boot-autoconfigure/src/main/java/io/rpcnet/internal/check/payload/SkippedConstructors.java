package io.rpcnet.internal.check.payload;

import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Controller;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.PayloadListener;
import io.rpcnet.internal.codec.TypeInspector;
import io.rpcnet.internal.codec.jackson.support.BeanReaders;
import io.rpcnet.internal.codec.jackson.support.JacksonInternals;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Finds the classes in parameters whose constructor runs for a controller, but not for
 * RpcNet. It matters where callers use HTTP, because no constructor has checked their
 * values.
 */
public final class SkippedConstructors implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(SkippedConstructors.class);

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_DEPTH = 32;

	private final Set<JavaType> seen = new HashSet<>();

	private final Map<Class<?>, Finding> findings = new LinkedHashMap<>();

	@Override
	public List<Finding> check(ApplicationView application) {
		if (application.isWeb() && application.beans()
			.getBeanProvider(PayloadListener.class)
			.getIfUnique() instanceof PayloadChecks checks) {
			HttpSettings http = application.beans().getBeanProvider(HttpSettings.class).getIfAvailable();
			Set<String> routes = new HashSet<>();
			for (RouteTable.Service service : application.services()) {
				boolean controller = AnnotatedElementUtils.hasAnnotation(service.type(), Controller.class);
				service.contracts()
					.stream()
					.filter((contract) -> controller || (http != null && http.offers(contract.name())))
					.forEach((contract) -> contract.methods().forEach((method) -> routes.add(method.route())));
			}
			checks.arguments()
				.stream()
				.filter((payload) -> routes.contains(payload.route()))
				.forEach((payload) -> visit(payload.mapper().constructType(payload.type()), payload, 0));
		}
		return List.copyOf(this.findings.values());
	}

	private void visit(@Nullable JavaType type, Payload payload, int depth) {
		if (type == null || depth > MAX_DEPTH || !this.seen.add(type)) {
			return;
		}
		List<@Nullable JavaType> content = new ArrayList<>();
		content.add(type.getContentType());
		try {
			if (!Libraries.contain(type.getRawClass()) && !type.isPrimitive()) {
				TypeInspector.subtypes(payload.mapper(), type).forEach(content::add);
				BeanDeserializerBase reader = reader(payload.mapper(), type);
				if (reader != null) {
					reader.properties().forEachRemaining((property) -> content.add(property.getType()));
					content
						.add(reader.getValueInstantiator().getDelegateType(payload.mapper().deserializationConfig()));
					compare(type, creator(reader), payload);
				}
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// The codec reports a type that cannot be read at all
			logger.debug("Cannot check the constructors of {}", type, ex);
		}
		content.forEach((each) -> visit(each, payload, depth + 1));
	}

	private void compare(JavaType type, @Nullable Member used, Payload payload) {
		Class<?> raw = type.getRawClass();
		if (used == null || raw.getDeclaredConstructors().length == 1) {
			return;
		}
		ObjectMapper http = Objects.requireNonNullElseGet(payload.application().httpMapper(), JsonMapper::shared);
		// A module may read the type as a class of its own
		if (creator(reader(http, type)) instanceof Constructor<?> skipped && skipped.getParameterCount() > 0
				&& skipped.getDeclaringClass() == used.getDeclaringClass() && !skipped.equals(used)
				&& FieldUse.doesMore(skipped, used)) {
			this.findings.putIfAbsent(raw, Finding.error(StartupWarning.SKIPPED_CONSTRUCTOR, raw.getName(),
					("Calls to '%s' skip the constructor %s, which Jackson runs for a controller, so its checks and computations are missing. "
							+ "Annotate it with @JsonCreator. If it must not run, annotate the no-argument constructor instead.")
						.formatted(payload.route(), skipped)));
		}
	}

	private static @Nullable BeanDeserializerBase reader(ObjectMapper mapper, JavaType type) {
		return BeanReaders.find(JacksonInternals.deserializationContext(mapper), type, null);
	}

	private static @Nullable Member creator(@Nullable BeanDeserializerBase reader) {
		if (reader == null) {
			return null;
		}
		ValueInstantiator instantiator = reader.getValueInstantiator();
		AnnotatedWithParams creator = instantiator.canCreateFromObjectWith() ? instantiator.getWithArgsCreator()
				: instantiator.getDefaultCreator();
		return (creator != null) ? creator.getMember() : null;
	}

}
