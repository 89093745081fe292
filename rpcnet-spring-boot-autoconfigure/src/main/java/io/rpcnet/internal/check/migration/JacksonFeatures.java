package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.core.env.Environment;
import org.springframework.util.PatternMatchUtils;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.settings.WrittenProperties;

/**
 * Finds how an application has customized the JSON mapper of its HTTP calls.
 *
 * @param beans the beans of the application
 * @param environment contains its properties
 */
record JacksonFeatures(List<BeanOrigin> beans, Environment environment) {

	/** Other formats, white space, and what all mappers do by default. */
	private static final String[] HARMLESS = { "spring.jackson.cbor.*", "spring.jackson.xml.*",
			"spring.jackson.serialization.indentoutput=*",
			"spring.jackson.deserialization.failonunknownproperties=false" };

	private static final String ZONE = "spring.jackson.timezone";

	private static final String CUSTOMIZER = "org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer";

	/** Find what RPC calls lose, except modules, which {@code hidden-field} covers. */
	Stream<Difference> find() {
		return Stream.concat(properties().map(JacksonFeatures::lost),
				ownBeans(JacksonFeatures::configuresMapper).map((name) -> Difference.lost(Difference.APPLICATION, name,
						"the JSON configuration in the bean '%s'".formatted(name), Replacement.SERIALIZATION)));
	}

	private static Difference lost(String property) {
		boolean zone = keyOf(property).equals(ZONE);
		return Difference.lost(Difference.APPLICATION, keyOf(property),
				(zone ? "for @JsonFormat patterns with a time of day, '%s'" : "'%s'").formatted(property),
				zone ? Replacement.TIME_ZONE : Replacement.SERIALIZATION);
	}

	private Stream<String> properties() {
		return WrittenProperties.below("spring.jackson", this.environment)
			.stream()
			.filter((property) -> !PatternMatchUtils.simpleMatch(HARMLESS,
					keyOf(property.key()) + "=" + property.value()))
			.map(WrittenProperties.Written::key)
			.filter((name) -> !keyOf(name).equals(ZONE)
					|| !this.environment.containsProperty("rpcnet.serialization.time-zone"));
	}

	// Environment variables have no dashes, and a key must not depend on the source
	private static String keyOf(String property) {
		return property.replace("-", "");
	}

	private Stream<String> ownBeans(Predicate<BeanOrigin> selected) {
		return this.beans.stream()
			.filter(selected)
			.filter((bean) -> !HarmlessExtensions.contain(bean))
			.map(BeanOrigin::name);
	}

	private static boolean configuresMapper(BeanOrigin bean) {
		return bean.is(CUSTOMIZER) || bean.is(JsonMapper.class) || bean.is(JsonMapper.Builder.class);
	}

}
