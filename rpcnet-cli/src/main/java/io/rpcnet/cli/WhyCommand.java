package io.rpcnet.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

import io.rpcnet.internal.cli.diagnosis.CallerRates.Rate;
import io.rpcnet.internal.cli.diagnosis.Diagnosis;
import io.rpcnet.internal.cli.diagnosis.DiagnosisQuery;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.report.Check;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.report.NodeCalls;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.Table;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Shows what is failing and why, or who calls a contract.
 *
 * @param session the command line, the terminal and the cluster
 */
record WhyCommand(Session session) {

	Check.Result why() {
		this.session.line().require();
		Diagnosis diagnosis = diagnose();
		Terminal terminal = this.session.terminal();
		terminal.printIfOpen(this.session.json() ? List.of(diagnosis.json().toString()) : diagnosis.lines());
		List<String> hidden = diagnosis.withoutDetails().stream().limit(5).map(ClusterChecks::label).toList();
		if (!hidden.isEmpty()) {
			terminal.warn(
					"Exception messages and stack frames of %s are hidden. They need the 'rpcnet:messages' permission. For nodes that you cannot reach directly, the connected node also needs it.",
					String.join(", ", hidden));
		}
		return diagnosis.check().result();
	}

	void callers() {
		List<String> names = this.session.line().require("a contract or a method");
		Diagnosis diagnosis = diagnose();
		Terminal terminal = this.session.terminal();
		List<Rate> rates = diagnosis.callers().of(names);
		Table table = new Table("CALLER", "METHOD", "CALLS/S", "FAILED");
		for (Rate rate : rates) {
			boolean unknown = rate.failures() == 0 && diagnosis.failsOneWay(rate.route());
			table.add(rate.caller(), rate.route(), NodeCalls.rate(rate.calls()),
					unknown ? "unknown" : Diagnosis.percent(rate.failures() / rate.calls()));
			if (this.session.json()) {
				terminal.print(Json.EMPTY.with("caller", rate.caller())
					.with("method", rate.route())
					.with("callsPerSecond", number(rate.calls()))
					.with("failuresPerSecond", unknown ? Json.NULL : number(rate.failures())), true);
			}
		}
		if (rates.isEmpty()) {
			terminal.warn("No calls to '%s' were seen in the last 30 seconds. 'rpcnet describe' lists the full names.",
					names.get(0));
		}
		else if (!this.session.json()) {
			terminal.print(table);
		}
		diagnosis.unknown().forEach((gap) -> terminal.warn("%s", gap));
		if (!diagnosis.withUnlistedCallers().isEmpty()) {
			terminal.warn("Some external callers of %s are missing, because there are too many.",
					diagnosis.withUnlistedCallers());
		}
	}

	private static Json number(double value) {
		return Json.literal(String.format(Locale.ROOT, "%.2f", value));
	}

	// The first node may be the one that is broken
	private Diagnosis diagnose() {
		return this.session.target().first((address) -> {
			try (NodeClient node = this.session.target().connect(address)) {
				return Optional.of(new DiagnosisQuery(this.session.target()).run(node));
			}
		}).orElseThrow(() -> new UsageException("no node was specified"));
	}

}
