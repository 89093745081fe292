package io.rpcnet.docs.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Links the site to its Javadoc and to the repository. The pages link to Java sources, so
 * that these links also work on GitHub.
 *
 * @param project the root directory of the repository
 * @param address the address of that directory for readers of the site
 */
record RepositoryLinks(Path project, String address) {

	private static final Pattern SOURCE = Pattern.compile("href=\"(?:\\.\\./)+[\\w-]+/src/main/java/([\\w/-]+)\\.java");

	/** Matches links and listings too, in order to skip them. */
	private static final Pattern PATH = Pattern
		.compile("(?s)<a .*?</a>|<pre.*?</pre>|<code>([\\w-]+(?:/[\\w./-]+|\\.md))</code>");

	String addTo(String html) {
		String withJavadoc = SOURCE.matcher(html)
			.replaceAll(
					(link) -> "href=\"api/%s.html".formatted(link.group(1).replace("package-info", "package-summary")));
		return PATH.matcher(withJavadoc).replaceAll((code) -> Matcher.quoteReplacement(link(code)));
	}

	private String link(MatchResult code) {
		String path = code.group(1);
		if (path == null || path.contains("target/") || !Files.exists(this.project.resolve(path))) {
			return code.group();
		}
		return "<a href=\"%s/%s\">%s</a>".formatted(this.address, path, code.group());
	}

}
