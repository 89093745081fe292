package io.rpcnet.aot;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.ImportHttpServices;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds the code of the library that creates JDK proxies, and tests their hints.
 */
class ProxyHintsTests {

	private static final Pattern LIBRARY = Pattern
		.compile("/rpcnet-(api|core|spring-boot-autoconfigure)(/target/classes/|-[^/]+(?<!-tests)\\.jar!)");

	/**
	 * For each method that proxies types of the application, one that only it proxies.
	 */
	private static final Map<String, Class<?>> EXAMPLES = Map.of("ProxyRpcClientFactory.proxy", Prices.class,
			"ProtocolSwitch.postProcessAfterInitialization", PricesOverHttp.class, "MethodConstraints.standIn",
			Carts.class, "Deserializer.deserialize", Price.class);

	@Test
	void eachProxyHasAHint() {
		RuntimeHints hints = process();
		assertThat(proxyCreators()).hasSizeGreaterThan(EXAMPLES.size()).allSatisfy((creator) -> {
			Class<?>[] interfaces = interfaces(creator);
			assertThat(interfaces).as("Register a hint, and add an example for %s", name(creator)).isNotEmpty();
			assertThat(hints).as("The hint for %s", name(creator))
				.matches(RuntimeHintsPredicates.proxies().forInterfaces(interfaces));
		});
	}

	private static List<JavaCodeUnit> proxyCreators() {
		return new ClassFileImporter()
			.withImportOption((location) -> LIBRARY.matcher(location.asURI().toString()).find())
			.importPackages("io.rpcnet")
			.stream()
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter(ProxyHintsTests::createsProxy)
			.map(JavaAccess::getOrigin)
			.toList();
	}

	// The methods of the JDK, and of Spring's proxy factories
	private static boolean createsProxy(JavaAccess<?> access) {
		return Set.of("newProxyInstance", "getProxyClass", "asInterfaceInstance", "getProxy")
			.contains(access.getName());
	}

	private static Class<?>[] interfaces(JavaCodeUnit creator) {
		Class<?> example = EXAMPLES.get(name(creator));
		if (example != null) {
			return new Class<?>[] { example };
		}
		return creator.getReferencedClassObjects()
			.stream()
			.map((literal) -> literal.getValue().reflect())
			.filter(Class::isInterface)
			.distinct()
			.toArray(Class<?>[]::new);
	}

	private static String name(JavaCodeUnit creator) {
		return creator.getOwner().getSimpleName() + "." + creator.getName();
	}

	private static RuntimeHints process() {
		GenerationContext generation = GenerationContexts.inMemory();
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertyValues.of("rpcnet.client.contracts[hints.Prices].protocol=rpc").applyTo(context);
			context.register(Checkout.class);
			new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		}
		return generation.getRuntimeHints();
	}

	public interface Price {

		int getCents();

	}

	@RpcContract(name = "hints.Prices")
	public interface Prices {

		Price price();

	}

	public interface PricesOverHttp extends Prices {

		@Override
		@GetExchange("/price")
		Price price();

	}

	@RpcContract(name = "hints.Carts")
	public interface Carts {

		void add(int pieces);

	}

	@RpcService
	static class CartService implements Carts {

		@Override
		public void add(int pieces) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(CartService.class)
	@ImportHttpServices(group = "prices", types = PricesOverHttp.class)
	static class Checkout {

	}

}
