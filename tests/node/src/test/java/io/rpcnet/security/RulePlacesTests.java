package io.rpcnet.security;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.io.DefaultResourceLoader;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests every place for a rule that the Javadoc of {@code @RequiresPermission} lists,
 * with every form that a service may have. Each combination is a service compiled from
 * text, in which comments mark the places.
 */
@Tag("slow")
class RulePlacesTests {

	private static final Path ANNOTATION = Path.of("../../rpcnet-api/src/main/java/io/rpcnet/RequiresPermission.java");

	/** The rank and the place in a row of the annotation's table. */
	private static final Pattern ROW = Pattern.compile("<td>\\d</td>[\\s*]*<td>([^<]+)</td>");

	/** The source text of each form, by its name. */
	private static final Map<String, String> FORMS = forms();

	private static final Pattern PLACE = Pattern.compile("/\\*([^*]+)\\*/");

	private static final String OF_METHOD = "property of the method";

	private static final String OF_CONTRACT = "property of the contract";

	/** The places for a rule, the nearest first. */
	private static final List<String> ORDER = List.of(OF_METHOD, "method of the class", "method of the contract",
			OF_CONTRACT, "class", "contract", "parent of the contract");

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone();

	private static TestIssuer issuer;

	private static ConfigurableApplicationContext server;

	private static RawCaller caller;

	private static Map<String, String> forms() {
		try (InputStream file = RulePlacesTests.class.getResourceAsStream("service-forms.txt")) {
			return Arrays.stream(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^== "))
				.filter((form) -> !form.isBlank())
				.collect(Collectors.toMap((form) -> form.lines().findFirst().orElseThrow(),
						(form) -> form.substring(form.indexOf('\n'))));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Each place of each form, and both places in the settings. */
	private static Stream<Cell> cells() {
		return FORMS.entrySet()
			.stream()
			.flatMap((form) -> Stream
				.concat(PLACE.matcher(form.getValue()).results().map((place) -> place.group(1)),
						Stream.of(OF_METHOD, OF_CONTRACT))
				.map((place) -> new Cell(form.getKey(), Map.of(place, "pay"))));
	}

	/** Each place beside the next one, which must not count. */
	private static Stream<Cell> neighbours() {
		return IntStream.range(1, ORDER.size())
			.mapToObj((index) -> new Cell("Ranked", Map.of(ORDER.get(index - 1), "pay", ORDER.get(index), "other")));
	}

	@BeforeAll
	static void start(@TempDir Path folder) throws Exception {
		issuer = new TestIssuer();
		Map<String, String> sources = new TreeMap<>();
		List<String> settings = new ArrayList<>(List.of(issuer.settings()));
		Stream.concat(cells(), neighbours()).forEach((cell) -> {
			sources.put(cell.name(), cell.source());
			settings.addAll(cell.settings());
		});
		// One cell tests that a rule does not extend to a second contract
		settings.add("--rpcnet.warnings.ignore=missing-access-rule:SecondContract*");
		List<Class<?>> services = CompiledClasses.load(sources, folder, "$Service");
		server = nodes.start(Application.class, (builder) -> builder.sources(services.toArray(Class<?>[]::new))
			.resourceLoader(new DefaultResourceLoader(services.get(0).getClassLoader()))
			.initializers((context) -> context.getBeanFactory().registerScope("thread", new SimpleThreadScope())),
				settings.toArray(String[]::new));
		caller = RawCaller.connect(server, null);
	}

	@AfterAll
	static void stop() {
		caller.close();
		issuer.close();
	}

	@ParameterizedTest
	@MethodSource({ "cells", "neighbours" })
	void ruleCountsWhereverItStands(Cell cell) {
		String route = cell.name() + ".pay";
		assertThat(caller.call(route, issuer.token("other"), "1")).isEqualTo("PERMISSION_DENIED");
		assertThat(caller.call(route, issuer.token("pay"), "1")).isEqualTo("\"paid\"");
	}

	@Test
	void javadocHasEachPlace() throws IOException {
		Set<String> listed = ROW.matcher(Files.readString(ANNOTATION))
			.results()
			.map((row) -> row.group(1).replace("&#64;", "@"))
			.collect(Collectors.toSet());
		assertThat(listed)
			.isEqualTo(cells().flatMap((cell) -> cell.rules().keySet().stream()).collect(Collectors.toSet()));
	}

	/**
	 * A service with rules.
	 *
	 * @param form the form of the service
	 * @param rules the permissions by the places of the rules
	 */
	record Cell(String form, Map<String, String> rules) {

		private String name() {
			return this.form
					+ new TreeMap<>(this.rules).keySet().stream().collect(Collectors.joining()).replaceAll("\\W", "");
		}

		private String source() {
			String form = FORMS.get(this.form);
			for (Map.Entry<String, String> rule : this.rules.entrySet()) {
				form = form.replace("/*" + rule.getKey() + "*/",
						"@io.rpcnet.RequiresPermission(\"" + rule.getValue() + "\")");
			}
			return """
					import io.rpcnet.*;
					import org.springframework.aop.framework.ProxyFactory;
					import org.springframework.context.annotation.*;
					public class %s {
					%s}
					""".formatted(name(), form.replace("NAME", name()));
		}

		private List<String> settings() {
			String key = "--rpcnet.security.contracts.[%s]".formatted(name());
			return Map.of(OF_METHOD, ".methods.pay.permissions=", OF_CONTRACT, ".permissions=")
				.entrySet()
				.stream()
				.filter((place) -> this.rules.containsKey(place.getKey()))
				.map((place) -> key + place.getValue() + this.rules.get(place.getKey()))
				.toList();
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
