// The form that calls a method and shows the response.

let callable = [];   // { contract, method, newest } for each method that the user may call
let chosen = null;
let editors = [];
let lastCall = 0;

const contractKey = (contract) => contract.name + ' ' + contract.version;
const findCallable = (route) => callable.find((one) => one.newest && one.contract.name + '.' + one.method.name === route);

function setUpForm() {
	byId('contract').addEventListener('change', chooseContract);
	byId('method').addEventListener('change', chooseMethod);
	['input', 'change'].forEach((event) => byId('arguments').addEventListener(event, prepareCall));
	byId('form').addEventListener('submit', callMethod);
	byId('copy').addEventListener('click', () => {
		getSelection().selectAllChildren(byId('command'));
		// Without permission, the text is at least selected
		navigator.clipboard?.writeText(byId('command').textContent).catch(() => null);
	});
}

function offerMethods(contracts) {
	callable = contracts.flatMap((contract) => listOf(contract.methods).filter((method) => method.interaction !== 'request-channel')
		.map((method) => ({ contract, method, newest: !contracts.some((other) => other.name === contract.name && other.version > contract.version) })));
	byId('try').hidden = callable.length === 0;
	offerOptions(byId('contract'), [...new Set(callable.map((one) => one.contract))].map((contract) => [contractKey(contract), contractName(contract)]));
	chooseContract();
}

function offerOptions(list, options) {
	reconcile(list, options.map(([key, text]) => ({ key, text })), ({ key }) => element('option', { value: key }), (option, { text }) => show(option, text));
}

const methodsOfContract = () => callable.filter((one) => contractKey(one.contract) === byId('contract').value);

function chooseContract() {
	offerOptions(byId('method'), methodsOfContract().map(({ method }) => [method.name, method.name]));
	chooseMethod();
}

function selectMethod(route) {
	const { contract, method } = findCallable(route);
	byId('contract').value = contractKey(contract);
	chooseContract();
	byId('method').value = method.name;
	chooseMethod();
	byId('try').scrollIntoView();
	byId('method').focus({ preventScroll: true });
}

function chooseMethod() {
	const identity = (one) => one && contractKey(one.contract) + JSON.stringify(one.method);
	const previous = identity(chosen);
	chosen = methodsOfContract().find((one) => one.method.name === byId('method').value) ?? null;
	// A reloaded catalog must not discard what the user has typed
	if (chosen && identity(chosen) !== previous) {
		lastCall++;
		editors = parametersOf(chosen.method).map((parameter, index) => new ArgumentEditor(parameter, 'argument-' + index));
		byId('arguments').replaceChildren(...editors.map((editor) => editor.element));
		show(byId('signature'), signature(chosen.method));
		show(byId('types'), definitions(chosen.method));
		byId('types-section').hidden = !byId('types').textContent;
		byId('answer-section').hidden = true;
	}
	if (chosen) {
		prepareCall();
	}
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
	show(byId('command'), valid ? commandLine(chosen, editors, values, payload) : 'Correct the arguments first.');
	byId('copy').disabled = !valid;
	return valid ? { route: contract.name + '.' + method.name, version: contract.version, stream: method.interaction === 'request-stream', arguments: payload } : null;
}

async function callMethod(event) {
	event.preventDefault();
	const request = prepareCall();
	const call = ++lastCall;
	byId('answer-section').hidden = false;
	byId('answer').replaceChildren(request ? '…' : element('span', { class: 'bad' }, 'Nothing was sent, because an argument is invalid.'));
	if (!request) {
		byId('arguments').querySelector('[aria-invalid=true]').focus();
		return;
	}
	const result = await send('call', request);
	if (call === lastCall) {
		byId('answer').replaceChildren(...describeResult(result, request.stream));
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
