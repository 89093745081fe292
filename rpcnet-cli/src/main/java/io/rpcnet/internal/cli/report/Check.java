package io.rpcnet.internal.cli.report;

import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.cli.json.Json;

/**
 * A check of a cluster, with its findings.
 *
 * @param id the question in JSON output, which never changes because scripts identify the
 * check by it
 * @param text the question in terminal output
 * @param problems the problems that were found, each as a sentence
 * @param runbook the runbook that explains how to fix them
 * @param unchecked what could not be checked and why, each as a sentence
 */
public record Check(String id, String text, List<String> problems, String runbook, List<String> unchecked) {

	public Check(String id, String text, List<String> problems, String runbook) {
		this(id, text, problems, runbook, List.of());
	}

	public Check(String id, List<String> problems, String runbook) {
		this(id, id, problems, runbook);
	}

	public Check withUnchecked(List<String> unchecked) {
		return new Check(this.id, this.text, this.problems, this.runbook, unchecked);
	}

	public Result result() {
		return !this.problems.isEmpty() ? Result.NO : this.unchecked.isEmpty() ? Result.YES : Result.UNKNOWN;
	}

	public List<String> lines() {
		List<String> lines = new ArrayList<>(List.of(result().prefix + this.text));
		this.problems.forEach((problem) -> lines.add("     " + problem));
		this.unchecked.forEach((reason) -> lines.add("     " + reason));
		if (result() == Result.NO) {
			lines.add("     See the runbook '%s'".formatted(this.runbook));
		}
		return lines;
	}

	public Json json() {
		Json json = Json.EMPTY.with("question", this.id).with("yes", Json.of(result() == Result.YES));
		if (result() == Result.NO) {
			json = json.with("problems", Json.ofStrings(this.problems)).with("runbook", this.runbook);
		}
		if (result() == Result.UNKNOWN) {
			json = json.with("unknown", Json.of(true));
		}
		return this.unchecked.isEmpty() ? json : json.with("unchecked", Json.ofStrings(this.unchecked));
	}

	/**
	 * The result of a check, from the best to the worst.
	 */
	public enum Result {

		YES("yes  ", 0), UNKNOWN("unknown  ", 3), NO("NO   ", 1);

		private final String prefix;

		private final int exitStatus;

		Result(String prefix, int exitStatus) {
			this.prefix = prefix;
			this.exitStatus = exitStatus;
		}

		public int exitStatus() {
			return this.exitStatus;
		}

	}

}
