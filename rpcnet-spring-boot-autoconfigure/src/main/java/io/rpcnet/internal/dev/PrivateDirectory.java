package io.rpcnet.internal.dev;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.List;
import java.util.Set;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.FileSystemUtils;

/**
 * A directory that only the current user can access, from its creation on.
 * <p>
 * On file systems without POSIX permissions, as on Windows, it has the permissions of its
 * parent directory. A user's profile is private by default.
 */
record PrivateDirectory(Path path) {

	private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");

	private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

	private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("---rwxrwx");

	private static final String WORKPLACE_PREFIX = ".new";

	/**
	 * Open a directory, and create it if it is missing.
	 * @throws IOException if it cannot be created or written
	 * @throws FailureAnalyzedException if other users can access it or own it
	 */
	static PrivateDirectory open(Path path) throws IOException {
		boolean missing = Files.notExists(path);
		Files.createDirectories(path, attributes(path, DIRECTORY));
		if (missing) {
			setPermissions(path, DIRECTORY);
			// Keeps the private key out of version control
			Files.writeString(path.resolve(".gitignore"), "*\n");
		}
		if (isPosix(path)) {
			checkAccess(path);
		}
		return new PrivateDirectory(path.toRealPath());
	}

	private static void checkAccess(Path path) throws IOException {
		PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
		if (!Collections.disjoint(attributes.permissions(), OTHERS)) {
			throw reject(path, "is accessible to other users (%s)"
				.formatted(PosixFilePermissions.toString(attributes.permissions())));
		}
		UserPrincipal self = self(path, attributes);
		if (!self.equals(attributes.owner())) {
			throw reject(path, "belongs to '%s', but this process runs as '%s'".formatted(attributes.owner().getName(),
					self.getName()));
		}
	}

	private static FailureAnalyzedException reject(Path path, String reason) {
		return new FailureAnalyzedException(
				"The development certificate directory '%s' %s. It must be private to the user of this process."
					.formatted(path, reason),
				("Delete the directory if other users may have read the key in it, "
						+ "or run 'chmod 700 %s' as its owner, or set ")
					.formatted(path) + "'rpcnet.dev.directory' to another directory.");
	}

	private static UserPrincipal self(Path path, PosixFileAttributes attributes) throws IOException {
		Path probe;
		try {
			// The JVM has only the user's name, but the owner of a new file is the user
			probe = Files.createTempFile(path, ".owner", null, attributes(path, FILE));
		}
		catch (AccessDeniedException ex) {
			throw reject(path, "belongs to '%s', and this process cannot write to it (%s)"
				.formatted(attributes.owner().getName(), PosixFilePermissions.toString(attributes.permissions())));
		}
		try {
			return Files.getOwner(probe);
		}
		finally {
			Files.delete(probe);
		}
	}

	private static boolean isPosix(Path path) {
		return path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

	private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
		return isPosix(path) ? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(permissions) }
				: new FileAttribute<?>[0];
	}

	private static void setPermissions(Path path, Set<PosixFilePermission> permissions) throws IOException {
		// The umask may have removed permissions of the new file
		if (isPosix(path)) {
			Files.setPosixFilePermissions(path, permissions);
		}
	}

	FileChannel openForWriting(String name) throws IOException {
		return open(this.path.resolve(name), StandardOpenOption.CREATE);
	}

	/**
	 * Do something while no other thread or process does the same with this directory.
	 * @param waiting called if another process has to finish first
	 */
	<T> T alone(Runnable waiting, Action<T> action) throws IOException {
		// A file lock belongs to the whole JVM, so threads need a monitor as well. An
		// interned string is the same object for all class loaders, unlike our class.
		synchronized (("io.rpcnet.dev " + this.path).intern()) {
			// Released when the channel is closed, or the process crashes
			try (FileChannel channel = openForWriting(".lock")) {
				if (channel.tryLock() == null) {
					waiting.run();
					channel.lock();
				}
				return action.run(this);
			}
		}
	}

	void write(String name, String content) throws IOException {
		Path file = this.path.resolve(name);
		try (FileChannel channel = open(file, StandardOpenOption.CREATE_NEW)) {
			Channels.newOutputStream(channel).write(content.getBytes(StandardCharsets.US_ASCII));
		}
		setPermissions(file, FILE);
	}

	private static FileChannel open(Path file, OpenOption create) throws IOException {
		return FileChannel.open(file, Set.of(create, StandardOpenOption.WRITE), attributes(file, FILE));
	}

	/**
	 * Replace files with those that an action writes to a temporary directory, which is
	 * then deleted. The caller must hold the lock.
	 * <p>
	 * The last file is deleted first and moved last. A reader that finds it therefore
	 * finds a complete set, even without the lock. After a crash it is missing, which
	 * shows that the set is incomplete.
	 */
	<T> T replace(List<String> names, Action<T> writer) throws IOException {
		// Left by processes that were killed
		try (DirectoryStream<Path> left = Files.newDirectoryStream(this.path, WORKPLACE_PREFIX + "*")) {
			for (Path workplace : left) {
				FileSystemUtils.deleteRecursively(workplace);
			}
		}
		Path workplace = Files.createTempDirectory(this.path, WORKPLACE_PREFIX, attributes(this.path, DIRECTORY));
		try {
			setPermissions(workplace, DIRECTORY);
			T written = writer.run(new PrivateDirectory(workplace));
			for (int i = names.size() - 1; i >= 0; i--) {
				Files.deleteIfExists(this.path.resolve(names.get(i)));
			}
			for (String name : names) {
				Files.move(workplace.resolve(name), this.path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
			}
			return written;
		}
		finally {
			FileSystemUtils.deleteRecursively(workplace);
		}
	}

	/**
	 * Something that reads or writes the directory.
	 */
	@FunctionalInterface
	interface Action<T> {

		T run(PrivateDirectory directory) throws IOException;

	}

}
