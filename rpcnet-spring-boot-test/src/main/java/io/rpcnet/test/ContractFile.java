package io.rpcnet.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/**
 * The file that keeps the contracts. It is a resource of the tests: so it is found
 * wherever they run, and Gradle runs them again when it changes.
 */
final class ContractFile {

	static final String NAME = "rpcnet-contracts.json";

	private static final Path RESOURCES = Path.of("src", "test", "resources");

	private ContractFile() {
	}

	/**
	 * Return the contracts in the file, or null if the project has no such file.
	 */
	static @Nullable KnownContracts read(ClassLoader classes) {
		try (InputStream resource = classes.getResourceAsStream(NAME)) {
			return (resource != null) ? parse(resource.readAllBytes(), NAME) : null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Change the file in the project.
	 * @param project the directory of the project, which is where Maven and Gradle run
	 * its tests
	 * @param change returns the contracts to write. It gets those of the file, or null
	 * @return the file
	 */
	static synchronized Path write(Path project, Function<@Nullable KnownContracts, KnownContracts> change) {
		Assert.state(Files.isDirectory(project.resolve("src")),
				() -> "'%s' has no 'src' directory for %s. Run the tests with Maven or Gradle, or from the module's directory."
					.formatted(project, NAME));
		Path file = project.resolve(RESOURCES).resolve(NAME);
		try {
			Files.createDirectories(file.getParent());
			KnownContracts before = Files.exists(file) ? parse(Files.readAllBytes(file), file.toString()) : null;
			// Tests in another process may read or write it now
			Path written = Files.createTempFile(file.getParent(), NAME, null);
			Files.writeString(written, change.apply(before).toText());
			return Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static KnownContracts parse(byte[] content, String file) {
		try {
			return KnownContracts.parse(content);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalStateException(
					"%s cannot be used: %s. Restore it from version control, or delete it and run the tests with RPC_CONTRACTS=write."
						.formatted(file, ex.getMessage()),
					ex);
		}
	}

}
