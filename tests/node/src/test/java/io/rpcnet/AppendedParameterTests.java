package io.rpcnet;

import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;

import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a parameter that is appended to a method with none or one: directly in CBOR,
 * and through a director in JSON.
 */
class AppendedParameterTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s");

	private static ConfigurableApplicationContext worker;

	private static ConfigurableApplicationContext director;

	private static ConfigurableApplicationContext external;

	@BeforeAll
	static void start() {
		worker = nodes.start(Application.class, (builder) -> builder.sources(OldService.class, NewService.class));
		director = nodes.start(Application.class, NodesExtension.seed(worker), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=shop.*");
		external = nodes.start(Application.class, "--rpcnet.client.data-mime-type=application/json",
				"--rpcnet.client.directors=" + director.getBean(RpcServer.class).advertisedAddress());
	}

	private static <T> T client(Class<T> contract, boolean forwarded) {
		return (forwarded ? external : director).getBean(RpcClientFactory.class).create(contract);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void oldCallerReachesNewService(boolean forwarded) {
		Old old = client(OldOfNew.class, forwarded);
		assertThat(List.of(old.none(), old.one("a"), old.list(List.of()), old.list(List.of("a", "5")), old.list(null),
				old.bytes(new byte[] { 1 })))
			.containsExactly("none", "a", "[]", "[a, 5]", "null", "[1]");
		assertThat(old.channel(old.stream("a").repeat(1)).toIterable()).containsExactly("a", "a");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void newCallerReachesOldService(boolean forwarded) {
		New young = client(NewOfOld.class, forwarded);
		assertThat(List.of(young.none(5), young.one("a", 5), young.list(List.of(), 5), young.list(null, null),
				young.bytes(new byte[] { 1 }, 5)))
			.containsExactly("none", "a", "[]", "null", "[1]");
		assertThat(young.channel(5, young.stream("a", 5).repeat(1)).toIterable()).containsExactly("a", "a");
	}

	@EnableAutoConfiguration
	static class Application {

	}

	@NullUnmarked
	interface Old {

		String none();

		String one(String word);

		String list(List<String> words);

		String bytes(byte[] data);

		Flux<String> stream(String word);

		Flux<String> channel(Flux<String> words);

	}

	@RpcContract(name = "shop.Old")
	interface OldOfOld extends Old {

	}

	@RpcContract(name = "shop.New")
	interface OldOfNew extends Old {

	}

	@RpcService
	static class OldService implements OldOfOld {

		@Override
		public String none() {
			return "none";
		}

		@Override
		public String one(String word) {
			return word;
		}

		@Override
		public String list(List<String> words) {
			return String.valueOf(words);
		}

		@Override
		public String bytes(byte[] data) {
			return Arrays.toString(data);
		}

		@Override
		public Flux<String> stream(String word) {
			return Flux.just(word);
		}

		@Override
		public Flux<String> channel(Flux<String> words) {
			return words;
		}

	}

	@NullUnmarked
	interface New {

		String none(Integer limit);

		String one(String word, Integer limit);

		String list(List<String> words, Integer limit);

		String bytes(byte[] data, Integer limit);

		Flux<String> stream(String word, Integer limit);

		Flux<String> channel(int limit, Flux<String> words);

	}

	@RpcContract(name = "shop.Old")
	interface NewOfOld extends New {

	}

	@RpcContract(name = "shop.New")
	interface NewOfNew extends New {

	}

	@RpcService
	static class NewService implements NewOfNew {

		@Override
		public String none(Integer limit) {
			return "none";
		}

		@Override
		public String one(String word, Integer limit) {
			return word;
		}

		@Override
		public String list(List<String> words, Integer limit) {
			return String.valueOf(words);
		}

		@Override
		public String bytes(byte[] data, Integer limit) {
			return Arrays.toString(data);
		}

		@Override
		public Flux<String> stream(String word, Integer limit) {
			return Flux.just(word);
		}

		@Override
		public Flux<String> channel(int limit, Flux<String> words) {
			return words;
		}

	}

}
