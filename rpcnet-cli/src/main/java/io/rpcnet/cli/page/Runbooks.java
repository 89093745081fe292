package io.rpcnet.cli.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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
		List<Integer> starts = new ArrayList<>();
		String runbook = "";
		Matcher heading = HEADING.matcher(source);
		while (heading.find()) {
			String id = heading.group(1);
			if (heading.group(2).equals("==")) {
				runbook = id;
				starts.add(heading.start());
			}
			this.links.put(id, id.equals(runbook) ? id : runbook + "#" + id);
		}
		starts.add(source.length());
		for (int i = 1; i < starts.size(); i++) {
			heading.find(starts.get(i - 1));
			this.runbooks.put(heading.group(1),
					new Runbook(heading.group(3), source.substring(heading.start(), starts.get(i))));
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
