package io.rpcnet.shutdown;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that each kind of work that Spring waits for at shutdown can call a node that
 * stays and the successor of a replaced node, with each kind of service discovery.
 */
class StoppingCallerTests {

	@Test
	void eachKindOfWorkCallsANodeThatStays() throws Exception {
		stopDuringWork(new Deployment.Gossip(), false);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(classes = { Deployment.Gossip.class, Deployment.FixedAddresses.class, Deployment.Dns.class,
			Deployment.Registry.class, Deployment.Directors.class })
	void eachKindOfWorkCallsANodeThatStaysAndThenItsSuccessor(Class<? extends Deployment> discovery) throws Exception {
		stopDuringWork(BeanUtils.instantiateClass(discovery), true);
	}

	private static void stopDuringWork(Deployment deployment, boolean replace) throws Exception {
		try (deployment) {
			String label = deployment.deploy();
			ConfigurableApplicationContext caller = deployment.startCaller(BusyApplication.class);
			BusyApplication application = caller.getBean(BusyApplication.class);
			try {
				CompletableFuture<Void> closed = application.beginWorkAndClose();
				for (BusyApplication.Work work : application.inOrderOfShutdown()) {
					await(work.name()).atMost(SOON).until(work.isAwaited());
					assertThat(work.call()).as(work.name()).succeedsWithin(SOON).isEqualTo(label + " for ada");
					if (replace) {
						label = deployment.deploy();
						assertThat(work.call()).as(work.name()).succeedsWithin(SOON).isEqualTo(label + " for ada");
					}
					assertThat(closed).as(work.name()).isNotDone();
					work.finish();
				}
				assertThat(closed).succeedsWithin(SOON);
			}
			finally {
				application.inOrderOfShutdown().forEach(BusyApplication.Work::finish);
			}
		}
	}

}
