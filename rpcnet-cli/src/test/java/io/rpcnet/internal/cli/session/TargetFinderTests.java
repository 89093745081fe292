package io.rpcnet.internal.cli.session;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.TestCertificates;
import io.rpcnet.cli.CommandRun;
import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.UsageException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TargetFinder} and {@link DevelopmentNodes}.
 */
class TargetFinderTests {

	private static final TestCertificates certificates = new TestCertificates();

	private static final Address ADVERTISED = new Address("10.0.0.7", 7945);

	@TempDir
	private Path directory;

	private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

	private Target find(String... arguments) {
		return new TargetFinder(CommandLine.parse(List.of(arguments)), new DevelopmentNodes(this.directory),
				new ClustersFile(this.directory.resolve("home"), this.directory.resolve("clusters.properties")),
				CommandRun.terminal(this.warnings))
			.find();
	}

	private Target findProd(String lines, String... arguments) throws IOException {
		Files.writeString(this.directory.resolve("ca.pem"), certificates.authorityPem());
		Files.writeString(this.directory.resolve("clusters.properties"), "prod.to=a\nprod.ca=ca.pem\n" + lines);
		return find(Stream.concat(Stream.of("-c", "prod"), Stream.of(arguments)).toArray(String[]::new));
	}

	@ParameterizedTest
	@CsvSource({ "True, true", "yes, true", "ON, true", "False, false" })
	void booleansAreReadAsSpringReadsThem(String value, boolean verified) throws IOException {
		assertThat(findProd("prod.verify-host-names = " + value).tls().verifiesHostName(ADVERTISED))
			.isEqualTo(verified);
		assertThat(this.warnings.toString()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			'',                           --json,                    true,  false
			'',                           --to=b,                    true,  false
			'',                           --verify-host-names=false, false, false
			prod.verify-host-names=no,    --json,                    false, false
			prod.verify-host-names=true,  --verify-host-names=false, false, false
			prod.verify-host-names=false, --verify-host-names,       true,  true
			prod.ca=,                     --verify-host-names=false, true,  true
			""")
	void byDefaultOnlySpecifiedAddressesAreVerified(String line, String option, boolean specified, boolean advertised)
			throws IOException {
		Target target = findProd(line, option);
		assertThat(target.tls().verifiesHostName(target.addresses().get(0))).isEqualTo(specified);
		assertThat(target.tls().verifiesHostName(ADVERTISED)).isEqualTo(advertised);
	}

	@Test
	void whenOptionIsNoBooleanThenItIsAUsageError() {
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> find("--verify-host-names=flase"))
			.withMessage("--verify-host-names must be true or false, not 'flase'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "prod.verify-hostnames=true", "prod.verifyHostNames=true", "prod.verify.host.names=true",
			"prod.vrify-hots-names=true", "Prod.verify-host-names=true", "prod-verify-host-names=true",
			"prod.verify-host-names=ture", "prod.verify-host-names", "prod.verify-host-names=true # always" })
	void whenVerifyHostNamesIsMisspeltThenItIsAUsageError(String line) {
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> findProd(line))
			.withMessageContaining("'prod.verify-host-names");
	}

	@ParameterizedTest
	@CsvSource({ "prod.colour=red, unknown key 'prod.colour'",
			"test.verify-hostnames=true, unknown key 'test.verify-hostnames'",
			"verify-host-names=true, unknown key 'verify-host-names'",
			"prd.verify-host-names=true, there is no 'prd.to'", "prod.to=b, several values",
			"0123456789abcdefghij, key '01234567...'" })
	void keysWithoutEffectGetAWarning(String line, String warning) throws IOException {
		findProd(line);
		assertThat(this.warnings.toString()).contains(warning).hasLineCount(1);
	}

	@Test
	void nameOfAClusterMayBeginWithThatOfAnother() throws IOException {
		assertThat(findProd("prod.eu.to=b\nprod.eu.verify-host-names=true").tls().verifiesHostName(ADVERTISED))
			.isFalse();
		assertThat(this.warnings.toString()).isEmpty();
	}

	@Test
	@SuppressWarnings("try")
	void currentTargetFollowsTheRunningNodesOfItsNamespace() throws IOException {
		try (FileChannel first = lockedNode("shop", 1)) {
			CurrentTarget target = new CurrentTarget(find("--plain"), new DevelopmentNodes(this.directory));
			try (FileChannel second = lockedNode("shop", 2); FileChannel other = lockedNode("bank", 3)) {
				assertThat(target.get().addresses()).hasSize(2);
				first.close();
				assertThat(target.get().addresses()).containsExactly(Address.parse("127.0.0.1:2"));
				second.close();
				assertThatExceptionOfType(CallFailedException.class).isThrownBy(target::get)
					.withMessageContaining("'shop'");
			}
		}
	}

	private FileChannel lockedNode(String namespace, int port) throws IOException {
		Path file = Files.createDirectories(this.directory.resolve("nodes")).resolve(port + ".node");
		Files.write(file, List.of(namespace, "", "127.0.0.1:" + port));
		FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
		channel.lock();
		return channel;
	}

	@Test
	void whenSettingsCannotApplyThenWarns() throws IOException {
		findProd("prod.verify-host-names=true", "--plain");
		find("-c", "prd", "--to", "a", "--plain");
		assertThat(this.warnings.toString()).contains("Host names are not verified", "no cluster 'prd'");
	}

	@ParameterizedTest
	@CsvSource({ "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false", "ISO-8859-1, false" })
	void readsFilesAsEditorsSaveThem(Charset charset, boolean marked) throws IOException {
		String mark = marked ? "\uFEFF" : "";
		Files.writeString(Files.createDirectory(this.directory.resolve("home")).resolve("token"), mark + "secret\r\n",
				charset);
		Files.writeString(this.directory.resolve("clusters.properties"),
				mark + "prod.to=a\r\n# Zürich\r\nprod.token-file=~/token \r\n", charset);
		assertThat(find("-c", "prod").token()).isEqualTo("secret");
	}

	@Test
	void whenTokenFileIsEmptyThenCallIsNotAnonymous() throws IOException {
		Files.writeString(this.directory.resolve("token"), "\n");
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> findProd("prod.token-file=token"))
			.withMessageContaining("is empty");
	}

	@Test
	void whenTokenIsTheNameOfAFileThenWarnsWithoutPrintingIt() throws IOException {
		findProd("", "--token", Files.createFile(this.directory.resolve("pay.tok")).toString());
		assertThat(this.warnings.toString()).contains("'--token @FILE'").doesNotContain("pay.tok");
	}

	@Test
	void prefersHomeVariableToUserHome() throws IOException {
		Path variable = this.directory.resolve("variable");
		Path property = this.directory.resolve("property");
		Homes homes = Homes.of(variable.toString(), property.toString());
		for (Path home : List.of(property, variable)) {
			Files.writeString(Files.createDirectories(home.resolve(".rpcnet")).resolve("clusters.properties"), "");
			assertThat(ClustersFile.in(homes).expand("~/ca.pem")).isEqualTo(home.resolve("ca.pem"));
		}
	}

	@Test
	void prefersTheHomeInWhichNodesRun() throws IOException {
		Path idle = Files.createDirectories(this.directory.resolve("variable/.rpcnet/dev"));
		Files.createFile(idle.resolve("ca.pem"));
		Path nodes = Files.createDirectories(this.directory.resolve("property/.rpcnet/dev/nodes"));
		Path running = Files.writeString(nodes.resolve("running.node"), "default\n127.0.0.1:3\n127.0.0.1:4\n");
		Homes homes = Homes.of(this.directory + "/variable", this.directory + "/property");
		assertThat(DevelopmentNodes.in(homes, null).directory()).isEqualTo(idle);
		try (FileChannel channel = FileChannel.open(running, StandardOpenOption.WRITE)) {
			channel.lock(Long.MAX_VALUE - 1, 1, false);
			assertThat(DevelopmentNodes.in(homes, null).directory()).isEqualTo(nodes.getParent());
		}
	}

	@Test
	void findsRunningNodesInDevelopmentMode() throws IOException {
		Path nodes = Files.createDirectory(this.directory.resolve("nodes"));
		Files.writeString(nodes.resolve("crashed.node"), "default\n127.0.0.1:1\n127.0.0.1:2\n");
		Path running = Files.writeString(nodes.resolve("running.node"), "default\n127.0.0.1:3\n127.0.0.1:4\n");
		try (FileChannel channel = FileChannel.open(running, StandardOpenOption.WRITE)) {
			channel.lock(Long.MAX_VALUE - 1, 1, false);
			assertThat(find().addresses()).containsExactly(new Address("127.0.0.1", 4));
			assertThat(find("-c", "default").addresses()).hasSize(1);
		}
	}

	@Test
	void readsAnEntryOfTheFile() throws IOException {
		Files.writeString(this.directory.resolve("token"), "secret\n");
		Files.writeString(this.directory.resolve("clusters.properties"), """
				prod.to=director-1, [::1]:8080
				prod.token-file=token
				""");
		Target target = find("-c", "prod", "--timeout", "3");
		assertThat(target.addresses()).containsExactly(new Address("director-1", 7945), new Address("::1", 8080));
		assertThat(target.token()).isEqualTo("secret");
		assertThat(target.timeout()).hasSeconds(3);
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> find("-c", "test"))
			.withMessageContaining("no cluster 'test'")
			.withMessageEndingWith("available clusters: prod");
	}

	@Test
	void whenNothingIsNamedThenTheEntryDefaultIsUsed() throws IOException {
		Files.writeString(this.directory.resolve("clusters.properties"), "default.to=director-1\n");
		assertThat(find().addresses()).containsExactly(new Address("director-1", 7945));
		assertThat(find("--to", "director-2").addresses()).containsExactly(new Address("director-2", 7945));
	}

	@Test
	void whenCaOptionAndItsAliasAreGivenThenTheLastIsUsedAsForARepeatedOption() {
		assertReadsCa("second.pem", "--to", "a", "--ca", "first.pem", "--ca", "second.pem");
		assertReadsCa("second.pem", "--to", "a", "--ca", "first.pem", "--authority=second.pem");
		assertReadsCa("second.pem", "--to", "a", "--authority", "first.pem", "--ca=second.pem");
	}

	@ParameterizedTest
	@ValueSource(strings = { "prod.ca=entry.pem", "prod.authority=entry.pem",
			"prod.ca=entry.pem\nprod.authority=entry.pem" })
	void entryHasTheCaUnderEitherKeyAndOptionsOverrideIt(String keys) throws IOException {
		Files.writeString(this.directory.resolve("clusters.properties"), "prod.to=a\n" + keys);
		assertReadsCa(this.directory.resolve("entry.pem").toString(), "-c", "prod");
		assertReadsCa("option.pem", "-c", "prod", "--ca", "option.pem");
		assertReadsCa("option.pem", "-c", "prod", "--authority", "option.pem");
	}

	@Test
	void whenCaKeyAndItsAliasDifferThenItIsAUsageError() throws IOException {
		Files.writeString(this.directory.resolve("clusters.properties"), """
				prod.to=a
				prod.ca=first.pem
				prod.authority=second.pem
				""");
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> find("-c", "prod"))
			.withMessageContaining("'prod.ca' and its alias 'prod.authority' have different values");
	}

	// The file does not exist, so the error shows which path was chosen
	private void assertReadsCa(String file, String... arguments) {
		assertThatExceptionOfType(CallFailedException.class).isThrownBy(() -> find(arguments))
			.withMessage("The file %s cannot be read.", file);
	}

	@Test
	void neverSendsATokenInPlainText() {
		assertThatExceptionOfType(UsageException.class)
			.isThrownBy(() -> find("--to", "a", "--plain", "--token", "secret"))
			.withMessageContaining("never sent in plain text");
	}

	@Test
	void whenNoDevelopmentNodeIsFoundThenTheErrorNamesTheDirectoryAndItsVariable() {
		String[] expected = { this.directory + " (", "RPCNET_DEV_DIRECTORY" };
		assertThatExceptionOfType(CallFailedException.class).isThrownBy(this::find)
			.satisfies((ex) -> assertThat(ex.text()).contains(expected));
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> find("-c", "shop"))
			.withMessageContainingAll(expected);
	}

	@Test
	void saysHowToNameNodes() {
		assertThatExceptionOfType(CallFailedException.class).isThrownBy(this::find)
			.satisfies((ex) -> assertThat(ex.text()).contains("--to host:port", "-c"));
		assertThatExceptionOfType(UsageException.class).isThrownBy(() -> find("--to", "a:b"))
			.withMessageContaining("expected host:port");
	}

}
