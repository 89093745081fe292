package io.rpcnet.internal.page;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * Registers the resources of the web UI and its runbooks for native images.
 */
public final class PageRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (String extension : List.of("html", "css", "js", "adoc")) {
			hints.resources().registerPattern("io/rpcnet/internal/cli/page/*." + extension);
		}
	}

}
