package io.rpcnet.internal.cli.call;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.input.Source;
import io.rpcnet.internal.cli.input.Words;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * The {@code -d} option.
 *
 * @param value the data itself, {@code @FILE}, or {@code -} for standard input
 * @param terminal provides standard input
 */
record DataOption(String value, Terminal terminal) {

	/**
	 * Return the option, or null if it is absent.
	 */
	static @Nullable DataOption of(Session session) {
		List<String> values = session.line().values("-d");
		if (values.isEmpty()) {
			return null;
		}
		if (values.size() > 1) {
			throw new UsageException("-d is given more than once");
		}
		Words.requireDecoded(values.get(0));
		return new DataOption(values.get(0), session.terminal());
	}

	/**
	 * Reject arguments that the data would replace.
	 */
	void requireAlone(List<String> words) {
		if (!words.isEmpty()) {
			throw new UsageException(
					"unexpected argument '%s' beside -d; use either arguments or -d".formatted(words.get(0)));
		}
	}

	boolean isInline() {
		return !this.value.equals("-") && !this.value.startsWith("@");
	}

	String text() {
		return isInline() ? this.value : open().text();
	}

	Source open() {
		if (isInline()) {
			return new Source("the data", new ByteArrayInputStream(this.value.getBytes(StandardCharsets.UTF_8)));
		}
		return (this.value.equals("-") || this.value.equals("@-")) ? Source.standardInput(this.terminal.in())
				: Source.file(this.value.substring(1));
	}

}
