// Rejects input that the service would silently drop or change. The service itself enforces validation constraints.

const FRACTION_DIGITS = new Map([['seconds', 0], ['milliseconds', 3]]);

function reject(path, problem) {
	throw new InputError(`${path} ${problem}.`);
}

function validate(value, type, path, depth = 0) {
	const { keywords } = type;
	const nested = (part, partType, partPath) => validate(part, partType, partPath, depth + 1);
	const expect = (fits, kind) => fits || reject(path, 'must be ' + kind);
	if (value === null) {
		// Older nodes send neither keyword, and do not mark every value that may be null
		const exact = keywords.title || INTEGER_BITS.has(keywords.format) || ['float', 'double', 'decimal'].includes(keywords.format);
		expect(type.nullable || !exact, typeName(type) + ', not null');
	}
	else if (depth > MAX_NESTING) {
		reject(path, 'is nested too deeply');
	}
	else if (type.subtypes.size > 0) {
		expect(value instanceof Map, 'an object');
		const subtype = type.subtypeOf(value) ?? reject(`${path}.${type.discriminator}`, 'must be one of ' + [...type.subtypes.keys()].join(', '));
		nested(value, subtype, path);
	}
	else if (type.constants.length > 0) {
		expect(type.constants.includes(value) || entriesOf(keywords['x-enum-aliases']).some(([alias]) => alias === value),
			`one of ${type.constants.join(', ')}, not ${writeJson(value)}`);
	}
	else if (type.type === 'object') {
		expect(value instanceof Map, 'an object');
		validateFields(value, type, path, nested);
	}
	else if (type.type === 'array') {
		expect(Array.isArray(value), 'a list');
		value.forEach((item, index) => nested(item, type.item, `${path}[${index}]`));
	}
	else if (type.type === 'integer' || type.type === 'number') {
		validateNumber(value instanceof Exact ? value.text : typeof value === 'string' ? value : writeJson(value), type, path);
	}
	else if (type.type === 'string') {
		expect(!(value instanceof Map) && !Array.isArray(value), 'a string');
		validateString(value, keywords, path);
	}
	else if (type.type === 'boolean') {
		expect(typeof value === 'boolean', 'true or false');
	}
}

function validateFields(fields, type, path, nested) {
	const properties = type.properties;
	const present = new Set();
	for (const [name, value] of fields) {
		const declared = properties.has(name) ? name : [...properties].find(([, field]) => listOf(field.keywords['x-aliases']).includes(name))?.[0];
		if (declared !== undefined) {
			present.has(declared) && reject(path, `has the field '${declared}' under two names`);
			properties.get(declared).keywords.readOnly && reject(`${path}.${name}`, 'is computed, and the service would ignore it');
			present.add(declared);
			nested(value, properties.get(declared), `${path}.${name}`);
		}
		else if (type.mapValue) {
			validateKey(name, type.part(type.keywords.propertyNames), `The key '${name}' of ${path}`);
			nested(value, type.mapValue, `${path}.${name}`);
		}
		else if (type.keywords.properties) {
			reject(path, `has no field '${name}'. Its fields are: ${[...properties.keys()].join(', ')}`);
		}
	}
	type.required.filter((name) => !present.has(name)).forEach((name) => reject(`${path}.${name}`, 'is required'));
}

function validateKey(key, type, path) {
	validate(key, INTEGER_BITS.has(type.keywords.format) ? type.part({ type: 'integer', format: type.keywords.format }) : type, path);
}

function validateNumber(text, { type, keywords: { format } }, path) {
	if (type === 'integer') {
		/^-?\d+$/.test(text) || reject(path, `must be an integer, not '${text}'`);
		const bits = INTEGER_BITS.get(format);
		if (bits && BigInt.asIntN(bits, BigInt(text)) !== BigInt(text)) {
			const limit = 2n ** BigInt(bits - 1);
			reject(path, `must be between ${-limit} and ${limit - 1n}`);
		}
	}
	else if (!NUMBER.test(text)) {
		(format !== 'decimal' && /^(NaN|-?Infinity)$/.test(text)) || reject(path, `must be a number, not '${text}'`);
	}
	else if (format === 'float' || format === 'double') {
		const stored = format === 'float' ? Math.fround(Number(text)) : Number(text);
		const typed = significantDigits(text);
		if (!Number.isFinite(stored) || significantDigits(stored.toPrecision(Math.min(100, typed.length || 1))) !== typed) {
			reject(path, `is a ${format}, which cannot hold ${text} without losing precision`);
		}
	}
}

const significantDigits = (number) => number.replace(/e.*|[-.]/gi, '').replace(/^0+|0+$/g, '');

function validateString(value, keywords, path) {
	const digits = FRACTION_DIGITS.get(keywords['x-precision']);
	const fraction = /\d[.,](\d+)/.exec(String(value))?.[1] ?? '';
	if (digits !== undefined && !keywords['x-time-pattern'] && /[1-9]/.test(fraction.slice(digits))) {
		reject(path, `has a precision of ${keywords['x-precision']}, so finer digits would be lost`);
	}
}
