package io.rpcnet.internal.observability;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.actuate.autoconfigure.audit.AuditAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.RpcStatus;
import io.rpcnet.TestCertificates;
import io.rpcnet.audit.AuditTrailAutoConfiguration;
import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.tls.RejectedPeerListener;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AuditTrail} and the events that the application's repository gets.
 */
@ExtendWith(OutputCaptureExtension.class)
class AuditTrailTests {

	private static final X509Certificate certificate = new TestCertificates().named("till.shop.example.com")
		.getCertificate();

	private static final InetSocketAddress address = new InetSocketAddress("127.0.0.1", 4711);

	private final Events events = new Events();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcServiceAutoConfiguration.class, AuditTrailAutoConfiguration.class, AuditAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.enabled=true", "rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0",
				"rpcnet.server.ssl.enabled=false")
		.withBean(Events.class, () -> this.events);

	private static RejectedCall call(String reason) {
		return new RejectedCall("shop.Ledger.rule", null, certificate, address, RpcStatus.UNAUTHENTICATED, reason,
				true);
	}

	@Test
	void whenATokenIsBadThenTheEventNamesTheCertificate() {
		this.contextRunner.run((context) -> context.getBean(RejectedCallListener.class).rejected(call("expired")));
		assertThat(this.events.all).singleElement().satisfies((event) -> {
			assertThat(event.getType()).isEqualTo("RPC_CALL_REFUSED");
			assertThat(event.getPrincipal()).isEmpty();
			assertThat(event.getData()).isEqualTo(Map.of("route", "shop.Ledger.rule", "peer", "/127.0.0.1:4711",
					"certificate", "till.shop.example.com", "status", "UNAUTHENTICATED", "reason", "expired",
					"enforced", true, "others", 0));
		});
	}

	@Test
	void whenAPeerIsRejectedThenTheEventNamesItsCertificate() {
		this.contextRunner.run((context) -> context.getBean(RejectedPeerListener.class)
			.rejected(certificate, address, "it is revoked"));
		assertThat(this.events.all).singleElement().satisfies((event) -> {
			assertThat(event.getType()).isEqualTo("RPC_PEER_REFUSED");
			assertThat(event.getPrincipal()).isEqualTo("till.shop.example.com");
			assertThat(event.getData()).isEqualTo(Map.of("certificate", "till.shop.example.com", "serialNumber",
					certificate.getSerialNumber().toString(16), "peer", "/127.0.0.1:4711", "reason", "it is revoked",
					"others", 0));
		});
	}

	@Test
	void whenManyAreRejectedThenEachIsCountedInTheEnd() {
		this.contextRunner.run((context) -> {
			RejectedCallListener trail = context.getBean(RejectedCallListener.class);
			IntStream.range(0, 500).forEach((i) -> trail.rejected(call("expired")));
		});
		assertThat(this.events.all).hasSizeBetween(11, 100);
		assertThat(this.events.all.stream().mapToInt((event) -> 1 + (int) event.getData().get("others")).sum())
			.isEqualTo(500);
	}

	@Test
	void whenTheApplicationStopsThenItWaitsForQueuedEvents() {
		Thread stopping = Thread.currentThread();
		this.events.before = () -> Awaitility.await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING);
		this.contextRunner.run((context) -> context.getBean(RejectedCallListener.class).rejected(call("expired")));
		assertThat(this.events.all).hasSize(1);
		assertThat(this.events.failed).isZero();
	}

	@Test
	void whenTheRepositoryHangsThenNobodyWaitsForIt(CapturedOutput output) {
		CountDownLatch never = new CountDownLatch(1);
		AuditQueue queue = new AuditQueue(Duration.ofMillis(10), RpcThreads.SHARED);
		IntStream.rangeClosed(0, AuditQueue.MAX_WAITING).forEach((i) -> queue.add(() -> {
			try {
				never.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}));
		queue.flush();
		queue.close();
		assertThat(output).contains("1000 audit events", "10 ms");
	}

	@Test
	void textOfOthersIsPrintableInTheLogAndBoundedInEvents(CapturedOutput output) {
		this.contextRunner.run((context) -> context.getBean(RejectedCallListener.class)
			.rejected(call("bad\nINFO " + "x".repeat(5000))));
		assertThat(output).contains("bad\\nINFO xxx").doesNotContain("x".repeat(1001));
		assertThat(this.events.all.get(0).getData().get("reason")).asString()
			.startsWith("bad\nINFO xxx")
			.hasSizeLessThan(1010);
	}

	private static final class Events implements AuditEventRepository, DisposableBean {

		private final List<AuditEvent> all = new CopyOnWriteArrayList<>();

		private volatile Runnable before = () -> {
		};

		private volatile boolean destroyed;

		private volatile int failed;

		@Override
		public void add(AuditEvent event) {
			this.before.run();
			if (this.destroyed) {
				this.failed++;
				return;
			}
			this.all.add(event);
		}

		@Override
		public List<AuditEvent> find(@Nullable String principal, @Nullable Instant after, @Nullable String type) {
			return this.all;
		}

		@Override
		public void destroy() {
			this.destroyed = true;
		}

	}

}
