package io.rpcnet.internal.cli.session;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.Terminal;

/**
 * What each command needs.
 */
public final class Session {

	private final CommandLine line;

	private final Terminal terminal;

	private @Nullable Target target;

	/**
	 * Create a session.
	 * @param line what the user typed
	 * @param terminal where to read and write
	 */
	public Session(CommandLine line, Terminal terminal) {
		this.line = line;
		this.terminal = terminal;
	}

	public CommandLine line() {
		return this.line;
	}

	public Terminal terminal() {
		return this.terminal;
	}

	public boolean json() {
		return this.line.has("--json");
	}

	/**
	 * Return the cluster that the user means. It is determined lazily, so that usage
	 * errors are reported first.
	 */
	public Target target() {
		if (this.target == null) {
			this.target = TargetFinder.of(this.line, this.terminal).find();
		}
		return this.target;
	}

}
