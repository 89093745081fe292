package io.rpcnet.transport;

import java.time.InstantSource;

import io.netty.util.NettyRuntime;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWarDeployment;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.cluster.metadata.AttachedNode;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.condition.OnAttachedCondition;
import io.rpcnet.internal.condition.OnRpcServerCondition;
import io.rpcnet.internal.condition.UnsetSettingsPostProcessor;
import io.rpcnet.internal.connection.AttachedRpcServer;
import io.rpcnet.internal.connection.Attachments;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.connection.IntendedMemberCheck;
import io.rpcnet.internal.connection.ListenerSettings;
import io.rpcnet.internal.connection.RSocketRpcServer;
import io.rpcnet.internal.connection.TransportRuntimeHints;
import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.lifecycle.SuspendingLifecycle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.RequiredNetty;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.tls.CertificateFollower;
import io.rpcnet.internal.tls.ExpiryWatch;
import io.rpcnet.internal.tls.RejectedPeerListener;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wiring.CreatedBeans;
import io.rpcnet.internal.wiring.ServerNotices;
import io.rpcnet.lifecycle.LifecycleProperties;
import io.rpcnet.tls.CertificateProperties;
import io.rpcnet.tls.RpcCertificates;

/**
 * Auto-configuration of the RPC listener, its event loops and TLS.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = SslAutoConfiguration.class)
@ImportRuntimeHints(TransportRuntimeHints.class)
@EnableConfigurationProperties({ ServerProperties.class, NodeProperties.class })
public final class TransportAutoConfiguration {

	@Bean
	static UnsetSettingsPostProcessor rpcUnsetSettingsPostProcessor(Environment environment) {
		return new UnsetSettingsPostProcessor(environment);
	}

	// Never lazy, because its declared type does not show that it must be started
	@Bean
	@Lazy(false)
	@ConditionalOnRpcServer
	@ConditionalOnMissingBean(RpcServer.class)
	RpcServer rpcServer(EventLoops loops, ServerProperties properties, TlsContexts tlsContexts,
			ConnectionAcceptor acceptor, ServerNotices notices, NodeProperties node,
			ConfigurableEnvironment environment, ObjectProvider<Attachments> attachments,
			ObjectProvider<DirectorNotices> directors, ObjectProvider<AttachedNode> attached,
			ObjectProvider<NodeMetadataContributor> contributors, ConfigurableListableBeanFactory beans) {
		if (node.attachTo().isEmpty()) {
			ListenerSettings settings = ListenerSettingsReader.read(properties, environment, loops, tlsContexts,
					attachments.getIfAvailable());
			CreatedBeans<ClusterMembership> membership = new CreatedBeans<>(ClusterMembership.class, beans);
			return new RSocketRpcServer(loops, settings, new IntendedMemberCheck(acceptor, membership::first),
					notices.drain(), notices.readiness(), directors.getIfAvailable());
		}
		// The bean is missing if the application was processed ahead of time without the
		// property
		AttachedNode self = attached.getIfAvailable(() -> rpcAttachedNode(node, environment, contributors));
		return new AttachedRpcServer(
				ListenerSettingsReader.readAttached(properties, node, environment, loops, tlsContexts), acceptor,
				notices.drain(), notices.readiness(), new AttachedRpcServer.Description(self::start, self::encoded));
	}

	@Bean
	@Conditional({ OnAttachedCondition.class, OnRpcServerCondition.class })
	AttachedNode rpcAttachedNode(NodeProperties node, Environment environment,
			ObjectProvider<NodeMetadataContributor> contributors) {
		return new AttachedNode(NodeDescriber.describe(node, environment), () -> contributors.orderedStream().toList());
	}

	@Bean
	@ConditionalOnRpcServer
	ServerNotices rpcServerNotices() {
		return new ServerNotices(new DrainNotices(), new ReadinessNotices());
	}

	@Bean
	@Lazy
	TlsContexts rpcTlsContexts(SslBundles bundles, Environment environment, ObjectProvider<SslProperties> ssl,
			ObjectProvider<CertificateFollower> followers, ObjectProvider<RejectedPeerListener> rejected,
			ObjectProvider<CertificateProperties> certificates, ConfigurableApplicationContext application) {
		TlsContexts contexts = new TlsContexts(bundles, environment, ApplicationResourceLoader.get(),
				(name) -> read(ssl.getIfAvailable(), name), () -> rejected.orderedStream().toList());
		certificates.ifAvailable((properties) -> contexts.watch(new ExpiryWatch(properties, InstantSource.system(),
				application::publishEvent, application::isRunning)));
		contexts.onUse((name) -> followers.forEach((follower) -> follower.follow(contexts)));
		return contexts;
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(RpcCertificates.class)
	RpcCertificates rpcCertificates(TlsContexts contexts) {
		return contexts.updates();
	}

	// Boot's own bundles keep the files' content as it was when first read
	private static @Nullable SslBundle read(@Nullable SslProperties properties, String name) {
		if (properties == null) {
			return null;
		}
		PemSslBundleProperties pem = properties.getBundle().getPem().get(name);
		JksSslBundleProperties jks = properties.getBundle().getJks().get(name);
		return (pem != null) ? PropertiesSslBundle.get(pem, ApplicationResourceLoader.get())
				: (jks != null) ? PropertiesSslBundle.get(jks, ApplicationResourceLoader.get()) : null;
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(name = "rpcEventLoops")
	EventLoops rpcEventLoops(ConfigurableApplicationContext application, ObjectProvider<RecentCalls> recentCalls) {
		RequiredNetty.check(application.getClassLoader());
		EventLoops loops = new EventLoops("rpcnet-io", NettyRuntime.availableProcessors(),
				RpcThreads.of(application.getClassLoader()));
		RecentCalls recent = recentCalls.getIfUnique();
		if (recent != null) {
			loops.observeBlocking(recent::loopBlocked);
		}
		return loops;
	}

	@Bean
	static SuspendingLifecycle rpcSuspendingLifecycle(ConfigurableApplicationContext context) {
		return new SuspendingLifecycle(context,
				() -> Binder.get(context.getEnvironment())
					.bindOrCreate("rpcnet.lifecycle", LifecycleProperties.class)
					.drainTimeout());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = { "jakarta.servlet.ServletContextListener",
			"org.springframework.web.context.WebApplicationContext" })
	@ConditionalOnWarDeployment
	static class WarConfiguration {

		@Bean
		ThreadExitListener rpcThreadExitListener() {
			return new ThreadExitListener();
		}

	}

}
