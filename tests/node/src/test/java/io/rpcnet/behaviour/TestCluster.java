package io.rpcnet.behaviour;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.rpcnet.Relay;
import io.rpcnet.TestCertificates;
import io.rpcnet.cluster.NodeState;

/**
 * The nodes of a {@link Topology}. The router, the caller and one worker are shared by
 * all tests. Other workers, and all traffic, last until {@link #reset()}.
 */
public final class TestCluster implements AutoCloseable {

	private final TestNodes nodes = new TestNodes();

	private final List<Worker> workers = new ArrayList<>();

	private final List<Traffic> traffic = new ArrayList<>();

	private final Topology topology;

	private final Class<?> workerApplication;

	private TestNode router;

	private Clients caller;

	private Worker sharedWorker;

	private int startedWorkers;

	public TestCluster(Topology topology, Class<?> workerApplication) {
		this.topology = topology;
		this.workerApplication = workerApplication;
	}

	/** Add default properties of all nodes. */
	void properties(String... properties) {
		this.nodes.properties(properties);
	}

	public void start(String... workerArguments) throws IOException {
		this.router = this.topology.startRouter(this.nodes);
		this.sharedWorker = startWorker(workerArguments);
		this.workers.remove(this.sharedWorker);
		this.caller = this.topology.caller(this.nodes, this.router, this.sharedWorker.node());
	}

	public TestNode router() {
		return this.router;
	}

	public <T> T client(Class<T> contract) {
		return this.caller.of(contract);
	}

	/** Return whether the caller uses HTTP, which has neither channels nor tags. */
	boolean isHttp() {
		return this.caller instanceof HttpCaller;
	}

	public HttpCaller http() {
		return (HttpCaller) this.caller;
	}

	/** Return the interaction models that the caller supports. */
	Model[] models() {
		return isHttp() ? Model.OVER_HTTP.toArray(Model[]::new) : Model.values();
	}

	public Ledger ledger() {
		return this.nodes.ledger();
	}

	public Worker sharedWorker() {
		return this.sharedWorker;
	}

	Worker startWorker(String... arguments) throws IOException {
		return startWorker(TestNodes.CA, arguments);
	}

	Worker startWorker(TestCertificates issuer, String... more) throws IOException {
		return startWorker("worker-" + (++this.startedWorkers), issuer, more);
	}

	/** Start a worker whose certificate may not serve {@link Jobs}. */
	Worker startWorkerOfOtherTeam() throws IOException {
		return startWorker("worker-%d.other".formatted(++this.startedWorkers), TestNodes.CA);
	}

	private Worker startWorker(String name, TestCertificates issuer, String... more) throws IOException {
		Relay link = new Relay();
		List<String> arguments = new ArrayList<>(this.topology.connectWorker(this.router, link));
		arguments.addAll(List.of("--rpcnet.node.role=worker", "--rpcnet.node.tags." + Worker.TAG + "=" + name));
		arguments.addAll(List.of(more));
		Worker worker = new Worker(this.nodes.start(this.workerApplication, name, issuer, arguments), link,
				this.router);
		this.workers.add(worker);
		worker.awaitListedAs(NodeState.UP);
		return worker;
	}

	/** Slow down all links, because the load balancer would avoid a single slow one. */
	void setRoundTrip(Duration roundTrip) {
		this.sharedWorker.link().setRoundTrip(roundTrip);
		this.workers.forEach((worker) -> worker.link().setRoundTrip(roundTrip));
	}

	/** Start calls of all models, which any worker may execute. */
	Traffic callAnyWorker() {
		return call(Map.of(), models());
	}

	/** Start calls of all models, which over RSocket no other worker can take over. */
	Traffic callOnly(Worker worker) {
		return call(worker.tags(), models());
	}

	/** Start calls of the given models to the workers that have the given tags. */
	Traffic call(Map<String, String> tags, Model... models) {
		Traffic started = new Traffic(client(Jobs.class), this.nodes.ledger(), List.of(models), tags);
		this.traffic.add(started);
		return started;
	}

	/**
	 * Undo what a test has done, even if it has failed. Its workers get no more calls,
	 * but finish their shutdown in the background.
	 */
	void reset() throws IOException {
		this.traffic.forEach(Traffic::close);
		this.traffic.clear();
		setRoundTrip(Duration.ZERO);
		this.router.rotate(TestNodes.CA, TestNodes.BOTH_CAS);
		List<Worker> leaving = List.copyOf(this.workers);
		this.workers.clear();
		for (Worker worker : leaving) {
			// Cut the link first, so that the shutdown does not wait for a lost
			// connection
			worker.link().close();
			worker.shutDown();
		}
		leaving.forEach(Worker::awaitNotCallable);
	}

	/** Begin the shutdown of all nodes. */
	public void shutDown() {
		this.nodes.shutDown();
	}

	@Override
	public void close() throws IOException {
		this.nodes.close();
		if (this.sharedWorker != null) {
			this.sharedWorker.link().close();
		}
	}

}
