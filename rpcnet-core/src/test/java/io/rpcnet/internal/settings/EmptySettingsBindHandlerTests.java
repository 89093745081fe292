package io.rpcnet.internal.settings;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EmptySettingsBindHandler} with every setting of this library.
 */
class EmptySettingsBindHandlerTests {

	@ParameterizedTest
	@MethodSource("settings")
	void emptyValueIsNone(Class<?> settings) {
		keys(settings).forEach((key) -> assertThat(bind(settings, Map.of("x." + key, ""))).as(key)
			.isEqualTo(bind(settings, Map.of())));
	}

	private static Object bind(Class<?> settings, Map<String, String> values) {
		return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("x", Bindable.of(settings),
				new EmptySettingsBindHandler(BindHandler.DEFAULT,
						new RawPropertyText(new MockEnvironment(), List.of(ConfigurationPropertyName.of("x")))));
	}

	private static Stream<String> keys(Class<?> settings) {
		return Arrays.stream(settings.getRecordComponents()).flatMap((component) -> {
			String name = DataObjectPropertyName.toDashedForm(component.getName());
			Stream<String> below = component.getType().isRecord() ? keys(component.getType())
					: Stream.of((component.getType() == Map.class) ? "any" : "");
			return below.map((key) -> key.isEmpty() ? name : name + "." + key);
		}).filter((key) -> !key.equals("contracts.any") && !key.equals("methods.any"));
	}

	static Stream<Class<?>> settings() {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
		return scanner.findCandidateComponents("io.rpcnet")
			.stream()
			.<Class<?>>map((found) -> ClassUtils.resolveClassName(found.getBeanClassName(), null))
			.filter(Class::isRecord)
			.flatMap(EmptySettingsBindHandlerTests::withThoseOfNames);
	}

	private static Stream<Class<?>> withThoseOfNames(Class<?> settings) {
		return Stream.concat(Stream.of(settings),
				Arrays.stream(settings.getRecordComponents())
					.flatMap(EmptySettingsBindHandlerTests::valueOfMap)
					.filter(Class::isRecord)
					.flatMap(EmptySettingsBindHandlerTests::withThoseOfNames));
	}

	private static Stream<Class<?>> valueOfMap(RecordComponent component) {
		Type type = component.getGenericType();
		return (component.getType() == Map.class && type instanceof ParameterizedType map
				&& map.getActualTypeArguments()[1] instanceof Class<?> value) ? Stream.of(value) : Stream.empty();
	}

}
