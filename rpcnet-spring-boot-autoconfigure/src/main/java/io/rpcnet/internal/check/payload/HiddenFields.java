package io.rpcnet.internal.check.payload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.util.PatternMatchUtils;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.payload.ConverterMappers.Converter;
import io.rpcnet.internal.codec.ApplicationJackson;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.codec.TypeInspector;
import io.rpcnet.internal.codec.jackson.FileTypes;
import io.rpcnet.internal.codec.jackson.GetterOnlyCollections;
import io.rpcnet.internal.codec.jackson.PayloadModule;
import io.rpcnet.internal.codec.jackson.support.DeclaredType;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds the values that an application hides or masks over HTTP but sends over RPC, and
 * those that only RPC callers can set. It compares what both mappers have
 * {@link ResolvedTypes resolved}, however they were configured. Not thread-safe.
 */
final class HiddenFields {

	private static final Logger logger = LoggerFactory.getLogger(HiddenFields.class);

	// A generic type can contain itself with new type arguments, without end
	private static final int MAX_DEPTH = 32;

	/** Spring and RpcNet have their own representations of these classes. */
	private static final String[] MODELS = { "org.springframework.data.*", "org.springframework.http.*",
			PayloadModule.class.getPackageName() + ".*" };

	private static final String CHOICE = "Set 'rpcnet.serialization.apply-modules-and-views' to true to apply its module beans and views to "
			+ "RPC calls, where a caller that saves what it has loaded then saves the hidden or masked values. "
			+ "Any other configuration of the mapper needs an RpcMapperCustomizer. "
			+ "Set the property to false if RPC callers may read and set all values";

	private static final String CUSTOMIZER = "Configure RpcNet's mapper in the same way with an RpcMapperCustomizer, "
			+ "or set 'rpcnet.serialization.apply-modules-and-views' to false if RPC callers may read and set all values";

	private static final String UNKNOWN = "%s handles the application's JSON over HTTP, but its rules do not apply to calls such as '%s', "
			+ "and RpcNet cannot find out which values they hide. Hide those with @JsonIgnore or an RpcMapperCustomizer. "
			+ "Then set 'rpcnet.serialization.apply-modules-and-views' to false";

	private static final Lazy<ObjectMapper> unconfigured = new Lazy<>(JsonMapper::new);

	private final ObjectMapper rpc;

	private final ObjectMapper http;

	private final ConverterMappers converters;

	private final boolean appliesViews;

	private final Set<List<?>> seen = new HashSet<>();

	/** Prepare to check the payloads of the application that has the given one. */
	HiddenFields(Payload any, ConverterMappers converters) {
		ApplicationJackson application = any.application();
		ObjectMapper bean = application.httpMapper();
		this.rpc = any.mapper();
		this.http = (bean != null) ? bean : application.withModuleBeans(this.rpc);
		this.converters = converters;
		this.appliesViews = application.appliesViews();
	}

	List<Finding> check(Payload payload) {
		if (PayloadCodecs.isMessage(payload.type()) || (payload.client() && !payload.sent())) {
			return List.of();
		}
		List<Finding> findings = new ArrayList<>();
		JavaType type = this.rpc.constructType(payload.type());
		new Comparison(payload, this.http, findings).compare(type, null, null, 0);
		for (Converter converter : this.converters.of(type.getRawClass(), payload.sent())) {
			if (converter.mapper() != null) {
				new Comparison(payload, converter.mapper(), findings).compare(type, null, null, 0);
			}
			else if (hasOwnClass(type) && this.seen.add(List.of(converter.type()))) {
				String name = converter.type().getName();
				findings
					.add(Finding.error(StartupWarning.HIDDEN_FIELD, name, UNKNOWN.formatted(name, payload.route())));
			}
		}
		return findings;
	}

	private static boolean hasOwnClass(JavaType declared) {
		JavaType type = DeclaredType.innermost(declared);
		Class<?> raw = type.getRawClass();
		return !(raw.isPrimitive() || raw.isEnum() || Libraries.contain(raw) || isModel(raw))
				|| type.getBindings().getTypeParameters().stream().anyMatch(HiddenFields::hasOwnClass);
	}

	private static boolean isModel(Class<?> type) {
		return FileTypes.isFile(type) || PatternMatchUtils.simpleMatch(MODELS, type.getName());
	}

	private final class Comparison {

		private final Payload payload;

		private final ResolvedTypes overRpc;

		private final ResolvedTypes overHttp;

		private final List<Finding> findings;

		private Comparison(Payload payload, ObjectMapper http, List<Finding> findings) {
			this.payload = payload;
			this.findings = findings;
			this.overRpc = new ResolvedTypes(HiddenFields.this.rpc, payload.sent(),
					HiddenFields.this.appliesViews ? payload.view() : null);
			this.overHttp = new ResolvedTypes(http, payload.sent(), payload.view());
		}

		private void compare(JavaType declared, @Nullable BeanProperty inRpc, @Nullable BeanProperty inHttp,
				int depth) {
			if (depth > MAX_DEPTH || !HiddenFields.this.seen
				.add(Arrays.asList(declared, this.overHttp, (inRpc != null) ? inRpc.getMember() : null))) {
				return;
			}
			JavaType type = DeclaredType.innermost(declared);
			Class<?> raw = type.getRawClass();
			try {
				boolean model = isModel(raw);
				if (!model && inRpc == null && isConverted(declared, null, null)) {
					report(raw, "values");
				}
				else if (model || raw.isPrimitive() || Libraries.contain(raw)) {
					type.getBindings()
						.getTypeParameters()
						.forEach((content) -> compare(content, null, null, depth + 1));
				}
				else {
					compareProperties(type, inRpc, inHttp, depth);
				}
			}
			catch (RuntimeException | LinkageError ex) {
				// One of the mappers cannot handle the type at all
				logger.debug("Cannot compare the fields of {}", type, ex);
			}
		}

		private void compareProperties(JavaType type, @Nullable BeanProperty inRpc, @Nullable BeanProperty inHttp,
				int depth) {
			Map<String, BeanProperty> shown = this.overHttp.properties((depth > 0) ? type : servedAs(type), inHttp);
			List<String> hidden = new ArrayList<>();
			this.overRpc.properties(type, inRpc).forEach((name, property) -> {
				BeanProperty other = shown.get(name);
				if ((other != null) ? isConverted(property.getType(), property, other)
						: isStandard(type, name, property)) {
					hidden.add(property.getName());
				}
				else if (other != null && !this.overRpc.isAnnotatedWithHandler(property)) {
					compare(property.getType(), property, other, depth + 1);
				}
			});
			if (!hidden.isEmpty()) {
				report(type.getRawClass(), "the fields " + hidden);
			}
			TypeInspector.subtypes(HiddenFields.this.rpc, type)
				.filter((subtype) -> !subtype.equals(type))
				.forEach((subtype) -> compare(subtype, inRpc, inHttp, depth + 1));
		}

		// Over HTTP, an object is written as its own class. A proxy may be replaced first
		private JavaType servedAs(JavaType type) {
			Class<?> subclass = this.payload.subclass();
			return (subclass != null && !Libraries.isProxy(subclass)) ? this.overHttp.mapper().constructType(subclass)
					: type;
		}

		private boolean isConverted(JavaType type, @Nullable BeanProperty inRpc, @Nullable BeanProperty inHttp) {
			if (PatternMatchUtils.simpleMatch(MODELS, type.getRawClass().getName()) && inHttp != null
					&& !this.overHttp.isAnnotatedWithHandler(inHttp)) {
				return false;
			}
			try {
				List<Object> conversions = this.overHttp.conversions(type, inHttp);
				return !conversions.isEmpty() && !this.overRpc.conversions(type, inRpc).containsAll(conversions);
			}
			catch (RuntimeException ex) {
				// The other properties must still be compared
				logger.debug("Cannot compare the values of {}", type, ex);
				return false;
			}
		}

		// RpcNet finds more properties than Jackson does by default
		private boolean isStandard(JavaType type, String name, BeanProperty property) {
			return (KotlinDetector.isKotlinType(type.getRawClass()) && !GetterOnlyCollections.fills(property))
					|| new ResolvedTypes(unconfigured.get(), this.payload.sent(), null).properties(type, null)
						.containsKey(name);
		}

		private void report(Class<?> type, String content) {
			if (HiddenFields.this.seen.add(List.of(type, content, this.payload.sent()))) {
				String format = this.payload.sent()
						? "Calls to '%s' include %s of %s, which the application hides or replaces over HTTP. %s"
						: "Callers of '%s' can set %s of %s, which the application ignores or converts over HTTP. %s";
				// The property applies beans, but not the configuration of a converter
				boolean choice = !HiddenFields.this.appliesViews && this.overHttp.mapper() == HiddenFields.this.http;
				this.findings.add(Finding.error(StartupWarning.HIDDEN_FIELD, type.getName(),
						format.formatted(this.payload.route(), content, type.getName(), choice ? CHOICE : CUSTOMIZER)));
			}
		}

	}

}
