package io.rpcnet.internal.cli.terminal;

import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.cli.json.Printable;

/**
 * Rows with columns as wide as their longest cell.
 */
public final class Table {

	private final List<List<String>> rows = new ArrayList<>();

	private final int[] widths;

	public Table(String... titles) {
		this.widths = new int[titles.length];
		add(titles);
	}

	/**
	 * Add a row.
	 * @param cells one for each title; empty ones are shown as a dash
	 */
	public void add(String... cells) {
		List<String> row = new ArrayList<>();
		for (String cell : cells) {
			String text = cell.isEmpty() ? "-" : Printable.text(cell);
			this.widths[row.size()] = Math.max(this.widths[row.size()], width(text));
			row.add(text);
		}
		this.rows.add(row);
	}

	public List<String> lines() {
		List<String> lines = new ArrayList<>();
		for (List<String> row : this.rows) {
			StringBuilder line = new StringBuilder();
			for (int column = 0; column < row.size(); column++) {
				String cell = row.get(column);
				line.append(cell).append(" ".repeat(this.widths[column] - width(cell) + 2));
			}
			lines.add(line.toString().stripTrailing());
		}
		return lines;
	}

	private static int width(String cell) {
		return cell.codePointCount(0, cell.length());
	}

}
