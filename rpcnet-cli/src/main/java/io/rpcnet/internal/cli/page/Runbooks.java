package io.rpcnet.internal.cli.page;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The runbooks of the guide as HTML pages, for operators who cannot reach the guide.
 */
public final class Runbooks {

	private static final Pattern HEADING = Pattern.compile("^\\[#([\\w-]+)]\n(==+) (.*)$", Pattern.MULTILINE);

	private static final Runbooks INSTANCE = new Runbooks(PageFiles.read("runbooks.adoc"));

	private final String template = PageFiles.read("runbook.html");

	private final String style = PageFiles.read("theme.css", "runbook.css");

	private final Map<String, Runbook> runbooks = new LinkedHashMap<>();

	/** The relative URL of each heading, by id. */
	private final Map<String, String> links = new HashMap<>();

	private Runbooks(String source) {
		for (String section : source.split("(?m)(?=^\\[#[\\w-]+]\n== )")) {
			Matcher heading = HEADING.matcher(section);
			if (heading.lookingAt()) {
				String id = heading.group(1);
				this.runbooks.put(id, new Runbook(heading.group(3), section));
				this.links.put(id, id);
				while (heading.find()) {
					this.links.put(heading.group(1), id + "#" + heading.group(1));
				}
			}
		}
	}

	/**
	 * Return a runbook.
	 * @param id the fixed id of its heading, to which alerts and the web UI link
	 * @return the HTML document, or null if there is no such runbook
	 */
	public static @Nullable String find(String id) {
		Runbook runbook = INSTANCE.runbooks.get(id);
		return (runbook != null) ? INSTANCE.render(runbook) : null;
	}

	private String render(Runbook runbook) {
		StringBuilder index = new StringBuilder();
		this.runbooks.forEach((id, other) -> index.append("* xref:#%s[%s]\n".formatted(id, other.title())));
		return PageFiles.fill(this.template,
				Map.of("style", this.style, "style-hash", PageFiles.hash(this.style), "title",
						AsciiDocHtml.escape(runbook.title()), "content",
						AsciiDocHtml.convert(runbook.source(), this.links), "index",
						AsciiDocHtml.convert(index.toString(), this.links)));
	}

	private record Runbook(String title, String source) {

	}

}
