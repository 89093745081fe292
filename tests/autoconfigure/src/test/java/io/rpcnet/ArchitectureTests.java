package io.rpcnet;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructorReference;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.GeneralCodingRules;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Condition;
import reactor.core.publisher.Hooks;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.thread.RpcThreads;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the shape of the code base.
 */
class ArchitectureTests {

	/**
	 * The packages below {@code io.rpcnet.internal}, from the highest layer to the
	 * lowest. Each uses only packages of lower layers.
	 */
	private static final List<Set<String>> LAYERS = List.of(
			Set.of("check.migration", "check.payload", "check.security", "check.service"), Set.of("check"),
			Set.of("condition"), Set.of("injection", "http.adapter"), Set.of("http"), Set.of("http.openapi"),
			Set.of("http.catalog"), Set.of("proxy", "web", "page"), Set.of("operations.endpoint"), Set.of("operations"),
			Set.of("operations.view"), Set.of("operations.lifecycle", "wiring"), Set.of("forward"), Set.of("policy"),
			Set.of("client", "server", "cloud"), Set.of("server.route", "client.result", "client.settings"),
			Set.of("server.limit", "server.pool"), Set.of("balancer", "export", "observability"),
			Set.of("balancer.strategy"), Set.of("balancer.node"),
			Set.of("balancer.discovery", "security.review", "security.introspection"),
			Set.of("readiness", "schema", "dev"), Set.of("connection", "cluster"),
			Set.of("connection.control", "cluster.metadata"), Set.of("frame", "gossip", "credentials"),
			Set.of("memory"), Set.of("codec", "net", "security", "diagnosis"), Set.of("codec.shape"),
			Set.of("codec.jackson", "call", "tls", "jwt"), Set.of("codec.jackson.time", "context"),
			Set.of("codec.jackson.support", "contract"), Set.of("settings", "wire", "codec.stream", "thread"),
			Set.of("cbor", "log", "lifecycle"));

	/**
	 * The packages of the CLI below {@code io.rpcnet}, in the same order. They are below
	 * all other layers, because the CLI depends on no other module.
	 */
	private static final List<Set<String>> CLI_LAYERS = List.of(Set.of("cli"), Set.of("internal.cli.diagnosis"),
			Set.of("internal.cli.report"), Set.of("internal.cli.call", "internal.cli.page"),
			Set.of("internal.cli.session"), Set.of("internal.cli.terminal", "internal.cli.input"),
			Set.of("internal.cli.connection", "internal.cli.schema"), Set.of("internal.cli.json"));

	/**
	 * The factories that need more than their parameters, and what injection cannot give
	 * each.
	 */
	private static final Set<String> FACTORIES = namesIn("""
			ApplicationJacksonFactory: Jackson's beans without loading its classes, also for the contract check
			ArgumentChecksFactory: the optional validator, and the expressions and conversions of controllers
			ClientRuntimeFactory: the parts that exist already and are not inherited
			ContractSchemas: the optional validator, also for the contract check
			IntrospectionFactory: the beans of an optional library that the filter chain would select
			MembershipFactory: the state of the listener, without creating it
			NodeManagementFactory: the parts that a child context may replace
			NodeSource: the application's own services and HTTP clients
			RouteTableFactory: the services and their caches
			ServerRuntimeFactory: the optional beans of Spring Security, transactions and JPA
			TestCallerFactory: the JWT converter of the application under test
			TokenSettingsReader: the beans that properties name, and the optional OAuth 2 client
			TokenCallersFactory: the web stack, whose decoder and introspector apply
			""");

	/**
	 * The classes whose job is to inspect or register beans, and the reason for each. The
	 * startup checks may all inspect beans.
	 */
	private static final Set<String> INSPECTORS = namesIn("""
			# Queries that injection cannot express
			CallLocals: looks up its beans late, because they may depend on clients
			CreatedBeans: finds beans only if they exist already
			DeferredBeans: keeps late beans available when its context closes
			OptionalBeans: finds beans whose types may be absent
			OwnBeans: separates the beans of a context from those of its ancestors
			OwnListener: checks whether the listener has started, without creating it
			PartialCallLocals: finds the other beans of a type while one is in creation
			# Services
			FactoryMethodServices: finds services in the bytecode of @Bean methods
			NonServiceBeans: finds annotations of services on other beans
			RpcServiceAotProcessor: registers hints for each service bean
			ServiceBeans: lists the services
			ServiceSearch: looks for a service while beans are registered
			ServiceTypes: finds the class behind a scoped proxy
			# Typed clients
			AdvisedClients: passes the beans to ClientCacheAdvice
			ClientCacheAdvice: passes the beans to ClientCacheAspect
			ClientCacheAspect: finds the beans that cache annotations name
			ClientDefinitions: registers client beans
			ClientJCacheSource: finds the beans that the annotations of JCache name
			CollectionCandidates: keeps client beans out of injected collections
			CompetingBeans: finds the other beans with the type of a contract
			FallbackBeans: reads the contract from the definition of a fallback
			FeignClients: finds the Feign client of a contract
			InjectedClient: resolves an injection point
			InjectionPointScanner: finds @RpcClient in bean definitions
			MissingClientFailureAnalyzer: explains a missing client bean
			ProtocolSwitch: replaces the beans of HTTP clients
			RpcClientAotProcessor: registers hints for the HTTP clients that RPC can replace
			RpcClientRegistrar: registers the clients of @ImportRpcClients
			SwitchedClients: keeps the contexts of Feign clients
			# The configuration of the application
			ApplicationBeans: separates the application's security beans from those of Boot
			ApplicationProperties: finds the @ConfigurationProperties beans
			BuildTimeDecisions: compares the beans of the build with the current properties
			ExpressionHandlers: finds the handler that method security would select
			ListedErrorsAotProcessor: receives the environment only as a bean
			Observers: classifies observation handlers without creating them
			TokenConverters: finds the converter that the filter chain would select
			UnknownSettingsPostProcessor: finds properties that no bean reads
			UnsetSettingsPostProcessor: makes bean definitions lazy
			# The hierarchy and the lifecycle of contexts
			ChildEvents: finds the context that has published an event
			ClientResourcePostProcessor: changes the order in which beans are destroyed
			DevToolsRestartListener: checks whether a restart has lost the listener
			StartupWarningsListener: registers a singleton before the context is refreshed
			SuspendingLifecycle: suspends the singletons that exist
			# Test support
			ContractCheck: compares the services of a test with the recorded contracts
			ContractListener: finds the application of a test
			ExportedContracts: lists the services that a test has started
			RpcCallerListener: is created by the test framework, which injects nothing
			RpcTestContextCustomizer: registers the beans of a test
			UnreadBundles: removes Boot's meters of SSL bundles
			""");

	/** A package should have about 35 classes at most. */
	private static final int MAX_PACKAGE_SIZE = 38;

	private static final String INTERNAL = "io.rpcnet.internal.";

	private static final String API = "rpcnet-api";

	private static final String CORE = "rpcnet-core";

	private static final String AUTOCONFIGURE = "rpcnet-spring-boot-autoconfigure";

	private static final String CLI = "rpcnet-cli";

	private static final String TEST = "rpcnet-spring-boot-test";

	// A directory of classes in the reactor, or a main jar
	private static final Pattern MODULE = Pattern.compile("/(%s)(/target/classes/|-[^/]+(?<!-tests)\\.jar!)"
		.formatted(String.join("|", API, CORE, AUTOCONFIGURE, CLI, TEST)));

	private static final JavaClasses classes = new ClassFileImporter()
		.withImportOption((location) -> Classpath.isOfRpcNet(location.asURI()))
		.importPackages("io.rpcnet");

	@ParameterizedTest
	@MethodSource("layeredPackages")
	void packageUsesOnlyLowerLayers(String name) {
		Map<String, Integer> layers = layers();
		String[] forbidden = layers.keySet()
			.stream()
			.filter((other) -> !other.equals(name) && layers.get(other) <= layers.get(name))
			.toArray(String[]::new);
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(name)
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage(forbidden)
			.because("a change to a package must not require knowledge of the packages above it")
			.check(classes);
	}

	static Stream<String> layeredPackages() {
		return classes.that(JavaClass.Predicates.resideInAPackage(INTERNAL + ".").or(areIn(CLI)).or(areIn(TEST)))
			.stream()
			.map(JavaClass::getPackageName)
			.distinct();
	}

	/** Return the layer of each package. The highest layer, 0, is the test module. */
	private static Map<String, Integer> layers() {
		Map<String, Integer> layers = new HashMap<>(Map.of("io.rpcnet.test", 0));
		addLayers(layers, INTERNAL, LAYERS);
		addLayers(layers, "io.rpcnet.", CLI_LAYERS);
		return layers;
	}

	private static void addLayers(Map<String, Integer> layers, String prefix, List<Set<String>> lower) {
		for (Set<String> names : lower) {
			int layer = Collections.max(layers.values()) + 1;
			names.forEach((name) -> layers.put(prefix + name, layer));
		}
	}

	@Test
	void everyPackageOutsideOfTheApiAndTheWiringHasItsLayer() {
		assertThat(layeredPackages()).containsExactlyInAnyOrderElementsOf(layers().keySet());
	}

	@Test
	void oneClassAsksWhetherReactorPropagatesContext() {
		ArchRuleDefinition.noClasses()
			.that()
			.doNotHaveSimpleName("ReactorPropagation")
			.should()
			.callMethod(Hooks.class, "isAutomaticContextPropagationEnabled")
			.check(classes);
	}

	@Test
	void packagesAreSmallEnoughToBrowse() {
		Map<String, Long> sizes = classes

			.stream()
			.filter((type) -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
			.collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));
		assertThat(sizes).allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(MAX_PACKAGE_SIZE));
	}

	@Test
	void onlyJsonInstantiatesTheClassesOfItsConstants() {
		ArchRuleDefinition.constructors()
			.that()
			.areDeclaredIn(Json.Literal.class)
			.or()
			.areDeclaredIn(Json.Fields.class)
			.should()
			.onlyBeCalled()
			.byClassesThat()
			.belongToAnyOf(Json.class)
			.because("they and Json initialize each other, so two threads deadlock unless both begin with Json")
			.check(classes);
	}

	@Test
	void nothingInternalUsesAnAutoConfiguration() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(INTERNAL + ".")
			.should()
			.dependOnClassesThat()
			.areAnnotatedWith(AutoConfiguration.class)
			.because("wiring is put on top of the code, and can be replaced")
			.check(classes);
	}

	@Test
	void packagesOfEachModuleAreFreeOfCycles() {
		for (String module : classes.stream().map(ArchitectureTests::module).collect(Collectors.toSet())) {
			SlicesRuleDefinition.slices()
				.matching("io.(**)")
				.should()
				.beFreeOfCycles()
				.ignoreDependency(DescribedPredicate.alwaysTrue(), DescribedPredicate.not(areIn(module)))
				.check(classes.that(areIn(module)));
		}
	}

	@Test
	void coreIsInternalAndApiIsNot() {
		ArchRuleDefinition.classes().that(areIn(CORE)).should().resideInAPackage(INTERNAL + ".").check(classes);
		ArchRuleDefinition.noClasses().that(areIn(API)).should().resideInAPackage(INTERNAL + ".").check(classes);
	}

	@Test
	void autoConfigurationUsesOnlyPublicMembersOfTheApi() {
		assertThat(classes.that(areIn(AUTOCONFIGURE))
			.stream()
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.flatMap((access) -> access.getTarget().resolveMember().stream())
			.filter((member) -> areIn(API).test(member.getOwner())))
			.as("package-private access fails if the two jars have different class loaders")
			.isNotEmpty()
			.allMatch((member) -> member.getModifiers().contains(JavaModifier.PUBLIC));
	}

	@Test
	void eachInternalPackageIsInOneModule() {
		assertThat(classes.that(JavaClass.Predicates.resideInAPackage(INTERNAL + "."))
			.stream()
			.collect(Collectors.groupingBy(JavaClass::getPackageName,
					Collectors.mapping(ArchitectureTests::module, Collectors.toSet()))))
			.allSatisfy((name, modules) -> assertThat(modules).as(name).hasSize(1));
	}

	@Test
	void theRootUsesNoOtherPackage() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage("io.rpcnet")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.rpcnet.*..")
			.because("applications name it in their own code")
			.check(classes);
	}

	@Test
	void coreUsesSpringBootOnlyToReadProperties() {
		ArchRuleDefinition.noClasses()
			.that(areIn(CORE))
			.and()
			.resideOutsideOfPackage(INTERNAL + "settings")
			.should()
			.dependOnClassesThat(JavaClass.Predicates.resideInAPackage("org.springframework.boot..")
				.and(JavaClass.Predicates.resideOutsideOfPackages("org.springframework.boot.diagnostics..",
						"org.springframework.boot.ssl.."))
				.and(DescribedPredicate.not(JavaClass.Predicates.assignableTo(Exception.class))))
			.because("the runtime takes values, such as an SSL bundle, and reports invalid ones with Boot's exceptions")
			.check(classes);
	}

	@Test
	void apiUsesSpringBootOnlyToDeclareProperties() {
		ArchRuleDefinition.noClasses()
			.that(areIn(API))
			.should()
			.dependOnClassesThat(JavaClass.Predicates.resideInAPackage("org.springframework.boot..")
				.and(DescribedPredicate.not(JavaClass.Predicates.ANNOTATIONS)))
			.because("properties are validated where they are used")
			.check(classes);
	}

	@Test
	void onlyMembershipKnowsItsEngine() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideOutsideOfPackages(INTERNAL + "cluster..", INTERNAL + "gossip")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.scalecube..")
			.because("the engine of membership can be replaced in two packages")
			.check(classes);
	}

	@Test
	void ownWorkUsesNoPoolOfTheApplication() {
		ArchRuleDefinition.noClasses()
			.that(areIn(API).or(areIn(CORE)).or(areIn(AUTOCONFIGURE)))
			.and()
			// The first runs no task there, and the second only the application's stages
			.haveNameNotMatching(".*\\.(RpcScheduler|ContextualFuture)")
			.should()
			.accessTargetWhere(DescribedPredicate.describe("a shared pool is used",
					(access) -> access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
							&& usesSharedPool(method)))
			.because("the application can fill it: pass an RpcScheduler")
			.check(classes);
	}

	private static boolean usesSharedPool(AccessTarget.CodeUnitAccessTarget method) {
		String name = method.getName();
		List<String> parameters = method.getRawParameterTypes().stream().map(JavaClass::getSimpleName).toList();
		return switch (method.getOwner().getSimpleName()) {
			case "Schedulers", "ForkJoinPool" -> name.matches("parallel|boundedElastic|single|commonPool");
			case "Mono", "Flux", "ConnectableFlux" ->
				parameters.contains("Duration") && !parameters.contains("Scheduler") && !name.startsWith("block");
			case "CompletableFuture", "CompletionStage" ->
				name.matches(".*Async|.*Timeout|delayedExecutor") && !parameters.contains("Executor");
			default -> name.equals("parallelStream");
		};
	}

	@Test
	void onlyRpcThreadsCreatesThreads() {
		ArchRuleDefinition.noClasses()
			.that(DescribedPredicate.not(areIn(CLI)))
			.and()
			.doNotBelongToAnyOf(RpcThreads.class)
			.should()
			.accessTargetWhere(DescribedPredicate.describe("a thread is created",
					(access) -> access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
							&& createsThreads(method) && !isEventLoopConstructor(access)))
			.because("a thread inherits from the one that happens to start it: use RpcThreads")
			.check(classes);
	}

	// Each executor of a library counts, unless it is given its threads
	private static boolean createsThreads(AccessTarget.CodeUnitAccessTarget method) {
		boolean constructor = method.getName().equals("<init>");
		JavaClass created = constructor ? method.getOwner() : method.getRawReturnType();
		if (constructor && created.isAssignableTo(Thread.class)) {
			return true;
		}
		// A future's default executor runs only the application's stages
		boolean factory = method.getName().matches("(new|create|default(?!Executor)|privileged).*");
		return (constructor || factory) && !method.getOwner().getName().startsWith("io.rpcnet.")
				&& Stream.of(Executor.class, Scheduler.class, ThreadFactory.class, Timer.class)
					.anyMatch(created::isAssignableTo)
				&& method.getRawParameterTypes()
					.stream()
					.noneMatch(
							(type) -> type.isAssignableTo(ThreadFactory.class) || type.isAssignableTo(Executor.class));
	}

	// EventLoops passes a reference to this constructor to RpcThreads
	private static boolean isEventLoopConstructor(JavaAccess<?> access) {
		JavaClass owner = (access instanceof JavaConstructorReference) ? access.getTargetOwner()
				: access.getOriginOwner();
		return owner.getSimpleName().equals("EventLoopThread");
	}

	@Test
	void onlyFactoriesAndListedInspectorsLookUpBeans() {
		Stream<String> users = beanUsers()
			.filter((type) -> !type.isAnnotatedWith(AutoConfiguration.class) && !type.isAssignableTo(Condition.class))
			.filter((type) -> !type.getPackageName().startsWith(INTERNAL + "check"))
			.map(JavaClass::getSimpleName);
		assertThat(users).as("any other class names its collaborators in its constructor")
			.containsExactlyInAnyOrderElementsOf(Stream.concat(FACTORIES.stream(), INSPECTORS.stream()).toList());
	}

	@Test
	void operationsAndPoliciesLookUpNoBeans() {
		assertThat(beanUsers())
			.noneMatch(JavaClass.Predicates.resideInAnyPackage(INTERNAL + "operations..", INTERNAL + "policy.."));
	}

	/** Return the top-level classes that have access to arbitrary beans. */
	private static Stream<JavaClass> beanUsers() {
		Map<JavaClass, Boolean> givesAccess = new HashMap<>();
		return classes.stream()
			.filter((type) -> usedTypes(type).anyMatch(
					(used) -> givesAccess.computeIfAbsent(used, (key) -> isContainer(key) || wrapsContainer(key))))
			.map(ArchitectureTests::topLevel)
			.distinct();
	}

	// A result that is only passed on is no dependency for ArchUnit
	private static Stream<JavaClass> usedTypes(JavaClass type) {
		return Stream.concat(type.getDirectDependenciesFromSelf().stream().map(Dependency::getTargetClass),
				type.getCodeUnitAccessesFromSelf().stream().map((access) -> access.getTarget().getRawReturnType()));
	}

	private static boolean isContainer(JavaClass type) {
		return Stream.of(BeanFactory.class, SingletonBeanRegistry.class, BeanDefinitionRegistry.class)
			.anyMatch(type::isAssignableTo);
	}

	private static boolean wrapsContainer(JavaClass type) {
		return classes.contain(type.getName()) && type.getFields()
			.stream()
			.flatMap((field) -> field.getAllInvolvedRawTypes().stream())
			.anyMatch(ArchitectureTests::isContainer);
	}

	private static JavaClass topLevel(JavaClass type) {
		return type.getEnclosingClass().map(ArchitectureTests::topLevel).orElse(type);
	}

	private static Set<String> namesIn(String table) {
		return table.lines()
			.filter((line) -> !line.startsWith("#"))
			.map((line) -> line.substring(0, line.indexOf(": ")))
			.collect(Collectors.toSet());
	}

	@Test
	void javaSerializationIsUnused() {
		ArchRuleDefinition.noClasses()
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(java.io.ObjectInputStream.class, java.io.ObjectOutputStream.class)
			.because("nothing off the network may choose which classes are made")
			.check(classes);
	}

	@Test
	void autoConfigurationsArePublicAndFinal() {
		ArchRuleDefinition.classes()
			.that()
			.areAnnotatedWith(AutoConfiguration.class)
			.should()
			.bePublic()
			.andShould()
			.haveModifier(JavaModifier.FINAL)
			.check(classes);
	}

	@Test
	void configurationPropertiesAreRecordsOfTheApi() {
		ArchRuleDefinition.classes()
			.that()
			.areAnnotatedWith(ConfigurationProperties.class)
			.should()
			.beRecords()
			.andShould(ArchCondition.from(areIn(API)))
			.because("the warning about unknown properties reads the configuration metadata of that jar only")
			.check(classes);
	}

	@Test
	void classConditionsSitOnTypes() {
		ArchRuleDefinition.noMethods().should().beAnnotatedWith(ConditionalOnClass.class).check(classes);
	}

	@Test
	void standardStreamsAndFieldInjectionAreUnused() {
		GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS.check(classes);
		GeneralCodingRules.NO_CLASSES_SHOULD_USE_FIELD_INJECTION.check(classes);
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(classes.stream().map((type) -> type.getPackage()).distinct())
			.allMatch((JavaPackage candidate) -> candidate.isAnnotatedWith(NullMarked.class));
	}

	@Test
	void publicTypesAreClosed() {
		ArchRuleDefinition.classes()
			.that(areForUsers())
			.and()
			.areNotInterfaces()
			.should()
			.haveModifier(JavaModifier.FINAL)
			.orShould()
			.beEnums()
			.orShould()
			.beAssignableTo(Exception.class)
			.because("what applications extend cannot be changed: they are given interfaces, records and enums")
			.check(classes);
	}

	@Test
	void nothingForUsersShowsAnInternalType() {
		ArchRuleDefinition.codeUnits()
			.that()
			.arePublic()
			.and()
			.areDeclaredInClassesThat(areForUsers())
			.and()
			.areDeclaredInClassesThat()
			.areNotAnnotatedWith(AutoConfiguration.class)
			.should(mentionNoInternalType())
			.because("applications cannot rely on a type that may change in any release")
			.check(classes);
	}

	private static DescribedPredicate<JavaClass> areIn(String module) {
		return DescribedPredicate.describe("are in " + module, (type) -> module.equals(module(type)));
	}

	private static String module(JavaClass type) {
		Matcher module = MODULE.matcher(type.getSource().map((source) -> source.getUri().toString()).orElse(""));
		return module.find() ? module.group(1) : "";
	}

	private static DescribedPredicate<JavaClass> areForUsers() {
		return DescribedPredicate.describe("are for users",
				(type) -> type.getModifiers().contains(JavaModifier.PUBLIC) && !isInternal(type));
	}

	private static boolean isInternal(JavaClass type) {
		return type.getPackageName().startsWith(INTERNAL) || type.isAnnotatedWith(Internal.class);
	}

	private static ArchCondition<JavaCodeUnit> mentionNoInternalType() {
		return new ArchCondition<>("mention no internal type") {

			@Override
			public void check(JavaCodeUnit method, ConditionEvents events) {
				Stream.concat(Stream.of(method.getReturnType()), method.getParameterTypes().stream())
					.flatMap((type) -> type.getAllInvolvedRawTypes().stream())
					.filter(ArchitectureTests::isInternal)
					.forEach((type) -> events.add(SimpleConditionEvent.violated(method,
							"%s mentions %s".formatted(method.getFullName(), type.getName()))));
			}

		};
	}

}
