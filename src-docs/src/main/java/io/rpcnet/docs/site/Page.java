package io.rpcnet.docs.site;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * A page as Asciidoctor has written it, from its title on.
 *
 * @param file the name of its file
 * @param html its text
 * @param root the same, parsed
 * @param sections its sections, the first of which has the title of the page
 */
record Page(String file, String html, Element root, List<Section> sections) {

	static Page read(Path file) throws IOException, ParserConfigurationException, SAXException {
		// Straight apostrophes, so that a pasted error message matches in the search
		String html = Tables.prepare(Files.readString(file).replace("&#8217;", "'"));
		String name = file.getFileName().toString();
		InputSource source = new InputSource(new StringReader("<main>" + html + "</main>"));
		source.setSystemId(name);
		Element root = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(source).getDocumentElement();
		List<Section> sections = new ArrayList<>();
		addSections(root, sections);
		return new Page(name, html, root, sections);
	}

	private static void addSections(Node node, List<Section> sections) {
		if (node instanceof Element element && element.getTagName().matches("h[1-6]")) {
			sections.add(new Section(element.getTagName(), element.getAttribute("id"), element.getTextContent(),
					new StringBuilder()));
		}
		else if (node.getNodeType() == Node.TEXT_NODE && !sections.isEmpty()) {
			sections.get(sections.size() - 1).text().append(node.getTextContent().replaceAll("\\s+", " "));
		}
		else {
			for (Node child = node.getFirstChild(); child != null; child = child.getNextSibling()) {
				addSections(child, sections);
			}
		}
	}

	String title() {
		return this.sections.get(0).heading();
	}

	/**
	 * Write links to the sections.
	 */
	String contents() {
		return this.sections.stream()
			.skip(1)
			.map((section) -> "<li class=\"%s\">%s</li>\n".formatted(section.level(),
					new Link("#" + section.id(), section.heading()).html("")))
			.collect(Collectors.joining());
	}

	/**
	 * A heading, and the text up to the next one.
	 *
	 * @param level the element of the heading, such as {@code h2}
	 * @param id the anchor, which is empty for the title of the page
	 * @param heading the heading
	 * @param text the text without markup
	 */
	record Section(String level, String id, String heading, StringBuilder text) {

	}

}
