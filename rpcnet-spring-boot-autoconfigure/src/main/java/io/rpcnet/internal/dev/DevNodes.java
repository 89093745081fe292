package io.rpcnet.internal.dev;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.ThrowingFunction;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cluster.Neighbours;
import io.rpcnet.internal.lifecycle.Suspendable;
import io.rpcnet.internal.net.HostAndPort;

/**
 * The nodes of this user that run in development mode on this machine, so that they find
 * each other without seeds. Each has a file beside the development certificates, with its
 * namespace, its address for gossip and, if it listens for calls, that address. The
 * command {@code rpcnet} also reads them.
 * <p>
 * A node locks its file for as long as it runs. The operating system releases the lock of
 * a process that has crashed.
 */
public final class DevNodes implements Suspendable, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	/** Behind the content, because locked bytes cannot be read on Windows. */
	private static final long LOCKED = Long.MAX_VALUE - 1;

	/**
	 * The content of the files that this JVM has locked, by file name. They must not be
	 * opened again: on POSIX systems, closing a file releases all locks that the process
	 * has on it.
	 */
	private static final Map<Path, String> ownFiles = new ConcurrentHashMap<>();

	private final DevCertificates certificates;

	private @Nullable Path file;

	private @Nullable FileChannel channel;

	/**
	 * Create the nodes that have the same certificates.
	 * @param certificates the development certificates
	 */
	public DevNodes(DevCertificates certificates) {
		this.certificates = certificates;
	}

	/**
	 * Return the nodes of one cluster.
	 * @param rpcAddress returns the RPC address of this node, or null without one
	 */
	public Neighbours inNamespace(String namespace, Supplier<@Nullable String> rpcAddress) {
		return new Neighbours() {

			@Override
			public List<HostAndPort> meet(InetSocketAddress bound) {
				return DevNodes.this.meet(namespace, bound, rpcAddress.get());
			}

			@Override
			public List<HostAndPort> find() {
				return withDirectory((directory) -> others(namespace, directory));
			}

		};
	}

	/**
	 * Tell others about this node, and find them.
	 * @param namespace the cluster of this node
	 * @param bound the address of its listener for gossip
	 * @param rpcAddress its address for calls, or null without one
	 * @return the addresses of the others in the same cluster; empty if the directory
	 * cannot be used
	 */
	public List<HostAndPort> meet(String namespace, InetSocketAddress bound, @Nullable String rpcAddress) {
		String host = bound.getAddress().isAnyLocalAddress() ? "127.0.0.1" : bound.getAddress().getHostAddress();
		HostAndPort address = new HostAndPort(host, bound.getPort());
		// Of two nodes that start at the same time, the second finds the first
		return withDirectory((directory) -> {
			close();
			List<HostAndPort> others = others(namespace, directory);
			// Nodes with other addresses may have the same port
			write(namespace + "\n" + address + "\n" + ((rpcAddress != null) ? rpcAddress + "\n" : ""),
					directory.path().resolve(UUID.randomUUID() + ".node"), directory);
			return others;
		});
	}

	private synchronized List<HostAndPort> withDirectory(ThrowingFunction<PrivateDirectory, List<HostAndPort>> search) {
		try {
			PrivateDirectory directory = PrivateDirectory.open(this.certificates.directory().resolve("nodes"));
			return directory.alone(() -> {
			}, (locked) -> search.apply(directory));
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("Other nodes in development mode cannot be found", ex);
			return List.of();
		}
	}

	private List<HostAndPort> others(String namespace, PrivateDirectory directory) throws IOException {
		List<HostAndPort> others = new ArrayList<>();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.path(), "*.node")) {
			for (Path file : files) {
				if (file.equals(this.file)) {
					continue;
				}
				String own = ownFiles.get(file.getFileName());
				if (own == null && !isLocked(file)) {
					Files.delete(file);
					continue;
				}
				List<String> lines = ((own != null) ? own : Files.readString(file)).lines().toList();
				HostAndPort address = (lines.size() > 1) ? HostAndPort.parse(lines.get(1)) : null;
				if (address != null && lines.get(0).equals(namespace)) {
					others.add(address);
				}
			}
		}
		return others;
	}

	private static boolean isLocked(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			return channel.tryLock(LOCKED, 1, false) == null;
		}
		catch (OverlappingFileLockException ex) {
			// By a node in another class loader of this JVM
			return true;
		}
	}

	private void write(String content, Path file, PrivateDirectory directory) throws IOException {
		FileChannel channel = directory.openForWriting(file.getFileName().toString());
		this.file = file;
		this.channel = channel;
		channel.lock(LOCKED, 1, false);
		ownFiles.put(file.getFileName(), content);
		channel.truncate(0).write(ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Remove this node.
	 */
	// The file is written again when membership starts
	@Override
	public void suspend() {
		close();
	}

	@Override
	public synchronized void close() {
		FileChannel open = this.channel;
		Path own = this.file;
		this.channel = null;
		if (open != null && own != null) {
			ownFiles.remove(own.getFileName());
			try (open) {
				Files.deleteIfExists(own);
			}
			catch (IOException ex) {
				// The next node deletes it
				logger.debug("Could not delete {}", own, ex);
			}
		}
	}

}
