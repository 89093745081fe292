// Reads the JSON Schemas of rpcnet.Catalog. They come from the network, so they may be cyclic, huge or wrong.

const MAX_REFERENCES = 20;
const INTEGER_BITS = new Map([['int8', 8], ['int16', 16], ['int32', 32], ['int64', 64]]);

const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
const listOf = (value) => Array.isArray(value) ? value : [];
const entriesOf = (value) => isObject(value) ? Object.entries(value) : [];

// A type, with the keywords of its use and of its definition merged
class Schema {

	constructor(keywords, root = keywords) {
		this.root = root;
		this.nullable = false;
		this.keywords = {};
		let next = keywords;
		for (let step = 0; isObject(next) && step < MAX_REFERENCES; step++) {
			next = this.merge(next);
		}
		const types = [].concat(this.keywords.type ?? []).filter((type) => type !== 'null');
		this.type = types.length === 1 ? String(types[0]) : '';
		this.title = String(this.keywords.title ?? (this.type === 'object' && this.reference || ''));
		this.optional = this.keywords['x-optional'] === true;
	}

	// Returns the keywords that also apply
	merge({ $ref, anyOf, ...keywords }) {
		const choices = listOf(anyOf).filter((choice) => choice?.type !== 'null');
		this.nullable ||= listOf(keywords.type).includes('null') || choices.length < listOf(anyOf).length;
		this.keywords = { ...keywords, ...this.keywords };
		if (typeof $ref === 'string') {
			this.reference = $ref.replace('#/$defs/', '');
			return this.root.$defs?.[this.reference];
		}
		return choices.length === 1 ? choices[0] : null;
	}

	part(keywords) {
		return new Schema(keywords, this.root);
	}

	// The constants of an enum, as text
	get constants() {
		return listOf(this.keywords.enum).filter((constant) => ['string', 'number', 'boolean'].includes(typeof constant)).map(String);
	}

	// The JSON value of one of the constants
	constantValue(text) {
		return this.keywords.enum.includes(text) ? text : readJson(text);
	}

	// The constant that a name or an alias selects, or undefined
	findConstant(name) {
		const aliases = entriesOf(this.keywords['x-enum-aliases']).map(([alias, constant]) => [alias, String(constant)]);
		const numbers = entriesOf(this.keywords['x-protobuf-constants']).map(([constant, number]) => [String(number), constant]);
		return this.lookUp(name, [...this.constants.map((constant) => [constant, constant]), ...aliases, ...numbers]);
	}

	// The property that a name or an alias selects, or undefined
	findProperty(name) {
		const properties = entriesOf(this.keywords.properties);
		const aliases = properties.flatMap(([declared, field]) => listOf(field?.['x-aliases']).map((alias) => [String(alias), declared]));
		return this.lookUp(name, [...properties.map(([declared]) => [declared, declared]), ...aliases]);
	}

	lookUp(name, accepted) {
		const inAnyCase = ([other]) => this.keywords['x-case-insensitive'] === true && other.toLowerCase() === name.toLowerCase();
		return (accepted.find(([other]) => other === name) ?? accepted.find(inAnyCase))?.[1];
	}

	// The type of the items if the value is a single item in place of a list, and otherwise this type
	forValue(value) {
		let type = this;
		for (let step = 0; step < MAX_REFERENCES && value !== null && !Array.isArray(value) && type.keywords['x-single-value'] === true; step++) {
			type = type.item;
		}
		return type;
	}

	// Equal for equal types, whatever else their documents define
	get fingerprint() {
		const { $defs, $schema, ...own } = this.keywords;
		const parts = new Set([JSON.stringify([this.nullable, Object.entries(own).sort(([one], [other]) => naturally(one, other))])]);
		// Also visits the definitions that are added meanwhile
		for (const part of parts) {
			[...part.matchAll(/"#\/\$defs\/([^"]*)"/g)].forEach(([, name]) => parts.add(name + JSON.stringify(this.root.$defs?.[name])));
		}
		return [...parts].join();
	}

	get isBytes() {
		return Boolean(this.keywords.contentEncoding);
	}

	get item() {
		return this.part(this.keywords.items);
	}

	// The values of a map, or null
	get mapValue() {
		return this.keywords.additionalProperties ? this.part(this.keywords.additionalProperties) : null;
	}

	get properties() {
		return new Map(entriesOf(this.keywords.properties).map(([name, keywords]) => [name, this.part(keywords)]));
	}

	get required() {
		return listOf(this.keywords.required);
	}

	// The name of the property that selects a subtype
	get discriminator() {
		return this.keywords.discriminator?.propertyName;
	}

	// The subtypes of a sealed type, by their value of the discriminator
	get subtypes() {
		const name = this.discriminator;
		return new Map(listOf(this.keywords.oneOf).map((keywords) => this.part(keywords))
			.map((subtype) => [subtype.keywords.properties?.[name]?.const, subtype]).filter(([tag]) => typeof tag === 'string'));
	}

	subtypeOf(value) {
		const tag = value.get(this.discriminator);
		if (tag === undefined || tag === null) {
			// The default subtype
			return [...this.subtypes.values()].find((subtype) => !subtype.required.includes(this.discriminator));
		}
		const alias = entriesOf(this.keywords.discriminator?.mapping).find(([name]) => name === tag);
		return this.subtypes.get(tag) ?? (alias && this.part({ $ref: alias[1] }));
	}

}

// The values that a method takes, without the items of a channel
function parametersOf(method) {
	const request = method.interaction === 'request-channel' ? method.parameters : method.request;
	if (!request) {
		return [];
	}
	return (Array.isArray(request.prefixItems) ? request.prefixItems : [request]).map((keywords, index) => {
		const name = typeof method.parameterNames?.[index] === 'string' ? method.parameterNames[index] : null;
		return { name, label: name ?? 'argument ' + (index + 1), type: new Schema(keywords, request) };
	});
}
