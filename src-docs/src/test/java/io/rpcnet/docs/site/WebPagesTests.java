package io.rpcnet.docs.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WebPages}, with a guide of three pages.
 */
class WebPagesTests {

	@TempDir
	private Path folder;

	@BeforeEach
	void write() throws Exception {
		Files.writeString(this.folder.resolve("index.html"), """
				<h1>Guide</h1>
				<div><h2 id="start">Tutorial</h2><dl><dt><a href="c.html">Gamma</a></dt></dl></div>
				<div><h2 id="how-to">How-to</h2><div><h3 id="run">Run &amp; watch</h3>
				<dl><dt><a href="b.html">Beta</a></dt><dd>Second</dd><dt><a href="a.html">Alpha</a></dt></dl></div>
				</div><div><h2 id="packages">Packages</h2></div>
				""");
		Files.writeString(this.folder.resolve("c.html"), "<h1>Gamma</h1>");
		Files.writeString(this.folder.resolve("a.html"), """
				<h1>Alpha</h1>
				<p>About {menu}</p>
				<h2 id="types">List&lt;T&gt;</h2>
				<table class="tableblock"><thead><tr><th class="a"><code>"$1"</code></th><th>Fix</th></tr></thead>
				<tr><td>a &lt;b&gt;</td><td>c&#8217;s</td></tr><tr><td>d</td><td>e</td></tr></table>
				""");
		Files.writeString(this.folder.resolve("b.html"),
				"""
						<h1>Beta</h1>
						<a href="../../../../rpcnet-api/src/main/java/io/rpcnet/http/package-info.java#openapi">Javadoc</a>
						<p><code>deploy/bin</code>, <code>application/json</code>, <a href="a.html"><code>README.md</code></a></p>
						""");
		WebPages
			.main(new String[] { "src/docs/html", this.folder.toString(), "1.2.3", "..", "https://example.org/tree" });
	}

	private String read(String file) throws IOException {
		return Files.readString(this.folder.resolve(file));
	}

	@Test
	void menuHasThePagesInTheOrderOfTheStartPage() throws IOException {
		assertThat(read("a.html")).contains("""
				<h2>Tutorial</h2>
				<ul>
				<li><a href="c.html">Gamma</a></li>
				</ul>
				<h2>How-to: Run &amp; watch</h2>
				<ul>
				<li><a href="b.html">Beta</a></li>
				<li><a href="a.html" aria-current="page">Alpha</a></li>
				</ul>
				</nav>""")
			.contains("<a href=\"b.html\" rel=\"prev\">Beta</a>", "<a href=\"#types\">List&lt;T></a>", "1.2.3");
	}

	@Test
	void textOfAPageIsNoPlaceholder() throws IOException {
		assertThat(read("a.html")).contains("<p>About {menu}</p>");
	}

	@Test
	void cellsAreLabelledWithTheHeadingsOfTheirColumns() throws IOException {
		assertThat(read("a.html"))
			.contains("<tr><td data-label=\"&quot;$1&quot;\">d</td><td data-label=\"Fix\">e</td></tr>");
	}

	@Test
	void indexHasTheTextOfEachSection() throws IOException {
		assertThat(read("guide-index.js")).contains("\"heading\":\"List<T>\"", " a <b>", "c's").doesNotContain("<td");
	}

	@Test
	void linksToSourcesLeadToTheirJavadoc() throws IOException {
		assertThat(read("b.html")).contains("\"api/io/rpcnet/http/package-summary.html#openapi\"");
	}

	@Test
	void pathsOfTheRepositoryBecomeLinks() throws IOException {
		assertThat(read("b.html")).contains("<a href=\"https://example.org/tree/deploy/bin\"><code>")
			.containsOnlyOnce("example.org/tree");
	}

}
