// Rejects input that the service would silently drop or change. The service itself enforces validation constraints.

function reject(path, problem) {
	throw new InputError(`${path} ${problem}.`);
}

// 'warn' receives a message for each value that the service may read differently
function validate(value, declared, path, warn, depth = 0) {
	const type = declared.forValue(value);
	const { keywords } = type;
	const nested = (part, partType, partPath) => validate(part, partType, partPath, warn, depth + 1);
	const expect = (fits, kind) => fits || reject(path, 'must be ' + kind);
	if (value === null) {
		// Older nodes send neither keyword, and do not mark every value that may be null
		const described = type.type || keywords.enum || keywords.oneOf;
		const exact = (keywords.title && described) || INTEGER_BITS.has(keywords.format) || ['float', 'double', 'decimal'].includes(keywords.format);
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
		expect(type.findConstant(textOf(value)) !== undefined, `one of ${type.constants.join(', ')}, not ${writeJson(value)}`);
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
		validateNumber(textOf(value), type, path);
	}
	else if (type.type === 'string') {
		expect(!(value instanceof Map) && !Array.isArray(value), 'a string');
		validateString(textOf(value), keywords, path, warn);
	}
	else if (type.type === 'boolean') {
		expect(typeof value === 'boolean', 'true or false');
	}
	else if (value instanceof Map || Array.isArray(value)) {
		value.forEach((part, key) => nested(part, type.part({}), value instanceof Map ? `${path}.${key}` : `${path}[${key}]`));
	}
	else if (value instanceof Exact && /[.e]/i.test(value.text) && isRounded(value.text, 'double')) {
		// A custom deserializer has the same schema as Object, and may keep all digits
		warn(`${path} has no declared type, so the service may round ${value.text} to a double.`);
	}
}

function validateFields(fields, type, path, nested) {
	const properties = type.properties;
	const present = new Set();
	const keys = new Set();
	for (const [name, value] of fields) {
		const declared = type.findProperty(name);
		if (declared !== undefined) {
			present.has(declared) && reject(path, `has the field '${declared}' under two names`);
			properties.get(declared).keywords.readOnly && reject(`${path}.${name}`, 'is computed, and the service would ignore it');
			present.add(declared);
			nested(value, properties.get(declared), `${path}.${name}`);
		}
		else if (type.mapValue) {
			const key = validateKey(name, type.part(type.keywords.propertyNames), `The key '${name}' of ${path}`, nested);
			keys.has(key) && reject(path, `has the key '${key}' in two spellings`);
			keys.add(key);
			nested(value, type.mapValue, `${path}.${name}`);
		}
		else if (type.keywords.properties) {
			reject(path, `has no field '${name}'. Its fields are: ${[...properties.keys()].join(', ')}`);
		}
	}
	type.required.filter((name) => !present.has(name)).forEach((name) => reject(`${path}.${name}`, 'is required'));
}

// Returns the spelling that all equal keys share
function validateKey(key, type, path, nested) {
	const { format } = type.keywords;
	if (INTEGER_BITS.has(format)) {
		nested(key, type.part({ type: 'integer', format }), path);
		return String(BigInt(key));
	}
	nested(key, type, path);
	return type.findConstant(key) ?? (format === 'uuid' ? key.toLowerCase() : key);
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
	else if ((format === 'float' || format === 'double') && isRounded(text, format)) {
		reject(path, `is a ${format}, which cannot hold ${text} without losing precision`);
	}
}

function isRounded(text, format) {
	const stored = format === 'float' ? Math.fround(Number(text)) : Number(text);
	const typed = significantDigits(text);
	return !Number.isFinite(stored) || significantDigits(stored.toPrecision(Math.min(100, typed.length || 1))) !== typed;
}

const significantDigits = (number) => number.replace(/e.*|[-.]/gi, '').replace(/^0+|0+$/g, '');
