// The form that calls a method and shows the response.

let callable = [];   // { contract, method, newest, onlyVersion } for each method that the user may call
let chosen = null;
let editors = [];
let edited = false;  // whether the user has changed an argument
let lastCall = 0;

const contractKey = (contract) => contract.name + ' ' + contract.version;
const routeOf = ({ contract, method }) => contract.name + '.' + method.name;
const findCallable = (route) => callable.find((one) => one.newest && routeOf(one) === route);

function setUpForm() {
	byId('contract').addEventListener('change', chooseContract);
	byId('method').addEventListener('change', chooseMethod);
	['input', 'change'].forEach((event) => byId('arguments').addEventListener(event, () => {
		edited = true;
		prepareCall();
	}));
	byId('form').addEventListener('submit', callMethod);
	byId('copy').addEventListener('click', () => {
		getSelection().selectAllChildren(byId('command'));
		// Without permission, the text is at least selected
		navigator.clipboard?.writeText(byId('command').textContent).catch(() => null);
	});
}

function offerMethods(contracts) {
	const all = [...contracts, ...liveNodes().flatMap(({ node }) => node.contracts || [])];
	callable = contracts.flatMap((contract) => listOf(contract.methods).filter((method) => method.interaction !== 'request-channel')
		.map((method) => ({ contract, method, newest: !contracts.some((other) => other.name === contract.name && other.version > contract.version),
			onlyVersion: all.every((other) => other.name !== contract.name || other.version === contract.version) })));
	const same = callable.filter((one) => chosen && routeOf(one) === routeOf(chosen));
	let next = same.find((one) => one.contract.version === chosen.contract.version) ?? same.find((one) => one.newest) ?? same[0];
	if (!next && edited) {
		// Its nodes may only be restarting
		next = { ...chosen, unavailable: true };
		callable.push(next);
	}
	byId('try').hidden = callable.length === 0;
	offerOptions(byId('contract'), [...new Map(callable.map(({ contract }) => [contractKey(contract), contractName(contract)]))]);
	if (next) {
		showSelection(next);
		showMethod(next, true);
	}
	else {
		chooseContract();
	}
}

function offerOptions(list, options) {
	reconcile(list, options.map(([key, text]) => ({ key, text })), ({ key }) => element('option', { value: key }), (option, { text }) => show(option, text));
}

const methodsOfContract = () => callable.filter((one) => contractKey(one.contract) === byId('contract').value);

const offerMethodNames = () => offerOptions(byId('method'), methodsOfContract().map(({ method }) => [method.name, method.name]));

function chooseContract() {
	offerMethodNames();
	chooseMethod();
}

function chooseMethod() {
	showMethod(methodsOfContract().find((one) => one.method.name === byId('method').value) ?? null, false);
}

function selectMethod(route) {
	showSelection(findCallable(route));
	chooseMethod();
	byId('try').scrollIntoView();
	byId('method').focus({ preventScroll: true });
}

function showSelection({ contract, method }) {
	byId('contract').value = contractKey(contract);
	offerMethodNames();
	byId('method').value = method.name;
}

// 'reloaded' is true if the catalog has changed, and not the user's selection
function showMethod(next, reloaded) {
	const identity = (one) => one && contractKey(one.contract) + JSON.stringify(one.method);
	const previous = chosen;
	chosen = next;
	if (!chosen) {
		return;
	}
	if (chosen.unavailable !== previous?.unavailable) {
		show(byId('notice'), chosen.unavailable ? 'No node offers this method at present. Your values are kept.' : '');
	}
	if (identity(chosen) !== identity(previous)) {
		lastCall++;
		const earlier = editors;
		editors = parametersOf(chosen.method).map((parameter, index) => new ArgumentEditor(parameter, 'argument-' + index));
		edited &&= reloaded;
		show(byId('notice'), reloaded ? keepValues(earlier) : '');
		byId('arguments').replaceChildren(...editors.map((editor) => editor.element));
		show(byId('signature'), signature(chosen.method));
		show(byId('types'), definitions(chosen.method));
		byId('types-section').hidden = !byId('types').textContent;
		byId('response-section').hidden = true;
	}
	prepareCall();
}

// Copies the values of unchanged parameters to the new editors, and returns a notice
function keepValues(earlier) {
	const reset = editors.filter(({ parameter, control, mode }) => {
		const same = earlier.find((old) => old.parameter.label === parameter.label && old.parameter.type.fingerprint === parameter.type.fingerprint);
		if (same) {
			control.value = same.control.value;
			mode.value = same.mode.value;
		}
		return !same;
	});
	return 'The contract has changed. ' + (reset.length === 0 ? 'The values of its parameters are kept.'
		: 'New or changed parameters now have example values: ' + reset.map((editor) => editor.parameter.label).join(', ') + '.');
}

// Updates the command line. Returns the request, or null if an argument is invalid
function prepareCall() {
	const { contract, method } = chosen;
	const attempt = (action) => {
		try {
			return action();
		}
		catch (failure) {
			if (failure instanceof InputError) {
				return failure;
			}
			throw failure;
		}
	};
	const values = editors.map((editor) => attempt(() => editor.read()));
	const payload = values.find((value) => value instanceof InputError) ?? attempt(() => payloadOf(method, editors, values));
	const valid = !(payload instanceof InputError);
	const line = valid ? commandLine(chosen, editors, values, payload) : null;
	show(byId('command'), line ?? (valid ? 'There is no command for this call: rpcnet call would send the string "null".' : 'Correct the arguments first.'));
	byId('copy').disabled = line === null;
	return valid ? { route: routeOf(chosen), version: contract.version, stream: method.interaction === 'request-stream', arguments: payload } : null;
}

async function callMethod(event) {
	event.preventDefault();
	const request = prepareCall();
	const call = ++lastCall;
	byId('response-section').hidden = false;
	byId('response').replaceChildren(request ? '…' : element('span', { class: 'bad' }, 'Nothing was sent, because an argument is invalid.'));
	if (!request) {
		byId('arguments').querySelector('[aria-invalid=true]').focus();
		return;
	}
	const result = await send('call', request);
	if (call === lastCall) {
		byId('response').replaceChildren(...describeResult(result, request.stream));
	}
}

function describeResult({ items = [], millis, node, truncated, status, message, advice, type, business, details, requestId }, stream) {
	const block = (values) => element('pre', {}, values.map((value) => writeJson(value, '  ')).join('\n'));
	const failed = status !== undefined || message !== undefined;
	const outcome = failed ? [status, business && type].filter(Boolean).join(' ') || 'Failed'
		: stream ? (truncated ? 'Stopped after ' : 'Completed with ') + plural(items.length, 'item') : 'OK';
	return [element('div', {}, element('strong', { class: failed ? 'bad' : 'good' }, outcome),
			(millis ? ` in ${millis.text} ms` : '') + (node ? ' from ' + node : '')),
		failed && element('div', {}, [message, advice].filter(Boolean).join(' ')),
		requestId && element('div', { class: 'faint' }, 'Request id ' + requestId),
		details !== undefined && block([details]), items.length > 0 && block(items)].filter(Boolean);
}
