package io.rpcnet.deploy.kubernetes;

import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.rpcnet.deploy.kubernetes.ExternalCaller.Calls;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the {@code dev} overlay and the greeter's overlay on Kubernetes:
 * {@code ./mvnw -Pkubernetes verify}.
 */
@Tag("kubernetes")
class KubernetesDevIT {

	private static final String APPLY = "kubectl apply -k deploy/kubernetes/dev";

	private static final String LIST = "get configmap rpcnet-trust -o 'jsonpath={.data}'";

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster();

	@BeforeEach
	void deploy() throws Exception {
		cluster.deploy("dev", APPLY);
		cluster.sh("kubectl apply -k sample-greeter/kubernetes");
		cluster.awaitPods("rpcnet-worker", 1);
		cluster.awaitPods("rpcnet-director", 1);
		cluster.awaitPods("greeter", 1);
	}

	@Test
	void greeterRunsInAnImageWithOnlyAJre() throws Exception {
		String pod = cluster.pods("greeter").get(0);
		assertThat(cluster.run("kubectl -n rpcnet exec %s -- sh -c true".formatted(pod)).err()).contains("not found");
		String address = cluster.field(pod, ".status.podIP") + ":8080";
		assertThat(cluster.rpcnet(cluster.copyOfSecret("caller"), address, "call demo.Greeter.greet Ada").out())
			.isEqualTo("Hello Ada\n");
		cluster.kubectl("exec deployment/rpcnet-director -- check-worker-registered " + pod);
		cluster.eventually()
			.untilAsserted(() -> assertThat(
					cluster.run("kubectl -n rpcnet exec deployment/rpcnet-director -- rpcnet check").out())
				.contains("yes  Do all nodes respond?")
				.doesNotContain("NO "));
		assertThat(cluster.runbook("log", pod)).contains("\"message\":\"Started GreeterApplication");
		assertThat(cluster.sh("pod=%s\ntrap 'kill $!' EXIT\n%s curl -sS localhost:9090/actuator/rpcnet/certificates",
				pod, Script.ofGuide("kubernetes-runbooks.sh", "forward")))
			.contains("health: yes", "[\"DNS:greeter\",\"DNS:localhost\"]");
	}

	@Test
	void patchesOfTheGuideAddAReplicaAndLetTheCheckSeeTheService() throws Exception {
		String check = "kubectl -n rpcnet exec deployment/rpcnet-director -- rpcnet check";
		cluster.eventually().untilAsserted(() -> assertThat(cluster.run(check).err()).contains("was denied"));
		Path overlay = cluster.directory();
		Files.writeString(overlay.resolve("kustomization.yaml"),
				GuideOverlay.of("greeter", "sample-greeter")
					.replace("../..", overlay.relativize(KubernetesCluster.PROJECT).toString())
						+ read("src-docs/src/docs/examples/kubernetes-patches.yml"));
		try {
			cluster.sh("kubectl apply -k " + overlay);
			cluster.awaitPods("greeter", 2);
			cluster.eventually()
				.untilAsserted(() -> assertThat(cluster.run(check)).extracting(Result::status, Result::err)
					.containsExactly(0, ""));
		}
		finally {
			cluster.sh("kubectl delete --cascade=foreground -k " + overlay);
		}
	}

	private static String read(String file) throws Exception {
		return Files.readString(KubernetesCluster.PROJECT.resolve(file));
	}

	@Test
	void interruptedRevocationResumesWithTheStolenCertificate() throws Exception {
		Path stolen = cluster.copyOfSecret("greeter-certificate");
		cluster.kubectl("rollout pause deployment/greeter");
		assertThat(cluster.run("revoke-on-kubernetes greeter").err()).contains("is not revoked yet");
		assertThat(cluster.serial(cluster.copyOfSecret("greeter-certificate"))).isNotEqualTo(cluster.serial(stolen));
		assertThat(cluster.run("revoke-on-kubernetes --serial 5f0c greeter").err()).contains("an earlier run");
		cluster.kubectl("rollout resume deployment/greeter");
		assertThat(cluster.sh("revoke-on-kubernetes greeter")).contains(cluster.serial(stolen) + " is revoked");
		cluster.assertRejected(stolen);
	}

	@Test
	void revocationThatFailsAfterTheAppendResumesTheWaitForThePods() throws Exception {
		String withoutLogs = """
				cd %s
				{ echo '#!/bin/sh'; echo "case \\$3 in logs) exit 1 ;; esac; exec $(command -v kubectl) \\"\\$@\\""; } >kubectl
				chmod +x kubectl
				PATH=$PWD:$PATH revoke-on-kubernetes --timeout 2 --serial 7e57
				"""
			.formatted(cluster.directory());
		assertThat(cluster.run(withoutLogs).err()).contains("did not log");
		assertThat(cluster.run(withoutLogs).err()).contains("did not log");
		assertThat(cluster.sh("revoke-on-kubernetes --serial 7e57")).contains("7E57 is revoked");
		assertThat(cluster.run(withoutLogs).out()).contains("7E57 is revoked");
	}

	@Test
	void mistakesInARevocationLeaveTheListUnchanged() throws Exception {
		String list = cluster.kubectl(LIST);
		String inUse = cluster.serial(cluster.copyOfSecret("rpcnet-node"));
		assertThat(cluster.run("revoke-on-kubernetes --serial=" + inUse).err()).contains("would disconnect its pods");
		assertThat(cluster.run("revoke-on-kubernetes greter").err()).contains("cannot read the Deployment greter");
		assertThat(cluster.run("revoke-on-kubernetes --namespace default greeter").err()).contains("rpcnet-trust");
		assertThat(cluster.kubectl(LIST)).isEqualTo(list);
	}

	@Test
	void serialNumberIsAppendedOnceInAnyFormat() throws Exception {
		cluster.sh("revoke-on-kubernetes --serial 00:ab:cd:ef:01\nrevoke-on-kubernetes --serial serial=ABCDEF01");
		assertThat(cluster.kubectl(LIST)).containsOnlyOnce("ABCDEF01");
	}

	@Test
	void invalidListIsReportedBeforeAnyPodIsRestarted() throws Exception {
		assertThat(cluster
			.run("""
					kubectl create namespace typo
					kubectl -n typo create configmap rpcnet-trust --from-literal=revoked="$(printf '# Stolen\\n5f0c\\n5fOd')"
					revoke-on-kubernetes --namespace typo greeter
					kubectl delete namespace typo
					""")
			.err()).contains("line 3 of the revocation list is not a serial number");
	}

	@Test
	void firstStolenKeyStaysRevokedAfterTheSecondAndAfterAnotherApply() throws Exception {
		try (ExternalCaller caller = new ExternalCaller(cluster, Calls.NOT_IDEMPOTENT)) {
			Path first = cluster.revokeKeyOf("rpcnet-worker", "rpcnet-node");
			Path second = cluster.revokeKeyOf("rpcnet-director", "rpcnet-director");
			String list = cluster.kubectl(LIST);
			cluster.sh(APPLY);
			assertThat(cluster.kubectl(LIST)).isEqualTo(list);
			cluster.assertRejected(first, second);
			caller.assertNoCallFailed();
		}
	}

}
