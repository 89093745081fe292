// Rejects input that the service would silently drop or change. The service itself enforces required values and
// validation constraints. The CLI's Validator has the same rules, and both are tested with validation-cases.json.

// What Jackson reads as a number, also from a string
const DECIMAL = /^(?=[+-]?\.?\d)([+-]?\d*)(?:\.(\d*))?(?:e([+-]?\d{1,9}))?$/i;
const NOT_FINITE = /^(NaN|-?Infinity|-?INF)$/;
const MAX_DIGITS = 1000;

const isDecimal = (text) => text.length <= MAX_DIGITS && DECIMAL.test(text.trim());

function reject(path, problem) {
	throw new InputError(`${path} ${problem}.`);
}

// 'warn' receives a message for each value that the service may read differently
function validate(value, declared, path, warn, depth = 0) {
	const type = declared.forValue(value);
	const nested = (part, partType, partPath) => validate(part, partType, partPath, warn, depth + 1);
	if (value === null) {
		// The service reads null as zero or false for a primitive
		const primitive = ['integer', 'number', 'boolean'].includes(type.type);
		primitive && !type.nullable && reject(path, `must be ${typeName(type)}, not null`);
		return;
	}
	depth <= MAX_NESTING || reject(path, 'is nested too deeply');
	const expected = expectation(value, type);
	if (expected) {
		reject(path, `must be ${expected}, not ${writeJson(value)}`);
	}
	else if (type.constants.length === 0) {
		validateContent(value, type, path, warn, nested);
	}
}

// Returns what the type expects instead of the value, or false if the value fits
function expectation(value, type) {
	const text = textOf(value);
	if ('const' in type.keywords) {
		return text !== String(type.keywords.const) && String(type.keywords.const);
	}
	if (type.constants.length > 0) {
		// An open enum of protobuf keeps an unknown number, and a closed one rejects it
		const number = 'x-protobuf-constants' in type.keywords && String(Number(text) | 0) === text;
		return !number && type.findConstant(text) === undefined && 'one of ' + type.constants.join(', ');
	}
	switch (type.subtypes.size > 0 ? 'object' : type.type) {
		case 'object': return !(value instanceof Map) && 'an object';
		case 'array': return !Array.isArray(value) && 'a list';
		case 'integer': return !isDecimal(text) && 'an integer';
		case 'number': return !isDecimal(text) && !NOT_FINITE.test(text) && 'a number';
		case 'boolean': return !/^(true|false|1|0)$/i.test(text) && 'true or false';
		case 'string': return !fitsString(value, type) && [typeName(type), ...listOf(type.keywords.examples).slice(0, 1)].join(' such as ');
		default: return false;
	}
}

function validateContent(value, type, path, warn, nested) {
	const { format } = type.keywords;
	const text = textOf(value).trim();
	if (type.subtypes.size > 0) {
		const subtype = type.subtypeOf(value);
		subtype ? validateFields([...value].filter(([name]) => name !== type.discriminator), subtype, path, nested)
			: reject(`${path}.${type.discriminator}`, 'must be one of ' + [...type.subtypes.keys()].join(', '));
	}
	else if (type.type === 'object') {
		validateFields(value, type, path, nested);
	}
	else if (type.type === 'array') {
		validateItems(value, type, path, warn, nested);
	}
	else if (type.type === 'integer') {
		validateInteger(text, format, path);
	}
	else if (type.type === 'number') {
		const rounded = ['float', 'double'].includes(format) && isDecimal(text) && isRounded(text, format);
		rounded && reject(path, `is a ${format}, which cannot hold ${text} without losing precision`);
	}
	else if (type.type === 'string') {
		validateString(value, text, type.keywords, path, warn);
	}
	else if (value instanceof Map || Array.isArray(value)) {
		value.forEach((part, key) => nested(part, type.part({}), value instanceof Map ? `${path}.${key}` : `${path}[${key}]`));
	}
	else if (type.type !== 'boolean' && value instanceof Exact && /[.e]/i.test(text) && isRounded(text, 'double')) {
		// A custom deserializer has the same schema as Object, and may keep all digits
		warn(`${path} has no declared type, so the service may round ${text} to a double.`);
	}
}

function validateItems(items, type, path, warn, nested) {
	const positions = listOf(type.keywords.prefixItems);
	if (positions.length > 0 && items.length > positions.length && entriesOf(type.keywords.items).length === 0) {
		reject(path, `has ${items.length} items, but the service reads only ${positions.length}`);
	}
	// Jackson reads a Set of enum constants as an EnumSet
	if (type.keywords.uniqueItems && type.item.constants.length > 0 && items.includes(null)) {
		warn(`${path} is a set of enum constants, so the service may drop null.`);
	}
	items.forEach((item, index) => nested(item, index < positions.length ? type.part(positions[index]) : type.item, `${path}[${index}]`));
}

function validateFields(fields, type, path, nested) {
	const properties = type.properties;
	const others = type.mapValue ?? (!type.keywords.properties && type.part({}));
	const seen = new Set();
	for (const [name, value] of fields) {
		const declared = type.findProperty(name);
		const field = properties.get(declared) ?? others;
		field || reject(path, `has no field '${name}'. Its fields are: ${[...properties.keys()].join(', ')}`);
		// Computed fields are permitted, so that a response can be sent back
		if (!field.keywords.readOnly) {
			const identity = declared ?? validateKey(name, type.part(type.keywords.propertyNames), `The key '${name}' of ${path}`, nested);
			seen.has(identity) && reject(path, `has '${identity}' in two spellings`);
			seen.add(identity);
			nested(value, field, `${path}.${name}`);
		}
	}
}

// Returns the spelling that all equal keys share
function validateKey(key, type, path, nested) {
	const { format } = type.keywords;
	const constant = type.findConstant(key);
	if (constant !== undefined) {
		return constant;
	}
	if (INTEGER_BITS.has(format)) {
		isDecimal(key) || reject(path, 'must be an integer');
		return String(validateInteger(key.trim(), format, path));
	}
	nested(key, type, path);
	return format === 'uuid' ? key.toLowerCase() : key;
}

// Returns the value as a BigInt
function validateInteger(text, format, path) {
	const [, whole, fraction = '', exponent = 0] = DECIMAL.exec(text);
	const digits = BigInt(whole + fraction);
	const shift = Number(exponent) - fraction.length;
	const scale = 10n ** BigInt(Math.min(Math.abs(shift), MAX_DIGITS));
	shift >= 0 || digits % scale === 0n || reject(path, `must be an integer, not '${text}'`);
	const integer = shift < 0 ? digits / scale : digits * scale;
	const bits = INTEGER_BITS.get(format);
	if (bits && BigInt.asIntN(bits, integer) !== integer) {
		const limit = 2n ** BigInt(bits - 1);
		reject(path, `must be between ${-limit} and ${limit - 1n}`);
	}
	// Jackson reads 1.0 and 1e3 as a double first
	if (/[.e]/i.test(text) && !(Number.isFinite(Number(text)) && BigInt(Number(text)) === integer)) {
		reject(path, `may lose digits as ${text}. Write it without a decimal point or exponent`);
	}
	return integer;
}

function isRounded(text, format) {
	const stored = format === 'float' ? Math.fround(Number(text)) : Number(text);
	const typed = significantDigits(text);
	return !Number.isFinite(stored) || significantDigits(stored.toPrecision(Math.min(100, typed.length || 1))) !== typed;
}

const significantDigits = (number) => number.replace(/e.*|[-+.]/gi, '').replace(/^0+|0+$/g, '');
