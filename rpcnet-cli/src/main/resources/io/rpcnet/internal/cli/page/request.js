// Turns the arguments of the form into a payload, and into the 'rpcnet call' line that sends the same payload.

// Returns the payload as text, or null for none. An undefined value is omitted
function payloadOf(method, editors, values) {
	if (editors.length === 0) {
		return null;
	}
	if (!method.request.prefixItems) {
		return editors[0].raw ? values[0] : writeJson(values[0] ?? null);
	}
	// An array that ends early selects the default values of Kotlin
	const sent = values.slice(0, values.findLastIndex((value) => value !== undefined) + 1);
	const gap = editors.find((editor, index) => index < sent.length && sent[index] === undefined && !editor.parameter.type.nullable);
	if (gap) {
		const problem = gap.parameter.label + ' can be omitted only if all later arguments are omitted.';
		gap.report(problem);
		throw new InputError(problem);
	}
	return writeJson(sent.map((value) => value ?? null));
}

// For POSIX shells
const quoted = (word) => /^[\w@%+:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

// Returns null if the command cannot send the payload
function commandLine({ contract, method, onlyVersion }, editors, values, payload) {
	const only = method.request?.prefixItems ? null : editors[0]?.parameter.type;
	if (values[0] === null && only?.type === 'string' && !only.optional) {
		return null;
	}
	// Without a version, the command uses the first node that has any
	const command = ['rpcnet call', quoted(contract.name + '.' + method.name), ...onlyVersion ? [] : ['--contract-version', quoted(String(contract.version))]];
	const words = editors.map((editor, index) => namedArgument(editor, values[index]));
	if (!words.includes(null)) {
		return [...command, ...words].filter(Boolean).join(' ');
	}
	return editors[0].raw ? `printf %s ${quoted(payload)} | ${command.join(' ')} -d -` : [...command, '-d', quoted(payload)].join(' ');
}

// Returns null if the command could read the word as another value, and an empty string for an omitted value
function namedArgument({ parameter: { name, type }, control }, value) {
	if (name === null || !/^[A-Za-z_]\w*$/.test(name) || value === null) {
		return null;
	}
	if (value === undefined) {
		return '';
	}
	if (typeof value !== 'string') {
		return name + '=' + quoted(writeJson(value));
	}
	const text = type.isBytes ? control.value : value;
	return type.type === 'string' && !/^(null$|$|[@"])|\p{C}/u.test(text) ? name + '=' + quoted(text) : null;
}
