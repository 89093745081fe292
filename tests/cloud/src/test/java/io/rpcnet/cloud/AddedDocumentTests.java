package io.rpcnet.cloud;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.refresh.ContextRefresher;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the refresh of a YAML file that gets a second document.
 */
@ExtendWith(OutputCaptureExtension.class)
class AddedDocumentTests {

	private static final String WARNING = "Spring Cloud has kept its previous properties";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@Test
	void warnsOnlyIfARemovedPropertyStillApplies(@TempDir Path directory, CapturedOutput output) throws IOException {
		Path file = Files.writeString(directory.resolve("application.yml"), "rpcnet.client.retry.backoff: 5s");
		ContextRefresher refresher = this.nodes.start(Base.class, "--spring.config.additional-location=" + file.toUri())
			.getBean(ContextRefresher.class);
		Files.writeString(file, "rpcnet.client.retry.backoff: 6s\n---\nother: 1");
		refresher.refresh();
		refresher.refresh();
		assertThat(output).contains("5s -> 6s").doesNotContain(WARNING);
		Files.writeString(file, "first: 1\n---\nother: 1");
		refresher.refresh();
		assertThat(output).contains("6s -> 5s").containsOnlyOnce(WARNING);
	}

	@EnableAutoConfiguration
	static class Base {

	}

}
