package io.rpcnet.deploy.kubernetes;

import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests where the Kubernetes scheduler puts the directors, on machines without a kubelet:
 * {@code ./mvnw -Pkubernetes verify}. By free resources alone, it would put all of them
 * on a large machine.
 */
@Tag("kubernetes")
class KubernetesSpreadIT {

	private static final int LARGE = 64;

	private static final int SMALL = 2;

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster();

	@AfterEach
	void removeMachines() throws Exception {
		cluster.sh("""
				kubectl -n spread delete deployments --all
				kubectl delete nodes -l kubelet=none
				kubectl -n spread delete replicasets,pods --all --force
				kubectl delete namespace spread
				""");
	}

	@Test
	void withoutZonesEachDirectorGetsAnotherMachine() throws Exception {
		addMachine("a", LARGE, null);
		addMachine("b", SMALL, null);
		addMachine("c", SMALL, null);
		assertThat(machinesOfDirectors()).containsExactlyInAnyOrder("a", "b", "c");
	}

	@Test
	void inOneZoneEachDirectorGetsAnotherMachine() throws Exception {
		addMachine("a", LARGE, "west");
		addMachine("b", SMALL, "west");
		addMachine("c", SMALL, "west");
		assertThat(machinesOfDirectors()).containsExactlyInAnyOrder("a", "b", "c");
	}

	@Test
	void withThreeZonesEachDirectorGetsAnotherZone() throws Exception {
		addMachine("west-1", LARGE, "west");
		addMachine("west-2", LARGE, "west");
		addMachine("west-3", LARGE, "west");
		addMachine("east-1", SMALL, "east");
		addMachine("north-1", SMALL, "north");
		assertThat(machinesOfDirectors()).contains("east-1", "north-1");
	}

	private static void addMachine(String name, int cpus, String zone) throws Exception {
		cluster.sh("""
				kubectl create -f - <<END
				apiVersion: v1
				kind: Node
				metadata:
				  name: %1$s
				  labels: { kubelet: none, kubernetes.io/hostname: %1$s, %2$s }
				spec:
				  taints: [{ key: kubelet, effect: NoSchedule }]
				status:
				  allocatable: { cpu: %3$d, memory: %4$dGi, pods: 100 }
				END
				""", name, (zone != null) ? "topology.kubernetes.io/zone: " + zone : "", cpus, cpus * 2);
	}

	private static List<String> machinesOfDirectors() throws Exception {
		cluster.sh("kubectl create namespace spread\nkubectl apply -k %s/spread", KubernetesCluster.FILES);
		String machines = "kubectl -n spread get pods -l app.kubernetes.io/name=rpcnet-director "
				+ "-o 'jsonpath={.items[*].spec.nodeName}'";
		return cluster.eventually()
			.until(() -> List.of(cluster.sh(machines).split(" +")), (names) -> names.size() == 3);
	}

}
