package io.rpcnet.security;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for callers whose calls a director forwards. The director has every permission,
 * and must not lend it to them.
 */
@ExtendWith(OutputCaptureExtension.class)
class ForwardedCallerTests {

	private static final String DIRECTOR = "director.example.com";

	private static final String TRUSTED = "--rpcnet.security.directors=" + DIRECTOR;

	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private final NodesExtension otherRegion = NodesExtension.withFixedMembership();

	private final TestCertificates certificates = new TestCertificates();

	private TestIssuer issuer;

	@BeforeEach
	void startIssuer() {
		this.issuer = new TestIssuer();
	}

	@AfterEach
	void stop() {
		this.otherRegion.close();
		this.nodes.close();
		this.issuer.close();
	}

	private ConfigurableApplicationContext start(Class<?> application, X509Bundle certificate, String... arguments) {
		return start(this.nodes, application, certificate, arguments);
	}

	private ConfigurableApplicationContext start(NodesExtension nodes, Class<?> application, X509Bundle certificate,
			String... arguments) {
		List<String> all = new ArrayList<>(this.certificates.arguments(nodes.newDirectory(), certificate));
		all.add("--rpcnet.server.ssl.enabled=true");
		all.addAll(List.of(arguments));
		return nodes.start(application, all.toArray(String[]::new));
	}

	/** Start a worker and a director, and return the address of the director. */
	private String startDirector(String... worker) throws Exception {
		return startDirector(List.of(worker));
	}

	private String startDirector(List<String> worker, String... director) throws Exception {
		List<String> arguments = new ArrayList<>(worker);
		arguments.addAll(List.of(this.issuer.settings()));
		arguments.add("--rpcnet.security.identities.[" + DIRECTOR + "]=vault:open");
		arguments.add("--rpcnet.security.identities.[owner.example.com]=vault:open");
		arguments.add("--rpcnet.security.identities.[thief.example.com]=vault:inspect");
		ConfigurableApplicationContext server = start(ServerApplication.class, this.certificates.node("worker"),
				arguments.toArray(String[]::new));
		this.nodes.join("worker", server, Map.of(), "forwarded.Vault");
		List<String> all = new ArrayList<>(List.of(director));
		all.addAll(List.of("--rpcnet.node.role=director", "--rpcnet.director.forward=forwarded.*"));
		return start(DirectorApplication.class, this.certificates.named(DIRECTOR, "127.0.0.1"),
				all.toArray(String[]::new))
			.getBean(RpcServer.class)
			.advertisedAddress();
	}

	private String open(String director, String name, String... arguments) throws Exception {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.add("--rpcnet.client.directors=" + director);
		return start(ClientApplication.class, this.certificates.named(name), all.toArray(String[]::new))
			.getBean(Vault.class)
			.open()
			.block(Duration.ofMinutes(1));
	}

	private void assertRefused(String director, String name, RpcStatus status, String message) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> open(director, name))
			.withMessageContaining(message)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	@Test
	@Tag("slow")
	void certificateOfTheCallerDecides() throws Exception {
		String director = startDirector(TRUSTED);
		assertThat(open(director, "owner.example.com")).isEqualTo("owner.example.com");
		assertRefused(director, "thief.example.com", RpcStatus.PERMISSION_DENIED,
				"'vault:open', which 'thief.example.com' does not have");
		assertRefused(director, "stranger.example.com", RpcStatus.UNAUTHENTICATED,
				"the certificate 'stranger.example.com' is not a user");
	}

	@Test
	@Tag("slow")
	void whenADirectorIsNotTrustedThenItsCallersAreAnonymousAndTheLogNamesIt(CapturedOutput output) throws Exception {
		assertRefused(startDirector(), "owner.example.com", RpcStatus.UNAUTHENTICATED,
				"'rpcnet.security.directors' does not list the director");
		assertThat(output).containsOnlyOnce(DIRECTOR + " forwards calls whose callers are treated as anonymous: "
				+ "'rpcnet.security.directors' does not list this director");
	}

	@Test
	void tokenOfTheCallerDecides() throws Exception {
		String director = startDirector();
		assertThat(
				open(director, "thief.example.com", "--rpcnet.client.token.value=" + this.issuer.token("vault:open")))
			.isEqualTo("alice");
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> open(director, "owner.example.com",
					"--rpcnet.client.token.value=" + this.issuer.token("vault:watch")))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	/** Start a director of a region without workers, and return its address. */
	private String startOtherRegion(String director) throws Exception {
		return start(this.otherRegion, DirectorApplication.class,
				this.certificates.named("far.example.com", "127.0.0.1"), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=forwarded.Vault", "--rpcnet.director.overflow=forwarded.Vault",
				"--rpcnet.director.regions[0].name=near", "--rpcnet.director.regions[0].directors=" + director)
			.getBean(RpcServer.class)
			.advertisedAddress();
	}

	@Test
	@Tag("slow")
	void callerFromAnotherRegionIsKnownIfItsDirectorIsTrusted() throws Exception {
		String director = startDirector(List.of(TRUSTED), "--rpcnet.security.directors=far.example.com");
		assertThat(open(startOtherRegion(director), "owner.example.com")).isEqualTo("owner.example.com");
	}

	@Test
	@Tag("slow")
	void whenADirectorOfAnotherRegionIsNotTrustedThenItsCallersAreAnonymous() throws Exception {
		assertRefused(startOtherRegion(startDirector(TRUSTED)), "owner.example.com", RpcStatus.UNAUTHENTICATED, "");
	}

	@RpcContract(name = "forwarded.Vault")
	interface Vault {

		@RequiresPermission("vault:open")
		Mono<String> open();

	}

	@RpcService
	static class VaultService implements Vault {

		@Override
		public Mono<String> open() {
			return Mono.deferContextual((context) -> Mono.just(RpcContext.from(context).principal().getName()));
		}

	}

	@EnableAutoConfiguration
	@Import(VaultService.class)
	static class ServerApplication {

	}

	@EnableAutoConfiguration
	static class DirectorApplication {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Vault.class)
	static class ClientApplication {

	}

}
