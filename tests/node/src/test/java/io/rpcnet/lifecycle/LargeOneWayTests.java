package io.rpcnet.lifecycle;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for large fire-and-forget calls to a node that drains or stops. Their callers
 * would not learn that they were lost.
 */
@Tag("slow")
class LargeOneWayTests {

	private static final int LARGE = 8 * 1024 * 1024;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private ConfigurableApplicationContext node;

	private Inbox inbox;

	@BeforeEach
	void start() {
		this.node = this.nodes.start(NodeApplication.class);
		this.nodes.join("node", this.node, Map.of(), "drain.Inbox");
		this.inbox = this.nodes.start(CallerApplication.class, "--rpcnet.server.enabled=false").getBean(Inbox.class);
		assertThat(this.inbox.isReady().block()).isTrue();
	}

	@Test
	void whenNodeDrainsThenWhatWasSentArrives() throws Exception {
		CompletableFuture<Integer> received = this.node.getBean(InboxService.class).received;
		this.inbox.put(new byte[LARGE]);
		this.node.getBean(RpcDrain.class).drain();
		assertThat(received.get(10, TimeUnit.SECONDS)).isEqualTo(LARGE);
	}

	@Test
	void whenNodeStopsThenWhatWasSentArrivesBefore() {
		CompletableFuture<Integer> received = this.node.getBean(InboxService.class).received;
		this.inbox.put(new byte[LARGE]);
		this.node.close();
		assertThat(received).isCompletedWithValue(LARGE);
	}

	@RpcContract(name = "drain.Inbox")
	interface Inbox {

		@RpcMethod(oneway = true)
		void put(byte[] data);

		Mono<Boolean> isReady();

	}

	@RpcService
	static class InboxService implements Inbox {

		private final CompletableFuture<Integer> received = new CompletableFuture<>();

		@Override
		public void put(byte[] data) {
			this.received.complete(data.length);
		}

		@Override
		public Mono<Boolean> isReady() {
			return Mono.just(true);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(InboxService.class)
	static class NodeApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Inbox.class)
	static class CallerApplication {

	}

}
