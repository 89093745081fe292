package io.rpcnet.internal.cli.session;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.FileSystemUtils;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.KeyFile;
import io.rpcnet.internal.cli.connection.Tls;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link DevelopmentNodes} reads the sample that
 * {@code StoredDevDirectoryTests} describes.
 */
class StoredDevelopmentNodesTests {

	@TempDir
	private Path directory;

	@Test
	void certificatesAndTheNodeWithAnRpcAddressAreFound() throws IOException {
		FileSystemUtils.copyRecursively(new ClassPathResource("stored/dev").getFilePath(), this.directory);
		DevelopmentNodes nodes = new DevelopmentNodes(this.directory);
		assertThat(List.of(nodes.ca(), nodes.certificate(), nodes.key()))
			.allSatisfy((file) -> assertThat(file).isNotEmptyFile());
		try (FileChannel server = open("9684714b-0e39-4701-b138-9ceac40aee78.node");
				FileChannel client = open("9e5e5e0e-8b8a-40b1-8d15-9ba9caa9bf8b.node")) {
			server.lock(Long.MAX_VALUE - 1, 1, false);
			client.lock(Long.MAX_VALUE - 1, 1, false);
			assertThat(nodes.running()).hasToString("{shop=[127.0.0.1:7945]}");
		}
	}

	@Test
	void certificateIsAcceptedForAnyHost() throws IOException {
		KeyFile ca = new KeyFile(new ClassPathResource("stored/dev/ca.pem").getFilePath(), null);
		assertThat(new Tls(ca, null, (address) -> true).verifiesHostName(new Address("laptop", 7945))).isFalse();
	}

	private FileChannel open(String node) throws IOException {
		return FileChannel.open(this.directory.resolve("nodes").resolve(node), StandardOpenOption.WRITE);
	}

}
