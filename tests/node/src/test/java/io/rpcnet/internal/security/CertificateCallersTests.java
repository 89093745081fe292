package io.rpcnet.internal.security;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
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
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for callers with a certificate and no token.
 */
@ExtendWith(OutputCaptureExtension.class)
class CertificateCallersTests {

	// No test sends a token, so the keys are never fetched
	private static final String ISSUER = "--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://127.0.0.1:1/keys";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private final TestCertificates certificates = new TestCertificates();

	@TempDir
	private Path folder;

	private ConfigurableApplicationContext start(Class<?> application, X509Bundle certificate, String... arguments) {
		List<String> all = new ArrayList<>(this.certificates.arguments(this.folder, certificate));
		all.add("--rpcnet.server.ssl.enabled=true");
		all.addAll(List.of(arguments));
		return this.nodes.start(application, all.toArray(String[]::new));
	}

	@Test
	void namesOfCertificatesPermit() throws Exception {
		ConfigurableApplicationContext server = start(ServerApplication.class, this.certificates.node("server"),
				"--rpcnet.security.identities.[spiffe://example.com/director/*]=compute:execute",
				"--rpcnet.security.identities.[*.worker.example.com]=compute:watch");
		this.nodes.join("server", server, Map.of(), "certified.Compute");
		assertThat(execute(this.certificates.named("spiffe://example.com/director/1")))
			.isEqualTo("spiffe://example.com/director/1");
		X509Bundle worker = this.certificates.named("one.worker.example.com");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> execute(worker))
			.withMessageContaining("'compute:execute', which 'one.worker.example.com' does not have")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	@Test
	void besideAnIssuerOnlyACertificateWithAPermissionOfTheApplicationIsAUser() {
		joinBesideIssuer();
		for (String route : List.of("--rpcnet.client.timeout=1m", throughDirector())) {
			assertThat(guarded("job.example.com", route).name()).isEqualTo("job.example.com");
			assertAnonymous(guarded("till.example.com", route), "till.example.com");
		}
	}

	@Test
	@Tag("slow")
	void certificateOfAnOperatorIsNoUserButIdentifiesTheCallerOfBuiltInServices() {
		joinBesideIssuer();
		ConfigurableApplicationContext operator = start(ClientApplication.class,
				this.certificates.named("operator.example.com"));
		assertAnonymous(operator.getBean(Guarded.class), "operator.example.com");
		assertThat(operator.getBean(RpcClientFactory.class).create(Catalog.class).services()).isNotNull();
	}

	@Test
	@Tag("slow")
	void whenMethodSecurityRejectsACertificateBesideAnIssuerThenSaysWhy() {
		joinBesideIssuer("--rpcnet.security.default-rule=permit");
		assertAnonymous(guarded("till.example.com"), "till.example.com");
	}

	@Test
	@Tag("slow")
	void developmentCertificateIsAUserBesideAnIssuer() {
		String[] development = { "--rpcnet.server.ssl.enabled=true", "--rpcnet.dev.enabled=true",
				"--rpcnet.dev.directory=" + this.folder.resolve("dev"), "--rpcnet.dev.permissions=rpcnet:read",
				ISSUER };
		this.nodes.join("server", this.nodes.start(GuardedApplication.class, development), Map.of(),
				"certified.Guarded");
		assertThat(this.nodes.start(ClientApplication.class, development).getBean(Guarded.class).name())
			.isEqualTo("localhost");
	}

	private void joinBesideIssuer(String... properties) {
		List<String> all = new ArrayList<>(List.of(ISSUER, "--rpcnet.security.directors=director.example.com",
				"--rpcnet.security.identities.[job.example.com]=jobs:run",
				"--rpcnet.security.identities.[director.example.com]=jobs:run",
				"--rpcnet.security.identities.[operator.example.com]=rpcnet:read,rpcnet:control"));
		all.addAll(List.of(properties));
		ConfigurableApplicationContext server = start(GuardedApplication.class, this.certificates.node("server"),
				all.toArray(String[]::new));
		this.nodes.join("server", server, Map.of(), "certified.Guarded");
	}

	private String throughDirector() {
		return "--rpcnet.client.directors="
				+ start(DirectorApplication.class, this.certificates.named("director.example.com", "127.0.0.1"),
						"--rpcnet.node.role=director", "--rpcnet.director.forward=certified.*")
					.getBean(RpcServer.class)
					.advertisedAddress();
	}

	private Guarded guarded(String name, String... properties) {
		return start(ClientApplication.class, this.certificates.named(name), properties).getBean(Guarded.class);
	}

	private static void assertAnonymous(Guarded guarded, String name) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(guarded::name)
			.withMessageContainingAll("'" + name + "' is not a user", "'rpcnet.client.token.relay'",
					"'rpcnet.security.identities'")
			.returns(RpcStatus.UNAUTHENTICATED, RpcException::status);
	}

	@Test
	@Tag("slow")
	void starStandsForEveryCertificate() throws Exception {
		ConfigurableApplicationContext server = start(ServerApplication.class, this.certificates.node("server"),
				"--rpcnet.security.identities.[*]=compute:execute");
		this.nodes.join("server", server, Map.of(), "certified.Compute");
		assertThat(execute(this.certificates.node("anybody"))).isEqualTo("localhost");
	}

	@Test
	void whenOwnCertificateHasAGrantedNameThenWarns(CapturedOutput output) throws Exception {
		start(ServerApplication.class, this.certificates.node("server"),
				"--rpcnet.security.identities.[localhost]=compute:execute",
				"--rpcnet.security.identities.[till.example.com]=compute:execute",
				"--rpcnet.security.identities.[*]=compute:watch");
		assertThat(output).contains("'rpcnet.security.identities' grants permissions to [localhost]");
	}

	@Test
	void whenOwnCertificateMayOnlyInspectThenDoesNotWarn(CapturedOutput output) throws Exception {
		start(GuardedApplication.class, this.certificates.node("server"),
				"--rpcnet.security.identities.[localhost]=rpcnet:read");
		assertThat(output).doesNotContain("grants permissions to", "'rpcnet.security.identities' is set");
	}

	@Test
	@Tag("slow")
	void withoutAnySettingMethodSecurityKnowsTheCertificate() throws Exception {
		ConfigurableApplicationContext server = start(GuardedApplication.class, this.certificates.node("server"));
		this.nodes.join("server", server, Map.of(), "certified.Guarded");
		Guarded guarded = start(ClientApplication.class, this.certificates.named("till.example.com"))
			.getBean(Guarded.class);
		assertThat(guarded.name()).isEqualTo("till.example.com");
		assertThatExceptionOfType(RpcException.class).isThrownBy(guarded::close)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	@Test
	@Tag("slow")
	void inDevelopmentMethodSecurityPermitsWhatTheSettingsDo() {
		assertThat(closeInDevelopment("all", "--rpcnet.client.timeout=1m")).isEqualTo("localhost");
		assertThat(closeInDevelopment("listed", "--rpcnet.dev.permissions=ROLE_ADMIN")).isEqualTo("localhost");
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> closeInDevelopment("other", "--rpcnet.dev.permissions=ADMIN"))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	private String closeInDevelopment(String label, String setting) {
		String[] arguments = { "--rpcnet.server.ssl.enabled=true", "--rpcnet.dev.enabled=true",
				"--rpcnet.dev.directory=" + this.folder.resolve("dev"), setting };
		this.nodes.membership().nodes().all().forEach(this.nodes.membership()::leave);
		this.nodes.join(label, this.nodes.start(GuardedApplication.class, arguments), Map.of(), "certified.Guarded");
		return this.nodes.start(ClientApplication.class, arguments).getBean(Guarded.class).close();
	}

	private String execute(X509Bundle certificate) throws Exception {
		return start(ClientApplication.class, certificate).getBean(Compute.class)
			.execute()
			.block(Duration.ofMinutes(1));
	}

	@RpcContract(name = "certified.Compute")
	interface Compute {

		@RequiresPermission("compute:execute")
		Mono<String> execute();

	}

	@RpcService
	static class ComputeService implements Compute {

		@Override
		public Mono<String> execute() {
			return Mono.deferContextual((context) -> Mono.just(RpcContext.from(context).principal().getName()));
		}

	}

	@RpcContract(name = "certified.Guarded")
	interface Guarded {

		String name();

		String close();

	}

	@RpcService
	static class GuardedService implements Guarded {

		@Override
		@PreAuthorize("isAuthenticated()")
		public String name() {
			return SecurityContextHolder.getContext().getAuthentication().getName();
		}

		@Override
		@PreAuthorize("hasRole('ADMIN')")
		public String close() {
			return name();
		}

	}

	@EnableAutoConfiguration
	@EnableMethodSecurity
	@Import(GuardedService.class)
	static class GuardedApplication {

	}

	@EnableAutoConfiguration
	static class DirectorApplication {

	}

	@EnableAutoConfiguration
	@Import(ComputeService.class)
	static class ServerApplication {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Compute.class, Guarded.class })
	static class ClientApplication {

	}

}
