package io.rpcnet.behaviour.http;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.behaviour.DirectorTopology;
import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.HttpCaller.Response;
import io.rpcnet.behaviour.Ledger;
import io.rpcnet.behaviour.TestNode;
import io.rpcnet.behaviour.TestNodes;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.ReservedPorts;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.security.TestIssuer;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests where a director gets the description of a contract, if it has no worker, may not
 * read a catalog, has other regions or restricts peer identities.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class HttpDirectorSettingsTests {

	private static final String COUNT = "behaviour.Stock/v1/count";

	private static final String IN_CUPS = "{\"unit\":\"cups\"}";

	private final FixedRegion east = new FixedRegion(new Ledger());

	private final FixedRegion west = new FixedRegion(new Ledger());

	@AfterEach
	void closeNodes() {
		this.east.close();
		this.west.close();
	}

	@Test
	void withoutAnyWorkerCallsAre503() {
		Response response = new HttpCaller(this.east.startDirector(WebStack.MVC)).post(COUNT, "");
		assertThat(response.status()).isEqualTo(503);
		assertThat(response.header("Retry-After")).isEqualTo("1");
	}

	@Test
	void whenLastWorkerHasLeftThenCallsAndStreamsGetARetryable503() {
		Node worker = this.east.join(this.east.start(HttpShutdownTests.Application.class, "worker"), "behaviour.Jobs");
		HttpCaller http = new HttpCaller(this.east.startDirector(WebStack.MVC));
		assertThat(http.post("behaviour.Jobs/v1/request", "{\"id\":\"first\"}").status()).isEqualTo(200);
		this.east.leave(worker);
		await().until(() -> http.post("behaviour.Jobs/v1/request", "{\"id\":\"probe\"}").status() == 503);
		Response stream = http.post("behaviour.Jobs/v1/stream", "{\"id\":\"late\"}");
		assertThat(stream.status()).isEqualTo(503);
		assertThat(stream.json().path("retryable").asBoolean()).isTrue();
	}

	@Test
	void whenCatalogIsDeniedThenCallsAre503EvenIfTheCallerMayReadIt(CapturedOutput output) {
		try (TestIssuer issuer = new TestIssuer()) {
			this.east.join(this.east.start(Stock.OldApplication.class, "strict", issuer.settings()[0],
					issuer.settings()[1], "--rpcnet.security.default-rule=permit",
					"--rpcnet.security.contracts.[rpcnet.Catalog].permissions=catalog:read"), Stock.CONTRACT);
			HttpCaller http = new HttpCaller(this.east.startDirector(WebStack.MVC));
			assertThat(http.post(COUNT, "", "Authorization", "Bearer " + issuer.token("catalog:read")).status())
				.isEqualTo(503);
			assertThat(output).containsPattern("Cannot read the description of 'behaviour.Stock'.*rpcnet.Catalog");
		}
	}

	@Test
	void whenRegionHasNoWorkerThenCallsFailOverUntilOneJoins() {
		this.west.join(this.west.start(Stock.OldApplication.class, "old"), Stock.CONTRACT);
		ConfigurableApplicationContext director = startWithFailoverTo(
				this.west.startDirector(WebStack.MVC).getBean(RpcServer.class).advertisedAddress());
		await().until(director.getBean(OtherRegions.class)::areConnected);
		HttpCaller http = new HttpCaller(director);
		assertThat(http.post(COUNT, "").body()).isEqualTo("\"old\"");
		Node own = this.east.join(this.east.start(Stock.NewApplication.class, "new"), Stock.CONTRACT);
		await().until(() -> http.post(COUNT, IN_CUPS).body(), "\"new in cups\""::equals);
		this.east.leave(own);
		await().until(() -> http.post(COUNT, "").body(), "\"old\""::equals);
	}

	@Test
	void whileNoRegionIsConnectedContractsThatMayFailOverAre503() {
		// A director that is alone treats all contracts as unavailable
		ConfigurableApplicationContext other = this.east.start(Stock.NewApplication.class, "other");
		this.east.join(other, "behaviour.Neighbour");
		this.east.join(other, "behaviour.Neighbour");
		HttpCaller http = new HttpCaller(startWithFailoverTo("127.0.0.1:" + ReservedPorts.reserve()));
		assertThat(http.post(COUNT, "").status()).isEqualTo(503);
	}

	private ConfigurableApplicationContext startWithFailoverTo(String director) {
		return this.east.startDirector(WebStack.WEBFLUX, "--rpcnet.director.overflow=behaviour.*",
				"--rpcnet.director.regions[0].name=west", "--rpcnet.director.regions[0].directors=" + director);
	}

	@Test
	void workerWithoutThePeerIdentityOfAContractDoesNotDescribeIt() {
		List<String> arguments = new ArrayList<>(WebStack.MVC.arguments());
		arguments.add("--rpcnet.director.contracts.[behaviour.Stock].peer-identities=old.example.com");
		try (TestNodes nodes = new TestNodes()) {
			TestNode director = new DirectorTopology().startDirector(nodes, arguments);
			nodes.start(Stock.OldApplication.class, "old", NodesExtension.seed(director.context()));
			nodes.start(Stock.NewApplication.class, "new", NodesExtension.seed(director.context()));
			HttpCaller http = new HttpCaller(director.context());
			await().until(() -> http.post("behaviour.Neighbour/v1/name", "").body(), "\"new\""::equals);
			await().until(() -> http.post(COUNT, "").body(), "\"old\""::equals);
			assertThat(http.post(COUNT, IN_CUPS).status()).isEqualTo(400);
			assertThat(http.post("behaviour.Stock/v1/reserve", "").detail()).contains("has no method 'reserve'");
		}
	}

}
