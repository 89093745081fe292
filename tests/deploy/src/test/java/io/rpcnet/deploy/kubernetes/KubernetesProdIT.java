package io.rpcnet.deploy.kubernetes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

import io.rpcnet.deploy.kubernetes.ExternalCaller.Calls;
import io.rpcnet.deploy.support.Manifests;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;
import io.rpcnet.deploy.support.SteadyHttpCalls;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Operates the {@code prod} overlay on Kubernetes under steady calls, with the commands
 * of the guide: {@code ./mvnw -Pkubernetes verify}. Each test starts with three directors
 * and three workers.
 */
@Tag("kubernetes")
@TestMethodOrder(OrderAnnotation.class)
class KubernetesProdIT {

	private static final String DIRECTOR = "rpcnet-director";

	private static final String WORKER = "rpcnet-worker";

	private static final String SERVICE = "rpcnet-director.rpcnet.svc.cluster.local";

	private static final String RESTARTS = ".status.containerStatuses[0].restartCount";

	private static final String PROMETHEUS = "127.0.0.1:19090";

	/**
	 * Has the issuer's key and the CA certificate, as long as the overlay is deployed.
	 */
	private static final Path ISSUER = Path.of("target/kubernetes/issuer").toAbsolutePath();

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster();

	@BeforeEach
	void deploy() throws Exception {
		SteadyHttpCalls.createIssuer(ISSUER);
		cluster.deploy("prod",
				"""
						tag() { ctr -n k8s.io images tag --force docker.io/library/$1:latest registry.example.com/$2; }
						tag sample-director sample-director:0.1.0
						for name in sample-worker:0.1.0 orders:1.4.0 orders:1.5.0; do tag sample-worker $name; done
						kubectl create namespace rpcnet
						kubectl -n rpcnet apply -f deploy/kubernetes/dev/authority.yaml
						kubectl -n rpcnet wait --for=create --timeout=5m secret/rpcnet-ca
						cd %1$s
						echo '# From the ConfigMap' > ca.crt
						kubectl -n rpcnet get secret rpcnet-ca -o 'jsonpath={.data.ca\\.crt}' | base64 -d >> ca.crt
						kubectl -n rpcnet create configmap rpcnet-trust --from-file=ca.crt --from-file=issuer.pem
						kubectl -n rpcnet create configmap rpcnet-issuer \\
							--from-literal=SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLICKEYLOCATION=file:/etc/rpcnet/trust/issuer.pem
						kubectl apply -k %2$s/prod
						"""
					.formatted(ISSUER, KubernetesCluster.FILES));
		cluster.sh("kubectl delete -k sample-greeter/kubernetes --ignore-not-found --cascade=foreground");
		awaitHealthy();
	}

	private static void awaitHealthy() throws Exception {
		cluster.awaitPods(WORKER, 3);
		cluster.awaitPods(DIRECTOR, 3);
		for (String director : cluster.pods(DIRECTOR)) {
			cluster.eventually()
				.untilAsserted(() -> cluster.kubectl("exec %s -- cluster-health --min-workers=3", director));
		}
	}

	// On a busy machine, a node may miss the one second that a query waits for it
	private static void awaitCheck() {
		cluster.eventually()
			.untilAsserted(() -> assertThat(cluster.kubectl("exec deployment/rpcnet-director -- rpcnet check"))
				.doesNotContain("NO "));
	}

	// 'rpcnet why' reports the pods that other tests kill for ten minutes
	@Test
	@Order(1)
	void firstDeploymentPassesTheChecksOfTheGuide() throws Exception {
		String pod = cluster.pods(WORKER).get(0);
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			assertThat(cluster.sh(Script.ofGuide("checklists.sh", "kubernetes")))
				.contains(pod, "Deployment/rpcnet-worker")
				.doesNotContain("<none>");
			awaitCheck();
			assertThat(cluster.kubectl("exec %s -- id -G", pod)).isEqualTo("10001");
			cluster.eventually()
				.untilAsserted(() -> assertThat(cluster.runbook("scripts", pod)).contains("Workers available: 3",
						"health: yes", "DNS:rpcnet-worker", "No problems found"));
			assertThat(cluster.runbook("log", pod)).isNotEmpty();

			assertThat(cluster.kubectl("exec %s -- sh -c 'drain --wait && resume'", pod)).contains("DRAINED", "ACTIVE");
			caller.assertNoCallFailed();
		}
	}

	@Test
	void rolloutOfDirectorsLosesNoCallAndEndsWithAConnectionToEach() throws Exception {
		List<String> old = cluster.pods(DIRECTOR);
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT);
				SteadyHttpCalls http = new SteadyHttpCalls(cluster::command, ISSUER, SERVICE, SERVICE)) {
			cluster.kubectl("rollout restart deployment/" + DIRECTOR);
			awaitHealthy();
			assertThat(cluster.pods(DIRECTOR)).doesNotContainAnyElementsOf(old);
			for (String director : cluster.pods(DIRECTOR)) {
				cluster.eventually()
					.untilAsserted(() -> assertThat(cluster.kubectl(
							"exec %s -- curl -s localhost:9090/actuator/prometheus | grep ^rpc_connections", director))
						.contains("rpc_connections{side=\"server\"} 1.0"));
			}
			caller.assertNoCallFailed();
			http.assertNoCallFailed();
		}
	}

	@Test
	void updateOfWorkersIsPausedRolledBackCompletedAndUndone() throws Exception {
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			List<String> old = cluster.pods(WORKER);
			update("pause", "");
			String added = cluster.eventually().until(() -> cluster.pods(WORKER), (pods) -> pods.size() == 4).get(3);
			assertThat(update("look", added)).contains("rpc_requests_total", "Started SampleWorkerApplication");
			assertThat(cluster.pods(WORKER)).containsAll(old);
			update("back", "");
			awaitWorkersWith("orders:1.4.0");
			update("pause", "");
			update("continue", "");
			awaitWorkersWith("orders:1.5.0");
			update("undo", "");
			awaitWorkersWith("orders:1.4.0");
			caller.assertNoCallFailed();
		}
	}

	private static String update(String tag, String pod) throws Exception {
		return cluster.sh("pod=%s\n%s", pod, Script.ofGuide("update-kubernetes.sh", tag));
	}

	private static void awaitWorkersWith(String image) throws Exception {
		awaitHealthy();
		for (String pod : cluster.pods(WORKER)) {
			assertThat(cluster.field(pod, ".spec.containers[0].image")).endsWith(image);
		}
	}

	@Test
	void scalingLosesNoCall() throws Exception {
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			cluster.runbook("scale", "");
			cluster.awaitPods(WORKER, 5);
			cluster.kubectl("scale deployment/rpcnet-worker --replicas=3");
			awaitHealthy();
			caller.assertNoCallFailed();
		}
	}

	@Test
	void evictedPodsLoseNoCallAndGoOneAtATime() throws Exception {
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			for (String deployment : List.of(DIRECTOR, WORKER)) {
				List<String> pods = cluster.pods(deployment);
				assertThat(evict(pods.get(0)).err()).isEmpty();
				assertThat(evict(pods.get(1)).err()).contains("disruption budget");
			}
			awaitHealthy();
			caller.assertNoCallFailed();
		}
	}

	private static Result evict(String pod) throws Exception {
		return cluster.run("""
				echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%1$s"}}' |
					kubectl create --raw /api/v1/namespaces/rpcnet/pods/%1$s/eviction -f -
				""".formatted(pod));
	}

	@Test
	void replacedSecretIsLoadedWithoutARestart() throws Exception {
		List<String> pods = cluster.pods(WORKER);
		String restarts = cluster.field(pods.get(0), RESTARTS);
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			cluster.kubectl("delete secret rpcnet-node");
			String serial = cluster.serial(cluster.copyOfSecret("rpcnet-node"));
			cluster.kubectl("annotate pods --all --overwrite serial=" + serial);
			for (String pod : pods) {
				cluster.eventually()
					.untilAsserted(() -> assertThat(
							cluster.kubectl("exec %s -- curl -s localhost:9090/actuator/rpcnet/certificates", pod))
						.containsIgnoringCase(serial));
			}
			assertThat(cluster.field(pods.get(0), RESTARTS)).isEqualTo(restarts);
			caller.assertNoCallFailed();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { WORKER, DIRECTOR })
	void killedPodLosesNoIdempotentCall(String deployment) throws Exception {
		String pod = cluster.pods(deployment).get(0);
		String restarts = cluster.field(pod, RESTARTS);
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.IDEMPOTENT)) {
			cluster.signal(pod, "KILL");
			cluster.eventually().until(() -> !cluster.field(pod, RESTARTS).equals(restarts));
			awaitHealthy();
			caller.assertNoCallFailed();
		}
	}

	@Test
	void frozenPodIsReportedUntilItsReplacementHasJoined() throws Exception {
		String pod = cluster.pods(WORKER).get(0);
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.IDEMPOTENT)) {
			cluster.signal(pod, "STOP");
			cluster.eventually()
				.untilAsserted(() -> assertThat(
						cluster.run("kubectl -n rpcnet exec deployment/rpcnet-director -- cluster-health").err())
					.containsPattern(pod + " \\S+ failed at"));
			cluster.runbook("kill", pod);
			awaitHealthy();
			awaitCheck();
			caller.assertNoCallFailed();
		}
	}

	@Test
	void stolenKeyOfWorkersIsRejectedByAllPods() throws Exception {
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			cluster.assertRejected(cluster.revokeKeyOf(WORKER, "rpcnet-node"));
			caller.assertNoCallFailed();
		}
	}

	@Test
	void greeterIsMonitoredAndItsRolloutLosesNoCall() throws Exception {
		cluster.sh("kubectl apply -k sample-greeter/kubernetes");
		cluster.awaitPods("greeter", 1);
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.GREETINGS)) {
			cluster.kubectl("rollout restart deployment/greeter");
			cluster.awaitPods("greeter", 1);
			caller.assertNoCallFailed();
			assertThat(cluster.kubectl("get events")).doesNotContain("FailedPreStopHook");
			String pod = cluster.pods("greeter").get(0);
			assertThat(cluster.sh("head -n 1 /var/lib/kubelet/pods/%s/volumes/*/trust/ca.crt",
					cluster.field(pod, ".metadata.uid")))
				.isEqualTo("# From the ConfigMap");
			assertMonitored(pod);
		}
	}

	private static void assertMonitored(String greeter) throws Exception {
		Path directory = cluster.directory();
		Files.writeString(directory.resolve("prometheus.yml"), prometheusConfiguration());
		Process prometheus = cluster.command("sh", "-c",
				"cd %s; prometheus --config.file=prometheus.yml --storage.tsdb.path=data --web.listen-address=%s & read -r _; kill $!; wait"
					.formatted(directory, PROMETHEUS))
			.redirectErrorStream(true)
			.redirectOutput(directory.resolve("prometheus.log").toFile())
			.start();
		try {
			cluster.eventually()
				.untilAsserted(() -> assertThat(query("count by (job) (up{job=~'rpcnet_.*'} == 1)"))
					.contains("rpcnet_directors\"} => 3", "rpcnet_workers\"} => 3", "rpcnet_service_greeter\"} => 1"));
			cluster.eventually().untilAsserted(() -> assertThat(query("rpcnet:requests:rate1m > 0")).contains(greeter));
		}
		finally {
			prometheus.getOutputStream().close();
			prometheus.waitFor();
		}
	}

	private static String query(String query) throws Exception {
		return cluster.sh("promtool query instant http://%s \"%s\"", PROMETHEUS, query);
	}

	/**
	 * Translate the deployed PodMonitor, as the Prometheus Operator does.
	 */
	private static String prometheusConfiguration() throws Exception {
		Map<String, Object> monitor = new Yaml().load(cluster.kubectl("get podmonitor rpcnet -o 'jsonpath={.spec}'")
			.replace("sourceLabels", "source_labels")
			.replace("targetLabel", "target_label"));
		Map<String, Object> endpoint = Manifests.map(((List<?>) monitor.get("podMetricsEndpoints")).get(0));
		List<Object> relabelings = new ArrayList<>();
		Manifests.map(Manifests.map(monitor.get("selector")).get("matchLabels"))
			.forEach((label, value) -> relabelings.add(keep("label_" + label.replaceAll("\\W", "_"), value)));
		relabelings.add(keep("container_port_name", endpoint.get("port")));
		relabelings.addAll((List<?>) endpoint.get("relabelings"));
		return new Yaml().dump(Map.of("global", Map.of("scrape_interval", "5s"), "rule_files",
				List.of(KubernetesCluster.PROJECT.resolve("deploy/prometheus/rules.yml").toString()), "scrape_configs",
				List.of(Map.of("job_name", "rpcnet/rpcnet", "metrics_path", endpoint.get("path"), "static_configs",
						targets(), "relabel_configs", relabelings))));
	}

	/**
	 * List each port of each pod, as the Kubernetes service discovery does, which
	 * Debian's Prometheus lacks.
	 */
	private static Object targets() throws Exception {
		return new Yaml().load(cluster.kubectl("""
				get pods -o json | jq -c '[.items[] | . as $pod | .spec.containers[].ports[] | {
					targets: [$pod.status.podIP + ":" + (.containerPort | tostring)],
					labels: (($pod.metadata.labels | with_entries(.key |= "label_" + gsub("[^a-z]"; "_")))
						+ {name: $pod.metadata.name, container_port_name: .name}
						| with_entries(.key |= "__meta_kubernetes_pod_" + .))}]'
				"""));
	}

	private static Map<String, Object> keep(String label, Object value) {
		return Map.of("action", "keep", "source_labels", List.of("__meta_kubernetes_pod_" + label), "regex", value);
	}

}
