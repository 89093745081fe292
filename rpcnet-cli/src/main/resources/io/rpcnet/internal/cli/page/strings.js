// Checks times and identifiers. The service rejects a malformed one itself, but silently drops what its type cannot hold.

const FRACTION_DIGITS = new Map([['seconds', 0], ['milliseconds', 3]]);
const WITH_FRACTION = ['date-time', 'date-time-local', 'date-time-zoned', 'time', 'time-local', 'duration'];
const MAX_PATTERN_LENGTH = 100;
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

// ISO 8601, as java.time reads it
const AMOUNTS = new Map([
	['duration', /^[-+]?P(?=.)([-+]?\d+D)?(T(?=.)([-+]?\d+H)?([-+]?\d+M)?([-+]?\d+([.,]\d{0,9})?S)?)?$/i],
	['period', /^[-+]?P(?=.)([-+]?\d+Y)?([-+]?\d+M)?([-+]?\d+W)?([-+]?\d+D)?$/i]]);

const isByte = (item) => item instanceof Exact && /^-?\d+$/.test(item.text) && item.text >= -128 && item.text <= 255;

function fitsString(value, type) {
	const { format, examples, contentEncoding, 'x-time-pattern': pattern } = type.keywords;
	const quoted = typeof value === 'string';
	const freeText = !(format || examples || pattern) || format === 'uri' || type.title === 'Locale';
	if (format === 'char') {
		return quoted && value.length === 1;
	}
	if (type.isBytes) {
		return quoted || (contentEncoding !== 'binary' && Array.isArray(value) && value.every(isByte));
	}
	if (Array.isArray(value)) {
		// Jackson also reads times such as [2026, 1, 31]
		return !freeText && value.length > 0;
	}
	if (quoted && AMOUNTS.has(format)) {
		return AMOUNTS.get(format).test(value.trim());
	}
	// The service reads a blank time or identifier as null
	return !(value instanceof Map) && (freeText || textOf(value).trim() !== '');
}

function validateString(value, text, { format, title, 'x-precision': precision, 'x-time-pattern': pattern }, path, warn) {
	if (pattern && isImpossibleTime(text, String(pattern))) {
		reject(path, `must be an existing date or time, not '${text}'`);
	}
	// The service rejects digits in a string for a LocalDate
	if (isDecimal(text) && (format === 'date' ? value instanceof Exact : title === 'java.sql.Date' && !pattern)) {
		const unit = format === 'date' ? 'days' : 'milliseconds';
		warn(`${path} is a number, which the service reads as ${unit} since 1970. To be explicit, use the form 2026-01-31.`);
	}
	if (!WITH_FRACTION.includes(format)) {
		return;
	}
	const fraction = /\.(\d*)/.exec(text)?.[1] ?? '';
	if (/[1-9]/.test(fraction.slice(FRACTION_DIGITS.get(precision) ?? 9))) {
		reject(path, `has a precision of ${precision ?? 'nanoseconds'}, so finer digits would be lost`);
	}
	if (format === 'date-time-local' && text.endsWith('Z')) {
		reject(path, 'has no time zone, so the service would drop the Z');
	}
	if (precision && /^[^-]{4}-.{5}/.test(text) && (!/^\d{4}-\d\d-\d\d/.test(text) || isImpossibleTime(text.slice(0, 10), 'yyyy-MM-dd'))) {
		reject(path, `must be an existing date or time, not '${text}'`);
	}
	if (['date-time', 'date-time-zoned'].includes(format) && isDecimal(text)) {
		const unit = precision === 'milliseconds' || title === 'java.sql.Timestamp' ? 'milliseconds' : 'seconds';
		warn(`${path} is a number, which the service reads as ${unit} since 1970. To be explicit, use the form 2026-01-31T09:30:00Z.`);
	}
}

// The service reads February 30 as another day. Only the numeric fields and short month names at the start of a pattern
// are checked. A string that does not match the pattern is left to the service
function isImpossibleTime(text, pattern) {
	const fields = {};
	let rest = text;
	for (const token of pattern.slice(0, MAX_PATTERN_LENGTH).match(/([A-Za-z])\1*|'[^']*'|[^]/g) ?? []) {
		const numeric = /^([yu]+|MM?|dd?|HH?|mm?|ss?)$/.test(token);
		if (!numeric && token !== 'MMM' && /^[A-Za-z]/.test(token)) {
			return isOutOfRange(fields);
		}
		const digits = Math.max(/[yu]/.test(token) && token.length !== 2 ? 4 : 2, token.length);
		const found = numeric ? new RegExp(`^\\d{1,${digits}}`).exec(rest)?.[0]
			: token === 'MMM' ? MONTHS.find((month) => rest.startsWith(month)) : token.replaceAll("'", '');
		if (found === undefined || !rest.startsWith(found)) {
			return false;
		}
		if (numeric || token === 'MMM') {
			fields[token[0].replace('u', 'y')] = numeric ? Number(found) : MONTHS.indexOf(found) + 1;
		}
		rest = rest.slice(found.length);
	}
	return rest === '' && isOutOfRange(fields);
}

// Leap years repeat every 400 years, and 24:00 is the end of the day
function isOutOfRange({ y = 2000, M = 1, d = 1, H = 0, m = 0, s = 0 }) {
	return M < 1 || M > 12 || d < 1 || d > new Date(Date.UTC(2000 + y % 400, M, 0)).getUTCDate() || H > 24 || m > 59 || s > 59;
}
