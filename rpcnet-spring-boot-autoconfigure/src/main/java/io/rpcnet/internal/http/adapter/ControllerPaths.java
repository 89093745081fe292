package io.rpcnet.internal.http.adapter;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.http.server.RequestPath;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.http.RequestHeadReader;
import io.rpcnet.internal.http.catalog.CallPath;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;
import io.rpcnet.internal.lifecycle.Lazy;

/**
 * Decides which requests under the base path belong to the application's controllers. As
 * among controllers, the more specific mapping wins. Thread-safe.
 */
final class ControllerPaths {

	private final PathPattern base;

	private final String prefix;

	private final OfferedContracts contracts;

	private final RequestHeadReader heads;

	private final Supplier<List<PathPattern>> patterns;

	/**
	 * Create the paths.
	 * @param controllers supplies the patterns of all controllers, after startup
	 */
	ControllerPaths(HttpSettings settings, OfferedContracts contracts, RequestHeadReader heads,
			Supplier<Stream<PathPattern>> controllers) {
		this.prefix = settings.path() + "/";
		this.base = PathPatternParser.defaultInstance.parse(this.prefix + "**");
		this.contracts = contracts;
		this.heads = heads;
		this.patterns = new Lazy<>(() -> controllers.get()
			.filter((pattern) -> (pattern.getPatternString() + "/").startsWith(this.prefix))
			.toList());
	}

	/** Return the pattern of all paths under the base path. */
	PathPattern base() {
		return this.base;
	}

	/** Return whether a path under the base path is that of a call or of the document. */
	boolean isOffered(RequestPath path) {
		List<String> segments = this.heads.segments(path);
		CallPath call = CallPath.parse(segments);
		return (call != null) ? this.contracts.mayOffer(call.contract()) : segments.equals(HttpGateway.DOCUMENT);
	}

	/** Return whether a request is under the base path, and no controller takes it. */
	boolean isLeftToGateway(RequestPath path) {
		if (!this.base.matches(path.pathWithinApplication())) {
			return false;
		}
		for (PathPattern pattern : this.patterns.get()) {
			if (pattern.matches(path.pathWithinApplication()) && !(isGeneric(pattern) && isOffered(path))) {
				return false;
			}
		}
		return true;
	}

	// A variable or a wildcard stands where a call has the name of its contract
	private boolean isGeneric(PathPattern pattern) {
		return Stream.of("{", "*").anyMatch((start) -> pattern.getPatternString().startsWith(this.prefix + start));
	}

}
