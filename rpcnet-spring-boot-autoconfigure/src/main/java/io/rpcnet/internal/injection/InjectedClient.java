package io.rpcnet.internal.injection;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;

/**
 * Finds the client for one injection point with {@link RpcClient}.
 * <p>
 * The client is a property of this bean and not a bean of the contract's type, as it
 * would then be a candidate for plain injection.
 *
 * @param point the injection point
 * @param beans contains the client
 * @param taggedClients contains the client if the injection point has tags
 */
public record InjectedClient(InjectionPoint point, ConfigurableListableBeanFactory beans, TaggedClients taggedClients) {

	/**
	 * Part of the name of each class that Mockito generates. Mockito is not a dependency.
	 */
	private static final String MOCKITO_CLASS = "$MockitoMock$";

	/**
	 * Find or create the client.
	 * @return the client
	 */
	@Reflective
	public Object client() {
		Class<?> contract = (this.point instanceof DependencyDescriptor dependency) ? dependency.getDependencyType()
				: Object.class;
		String name = ImportedContract.clientBeanName(contract);
		boolean registered = this.beans.containsBean(name);
		if (!registered && !mayBeContract(contract)) {
			throw new FailureAnalyzedException(
					"@RpcClient at %s requires a client of %s, which is not the interface of a contract."
						.formatted(this.point, contract.getName()),
					"Inject a single client, with the contract's interface as its type.");
		}
		Map<String, String> tags = tags();
		// There is no bean for an injection point outside the declared classes of beans
		boolean bean = registered && (tags.isEmpty() || !this.beans.isFactoryBean(name));
		Object client = bean ? this.beans.getBean(name) : create(contract, tags);
		// Post-processing has created a second spy, but the test stubs that of the bean
		boolean spied = registered && isMock(client);
		return spied ? this.beans.getBean(name) : client;
	}

	public static boolean isMock(Object bean) {
		return isMockClass(AopProxyUtils.ultimateTargetClass(bean));
	}

	public static boolean isMockClass(Class<?> type) {
		return type.getName().contains(MOCKITO_CLASS);
	}

	static boolean mayBeContract(Class<?> type) {
		return type.isInterface() && !Iterable.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type);
	}

	private Object create(Class<?> contract, Map<String, String> tags) {
		RpcClientFactory factory = RpcClientFactoryBean.require(this.beans.getBeanProvider(RpcClientFactory.class),
				contract);
		if (factory instanceof ProxyRpcClientFactory ours) {
			return this.taggedClients.get(contract, tags, () -> postProcess(ours.create(contract, tags), contract));
		}
		if (tags.isEmpty()) {
			return factory.create(contract);
		}
		throw new FailureAnalyzedException(
				"@RpcClient at %s has tags, which the RpcClientFactory of this application, %s, does not support."
					.formatted(this.point, factory.getClass().getName()),
				"Remove the tags, or the RpcClientFactory bean.");
	}

	// As Spring does for the object of a FactoryBean. initializeBean would also invoke
	// lifecycle methods, which are remote calls on a client
	@SuppressWarnings("deprecation")
	private Object postProcess(Object client, Class<?> contract) {
		return this.beans.applyBeanPostProcessorsAfterInitialization(client, ImportedContract.clientBeanName(contract));
	}

	private Map<String, String> tags() {
		Stream<Annotation> annotations = Stream.concat(Arrays.stream(this.point.getAnnotations()),
				Arrays.stream(this.point.getAnnotatedElement().getAnnotations()));
		MergedAnnotation<RpcClient> annotation = MergedAnnotations.from(annotations.toArray(Annotation[]::new))
			.get(RpcClient.class);
		Map<String, String> tags = new LinkedHashMap<>();
		for (String text : annotation.getStringArray("tags")) {
			String tag = String.valueOf(this.beans.resolveEmbeddedValue(text)).trim();
			int split = Math.max(0, tag.indexOf('='));
			String name = tag.substring(0, split);
			String value = tag.substring(Math.min(tag.length(), split + 1));
			if (!NodeDescriber.isTag(name, value) || tags.put(name, value) != null) {
				throw new FailureAnalyzedException(
						"@RpcClient at %s has the tag '%s', which is not a valid tag or repeats a name."
							.formatted(this.point, tag),
						"Write name=value without spaces, commas and other equals signs, and use each name once.");
			}
		}
		return tags;
	}

}
