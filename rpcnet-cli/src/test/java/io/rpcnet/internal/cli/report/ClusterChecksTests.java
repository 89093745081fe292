package io.rpcnet.internal.cli.report;

import org.junit.jupiter.api.Test;

import io.rpcnet.internal.cli.json.JsonReader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterChecks}.
 */
class ClusterChecksTests {

	@Test
	void attachedWorkersAreNotComparedAsMembers() {
		String views = """
				[{"node":{"label":"director"},"view":{"members":[{"id":"1"},{"id":"2"},{"id":"attached/shop/3"}]}},
				{"node":{"label":"worker"},"view":{"members":[{"id":"1"},{"id":"2"}]}},
				{"node":{"label":"shop"},"view":{"members":[]}}]""";
		assertThat(ClusterChecks.members(JsonReader.read(views).items()).problems()).isEmpty();
		assertThat(ClusterChecks.members(JsonReader.read(views.replace("attached/shop/", "")).items()).problems())
			.containsExactly("3 members: director", "2 members: worker");
	}

	@Test
	void contractOfTwoApplicationsIsNoted() {
		String views = """
				[{"view":{"members":[{"application":"shop","contracts":[{"name":"Users"},{"name":"Stock"}]},
				{"application":"shop","contracts":[{"name":"Stock"}]},{"contracts":[{"name":"Stock"}]},
				{"application":"payroll","contracts":[{"name":"Users"}]}]}}]""";
		assertThat(ClusterChecks.sharedContracts(JsonReader.read(views).items())).singleElement()
			.asString()
			.startsWith("The applications [payroll, shop] all export the contract 'Users'.");
	}

}
