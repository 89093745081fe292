package io.rpcnet.deploy;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.kubernetes.KubernetesCluster;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the {@code http} profile of the sample director never serves the management
 * endpoints on the callers' port.
 */
@Tag("slow")
class HttpProfileIT {

	private static final String SHARED_PORT = "the management server is not listening on a separate port";

	@TempDir
	private Path directory;

	@Test
	void whenBothPortsAreEqualThenDirectorFailsToStart() throws Exception {
		assertFailsToStart("-Dserver.port=9090");
	}

	@Test
	@DisabledIfSystemProperty(named = "quick", matches = ".*", disabledReason = "-Dquick skips AOT processing")
	void whenAotProcessingRanWithoutTheProfileThenDirectorFailsToStart() throws Exception {
		assertFailsToStart("-Dspring.aot.enabled=true");
	}

	private void assertFailsToStart(String option) throws Exception {
		Result result = Script.run(KeptCluster.environment(this.directory), KubernetesCluster.JAVA, option,
				"-Dspring.context.exit=onRefresh", "-jar", SampleJars.of("director").toString(),
				"--spring.profiles.active=dev,http", "--server.address=127.0.0.1");
		assertThat(result.status()).isOne();
		assertThat(result.out()).contains(SHARED_PORT);
	}

}
