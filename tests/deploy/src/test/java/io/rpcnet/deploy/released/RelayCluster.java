package io.rpcnet.deploy.released;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.deploy.drills.DrillAuthority;
import io.rpcnet.deploy.released.RelayProgram.Office;
import io.rpcnet.deploy.released.RelayProgram.Till;
import io.rpcnet.deploy.support.SampleJars;
import io.rpcnet.deploy.support.SteadyCalls;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Two directors and two attached workers of {@link RelayProgram} that are replaced one by
 * one, while a user calls them. A call that loses the user counts as failed. Development
 * mode is off, because it trusts every director.
 */
final class RelayCluster implements AutoCloseable {

	private static final String OLD = "old";

	private static final String NEW = "new";

	/** The only DNS name in the certificates of the directors. */
	private static final String DIRECTOR = "rpcnet-director";

	private static final String USER = "ada";

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final Duration PAUSE = Duration.ofMillis(20);

	private static final int CALLS_PER_STEP = 100;

	private static final RpcContext ANY_NODE = RpcContext.ofTags(Map.of());

	private final Path directory;

	private final boolean workersRelay;

	private final DrillAuthority authority;

	private final KeyPair issuer = KeyPairGenerator.getInstance("RSA").generateKeyPair();

	private final List<UpdatedNode> directors;

	private final List<UpdatedNode> workers;

	private Till till;

	private SteadyCalls calls;

	/**
	 * Create the cluster. Its directors always relay tokens to the workers.
	 * @param workersRelay whether the workers also relay tokens to the directors
	 */
	RelayCluster(Path directory, boolean workersRelay) throws Exception {
		this.directory = directory;
		this.workersRelay = workersRelay;
		this.authority = new DrillAuthority(directory);
		this.directors = List.of(new UpdatedNode("director-1", directory), new UpdatedNode("director-2", directory));
		this.workers = List.of(new UpdatedNode("worker-1", directory), new UpdatedNode("worker-2", directory));
	}

	/** Start all nodes with the last release, and then the calls. */
	void start() throws Exception {
		SampleJars.extractLibraries(ReleasedSamples.build(), this.directory.resolve(OLD));
		SampleJars.extractLibraries(Path.of("../.."), this.directory.resolve(NEW));
		Files.writeString(this.directory.resolve("issuer.pem"),
				"-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----"
					.formatted(Base64.getEncoder().encodeToString(this.issuer.getPublic().getEncoded())));
		for (UpdatedNode node : Stream.concat(this.directors.stream(), this.workers.stream()).toList()) {
			run(node, OLD);
		}
		awaitAttachments(this.directors.size() * this.workers.size());
		ConfigurableApplicationContext caller = caller();
		this.till = caller.getBean(Till.class);
		this.calls = new SteadyCalls(caller, PAUSE, this::calls);
		this.calls.awaitAnswers();
	}

	/** Replace the workers, and assert that no call fails. */
	void upgradeWorkers() throws Exception {
		upgrade(this.workers, this.directors.size());
	}

	/** Replace the directors, and assert that no call fails. */
	void upgradeDirectors() throws Exception {
		upgrade(this.directors, this.workers.size());
	}

	boolean workersReceiveTheToken() {
		return this.till.hasToken(ANY_NODE).block(TIMEOUT);
	}

	private void upgrade(List<UpdatedNode> nodes, int links) throws Exception {
		for (UpdatedNode node : nodes) {
			int attachments = attachments();
			run(node, NEW);
			awaitAttachments(attachments + links);
			long answers = this.calls.answers();
			await().atMost(TIMEOUT)
				.until(() -> this.calls.answers() > answers + CALLS_PER_STEP || !this.calls.failures().isEmpty());
			assertThat(this.calls.failures()).as("%s is upgraded", node.label()).isEmpty();
		}
	}

	private void awaitAttachments(int count) {
		await().atMost(TIMEOUT)
			.failFast("A node has exited",
					() -> !Stream.concat(this.directors.stream(), this.workers.stream()).allMatch(UpdatedNode::isAlive))
			.until(() -> attachments() >= count);
	}

	private int attachments() throws IOException {
		int count = 0;
		for (UpdatedNode director : this.directors) {
			count += StringUtils.countOccurrencesOf(Files.readString(this.directory.resolve(director.label() + ".log")),
					" is attached from ");
		}
		return count;
	}

	private void run(UpdatedNode node, String version) throws Exception {
		boolean director = this.directors.contains(node);
		List<String> settings = common(director ? DIRECTOR : node.label());
		settings.add("--spring.security.oauth2.resourceserver.jwt.public-key-location=file:"
				+ this.directory.resolve("issuer.pem"));
		settings.add("--rpcnet.client.token.relay=" + (director || this.workersRelay));
		if (director) {
			settings.addAll(UpdatedNode.membership(addresses(UpdatedNode::gossip)));
			settings.addAll(List.of("--rpcnet.node.role=director", "--rpcnet.director.forward=relay.Till",
					"--rpcnet.director.attach.[*]=relay.Till",
					"--rpcnet.director.withhold-tokens=" + !this.workersRelay));
		}
		else {
			// No certificate contains this host name
			settings.add("--rpcnet.node.attach-to=" + addresses(UpdatedNode::rpc).replace("127.0.0.1", "localhost"));
			settings.addAll(List.of("--rpcnet.security.directors=" + DIRECTOR,
					"--rpcnet.client.ssl.peer-identities=" + DIRECTOR));
		}
		String classpath = "target/test-classes" + File.pathSeparator + this.directory.resolve(version).resolve("*");
		node.startProgram(List.of("-cp", classpath, RelayProgram.class.getName(), director ? "director" : "worker"),
				settings);
	}

	// A starting director holds calls until a worker has attached, which is slow on a
	// busy
	// machine
	private List<String> common(String certificate) throws Exception {
		List<String> settings = new ArrayList<>(List.of(this.authority.node(certificate, Duration.ofDays(90))));
		settings.addAll(List.of("--rpcnet.client.timeout=1m", "--rpcnet.client.wait-for-worker=1m"));
		return settings;
	}

	private String addresses(Function<UpdatedNode, String> port) {
		return this.directors.stream().map(port).collect(Collectors.joining(","));
	}

	private ConfigurableApplicationContext caller() throws Exception {
		List<String> settings = common("caller");
		// The name excludes the configuration files of the samples
		settings.addAll(List.of("--spring.config.name=relay", "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.directors=" + addresses(UpdatedNode::rpc),
				"--rpcnet.client.ssl.peer-identities=" + DIRECTOR, "--rpcnet.client.token.value=" + token()));
		return new SpringApplicationBuilder(RelayProgram.Caller.class).web(WebApplicationType.NONE)
			.run(settings.toArray(String[]::new));
	}

	private String token() throws Exception {
		Date expiry = Date.from(Instant.now().plus(Duration.ofDays(1)));
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
				new JWTClaimsSet.Builder().subject(USER).expirationTime(expiry).build());
		token.sign(new RSASSASigner(this.issuer.getPrivate()));
		return token.serialize();
	}

	private LongFunction<Mono<?>> calls(BeanFactory caller) {
		List<Mono<String>> kinds = new ArrayList<>(
				List.of(this.till.user(ANY_NODE), caller.getBean(Office.class).userAtTill(ANY_NODE)));
		if (this.workersRelay) {
			kinds.add(this.till.userAtOffice(ANY_NODE));
		}
		return (number) -> kinds.get((int) (number % kinds.size()))
			.single()
			.doOnNext((user) -> assertThat(user).isEqualTo(USER));
	}

	@Override
	public void close() {
		if (this.calls != null) {
			this.calls.close();
		}
		this.workers.forEach(UpdatedNode::close);
		this.directors.forEach(UpdatedNode::close);
	}

}
