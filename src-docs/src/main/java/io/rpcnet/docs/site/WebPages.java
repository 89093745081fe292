package io.rpcnet.docs.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the output of Asciidoctor into a site: puts the frame around each page, and
 * writes the search index.
 */
public final class WebPages {

	private WebPages() {
	}

	/**
	 * Complete the pages in a directory.
	 * @param arguments the directory with the frame, the style sheet and the script; the
	 * directory with the pages; the version that they describe; the root directory of the
	 * repository; its address
	 */
	public static void main(String[] arguments) throws Exception {
		Path sources = Path.of(arguments[0]);
		Path site = Path.of(arguments[1]);
		String frame = Files.readString(sources.resolve("frame.html")).replace("{version}", arguments[2]);
		RepositoryLinks links = new RepositoryLinks(Path.of(arguments[3]), arguments[4]);
		List<Page> pages = new ArrayList<>(List.of(Page.read(site.resolve("index.html"))));
		Menu menu = Menu.of(pages.get(0));
		for (Link link : menu.links()) {
			pages.add(Page.read(site.resolve(link.target())));
		}
		Files.writeString(site.resolve("guide-index.js"), "guideIndex(" + index(pages) + ");\n");
		for (Page page : pages) {
			Files.writeString(site.resolve(page.file()), links.addTo(fill(frame, page, menu)));
		}
		for (String file : List.of("guide.css", "guide.js")) {
			Files.copy(sources.resolve(file), site.resolve(file), StandardCopyOption.REPLACE_EXISTING);
		}
	}

	private static String fill(String frame, Page page, Menu menu) {
		return frame.replace("{title}", Link.escape(page.title()))
			.replace("{menu}", menu.html(page))
			.replace("{sections}", page.contents())
			.replace("{neighbours}", menu.neighbours(page))
			// Last, because the page itself may contain such placeholders
			.replace("{page}", page.html());
	}

	private static String index(List<Page> pages) {
		return JsonMapper.shared()
			.writeValueAsString(
					pages.stream().map((page) -> Map.of("file", page.file(), "sections", page.sections())).toList());
	}

}
