package io.rpcnet.docs;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the figures of the README are those of {@code benchmarks/RESULTS.md},
 * rounded to two digits.
 */
class HeadlineFiguresTests {

	private static final String README = "../README.md";

	@Test
	void cpuTimeOfAnOrder() throws IOException {
		String share = percent(cpuRelativeToGrpc("`order`, 16 in flight")) + " of gRPC's CPU time";
		assertThat(read(README)).contains("[" + share + "]", "needs " + share);
	}

	@Test
	void cpuTimeOfLargeLists() throws IOException {
		assertThat(read(README)).contains(
				"1,000 orders needs %s times".formatted(text(cpuRelativeToGrpc("`orders-1k`, 1 in flight"))),
				"100,000 numbers %s times".formatted(text(cpuRelativeToGrpc("`longs`, 1 in flight"))));
	}

	@Test
	void startupTime() throws IOException {
		BigDecimal seconds = cell("start-up", "`rpcnet`", "Added time, ms").movePointLeft(3);
		assertThat(read(README)).contains(text(seconds) + " s later");
	}

	private static BigDecimal cpuRelativeToGrpc(String load) throws IOException {
		return cell("side-by-side-payloads", load, "`rpcnet-blocking`");
	}

	/** Return the median in a cell of a generated table. */
	private static BigDecimal cell(String name, String row, String column) throws IOException {
		String results = read("../benchmarks/RESULTS.md");
		String part = results.substring(results.indexOf("<!-- performance-tables: " + name + " -->"),
				results.indexOf("<!-- end: " + name + " -->"));
		List<String> lines = part.lines().dropWhile((line) -> !cells(line).contains(column)).toList();
		String found = lines.stream().filter((line) -> line.startsWith("| " + row + " |")).findFirst().orElseThrow();
		String cell = cells(found).get(cells(lines.get(0)).indexOf(column));
		return new BigDecimal(cell.split(" ")[0].replace(",", ""));
	}

	private static List<String> cells(String line) {
		return List.of(line.split(" ?\\| ?"));
	}

	private static String percent(BigDecimal ratio) {
		return text(ratio.movePointRight(2)) + "%";
	}

	private static String text(BigDecimal figure) {
		return figure.round(new MathContext(2)).toPlainString();
	}

	private static String read(String file) throws IOException {
		return Files.readString(Path.of(file));
	}

}
