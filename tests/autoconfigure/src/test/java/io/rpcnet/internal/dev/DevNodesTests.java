package io.rpcnet.internal.dev;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.internal.net.HostAndPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DevNodes}.
 */
class DevNodesTests {

	@TempDir
	private Path folder;

	@Test
	void laterNodeFindsThoseOfItsNamespace() {
		try (DevNodes first = nodes(); DevNodes other = nodes(); DevNodes second = nodes()) {
			assertThat(first.meet("shop", new InetSocketAddress(7001), null)).isEmpty();
			assertThat(other.meet("bank", new InetSocketAddress(7002), null)).isEmpty();
			assertThat(second.meet("shop", new InetSocketAddress("127.0.0.1", 7003), null)).containsExactly(at(7001));
		}
	}

	@Test
	void otherProcessFindsAllNodesOfThisJvm() throws Exception {
		try (DevNodes first = nodes(); DevNodes second = nodes()) {
			first.meet("shop", new InetSocketAddress(7001), null);
			second.meet("shop", new InetSocketAddress(7002), null);
			Process other = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
					"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
					OtherProcess.class.getName(), this.folder.toString())
				.redirectErrorStream(true)
				.start();
			assertThat(other.getInputStream()).asString(StandardCharsets.UTF_8)
				.contains("127.0.0.1:7001", "127.0.0.1:7002");
		}
	}

	@Test
	void suspendedNodeHasNoFile() throws IOException {
		try (DevNodes node = nodes()) {
			node.meet("shop", new InetSocketAddress(7001), null);
			node.suspend();
			assertThat(files()).isEmpty();
		}
	}

	@Test
	void closedNodesAreForgotten() throws IOException {
		DevNodes first = nodes();
		first.meet("shop", new InetSocketAddress(7001), null);
		first.close();
		first.close();
		assertThat(files()).isEmpty();
	}

	@Test
	void nodesThatCrashedAreForgotten() throws IOException {
		try (DevNodes first = nodes(); DevNodes second = nodes()) {
			first.meet("shop", new InetSocketAddress(7001), null);
			// Without the lock of a running process
			Files.writeString(this.folder.resolve("nodes/7002.node"), "shop\n127.0.0.1:7002\n");
			assertThat(second.meet("shop", new InetSocketAddress(7003), null)).containsExactly(at(7001));
			assertThat(files()).hasSize(2).doesNotContain("7002.node");
		}
	}

	@Test
	void nodesWithTheSamePortAndOtherAddressesFindEachOther() {
		try (DevNodes first = nodes(); DevNodes second = nodes()) {
			first.meet("shop", new InetSocketAddress("127.0.0.1", 7001), null);
			assertThat(second.meet("shop", new InetSocketAddress("127.0.0.2", 7001), null)).containsExactly(at(7001));
		}
	}

	@Test
	void whenTheFolderCannotBeUsedThenANodeIsAlone() throws IOException {
		Files.writeString(this.folder.resolve("nodes"), "no folder");
		try (DevNodes nodes = nodes()) {
			assertThat(nodes.meet("shop", new InetSocketAddress(7001), null)).isEmpty();
		}
	}

	private DevNodes nodes() {
		return new DevNodes(DevCertificates.in(this.folder));
	}

	private static HostAndPort at(int port) {
		return new HostAndPort("127.0.0.1", port);
	}

	private List<String> files() throws IOException {
		try (Stream<Path> files = Files.list(this.folder.resolve("nodes"))) {
			return files.map((file) -> file.getFileName().toString()).filter((name) -> name.endsWith(".node")).toList();
		}
	}

	/**
	 * Prints the nodes that it finds in a directory.
	 */
	public static final class OtherProcess {

		private OtherProcess() {
		}

		public static void main(String[] args) {
			try (DevNodes nodes = new DevNodes(DevCertificates.in(Path.of(args[0])))) {
				System.out.println(nodes.meet("shop", new InetSocketAddress(7003), null));
			}
		}

	}

}
