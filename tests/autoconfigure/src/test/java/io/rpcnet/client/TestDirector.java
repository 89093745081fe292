package io.rpcnet.client;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

import io.rpcnet.NodesExtension;

/**
 * A director that forwards all calls.
 */
@EnableAutoConfiguration
final class TestDirector {

	private TestDirector() {
	}

	/**
	 * Start a director for all members of a test.
	 */
	static ConfigurableApplicationContext start(NodesExtension nodes, String... arguments) {
		return nodes.start(TestDirector.class, StringUtils.concatenateStringArrays(arguments,
				new String[] { "--rpcnet.node.role=director", "--rpcnet.director.forward=*" }));
	}

}
