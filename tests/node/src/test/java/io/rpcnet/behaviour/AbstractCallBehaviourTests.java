package io.rpcnet.behaviour;

import java.io.IOException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.security.TestIssuer;

/**
 * Calls, errors and permissions, which are the same however a call reaches the worker. A
 * subclass supplies the {@link Topology}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
public abstract class AbstractCallBehaviourTests
		implements CallBehaviour, ErrorBehaviour, PermissionBehaviour, NonBlockingBehaviour {

	private final TestCluster cluster;

	private TestIssuer issuer;

	/**
	 * Create the tests.
	 * @param properties more default properties of all nodes
	 */
	public AbstractCallBehaviourTests(Topology topology, String... properties) {
		this.cluster = new TestCluster(topology, TestNodes.ShopApplication.class);
		this.cluster.properties(properties);
	}

	@BeforeAll
	void startCluster() throws IOException {
		this.issuer = new TestIssuer();
		this.cluster.properties("spring.security.oauth2.resourceserver.jwt.issuer-uri=" + this.issuer.address(),
				"spring.security.oauth2.resourceserver.jwt.audiences=" + TestIssuer.AUDIENCE,
				"rpcnet.client.token.relay=true", "rpcnet.lifecycle.stream-drain-timeout=1s",
				"rpcnet.security.default-rule=permit", "rpcnet.security.directors=director.example.com",
				"rpcnet.security.identities.[director.example.com]=*",
				"rpcnet.security.identities.[worker-1.example.com]=*", "rpcnet.access-log.info=true",
				"rpcnet.access-log.slow=0s");
		this.cluster.start(
				"--rpcnet.server.handlers.contracts.[behaviour.Shop].methods.exclusive.max-concurrent-requests=1",
				"--rpcnet.server.handlers.contracts.[behaviour.Prices].methods.quote.max-concurrent-requests=1");
	}

	@AfterAll
	void closeCluster() throws IOException {
		this.cluster.close();
		this.issuer.close();
	}

	@Override
	public TestCluster cluster() {
		return this.cluster;
	}

	@Override
	public TestIssuer issuer() {
		return this.issuer;
	}

}
