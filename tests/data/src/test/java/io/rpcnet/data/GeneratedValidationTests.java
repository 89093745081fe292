package io.rpcnet.data;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.context.WebApplicationContext;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcException;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares a service with a controller, for each combination of a parameter's shape and
 * its annotations.
 */
class GeneratedValidationTests {

	/** The types around an element, and the JSON around its value. */
	private static final Map<String, String> SHAPES = new TreeMap<>(
			Map.of("%s", "%s", "%s[]", "[%s]", "List<%s>", "[%s]", "Set<%s>", "[%s]", "Optional<%s>", "%s",
					"Map<String, %s>", "{\"a\":%s}", "List<List<%s>>", "[[%s]]"));

	private static final List<String> ANNOTATIONS = List.of("", "@Valid", "@Validated", "@Validated(New.class)",
			"@Valid @Validated(New.class)", "@NotNull", "@NotNull @Valid", "@ValidRefund");

	private static final List<String> ELEMENTS = List.of("Refund", "@Valid Refund", "@Positive Integer",
			"@Valid @ConvertGroup(to = New.class) Refund");

	private static final String SOURCE = """
			import java.lang.annotation.*; import java.util.*; import jakarta.validation.*;
			import jakarta.validation.constraints.*; import jakarta.validation.groups.*;
			import org.springframework.validation.annotation.*; import org.springframework.web.bind.annotation.*;
			public class Generated {
				public interface New { }
				@Retention(RetentionPolicy.RUNTIME) public @interface ValidRefund { }
				public record Refund(@Null(groups = New.class) Long id, @Positive int cents) { }
				public interface Refunds { %s }
				@io.rpcnet.RpcService public static class Service implements Refunds { %s }
				@RestController public static class Controller { %s }
			}""";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s",
				"spring.data.jpa.repositories.enabled=false");

	@Test
	@Tag("slow")
	void serviceRejectsWhatAControllerRejects(@TempDir Path directory) throws Exception {
		List<Declaration> all = SHAPES.keySet()
			.stream()
			.flatMap((shape) -> ELEMENTS.stream()
				.filter((element) -> shape.contains("<") || !element.contains("@Valid"))
				.flatMap((element) -> ANNOTATIONS.stream()
					.filter((annotation) -> !element.contains("@ConvertGroup") || !annotation.matches(".*@Valid\\b.*"))
					.map((annotation) -> new Declaration(annotation, shape, element))))
			.filter((declared) -> !declared.toString().endsWith("Integer[]"))
			.toList();
		try (URLClassLoader loader = compile(all, directory)) {
			Class<?>[] beans = { loader.loadClass("Generated$Service"), loader.loadClass("Generated$Controller") };
			ConfigurableApplicationContext node = this.nodes.start(Shop.class,
					(builder) -> builder.resourceLoader(new DefaultResourceLoader(loader)).sources(beans));
			MockMvc controller = MockMvcBuilders.webAppContextSetup((WebApplicationContext) node).build();
			Class<?> contract = loader.loadClass("Generated$Refunds");
			Object client = node.getBean(RpcClientFactory.class).create(contract);
			List<String> differences = new ArrayList<>();
			int rejected = 0;
			for (Method method : contract.getMethods()) {
				Declaration declared = all.get(Integer.parseInt(method.getName().substring(1)));
				for (String value : declared.values()) {
					String json = SHAPES.get(declared.shape()).formatted(value);
					boolean overHttp = controller
						.perform(MockMvcRequestBuilders.post("/" + method.getName())
							.contentType("application/json")
							.content(json))
						.andReturn()
						.getResponse()
						.getStatus() == 400;
					boolean overRpc = isRejected(client, method, json);
					rejected += overHttp ? 1 : 0;
					if (overHttp != overRpc && (overHttp || value.equals(declared.values().get(0))
							|| !declared.isPartlyIgnoredByControllers())) {
						differences
							.add("%s with %s: controller %s, service %s".formatted(declared, json, overHttp, overRpc));
					}
				}
			}
			assertThat(differences).isEmpty();
			assertThat(rejected).isGreaterThan(100);
		}
	}

	private static boolean isRejected(Object client, Method method, String json) {
		JsonMapper mapper = JsonMapper.shared();
		Object argument = mapper.readValue(json, mapper.constructType(method.getGenericParameterTypes()[0]));
		try {
			ReflectionUtils.invokeMethod(method, client, argument);
			return false;
		}
		catch (RpcException ex) {
			assertThat(ex).hasMessageStartingWith("Invalid arguments");
			return true;
		}
	}

	private static URLClassLoader compile(List<Declaration> all, Path directory) throws IOException {
		Object[] members = Stream
			.of("void m%d(%s value);", "public void m%d(%3$s value) { }",
					"@PostMapping(\"/m%1$d\") void m%d(@RequestBody %s value) { }")
			.map((format) -> IntStream.range(0, all.size())
				.mapToObj((i) -> format.formatted(i, all.get(i),
						all.get(i).toString().replaceAll("@\\w+(\\(.*?\\))?", "")))
				.collect(Collectors.joining("\n")))
			.toArray();
		Path source = Files.writeString(directory.resolve("Generated.java"), SOURCE.formatted(members));
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-parameters", "-proc:none", source.toString())).isZero();
		return new URLClassLoader(new URL[] { directory.toUri().toURL() }, Shop.class.getClassLoader());
	}

	private record Declaration(String annotation, String shape, String element) {

		/** Return a valid value, followed by invalid ones. */
		List<String> values() {
			return this.element.endsWith("Integer") ? List.of("5", "-500")
					: List.of("{\"cents\":5}", "{\"cents\":-500}", "{\"id\":7,\"cents\":5}");
		}

		// A service applies these annotations, which Spring MVC skips
		boolean isPartlyIgnoredByControllers() {
			boolean container = !this.shape.matches("%s|Optional.*");
			return this.shape.startsWith("List<List") || this.annotation.startsWith("@Valid @Validated")
					|| (container && this.annotation.matches("@Valid\\w.*"))
					|| (this.shape.startsWith("Set") && this.annotation.equals("@Valid"));
		}

		@Override
		public String toString() {
			return this.annotation + " " + this.shape.formatted(this.element);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

	}

}
