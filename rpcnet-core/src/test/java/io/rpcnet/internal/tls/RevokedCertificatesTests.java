package io.rpcnet.internal.tls;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.FileSystemResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link RevokedCertificates}.
 */
@ExtendWith(OutputCaptureExtension.class)
class RevokedCertificatesTests {

	// Enough to parse the largest file in linear time, but not in quadratic time
	private static final Duration PARSE_TIME_LIMIT = Duration.ofSeconds(30);

	private static final String LONGEST_NUMBER = "7f".repeat(20);

	@TempDir
	private Path folder;

	@Test
	void whenAFileCouldNotBeReadThenItIsLookedAtAgain() throws Exception {
		Path file = write("# none\n");
		RevokedCertificates revoked = read(file);
		FileTime changed = FileTime.fromMillis(1000);
		Files.setLastModifiedTime(write("no serial number\n"), changed);
		assertThat(revoked.refresh()).isFalse();
		Files.setLastModifiedTime(write("5f:0c\n"), changed);
		assertThat(revoked.refresh()).isTrue();
	}

	@Test
	void mistypedLineNeitherBlocksALaterRevocationNorUndoesAnEarlierOne(CapturedOutput output) throws Exception {
		RevokedCertificates revoked = read(write("5f0c\n"));
		write("5fOc\n5f0d\n");
		assertThat(revoked.refresh()).isTrue();
		assertThat(output).contains("line 1 of '", "would fail to start", "Revoked certificates: 2")
			.doesNotContain("no longer revoked");
	}

	@Test
	void whenASerialNumberLeavesTheListThenOneWarningNamesIt(CapturedOutput output) throws Exception {
		RevokedCertificates revoked = read(write("5f0c\n"));
		write("5f0c\n5f0d\n");
		assertThat(revoked.refresh()).isTrue();
		assertThat(output).doesNotContain("no longer revoked");
		write("5f0d\n");
		assertThat(revoked.refresh()).isTrue();
		assertThat(revoked.refresh()).isFalse();
		assertThat(output).containsOnlyOnce("no longer revoked").contains("no longer revoked: 5f0c. Add");
	}

	@Test
	void whenAnOptionalFileDisappearsThenTheWarningStaysShort(CapturedOutput output) throws Exception {
		Path file = write(IntStream.range(0, 1000).mapToObj(Integer::toHexString).collect(Collectors.joining("\n")));
		RevokedCertificates revoked = new RevokedCertificates(List.of("optional:" + file.toUri()),
				new DefaultResourceLoader());
		Files.delete(file);
		assertThat(revoked.refresh()).isTrue();
		assertThat(output).contains("no longer revoked: 0, 1, 2, ", ", 13 and 980 more.");
	}

	@Test
	void fileThatIsOptionalMayAppearLater() throws Exception {
		RevokedCertificates revoked = new RevokedCertificates(
				List.of("optional:" + this.folder.resolve("revoked").toUri()), new DefaultResourceLoader());
		assertThat(revoked.refresh()).isFalse();
		write("5f0c\n");
		assertThat(revoked.refresh()).isTrue();
	}

	@Test
	void whenFilesAreTooLargeTogetherThenTheStartEndsAndSaysWhatToDo() throws Exception {
		Path half = Files.writeString(this.folder.resolve("half"),
				"#".repeat((int) SerialNumbers.MAX_FILE_SIZE.toBytes() / 2));
		Path rest = Files.writeString(this.folder.resolve("rest"), Files.readString(half));
		assertThatNoException().isThrownBy(() -> read(half, rest));
		Files.writeString(rest, "#".repeat((int) SerialNumbers.MAX_FILE_SIZE.toBytes() / 2 + 1));
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> read(half, rest))
			.satisfies((failure) -> {
				assertThat(failure.analysis().getDescription()).contains("'rpcnet.certificates.revoked'", "8 MB");
				assertThat(failure.analysis().getAction()).contains("expired");
			});
	}

	@Test
	void whenAFileGrowsTooLargeThenWhatItHadCountsOnAndOneWarningTells(CapturedOutput output) throws Exception {
		RevokedCertificates revoked = read(write("5f0c\n"));
		write("5f0d\n" + "#".repeat((int) SerialNumbers.MAX_FILE_SIZE.toBytes()));
		assertThat(revoked.refresh()).isFalse();
		Files.writeString(this.folder.resolve("revoked"), "#".repeat(2 * (int) SerialNumbers.MAX_FILE_SIZE.toBytes()));
		assertThat(revoked.refresh()).isFalse();
		assertThat(output).containsOnlyOnce("larger than 8 MB");
		write("5f0c\n# again\n");
		assertThat(revoked.refresh()).isFalse();
		assertThat(output).contains("Revoked certificates: 1");
	}

	@Test
	@Tag("slow")
	void timeGrowsNoFasterThanTheFile() throws Exception {
		String many = IntStream.range(0, 190_000)
			.mapToObj((number) -> "%s%06x".formatted(LONGEST_NUMBER.substring(6), number))
			.collect(Collectors.joining("\n"));
		Path file = write(many);
		assertThat(CompletableFuture.supplyAsync(() -> read(file))).succeedsWithin(PARSE_TIME_LIMIT);
		// A single line that only its last character makes invalid
		write("ab".repeat((int) SerialNumbers.MAX_FILE_SIZE.toBytes() / 2 - 1) + "!");
		assertThat(CompletableFuture.supplyAsync(() -> read(file))).failsWithin(PARSE_TIME_LIMIT)
			.withThrowableThat()
			.havingCause()
			.withMessageContaining("line 1 of '");
	}

	@ParameterizedTest
	@ValueSource(strings = { "5f0c", "5F:0C", "5f 0c", "0x5f0c", "serial=5F0C", "Serial Number: 5f:0c", " 005f0c\t" })
	void numbersAreReadAsPeopleCopyThem(String text) {
		assertThat(SerialNumbers.parse(text)).isEqualTo(new BigInteger("5f0c", 16));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "serial=", "5f0c,", "5f::0c", "5f0g", "file:revoked", "-5f0c", "5f0c # stolen" })
	void whatIsNoNumberIsNotTakenForOne(String text) {
		assertThat(SerialNumbers.parse(text)).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void fileWithAMarkIsReadAsItSays(String charset) throws Exception {
		Path file = Files.write(this.folder.resolve("revoked"), "\ufeff# Müller\r\n5f0c\r\n".getBytes(charset));
		SerialNumbers numbers = new SerialNumbers(List.of());
		numbers.add("revoked", new FileSystemResource(file));
		assertThat(numbers.all()).containsExactly(new BigInteger("5f0c", 16));
	}

	@ParameterizedTest
	@CsvSource({ "windows-1252, M\u00fcller", "UTF-16LE, # stolen", "UTF-16BE, # stolen", "UTF-32LE, \ufeff# stolen",
			"UTF-32BE, \ufeff# stolen" })
	void whenFileHasAnotherEncodingThenStartupFails(String charset, String comment) throws Exception {
		Path file = Files.write(this.folder.resolve("revoked"), (comment + "\r\n5f0c").getBytes(charset));
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> read(file)).satisfies((failure) -> {
			assertThat(failure.analysis().getDescription()).contains(file.toUri() + "' is not UTF-8");
			assertThat(failure.analysis().getAction()).isEqualTo("Save the file as UTF-8.");
		});
	}

	@Test
	void commentInAnotherEncodingDoesNotBlockARevocation(CapturedOutput output) throws Exception {
		Path file = write("5f0c\n");
		RevokedCertificates revoked = read(file);
		Files.writeString(file, "# Jos\u00e9\n5f0d\n", StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);
		assertThat(revoked.refresh()).isTrue();
		assertThat(output).contains("Revoked certificates: 2").doesNotContain("UTF-8");
	}

	@Test
	void whenShellAppendsInAnotherEncodingThenEachChangeIsAWarning(CapturedOutput output) throws Exception {
		Path file = write("5f0c\n");
		RevokedCertificates revoked = read(file);
		for (String serial : List.of("5f0d", "5f0e")) {
			Files.writeString(file, serial + "\r\n", StandardCharsets.UTF_16LE, StandardOpenOption.APPEND);
			assertThat(revoked.refresh()).isFalse();
		}
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains(file.toUri() + "' is not UTF-8"))
			.hasSize(2);
	}

	private Path write(String text) throws Exception {
		return Files.write(this.folder.resolve("revoked"), text.getBytes(StandardCharsets.UTF_8));
	}

	private static RevokedCertificates read(Path... files) {
		return new RevokedCertificates(List.of(files).stream().map((file) -> file.toUri().toString()).toList(),
				new DefaultResourceLoader());
	}

}
