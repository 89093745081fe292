// Lists the problems that 'rpcnet why' finds, with links to their runbooks.

const MAX_PROBLEMS = 12;
const SIGNS = { error: '✕', warning: '!', note: '–', unknown: '?' };

let diagnosis = { problems: [], notes: [], unknown: [] };

// The sign, the word and the colour of each node with a finding. An origin may also be affected by another problem
function marksOf({ problems, notes }) {
	const marked = (findings, labels, state) => findings.flatMap((problem) => problem[labels].map((label) => [label, state(problem)]));
	const origin = ({ level, reason }) => level === 'error' ? ['✕', reason, 'bad'] : ['▲', reason, 'warn'];
	return new Map([...marked(problems, 'nodes', origin), ...marked(problems, 'affected', () => ['◆', 'affected', 'affected']),
		...marked(notes.filter((note) => note.methods.length === 0), 'nodes', origin)].reverse());
}

function isFailing({ from, to }) {
	const has = (box, label) => box.entries ? box.entries.some((entry) => entry.node.label === label) : box.label === label;
	return diagnosis.problems.some(({ edges }) => edges.some(([caller, called]) => has(from, caller) && has(to, called)));
}

function renderProblems({ problems, notes, unknown }) {
	const all = [...problems, ...unknown.map((text) => ({ level: 'unknown', text })), ...notes];
	const shown = all.slice(0, MAX_PROBLEMS);
	if (all.length > MAX_PROBLEMS) {
		shown.push({ level: 'note', text: 'and ' + plural(all.length - MAX_PROBLEMS, 'more finding') });
	}
	const link = (runbook) => runbook ? [' ', element('a', { href: base + runbook, target: '_blank', rel: 'noopener' }, 'Runbook')] : [];
	reconcile(byId('problems'), shown.map((problem, index) => ({ ...problem, key: index + ' ' + problem.runbook })),
		(problem) => element('li', {}, element('span'), ...link(problem.runbook), element('div')),
		(item, problem) => {
			item.className = problem.level;
			show(item.firstChild, SIGNS[problem.level] + ' ' + problem.text);
			reconcile(item.lastChild, (problem.details ?? []).map((text, index) => ({ text, key: String(index) })),
				() => element('div'), (line, { text }) => show(line, text));
		});
}
