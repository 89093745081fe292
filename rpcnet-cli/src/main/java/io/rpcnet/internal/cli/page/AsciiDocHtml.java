package io.rpcnet.internal.cli.page;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the subset of AsciiDoc that the runbooks use: headings, paragraphs, flat
 * lists, listings, tables with a header row, inline code and cross references.
 */
final class AsciiDocHtml {

	private static final Pattern INLINE = Pattern.compile("`\\+(.*?)\\+`|`([^`]+)`|xref:([^\\s\\[]+)\\[([^]]*)]");

	private static final String LISTING = "----";

	private static final String TABLE = "|===";

	private final StringBuilder html = new StringBuilder();

	private final Deque<String> lines;

	private final Map<String, String> links;

	private String anchor = "";

	private AsciiDocHtml(String source, Map<String, String> links) {
		this.lines = new ArrayDeque<>(source.lines().toList());
		this.links = links;
	}

	/**
	 * Convert a section, whose heading becomes {@code h1}.
	 * @param links the URL of each id that cross references may name
	 */
	static String convert(String source, Map<String, String> links) {
		AsciiDocHtml converter = new AsciiDocHtml(source, links);
		while (!converter.lines.isEmpty()) {
			converter.block(converter.lines.remove());
		}
		return converter.html.toString();
	}

	private void block(String line) {
		if (line.startsWith("[#")) {
			this.anchor = line.substring(2, line.length() - 1);
		}
		else if (line.startsWith("==")) {
			int level = line.indexOf(' ') - 1;
			this.html.append("<h%d id=\"%s\">%s</h%1$d>\n".formatted(level, escape(this.anchor),
					inline(line.substring(level + 2))));
		}
		else if (line.equals(LISTING)) {
			this.html.append("<pre><code>%s</code></pre>\n".formatted(escape(delimited(LISTING))));
		}
		else if (line.equals(TABLE)) {
			table(delimited(TABLE));
		}
		else if (!line.isEmpty() && !line.startsWith("//") && !line.startsWith("[")) {
			this.lines.addFirst(line);
			text(takeUntil(String::isEmpty));
		}
	}

	private String delimited(String delimiter) {
		String content = takeUntil(delimiter::equals);
		this.lines.poll();
		return content;
	}

	private String takeUntil(Predicate<String> end) {
		List<String> taken = new ArrayList<>();
		while (!this.lines.isEmpty() && !end.test(this.lines.element())) {
			taken.add(this.lines.remove());
		}
		return String.join("\n", taken);
	}

	private void text(String text) {
		if (text.startsWith("* ") || text.startsWith(". ")) {
			String list = text.startsWith("* ") ? "ul" : "ol";
			this.html.append("<%s>\n%s</%1$s>\n".formatted(list, elements("li", text.substring(2).split("\n[*.] "))));
		}
		else {
			this.html.append(elements("p", text));
		}
	}

	/** Rows are separated by empty lines, and the first row is the header. */
	private void table(String content) {
		String cell = "th";
		this.html.append("<table>\n");
		for (String row : content.split("\n\n(?=\\|)")) {
			String separator = cell.equals("th") ? " \\| " : "\n\\| ";
			this.html.append("<tr>%s</tr>\n".formatted(elements(cell, row.substring(2).split(separator))));
			cell = "td";
		}
		this.html.append("</table>\n");
	}

	private String elements(String name, String... texts) {
		StringBuilder elements = new StringBuilder();
		for (String text : texts) {
			elements.append("<%s>%s</%1$s>\n".formatted(name, inline(text.replace("\\|", "|"))));
		}
		return elements.toString();
	}

	private String inline(String text) {
		return markUp(escape(text));
	}

	private String markUp(String escaped) {
		return INLINE.matcher(escaped).replaceAll((found) -> Matcher.quoteReplacement(replacement(found)));
	}

	private String replacement(MatchResult found) {
		String target = found.group(3);
		if (target == null) {
			return "<code>%s</code>".formatted((found.group(1) != null) ? found.group(1) : found.group(2));
		}
		String link = target.startsWith("#") ? this.links.get(target.substring(1)) : null;
		String text = markUp(found.group(4));
		// The other pages of the guide are not in the jar, and their address is unknown
		return (link != null) ? "<a href=\"%s\">%s</a>".formatted(link, text)
				: "%s <small>(guide: %s)</small>".formatted(text, target.replaceFirst("\\.adoc.*", ""));
	}

	static String escape(String text) {
		return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
	}

}
