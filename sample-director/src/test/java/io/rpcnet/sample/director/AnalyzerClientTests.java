package io.rpcnet.sample.director;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.ActiveProfiles;

import io.rpcnet.test.AutoConfigureRpcTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts the client with a directory in place of a file.
 */
@SpringBootTest(args = ".")
@ActiveProfiles("client")
@AutoConfigureRpcTest
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class AnalyzerClientTests {

	@Test
	void whenAFileCannotBeReadThenTheClientFails(@Autowired AnalyzerClient client, CapturedOutput output) {
		assertThat(client.getExitCode()).isEqualTo(1);
		assertThat(output.getErr()).contains("demo: '.' is not a file that can be read");
	}

	@Test
	void unknownEncodingIsRejectedWithExamples(@Autowired AnalyzerClient client, CapturedOutput output)
			throws Exception {
		client.run(new DefaultApplicationArguments("--encoding=ansi"));
		assertThat(output.getErr()).contains("demo: Java does not support the encoding 'ansi'", "windows-1252");
	}

}
