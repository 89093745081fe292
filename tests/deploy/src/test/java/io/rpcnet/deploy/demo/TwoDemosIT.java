package io.rpcnet.deploy.demo;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.deploy.support.Document;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs two demos side by side, with two directors each, which end by themselves.
 */
@Tag("slow")
class TwoDemosIT {

	@TempDir
	private Path directory;

	@Test
	void demosDoNotMeet() throws Exception {
		Process first = start("a b b");
		Process second = start("c d d");
		assertCounted(first, "a b b");
		assertCounted(second, "c d d");
	}

	private Process start(String text) throws Exception {
		Path file = Files.writeString(this.directory.resolve(text), text);
		return Script.start(KeptCluster.environment(this.directory), KeptCluster.DEMO.toString(), "--workers", "1",
				"--directors", "2", "--json", file.toString());
	}

	private void assertCounted(Process demo, String text) throws Exception {
		Result result = Script.result(demo);
		assertThat(result.status()).as(result.err()).isZero();
		JsonNode counted = new JsonMapper().readTree(result.out());
		Document.assertResult(counted, this.directory.resolve(text).toString(), text.getBytes(StandardCharsets.UTF_8));
		assertThat(counted.get("workers").propertyNames()).containsExactly("worker-1");
	}

}
