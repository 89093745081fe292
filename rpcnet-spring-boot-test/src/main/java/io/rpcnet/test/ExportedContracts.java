package io.rpcnet.test;

import java.security.CodeSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.export.ServiceBean;
import io.rpcnet.internal.export.ServiceBeans;
import io.rpcnet.internal.schema.ContractSchemas;
import io.rpcnet.internal.schema.Keywords;

/**
 * The contracts that an application exports.
 *
 * @param beans the beans that a test has started
 * @param application the main class
 * @param test the class of the test
 */
record ExportedContracts(ConfigurableListableBeanFactory beans, Class<?> application, Class<?> test) {

	/**
	 * Return the contracts of an application, or null if the test does not start the
	 * class with {@code @SpringBootApplication}.
	 */
	static @Nullable ExportedContracts of(ConfigurableListableBeanFactory beans, Class<?> test) {
		return Arrays.stream(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
			.map(beans::getType)
			.filter(Objects::nonNull)
			.findFirst()
			.map((type) -> new ExportedContracts(beans, ClassUtils.getUserClass(type), test))
			.orElse(null);
	}

	/**
	 * Describe the contracts of all started services, by name and version.
	 */
	SortedMap<String, JsonNode> describe() {
		ContractSchemas schemas = new ContractSchemas(PayloadCodecs.jsonMapper(), this.beans);
		SortedMap<String, JsonNode> described = new TreeMap<>();
		started().forEach((service) -> service.contracts()
			.forEach((contract) -> described.put(key(contract),
					schemas.describe(contract, AopUtils.getTargetClass(service.bean())).json())));
		for (JsonNode json : described.values()) {
			for (String keyword : List.of(Keywords.TYPE_ID, Keywords.VARIANT, Keywords.WRAPS_NULL)) {
				json.findParents(keyword).forEach((schema) -> ((ObjectNode) schema).remove(keyword));
			}
		}
		return described;
	}

	private Stream<ServiceBean> started() {
		return ServiceBeans.in(this.beans).stream().filter((service) -> !isOfTests(service.type().get()));
	}

	/**
	 * Return those of the given contracts whose service the application has, but the test
	 * has not started, because of a mock, a profile or a property.
	 */
	Map<String, JsonNode> unstarted(Map<String, JsonNode> known) {
		Set<String> started = started().flatMap((service) -> service.contracts().stream())
			.map(ExportedContracts::key)
			.collect(Collectors.toSet());
		if (started.containsAll(known.keySet())) {
			return Map.of();
		}
		Set<String> existing = ServiceClasses.of(this.application)
			.filter((service) -> !isOfTests(service))
			.flatMap((service) -> Contract.exportedBy(service).stream())
			.map(ExportedContracts::key)
			.collect(Collectors.toSet());
		Map<String, JsonNode> unstarted = new TreeMap<>(known);
		unstarted.keySet().removeIf((contract) -> started.contains(contract) || !existing.contains(contract));
		return unstarted;
	}

	private static String key(Contract contract) {
		return contract.name() + " v" + contract.version();
	}

	// A test may have separate services, for clients of the application to call
	private boolean isOfTests(Class<?> service) {
		return isBeside(this.test, service) && !isBeside(this.test, this.application);
	}

	private static boolean isBeside(Class<?> one, Class<?> other) {
		CodeSource source = one.getProtectionDomain().getCodeSource();
		CodeSource others = other.getProtectionDomain().getCodeSource();
		return source != null && others != null && Objects.equals(source.getLocation(), others.getLocation());
	}

}
