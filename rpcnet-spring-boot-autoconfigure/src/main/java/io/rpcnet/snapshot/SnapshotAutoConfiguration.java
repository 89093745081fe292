package io.rpcnet.snapshot;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.operations.SnapshotKeeper;

/**
 * Auto-configuration of the file that stores the member list.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnBean(ClusterMembership.class)
@EnableConfigurationProperties({ SnapshotProperties.class, ClusterProperties.class })
@OncePer(ClusterMembership.class)
public final class SnapshotAutoConfiguration {

	@Bean
	SnapshotKeeper rpcSnapshots(SnapshotProperties properties, ClusterProperties cluster,
			ObjectProvider<ClusterMembership> membership) {

		return new SnapshotKeeper(properties, cluster.namespace(), membership::getObject);
	}

}
