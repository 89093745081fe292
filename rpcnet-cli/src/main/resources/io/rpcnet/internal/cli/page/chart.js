// Records the statistics of each method while the page is open, and draws them over time.

const HISTORY = { min: 60000, max: 300000, gap: 15000 };  // milliseconds

const histories = new Map();  // the points of each route: { at, rate, failures, millis }

function recordHistory(statistics) {
	const at = Date.now();
	[...histories.keys()].filter((name) => !statistics.has(name)).forEach((name) => histories.delete(name));
	statistics.forEach((calls, name) => {
		const points = (histories.get(name) || []).filter((point) => at - point.at <= HISTORY.max);
		const failures = calls.failures > 0 ? calls.rate * calls.failures / calls.requests : null;
		histories.set(name, calls.rate === null ? points : [...points, { at, rate: calls.rate, failures, millis: meanMillis(calls) }]);
	});
}

// All charts have the same time axis, which grows with the history
function timeAxis() {
	const end = Date.now();
	const oldest = Math.min(end, ...[...histories.values()].map((points) => points[0]?.at ?? end));
	return { end, length: Math.min(HISTORY.max, Math.max(1, Math.ceil((end - oldest) / HISTORY.min)) * HISTORY.min) };
}

// A line has gaps where there is no value, and where a hidden tab did not poll
function plot(points, property, axis, max, area) {
	const x = (point) => area.right - (area.right - area.left) * (axis.end - point.at) / axis.length;
	const y = (point) => area.bottom - (area.bottom - area.top) * point[property] / max;
	const continues = (point, before) => before && before[property] !== null && point.at - before.at < HISTORY.gap;
	return shape('path', { class: property, d: points.map((point, index) => point[property] === null ? ''
		: `${continues(point, points[index - 1]) ? 'L' : 'M'}${x(point).toFixed(1)},${y(point).toFixed(1)}h0`).join('') });
}

// The lowest of 1, 2 or 5 times a power of ten that no value exceeds
function scaleMax(points, property) {
	const max = Math.max(0, ...points.map((point) => point[property] || 0)) || 1;
	const unit = Math.max(0.1, 10 ** Math.floor(Math.log10(max)));
	return [1, 2, 5, 10].map((factor) => factor * unit).find((value) => value >= max);
}

const axisLine = (area, y) => shape('path', { class: 'axis', d: `M${area.left},${y}H${area.right}` });

function sparkline(points, axis) {
	const area = { left: 1, right: 147, top: 2, bottom: 20 };
	return shape('svg', { class: 'chart', width: 148, height: 22, 'aria-hidden': 'true' }, axisLine(area, area.bottom),
		...['rate', 'failures'].map((property) => plot(points, property, axis, scaleMax(points, 'rate'), area)));
}

function chart(title, points, properties, format, axis) {
	const area = { left: 56, right: 356, top: 10, bottom: 100 };
	const max = scaleMax(points, properties[0]);
	const label = (text, x, y, anchor) => shape('text', { x, y, class: 'small', 'text-anchor': anchor }, text);
	return element('figure', {}, element('figcaption', {}, title),
		shape('svg', { class: 'chart', viewBox: '0 0 360 120', role: 'img', 'aria-label': title },
			axisLine(area, area.top), axisLine(area, area.bottom),
			label(format(max), area.left - 6, area.top + 4, 'end'), label('0', area.left - 6, area.bottom + 4, 'end'),
			label(axis.length / 60000 + ' min ago', area.left, area.bottom + 16, 'start'), label('now', area.right, area.bottom + 16, 'end'),
			...properties.map((property) => plot(points, property, axis, max, area))));
}
