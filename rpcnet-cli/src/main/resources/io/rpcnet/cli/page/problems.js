// Detects problems, and lists them with links to their runbooks.

const MAX_PROBLEMS = 12;

function findProblems(calls) {
	const problems = [];
	const report = (runbook, text, node, mark, severe) => {
		if (!problems.some((problem) => problem.text === text)) {
			problems.push({ runbook, text, node, mark, severe });
		}
	};
	const live = liveNodes();
	availability(live, report);
	failures(live, calls, report);
	slowness(live, report);
	drains(live, report);
	certificates(live, report);
	connections(live, report);
	contracts(live, report);
	versions(live, report);
	return problems.sort((one, other) => Number(other.severe || false) - Number(one.severe || false));
}

const DENIED = ['PERMISSION_DENIED', 'UNAUTHENTICATED'];

// ClusterPage inserts the text from NodeMessages
const UNTRUSTED_DIRECTOR = "{{untrusted-director}}";

function availability(live, report) {
	const denying = group(live.filter((entry) => DENIED.includes(entry.status)), (entry) => String(entry.failure).includes(UNTRUSTED_DIRECTOR));
	for (const [untrusted, same] of denying) {
		report(null, listNames(same.map((entry) => entry.node.label)) + ' denied access. ' + (untrusted
			? "Connect to a trusted director, or list the connected node in 'rpcnet.security.directors' on these nodes."
			: "On each of these nodes, grant the 'rpcnet:read' permission in 'rpcnet.security.identities': " + same[0].failure));
	}
	for (const entry of live) {
		if (unresponsive(entry)) {
			report('a-node-is-down', entry.node.label + ' does not respond: ' + entry.failure, entry.node.label, 'no response', true);
		}
	}
	for (const entry of live) {
		for (const failed of entry.view && entry.view.failed || []) {
			const back = live.some((other) => other.node.label === failed.label);
			if (!back) {
				report('a-node-is-down', failed.label + ' has failed and has not rejoined', failed.label, 'failed', true);
			}
		}
	}
}

const toNode = (calls, label) => combine(calls.filter((flow) => flow.byCaller && flow.to === label));

function failures(live, calls, report) {
	for (const entry of live) {
		const sent = toNode(calls, entry.node.label);
		const own = received(entry);
		const { label } = entry.node;
		const frequent = (count, { requests }) => count >= 3 && count > 0.05 * requests;
		const reported = (count, outcome) => `Callers report that ${share(count, sent.requests)} of their calls to ${label} ${outcome}`;
		if (frequent(own.failures, own)) {
			report('a-worker-refuses-calls', label + ' fails ' + share(own.failures, own.requests) + ' of its calls', label, 'failing', true);
		}
		else if (frequent(sent.failures - sent.refusals, sent)) {
			// Older callers do not count denied calls separately
			report('a-worker-refuses-calls', reported(sent.failures - sent.refusals, 'fail or are rejected'), label, 'calls fail', true);
		}
		if (frequent(sent.refusals, sent)) {
			report('a-worker-refuses-calls', reported(sent.refusals, 'are denied access'), label, 'denies calls', true);
		}
	}
}

function slowness(live, report) {
	const calls = flows(MEMORY);
	for (const equals of group(live, (entry) => work(entry.node)).values()) {
		const each = equals.map((entry) => ({ label: entry.node.label, ...toNode(calls, entry.node.label) }));
		const all = sum(each.map((one) => one.requests));
		for (const one of each) {
			const others = each.filter((other) => other !== one && other.requests > 0);
			const usual = sum(others.map((other) => other.micros / 1000)) / sum(others.map((other) => other.requests));
			const own = one.micros / 1000 / one.requests;
			if (one.requests >= 2 && others.length > 0 && own > 3 * usual && own > usual + 5) {
				report('a-worker-is-slow', one.label + ' responds ' + Math.round(own / usual) + ' × slower than comparable nodes and receives '
					+ share(one.requests, all) + ' of the calls', one.label, 'slow');
			}
		}
	}
}

function drains(live, report) {
	for (const entry of live) {
		const drain = entry.view && entry.view.drain;
		if (drain && drain !== 'ACTIVE') {
			report('a-node-is-not-ready', entry.node.label + (drain === 'DRAINED' ? ' has been drained' : ' has been draining')
				+ (entry.view.drainSince ? ' for ' + ago(entry.view.drainSince) : '') + ' and accepts no calls', entry.node.label, 'drained');
		}
		else if (entry.view?.ready === false) {
			report('a-node-is-not-ready', entry.node.label + ' is not ready, so callers avoid it', entry.node.label, 'not ready');
		}
	}
}

function certificates(live, report) {
	const ends = group(live.flatMap((entry) => (entry.view && entry.view.expiring || []).map((one) => ({ ...one, label: entry.node.label }))),
		(one) => one.bundle + ' ' + one.notAfter);
	for (const same of ends.values()) {
		const labels = [...new Set(same.map((one) => one.label))];
		const seconds = (Date.parse(same[0].notAfter) - Date.now()) / 1000;
		report('a-certificate-expires', 'The certificate of ' + names(labels)
			+ (seconds > 0 ? ' expires in ' + duration(Math.round(seconds)) : ' has expired') + ' (bundle ' + same[0].bundle + ')', null, null, seconds <= 0);
	}
	for (const entry of live) {
		for (const update of entry.view && entry.view.refused || []) {
			report('a-certificate-expires', entry.node.label + ' rejected the updated files of bundle ' + update.bundle + ': ' + update.problem);
		}
	}
}

function connections(live, report) {
	for (const entry of live) {
		if (entry.view?.notJoined) {
			report('nodes-do-not-find-each-other', `${entry.node.label} has not joined the cluster. ${entry.view.notJoined}`, entry.node.label, 'not joined', true);
		}
		for (const region of entry.view && entry.view.regions || []) {
			report('calls-leave-the-region', 'Region ' + region.name + ' is not connected to ' + entry.node.label
				+ (region.obstacle ? ': ' + region.obstacle : ''));
		}
	}
	const cut = group(live.flatMap((entry) => (entry.view && entry.view.unreachable || []).map((one) => ({ ...one, by: entry.node.label }))),
		(one) => one.label);
	for (const [label, same] of cut) {
		report('calls-are-blocked-but-gossip-works', names(same.map((one) => one.by)) + ' cannot connect to ' + label + ': ' + same[0].reason,
			label, 'unreachable', true);
	}
}

function contracts(live, report) {
	const wanted = new Map(served);
	live.forEach((entry) => (entry.view && entry.view.failed || [])
		.forEach((failed) => (failed.contracts || []).forEach((name) => wanted.set(name, failed.label))));
	for (const [name, label] of wanted) {
		if (!live.some((entry) => entry.node.state === 'UP' && !unresponsive(entry)
				&& (entry.node.contracts || []).some((contract) => contract.name === name))) {
			report('a-contract-has-no-workers', 'No node serves ' + name + '. It was last served by ' + label, null, null, true);
		}
	}
}

const unresponsive = (entry) => entry.status && entry.status !== 'UNIMPLEMENTED' && !DENIED.includes(entry.status);

function versions(live, report) {
	for (const equals of group(live.filter((entry) => entry.node.applicationVersion), (entry) => work(entry.node)).values()) {
		const found = group(equals, (entry) => entry.node.applicationVersion);
		if (found.size > 1) {
			report('update-and-roll-back', 'Versions differ: ' + [...found].map(([version, same]) => version + ' on '
				+ names(same.map((entry) => entry.node.label))).join('; '));
		}
	}
}

function renderProblems(problems) {
	const shown = problems.slice(0, MAX_PROBLEMS);
	if (problems.length > MAX_PROBLEMS) {
		shown.push({ text: 'and ' + plural(problems.length - MAX_PROBLEMS, 'more problem') });
	}
	const link = (runbook) => runbook ? [' ', element('a', { href: base + runbook, target: '_blank', rel: 'noopener' }, 'Runbook')] : [];
	reconcile(byId('problems'), shown.map((problem, index) => ({ ...problem, key: index + ' ' + problem.runbook })),
		(problem) => element('li', {}, element('span'), ...link(problem.runbook)),
		(item, problem) => {
			item.classList.toggle('severe', Boolean(problem.severe));
			show(item.firstChild, (problem.severe ? '✕ ' : '! ') + problem.text);
		});
}
