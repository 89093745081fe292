package io.rpcnet.internal.cli.session;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Address;

/**
 * Finds the nodes of this user that run in development mode on this machine, and their
 * certificates. Each node has a file with its namespace, its address for gossip and its
 * address for calls, and locks it for as long as it runs.
 *
 * @param directory the directory of the certificates
 */
public record DevelopmentNodes(Path directory) {

	private static final String DIRECTORY = ".rpcnet/dev";

	/** What a node locks of its file. */
	private static final long LOCKED = Long.MAX_VALUE - 1;

	/**
	 * Return the nodes of this user.
	 * @param namespace the namespace that the user has chosen, or null
	 */
	public static DevelopmentNodes ofThisUser(Homes homes, @Nullable String namespace) {
		String directory = System.getenv("RPCNET_DEV_DIRECTORY");
		return (directory != null && !directory.isEmpty()) ? new DevelopmentNodes(Path.of(directory))
				: in(homes, namespace);
	}

	/**
	 * Choose the first home directory with running nodes, or else with certificates.
	 */
	static DevelopmentNodes in(Homes homes, @Nullable String namespace) {
		if (homes.directories().size() > 1) {
			for (Path home : homes.directories()) {
				DevelopmentNodes nodes = new DevelopmentNodes(home.resolve(DIRECTORY));
				Set<String> running = nodes.running().keySet();
				if ((namespace != null) ? running.contains(namespace) : !running.isEmpty()) {
					return nodes;
				}
			}
		}
		return new DevelopmentNodes(homes.containing(DIRECTORY + "/ca.pem").resolve(DIRECTORY));
	}

	/** Return the directory for a message, with how to choose another one. */
	String location() {
		return "%s (if the nodes set 'rpcnet.dev.directory', set RPCNET_DEV_DIRECTORY to match)"
			.formatted(this.directory);
	}

	boolean hasCertificates() {
		return Files.isReadable(ca()) && Files.isReadable(key());
	}

	Path ca() {
		return this.directory.resolve("ca.pem");
	}

	Path certificate() {
		return this.directory.resolve("node.pem");
	}

	Path key() {
		return this.directory.resolve("node-key.pem");
	}

	/**
	 * Return the addresses for calls of all running nodes, by namespace.
	 */
	Map<String, List<Address>> running() {
		Map<String, List<Address>> running = new TreeMap<>();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory.resolve("nodes"), "*.node")) {
			for (Path file : files) {
				List<String> lines = readIfRunning(file);
				Address address = (lines.size() > 2) ? Address.parse(lines.get(2)) : null;
				if (address != null) {
					running.computeIfAbsent(lines.get(0), (namespace) -> new ArrayList<>()).add(address);
				}
			}
		}
		catch (IOException ex) {
			// No node has run yet
		}
		return running;
	}

	private static List<String> readIfRunning(Path file) {
		try {
			return isLocked(file) ? Files.readAllLines(file) : List.of();
		}
		catch (IOException ex) {
			// The node has just exited
			return List.of();
		}
	}

	private static boolean isLocked(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			return channel.tryLock(LOCKED, 1, false) == null;
		}
		catch (OverlappingFileLockException ex) {
			// The node runs in this JVM
			return true;
		}
	}

}
