// Reads and writes JSON without changing it, whereas JSON.parse rounds numbers and drops repeated fields.
// A number is an Exact, and an object is a Map.

const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/;
const MAX_NESTING = 600;

class Exact {
	constructor(text) {
		this.text = text;
	}
}

// Input that cannot be sent as it was typed. The message is for the user
class InputError extends Error {
}

function readJson(text) {
	const token = /[ \t\r\n]*("[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+|[^]|$)/y;
	let current;
	const advance = () => {
		const previous = current;
		current = token.exec(text)[1];
		return previous;
	};
	const fail = (problem) => {
		const lines = text.slice(0, token.lastIndex - current.length).split('\n');
		throw new InputError(`Invalid JSON in line ${lines.length}, column ${lines.pop().length + 1}: ${problem}.`);
	};
	const skip = (expected) => current === expected && advance() !== undefined;
	const string = () => {
		let parsed;
		try {
			parsed = JSON.parse(current);
		}
		catch {
			fail('the string is not closed, or has a line break or an invalid escape sequence');
		}
		advance();
		return parsed;
	};
	const list = (end, readItem) => {
		if (!skip(end)) {
			do {
				readItem();
			}
			while (skip(','));
			skip(end) || fail(`expected ',' or '${end}'`);
		}
	};
	const field = (fields, depth) => {
		current.startsWith('"') || fail('expected a field name in double quotes');
		const name = string();
		fields.has(name) && fail(`the field '${name}' is repeated`);
		skip(':') || fail("expected ':'");
		fields.set(name, value(depth + 1));
	};
	const value = (depth) => {
		depth < MAX_NESTING || fail('it is nested too deeply');
		if (skip('{')) {
			const fields = new Map();
			list('}', () => field(fields, depth));
			return fields;
		}
		if (skip('[')) {
			const items = [];
			list(']', () => items.push(value(depth + 1)));
			return items;
		}
		return current.startsWith('"') ? string() : NUMBER.test(current) ? new Exact(advance())
			: ['true', 'false', 'null'].includes(current) ? JSON.parse(advance()) : fail('expected a value');
	};
	advance();
	const result = value(0);
	return current === '' ? result : fail('expected the end');
}

const textOf = (value) => typeof value === 'string' ? value : writeJson(value);

// Writes one line, or several if there is an indent
function writeJson(value, indent = '', margin = '') {
	const inner = margin + indent;
	const enclose = (begin, parts, end) => !indent || parts.length === 0 ? begin + parts.join(',') + end
		: `${begin}\n${inner}${parts.join(',\n' + inner)}\n${margin}${end}`;
	if (value instanceof Map) {
		return enclose('{', [...value].map(([name, field]) => JSON.stringify(name) + (indent ? ': ' : ':') + writeJson(field, indent, inner)), '}');
	}
	if (Array.isArray(value)) {
		return enclose('[', value.map((item) => writeJson(item, indent, inner)), ']');
	}
	return value instanceof Exact ? value.text : JSON.stringify(value);
}
