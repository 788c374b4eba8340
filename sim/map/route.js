// Finds ways for wires: horizontal and vertical runs that pass through no box, with few bends, apart from each other.
/* exported WireRouter, wirePath, splitWay */
const ROUTE_COSTS = { bend: 36, crossing: 24, sharing: 5, inPool: 2.4, offLane: 3, offset: 0.004 };
const WIRE_CLEARANCE = 1.5, WIRE_SPACING = 4.5, BEND_RADIUS = 11;

// Keeps the entry with the least `rank` first.
class LeastFirst {
	constructor() { this.entries = []; }

	push(entry) {
		const { entries } = this;
		let i = entries.length;
		for (; i && entries[i - 1 >> 1].rank > entry.rank; i = i - 1 >> 1)
			entries[i] = entries[i - 1 >> 1];
		entries[i] = entry;
	}

	pop() {
		const { entries } = this, [first] = entries, last = entries.pop();
		let i = 0;
		for (let child; (child = 2 * i + 1) < entries.length; i = child) {
			child += entries[child + 1]?.rank < entries[child].rank;
			if (entries[child].rank >= last.rank)
				break;
			entries[i] = entries[child];
		}
		if (entries.length)
			entries[i] = last;
		return first;
	}
}

const AXES = [{ along: 'x', across: 'y', length: 'w', depth: 'h' }, { along: 'y', across: 'x', length: 'h', depth: 'w' }];
const sortedOnce = numbers => [...new Set(numbers)].sort((a, b) => a - b);
const isCorner = (before, point, after) => !before || !after || before.x !== after.x && before.y !== after.y;

class WireRouter {
	// The layout has the lanes and channels, which are the lines that wires prefer.
	constructor({ lanes, channels }) {
		Object.assign(this, { channels, lanes: new Map(lanes.map(({ y, offset }) => [y, 1 + offset * ROUTE_COSTS.offset])), runs: [] });
	}

	// What lies on the line along an axis at that position: [{ from, to, cost, each }], where `each` is a cost for each pixel.
	hindrances(axis, at, obstacles) {
		const { along, across, length, depth } = AXES[axis], found = [];
		for (const box of obstacles)
			if (at > box[across] - WIRE_CLEARANCE && at < box[across] + box[depth] + WIRE_CLEARANCE)
				found.push({ from: box[along] - WIRE_CLEARANCE, to: box[along] + box[length] + WIRE_CLEARANCE, cost: Infinity, each: 0 });
		for (const run of this.runs)
			if (run.axis === axis && Math.abs(run.at - at) < WIRE_SPACING)
				found.push({ from: run.from, to: run.to, cost: 0, each: ROUTE_COSTS.sharing });
			else if (run.axis !== axis && run.from < at && at < run.to)
				found.push({ from: run.at - 0.01, to: run.at, cost: ROUTE_COSTS.crossing, each: 0 });
		return found;
	}

	// An end is { x, y, axis, cost, edge }: a free point, the axis on which the wire meets the box, and the point on the box.
	// `lines` has more { xs, ys } to run on, which the wire leaves soon unless it `stays`.
	// Returns the corners of the best way, or null.
	route(starts, goals, obstacles, lines = { xs: [], ys: [] }) {
		const ends = [...starts, ...goals], known = new Map(), queue = new LeastFirst(), done = new Set();
		const grid = [sortedOnce([...this.channels, ...lines.xs, ...ends.map(end => end.x)]), sortedOnce([...this.lanes.keys(), ...lines.ys, ...ends.map(end => end.y)])];
		const stepCost = (axis, at, from, to) => {
			const list = known.get(2 * at + axis * 1e6) || known.set(2 * at + axis * 1e6, this.hindrances(axis, at, obstacles)).get(2 * at + axis * 1e6);
			let cost = (to - from) * (axis ? 1 : this.lanes.get(at) || (!lines.ys.includes(at) ? ROUTE_COSTS.offLane : lines.stays ? 1 : ROUTE_COSTS.inPool));
			for (const hindrance of list)
				if (hindrance.from < to && hindrance.to > from)
					cost += hindrance.cost + hindrance.each * (Math.min(to, hindrance.to) - Math.max(from, hindrance.from));
			return cost;
		};
		const visit = (column, row, axis, cost, before) => {
			const x = grid[0][column], y = grid[1][row];
			const left = Math.min(...goals.map(goal => Math.abs(goal.x - x) + Math.abs(goal.y - y)));
			if (cost < Infinity)
				queue.push({ column, row, x, y, axis, cost, before, rank: cost + left });
		};
		starts.forEach(start => visit(grid[0].indexOf(start.x), grid[1].indexOf(start.y), start.axis, start.cost, start.edge));
		for (let here; (here = queue.pop());) {
			const { column, row, x, y, cost } = here;
			const id = (column * grid[1].length + row) * 2 + here.axis;
			const turn = axis => axis === here.axis ? 0 : ROUTE_COSTS.bend;
			if (here.arrived)
				return this.keep(here);
			if (done.has(id))
				continue;
			done.add(id);
			for (const goal of goals.filter(end => end.x === x && end.y === y))
				queue.push({ ...goal.edge, arrived: true, before: here, rank: cost + goal.cost + turn(goal.axis) });
			for (const way of [-1, 1]) {
				const nextX = grid[0][column + way], nextY = grid[1][row + way];
				if (nextX !== undefined)
					visit(column + way, row, 0, cost + turn(0) + stepCost(0, y, Math.min(x, nextX), Math.max(x, nextX)), here);
				if (nextY !== undefined)
					visit(column, row + way, 1, cost + turn(1) + stepCost(1, x, Math.min(y, nextY), Math.max(y, nextY)), here);
			}
		}
		return null;
	}

	// Later wires avoid this one.
	keep(last) {
		const points = [];
		for (let point = last; point; point = point.before)
			points.unshift({ x: point.x, y: point.y });
		const corners = points.filter((point, i) => isCorner(points[i - 1], point, points[i + 1]));
		corners.slice(1).forEach((b, i) => {
			const a = corners[i], axis = +(a.x === b.x), { along, across } = AXES[axis];
			this.runs.push({ axis, at: a[across], from: Math.min(a[along], b[along]), to: Math.max(a[along], b[along]) });
		});
		return corners;
	}
}

const runLength = (a, b) => Math.abs(b.x - a.x) + Math.abs(b.y - a.y);
const toward = (a, b, distance) => ({ x: a.x + Math.sign(b.x - a.x) * distance, y: a.y + Math.sign(b.y - a.y) * distance });

// The SVG path of a way, with round bends.
function wirePath(way) {
	const text = ({ x, y }) => x.toFixed(1) + ' ' + y.toFixed(1);
	return way.map((point, i) => {
		const before = way[i - 1], after = way[i + 1];
		if (!before || !after)
			return (before ? 'L' : 'M') + text(point);
		const radius = Math.min(BEND_RADIUS, runLength(before, point) / 2, runLength(point, after) / 2);
		return 'L' + text(toward(point, before, radius)) + 'Q' + text(point) + ' ' + text(toward(point, after, radius));
	}).join('');
}

// Divides a way at the first point for which stops(point, part) is true; `part` goes from 0 to 1. Returns both halves, or null.
function splitWay(way, stops) {
	const total = way.slice(1).reduce((sum, point, i) => sum + runLength(way[i], point), 0);
	for (let i = 1, passed = 0; i < way.length; passed += runLength(way[i - 1], way[i]), i++)
		for (let distance = 1; distance < runLength(way[i - 1], way[i]); distance += 2) {
			const point = toward(way[i - 1], way[i], distance);
			if (stops(point, (passed + distance) / total))
				return [[...way.slice(0, i), point], [point, ...way.slice(i)]];
		}
	return null;
}
