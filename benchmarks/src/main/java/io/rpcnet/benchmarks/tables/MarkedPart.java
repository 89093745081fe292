package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The generated part of a handwritten file, between two comment lines.
 *
 * @param file the file
 * @param begin the line before the part, with its line break
 * @param end the line after the part, with its line break
 */
record MarkedPart(Path file, String begin, String end) {

	static final String BEGIN = "<!-- performance-tables: ";

	static MarkedPart inMarkdown(Path file, String name) {
		return new MarkedPart(file, BEGIN + name + " -->\n", "<!-- end: " + name + " -->\n");
	}

	/**
	 * Replace the text between the two lines.
	 * @return the problem, if the file lacks one of the lines
	 */
	List<String> replace(String content, Run source) throws IOException {
		String text = Files.readString(this.file);
		int from = text.indexOf(this.begin);
		int to = text.indexOf(this.end, from);
		if (from < 0 || to < 0) {
			String problem = "%s: the place of the table is not marked. Add the lines '%s' and '%s'";
			return List.of(problem.formatted(this.file, this.begin.strip(), this.end.strip()));
		}
		Files.writeString(this.file, text.substring(0, from) + this.begin + content + text.substring(to));
		System.out.println("%s: table written from %s".formatted(this.file.normalize(), source.file()));
		return List.of();
	}

}
