package io.rpcnet.lifecycle;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;

import io.rpcnet.NodesExtension;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.operations.SnapshotKeeper;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a node without seeds finds members after it has left the cluster, in each
 * way in which it can join.
 */
@Tag("slow")
class SeedlessCallerTests {

	@TempDir
	private static Path directory;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.cluster.enabled=true", "rpcnet.client.wait-for-worker=50s", "rpcnet.client.timeout=50s");

	@Test
	void findsANeighbourInDevelopmentMode() {
		this.nodes.properties("rpcnet.dev.enabled=true", "rpcnet.dev.directory=" + directory.resolve("dev"));
		ConfigurableApplicationContext caller = this.nodes.start(Caches.Caller.class);
		leave(caller);
		this.nodes.start(Caches.Peer.class, "--rpcnet.node.label=new");
		assertThat(caller.getBean(Caches.Cache.class).clear().block(SOON)).isEqualTo("new");
	}

	@Test
	void findsAMemberAtAnAddressOfItsSnapshot() throws IOException {
		ConfigurableApplicationContext old = this.nodes.start(Caches.Peer.class, "--rpcnet.node.label=old");
		String port = old.getEnvironment().getRequiredProperty("local.rpcnet.cluster.port");
		String snapshot = "--rpcnet.cluster.snapshot.path=" + directory.resolve("members.json");
		try (ConfigurableApplicationContext first = this.nodes.start(Caches.Caller.class, snapshot,
				NodesExtension.seed(old))) {
			assertThat(Caches.clearAll(first).block(SOON)).containsExactly("old");
			first.getBean(SnapshotKeeper.class).write();
		}
		old.close();
		ConfigurableApplicationContext caller = this.nodes.start(Caches.Caller.class, snapshot);
		leave(caller);
		this.nodes.start(Caches.Peer.class, "--rpcnet.node.label=new", "--rpcnet.cluster.port=" + port);
		assertThat(caller.getBean(Caches.Cache.class).clear().block(SOON)).isEqualTo("new");
	}

	private static void leave(ConfigurableApplicationContext node) {
		((Lifecycle) node.getBean(ClusterMembership.class)).stop();
	}

}
