package io.rpcnet.internal.credentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.test.StepVerifier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TokenFile}.
 */
class TokenFileTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "UTF-8, secret", "UTF-8, \ufeffsecret", "UTF-16LE, \ufeffsecret", "UTF-16BE, \ufeffsecret" })
	void utf8AndMarkedUtf16AreRead(String encoding, String text) throws IOException {
		assertThat(write(text, encoding).token().block()).isEqualTo("secret");
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, s\u00e9cret", "UTF-16LE, secret", "UTF-16BE, secret", "UTF-32LE, \ufeffsecret" })
	void whenFileHasAnotherEncodingThenSaysWhatToDo(String encoding, String text) throws IOException {
		TokenFile file = write(text, encoding);
		StepVerifier.create(file.token())
			.verifyErrorMessage("'%s' is not UTF-8 text: save it as UTF-8".formatted(file.path()));
	}

	private TokenFile write(String text, String encoding) throws IOException {
		return new TokenFile(Files.write(this.directory.resolve("token"), text.getBytes(encoding)));
	}

}
