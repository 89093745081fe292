// Polls the server and starts the page.

const PERIOD = 2000;           // milliseconds between two polls
const CATALOG_RETRY = 10000;   // milliseconds after which missing descriptions are requested again

const base = location.pathname.replace(/\/+$/, '') + '/';
let abilities = { control: false, contracts: [] };
let responded = 0;
let catalogState = { servers: null, retryAt: Infinity, loading: false };

function render() {
	const calls = flows(WINDOW);
	const marks = marksOf(diagnosis);
	const boxes = boxesOf([...known.values()], marks);
	const between = flowsBetween(boxes, calls);
	renderTotal();
	renderProblems(diagnosis);
	renderNodes(boxes, marks);
	renderFlows(between);
	renderGraph(boxes, between, marks);
	renderServices();
}

async function load(part) {
	const response = await fetch(base + part, { headers: { Accept: 'application/json' } });
	if (!response.ok) {
		throw new Error((await response.json()).message);
	}
	return response.json();
}

// Returns the fields of the response, whose values are read by readJson
async function send(action, content) {
	try {
		const response = await fetch(base + action, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(content) });
		const text = await response.text();
		return response.ok ? Object.fromEntries(readJson(text)) : { message: describeRejection(response.status, text) };
	}
	catch (failure) {
		return { message: failure instanceof InputError ? 'The response cannot be read. ' + failure.message : 'This node does not respond.' };
	}
}

// The endpoint responds with a message and nothing else. Other responses come from a filter or a proxy
function describeRejection(status, text) {
	let fields = {};
	try {
		fields = JSON.parse(text) ?? {};
	}
	catch {
		// An error page, or no content
	}
	if (status === 403 && (!fields.message || fields.error)) {
		return 'The application denied this POST request (HTTP status 403). With Spring Security, '
			+ 'permit it and disable CSRF protection for EndpointRequest.to("rpcnetui").';
	}
	return fields.message || `The server responded with HTTP status ${status}.`;
}

async function poll() {
	try {
		const [cluster, problems] = await Promise.all(['cluster', 'problems'].map(load));
		learn(cluster);
		diagnosis = problems;
		responded = Date.now();
		recordServices();
		refreshCatalog();
		render();
		byId('live').className = 'good';
		show(byId('live'), '● live');
	}
	catch (failure) {
		byId('live').className = 'bad';
		show(byId('live'), '○ no response' + (responded ? ' for ' + duration(Math.round((Date.now() - responded) / 1000)) : '')
			+ (failure instanceof TypeError ? '' : ': ' + failure.message));
	}
}

// Descriptions are large, so they are loaded only when the nodes that serve contracts change
async function refreshCatalog() {
	const servers = JSON.stringify(liveNodes().filter(({ node }) => node.contracts?.length).map(({ node }) => [node.id, node.contracts]));
	if (catalogState.loading || (servers === catalogState.servers && Date.now() < catalogState.retryAt)) {
		return;
	}
	catalogState.loading = true;
	const [described, allowed] = await Promise.all(['catalog', 'abilities'].map((part) => load(part).catch(() => null)));
	catalogState = { servers, retryAt: described?.missing.length === 0 && allowed ? Infinity : Date.now() + CATALOG_RETRY, loading: false };
	catalog = described ?? catalog;
	abilities = allowed ?? abilities;
	offerMethods(abilities.contracts);
	render();
}

async function pollRepeatedly() {
	if (!document.hidden) {
		await poll();
	}
	setTimeout(pollRepeatedly, PERIOD);
}

if (window.top !== window.self) {
	show(byId('total'), 'This page cannot be displayed in a frame.');
}
else {
	// Narrow screens have this table instead of the graph
	const narrow = matchMedia('(max-width: 40rem)');
	narrow.onchange = () => byId('calls').open = narrow.matches;
	narrow.onchange();
	addEventListener('resize', () => responded && render());
	setUpForm();
	pollRepeatedly();
}
