package io.rpcnet.internal.settings;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.ConfigurableEnvironment;

/** Keeps a command for the CLI from starting a second node. */
final class JarModePostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if ("rpcnet".equals(environment.getSystemProperties().get("jarmode"))) {
			throw new FailureAnalyzedException("'-Djarmode=rpcnet' cannot run the CLI in an unpacked application.",
					"Run 'java -cp \"lib/*\" io.rpcnet.cli.RpcNetCommand' in the application's directory instead.");
		}
	}

}
