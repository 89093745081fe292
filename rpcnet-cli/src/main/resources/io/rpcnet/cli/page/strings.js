// Checks times and identifiers. The service rejects a malformed one itself, but silently drops what its type cannot hold.

const FRACTION_DIGITS = new Map([['seconds', 0], ['milliseconds', 3]]);
const WITH_FRACTION = ['date-time', 'date-time-local', 'date-time-zoned', 'time', 'time-local', 'duration'];
const MAX_PATTERN_LENGTH = 100;

function validateString(value, { format, title, 'x-precision': precision, 'x-time-pattern': pattern }, path, warn) {
	const text = value.trim();
	if (text === '' && (pattern || (format && !['char', 'uri'].includes(format)))) {
		reject(path, 'is blank, which the service would read as null');
	}
	if (pattern ? isImpossibleTime(text, String(pattern)) : precision && isImpossibleTime(text.slice(0, 10), 'yyyy-MM-dd')) {
		reject(path, `must be an existing date or time, not '${text}'`);
	}
	if (['date-time', 'date-time-zoned'].includes(format) && NUMBER.test(text)) {
		const unit = precision === 'milliseconds' || title === 'java.sql.Timestamp' ? 'milliseconds' : 'seconds';
		warn(`${path} is a number, which the service reads as ${unit} since 1970. To be explicit, use the form 2026-01-31T09:30:00Z.`);
	}
	const fraction = /\d[.,](\d+)/.exec(text)?.[1] ?? '';
	if (WITH_FRACTION.includes(format) && /[1-9]/.test(fraction.slice(FRACTION_DIGITS.get(precision) ?? 9))) {
		reject(path, `has a precision of ${precision ?? 'nanoseconds'}, so finer digits would be lost`);
	}
	if (format === 'date-time-local' && text.endsWith('Z')) {
		reject(path, 'has no time zone, so the service would drop the Z');
	}
}

// The service reads February 30 as another day. Only the numeric fields at the start of a pattern are checked
function isImpossibleTime(text, pattern) {
	const fields = {};
	let rest = text;
	const tokens = pattern.slice(0, MAX_PATTERN_LENGTH).match(/([A-Za-z])\1*|'[^']*'|[^]/g) ?? [];
	for (const token of tokens) {
		const numeric = /^([yu]+|MM?|dd?|HH?|mm?|ss?)$/.test(token);
		const literal = /^[A-Za-z]/.test(token) ? null : token.replaceAll("'", '');
		const found = numeric ? new RegExp(`^\\d{1,${Math.max(/[yu]/.test(token) && token.length !== 2 ? 4 : 2, token.length)}}`).exec(rest)?.[0] : literal;
		if (typeof found !== 'string' || !rest.startsWith(found)) {
			break;
		}
		if (numeric) {
			fields[token[0].replace('u', 'y')] = Number(found);
		}
		rest = rest.slice(found.length);
	}
	const { y = 2000, M = 1, d = 1, H = 0, m = 0, s = 0 } = fields;
	// Leap years repeat every 400 years, and 24:00 is the end of the day
	return M < 1 || M > 12 || d < 1 || d > new Date(Date.UTC(2000 + y % 400, M, 0)).getUTCDate() || H > 24 || m > 59 || s > 59;
}
