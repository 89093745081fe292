package io.rpcnet.internal.cli.page;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterPage} and its {@link Runbooks}.
 */
class ClusterPageTests {

	private final String html = new String(ClusterPage.html(), StandardCharsets.UTF_8);

	@ParameterizedTest
	@ValueSource(strings = { "script", "style" })
	void onlyWhatIsInTheFileIsAllowed(String element) throws Exception {
		String content = this.html.substring(this.html.indexOf("<" + element + ">") + element.length() + 2,
				this.html.indexOf("</" + element + ">"));
		String hash = Base64.getEncoder()
			.encodeToString(MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8)));
		assertThat(this.html).contains("default-src 'none'", element + "-src 'sha256-" + hash + "'");
	}

	@Test
	void nothingComesFromOtherHosts() {
		assertThat(this.html.replace("http://www.w3.org/2000/svg", "")).doesNotContain("http:", "https:", "//cdn");
	}

	@Test
	void dataNeverBecomesMarkup() {
		assertThat(this.html).doesNotContainIgnoringCase("innerHTML", "outerHTML", "insertAdjacentHTML",
				"document.write", "eval(", "new Function", "DOMParser");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a-node-is-down", "a-contract-has-no-workers", "the-balancer-has-no-directors",
			"a-worker-is-slow", "a-cpu-limit-pauses-a-node", "a-worker-refuses-calls", "nodes-do-not-find-each-other",
			"the-cluster-is-cut-in-two", "calls-are-blocked-but-gossip-works", "calls-leave-the-region",
			"a-node-is-not-ready", "a-log-disk-is-full", "a-certificate-expires", "a-key-was-stolen", "clocks-differ",
			"names-cannot-be-resolved", "back-up-and-restore-the-member-list", "add-or-remove-workers",
			"update-and-roll-back" })
	void releasedRunbookIdsStay(String id) {
		String text = Runbooks.find(id).replaceAll("(?s)<(pre|code|style)>.*?</\\1>", "");
		assertThat(text).contains("<h1 id=\"%s\">".formatted(id))
			.doesNotContain("[#", "xref:", "`", "|", "----", "[cols", "[source", "// ", "*", "{{", "(guide: #");
	}

	@Test
	void runbooksHaveTablesListsLinksAndEscapedCode() {
		assertThat(Runbooks.find("a-node-is-down")).contains("<th>Message</th>", "<td><code>curl: (6)</code></td>",
				"<pre><code>cluster-health\n", "<a href=\"names-cannot-be-resolved\">DNS lookups fail</a>",
				"<a href=\"before-you-start#kubernetes\">", "default-src 'none'");
		assertThat(Runbooks.find("a-certificate-expires")).contains("<li><code>TAKEN</code>: ",
				"certificate rotation <small>(guide: tls)</small>");
		assertThat(Runbooks.find("before-you-start")).contains("<h2 id=\"kubernetes\">", "&quot;$pod&quot; 9090 &amp;");
		assertThat(Runbooks.find("nothing")).isNull();
	}

}
