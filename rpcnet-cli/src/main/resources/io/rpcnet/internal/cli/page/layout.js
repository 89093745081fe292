// Assigns the boxes of the graph to columns and rows, as in K. Sugiyama et al., Methods for Visual Understanding of
// Hierarchical System Structures, 1981. Nodes that do the same work form a tier, which stays in one column.

const tierOf = (box) => box.entries ? work(box.entries[0].node) : box.key;

// Returns the columns, each a list of slots, and for each flow the slots that its line connects from left to right.
// A slot without a box keeps room for the lines that cross its column.
function layOut(boxes, between) {
	const columnOf = assignColumns(boxes, between);
	const slots = new Map(boxes.map((box) => [box.key, { box, tier: tierOf(box), column: columnOf.get(tierOf(box)), sources: [] }]));
	const routes = between.map((flow) => {
		const ends = [slots.get(flow.from.key), slots.get(flow.to.key)];
		const backward = ends[0].column > ends[1].column;
		return { flow, backward, slots: route(backward ? ends.reverse() : ends, backward, slots) };
	});
	const columns = [...group(slots.values(), (slot) => slot.column)].sort(([one], [other]) => one - other).map(([, column]) => column);
	columns.forEach(sortRows);
	return { columns, routes };
}

function assignColumns(boxes, between) {
	const callees = new Map(boxes.map((box) => [tierOf(box), new Set()]));
	const called = new Set();
	for (const { from, to } of between.filter((flow) => tierOf(flow.from) !== tierOf(flow.to))) {
		callees.get(tierOf(from)).add(tierOf(to));
		called.add(tierOf(to));
	}
	const columns = new Map(boxes.map((box) => {
		const role = box.entries?.[0].node.role;
		const onlyCalls = callees.get(tierOf(box)).size > 0 && !called.has(tierOf(box));
		return [tierOf(box), role === 'director' ? 1 : role === 'client' || onlyCalls ? 0 : 2];
	}));
	const sorted = sortTopologically([...columns.keys()].sort((one, other) => columns.get(one) - columns.get(other)), callees);
	sorted.forEach((tier, index) => sorted.slice(index + 1)
		.filter((later) => callees.get(tier).has(later) || callees.get(later).has(tier))
		.forEach((later) => columns.set(later, Math.max(columns.get(later), columns.get(tier) + 1))));
	const used = [...new Set(columns.values())].sort((one, other) => one - other);
	return new Map([...columns].map(([tier, column]) => [tier, used.indexOf(column)]));
}

// Callers come before their callees. A cycle is broken at the call that returns to its first tier
function sortTopologically(tiers, callees) {
	const visited = new Set();
	const sorted = [];
	const visit = (tier) => {
		if (!visited.has(tier)) {
			visited.add(tier);
			callees.get(tier).forEach(visit);
			sorted.unshift(tier);
		}
	};
	tiers.forEach(visit);
	return sorted;
}

function route([left, right], backward, slots) {
	const path = [left];
	for (let column = left.column + 1; column < right.column; column++) {
		// The lines of a box share their slots
		const key = ['lane', column, backward, left.box.key].join(' ');
		if (!slots.has(key)) {
			slots.set(key, { tier: key, column, sources: [] });
		}
		path.push(slots.get(key));
	}
	path.push(right);
	if (left.column < right.column) {
		path.slice(1).forEach((slot, index) => slot.sources.push(path[index]));
	}
	return path;
}

// Sorts the tiers by the mean position of their callers, which avoids most crossings
function sortRows(column) {
	const barycenter = (tier) => {
		const sources = tier.flatMap((slot) => slot.sources);
		return sources.length > 0 ? sum(sources.map((source) => source.position)) / sources.length : 1;
	};
	const tiers = [...group(column, (slot) => slot.tier).values()].sort((one, other) => barycenter(one) - barycenter(other));
	column.splice(0, column.length, ...tiers.flat());
	column.forEach((slot, index) => slot.position = (index + 0.5) / column.length);
}
