package io.rpcnet.deploy.support;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import org.springframework.test.util.TestSocketUtils;

/**
 * Chooses ports for processes that bind them later, or again after a restart.
 */
public final class FreePorts {

	/** Above the default ports of nodes and of the other programs that tests start. */
	private static final int FIRST = 11_000;

	/** Linux may give any port from here on to another socket in the meantime. */
	private static final int FIRST_EPHEMERAL = 32_768;

	private static final Set<Integer> chosen = ConcurrentHashMap.newKeySet();

	private FreePorts() {
	}

	/** Return a free port that no earlier call has returned. */
	public static int next() {
		return IntStream.generate(TestSocketUtils::findAvailableTcpPort)
			.filter((port) -> port >= FIRST && port < FIRST_EPHEMERAL && chosen.add(port))
			.findFirst()
			.orElseThrow();
	}

}
