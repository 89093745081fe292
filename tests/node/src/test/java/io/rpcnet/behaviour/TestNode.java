package io.rpcnet.behaviour;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.TestCertificates;
import io.rpcnet.tls.RpcCertificates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A running node whose certificate and trust store a test can replace.
 */
public record TestNode(String name, ConfigurableApplicationContext context, Path directory) {

	public <T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	/** Give the node a new certificate and key, and replace its trust store. */
	void rotate(TestCertificates issuer, List<TestCertificates> trusted) {
		writeBundle(this.directory, this.name, issuer, trusted);
		assertThat(bean(RpcCertificates.class).reload()).extracting(RpcCertificates.Update::result)
			.containsExactly(RpcCertificates.Result.TAKEN);
	}

	/** Begin the graceful shutdown of a node. */
	public static CompletableFuture<Void> shutDown(ConfigurableApplicationContext node) {
		return CompletableFuture.runAsync(node::close, (task) -> new Thread(task, "shutdown").start());
	}

	/** Write the files of the {@code node} SSL bundle, and return its properties. */
	static String[] writeBundle(Path directory, String name, TestCertificates issuer, List<TestCertificates> trusted) {
		String[] properties = issuer.write(directory, "node", issuer.named(name + ".example.com", "127.0.0.1"));
		try {
			Files.write(directory.resolve("ca.pem"), trusted.stream().map(TestCertificates::authorityPem).toList());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return properties;
	}

}
