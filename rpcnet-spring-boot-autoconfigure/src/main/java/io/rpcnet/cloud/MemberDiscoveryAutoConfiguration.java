package io.rpcnet.cloud;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cloud.MemberDiscoveryClient;
import io.rpcnet.internal.cloud.MemberReactiveDiscoveryClient;
import io.rpcnet.internal.cloud.OwnRegistration;
import io.rpcnet.internal.condition.OncePer;

/**
 * Auto-configuration that makes cluster members available as Spring Cloud service
 * instances.
 * <p>
 * If the application also uses a service registry, the registry's {@code Registration}
 * bean takes precedence over RpcNet's. The {@code DiscoveryClient} then returns members
 * only for service ids that the registry does not list.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = "rpcnet.cluster.discovery-client.enabled", matchIfMissing = true)
@ConditionalOnBean(ClusterMembership.class)
@OncePer(ClusterMembership.class)
public final class MemberDiscoveryAutoConfiguration {

	@Bean
	MemberDiscoveryClient rpcDiscoveryClient(ClusterMembership membership, ObjectProvider<DiscoveryClient> registries,
			BeanFactory beans) {
		Class<?> eureka = MemberDiscoveryClient.EUREKA_CLIENT;
		return new MemberDiscoveryClient(membership.nodes(), registries,
				(eureka != null) ? beans.getBeanProvider(eureka) : null);
	}

	@Bean
	MemberReactiveDiscoveryClient rpcReactiveDiscoveryClient(MemberDiscoveryClient members,
			ObjectProvider<ReactiveDiscoveryClient> registries) {
		return new MemberReactiveDiscoveryClient(members, registries);
	}

	// The registration of another registry takes precedence
	@Bean
	@Fallback
	Registration rpcRegistration(ClusterMembership membership, Environment environment) {
		return new OwnRegistration(membership, environment.getProperty("spring.application.name", "application"));
	}

	// Spring Cloud's health indicator for discovery reports nothing before this event
	@Bean
	ApplicationListener<ApplicationStartedEvent> rpcRegistered(ClusterMembership membership, ApplicationContext context,
			ObjectProvider<InstanceCaches> caches) {
		AtomicLong changes = new AtomicLong();
		membership.addListener((event) -> {
			caches.ifAvailable(InstanceCaches::clear);
			context.publishEvent(new HeartbeatEvent(membership, changes.incrementAndGet()));
		});
		return (started) -> {
			if (started.getApplicationContext() == context) {
				context.publishEvent(new InstanceRegisteredEvent<>(membership, membership.self()));
			}
		};
	}

	/**
	 * A cache of service instances.
	 */
	@FunctionalInterface
	interface InstanceCaches {

		void clear();

	}

	/**
	 * Clears the cache of Spring Cloud LoadBalancer, which keeps instances for 35 seconds
	 * even if they have ended.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(LoadBalancerCacheManager.class)
	static class LoadBalancerCaches {

		// LoadBalancer excludes its cache managers from injection, hence the lookup
		@Bean
		InstanceCaches rpcInstanceCaches(BeanFactory beans) {
			ObjectProvider<LoadBalancerCacheManager> managers = beans.getBeanProvider(LoadBalancerCacheManager.class);
			return () -> managers.forEach(LoadBalancerCaches::clear);
		}

		private static void clear(CacheManager manager) {
			manager.getCacheNames().stream().map(manager::getCache).filter(Objects::nonNull).forEach(Cache::clear);
		}

	}

}
