// Finds ways for wires: horizontal and vertical runs that pass through no box, with few bends, apart from each other.
/* global sumOf */
/* exported WireRouter, wirePath, splitWay, runsOf, runLength, HORIZONTAL, VERTICAL */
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

// An axis is an index of this list.
const AXES = [{ along: 'x', across: 'y', length: 'w', depth: 'h' }, { along: 'y', across: 'x', length: 'h', depth: 'w' }];
const HORIZONTAL = 0, VERTICAL = 1;

const sortedOnce = numbers => [...new Set(numbers)].sort((a, b) => a - b);
const isCorner = (before, point, after) => !before || !after || before.x !== after.x && before.y !== after.y;
const runsOf = way => way.slice(1).map((end, i) => [way[i], end]);
const runLength = (a, b) => Math.abs(b.x - a.x) + Math.abs(b.y - a.y);

// Routes one wire after the other, with an A* search on a grid of lines. Later wires avoid the earlier ones.
class WireRouter {
	// The layout has the lanes and channels, which are the lines that wires prefer.
	constructor({ lanes, channels }) {
		const laneCosts = new Map(lanes.map(({ y, offset }) => [y, 1 + offset * ROUTE_COSTS.offset]));
		Object.assign(this, { channels, laneCosts, runs: [] });
	}

	// An end is { x, y, axis, cost, edge }: a free point, the axis on which the wire meets the box, and the point on the box.
	// `lines` has more { xs, ys } to run on, which the wire leaves soon unless it `stays`.
	// Returns the corners of the best way, or null.
	route(starts, goals, obstacles, lines) {
		const ends = [...starts, ...goals], done = new Set();
		this.xs = sortedOnce([...this.channels, ...lines.xs, ...ends.map(end => end.x)]);
		this.ys = sortedOnce([...this.laneCosts.keys(), ...lines.ys, ...ends.map(end => end.y)]);
		Object.assign(this, { goals, obstacles, lines, queue: new LeastFirst(), knownHindrances: AXES.map(() => new Map()) });
		for (const { x, y, axis, cost, edge } of starts)
			this.visit(this.xs.indexOf(x), this.ys.indexOf(y), axis, cost, edge);
		for (let here; (here = this.queue.pop());) {
			if (here.arrived)
				return this.keep(here);
			const id = (here.column * this.ys.length + here.row) * AXES.length + here.axis;
			if (!done.has(id))
				this.expand(here);
			done.add(id);
		}
		return null;
	}

	visit(column, row, axis, cost, before) {
		const point = { column, row, x: this.xs[column], y: this.ys[row], axis, cost, before, rank: cost };
		point.rank += Math.min(...this.goals.map(goal => runLength(goal, point)));
		if (cost < Infinity)
			this.queue.push(point);
	}

	// Queues the goals at a point, and its four neighbors.
	expand(here) {
		const { column, row, x, y, cost } = here, turn = axis => axis === here.axis ? 0 : ROUTE_COSTS.bend;
		const costAfter = (axis, ...step) => cost + turn(axis) + this.stepCost(axis, ...step);
		for (const goal of this.goals.filter(end => end.x === x && end.y === y))
			this.queue.push({ ...goal.edge, arrived: true, before: here, rank: cost + goal.cost + turn(goal.axis) });
		for (const step of [-1, 1]) {
			const nextX = this.xs[column + step], nextY = this.ys[row + step];
			if (nextX !== undefined)
				this.visit(column + step, row, HORIZONTAL, costAfter(HORIZONTAL, y, x, nextX), here);
			if (nextY !== undefined)
				this.visit(column, row + step, VERTICAL, costAfter(VERTICAL, x, y, nextY), here);
		}
	}

	// For each pixel of a horizontal run.
	levelCost(y) {
		const poolCost = this.lines.stays ? 1 : ROUTE_COSTS.inPool;
		return this.laneCosts.get(y) || (this.lines.ys.includes(y) ? poolCost : ROUTE_COSTS.offLane);
	}

	// From a to b on the line along an axis at that position.
	stepCost(axis, at, a, b) {
		const from = Math.min(a, b), to = Math.max(a, b), known = this.knownHindrances[axis];
		let cost = (to - from) * (axis === VERTICAL ? 1 : this.levelCost(at));
		if (!known.has(at))
			known.set(at, this.hindrances(axis, at));
		for (const hindrance of known.get(at))
			if (hindrance.from < to && hindrance.to > from)
				cost += hindrance.cost + hindrance.each * (Math.min(to, hindrance.to) - Math.max(from, hindrance.from));
		return cost;
	}

	// What lies on such a line: [{ from, to, cost, each }], where `each` is a cost for each pixel.
	hindrances(axis, at) {
		const { along, across, length, depth } = AXES[axis], margin = WIRE_CLEARANCE, found = [];
		for (const box of this.obstacles)
			if (at > box[across] - margin && at < box[across] + box[depth] + margin)
				found.push({ from: box[along] - margin, to: box[along] + box[length] + margin, cost: Infinity, each: 0 });
		for (const run of this.runs)
			if (run.axis === axis && Math.abs(run.at - at) < WIRE_SPACING)
				found.push({ from: run.from, to: run.to, cost: 0, each: ROUTE_COSTS.sharing });
			else if (run.axis !== axis && run.from < at && at < run.to)
				found.push({ from: run.at - 0.01, to: run.at, cost: ROUTE_COSTS.crossing, each: 0 });
		return found;
	}

	// Records the way that ends at this point, and returns its corners.
	keep(last) {
		const points = [];
		for (let point = last; point; point = point.before)
			points.unshift({ x: point.x, y: point.y });
		const corners = points.filter((point, i) => isCorner(points[i - 1], point, points[i + 1]));
		for (const [a, b] of runsOf(corners)) {
			const axis = a.x === b.x ? VERTICAL : HORIZONTAL, { along, across } = AXES[axis];
			this.runs.push({ axis, at: a[across], from: Math.min(a[along], b[along]), to: Math.max(a[along], b[along]) });
		}
		return corners;
	}
}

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
	const total = sumOf(runsOf(way), run => runLength(...run));
	for (let i = 1, passed = 0; i < way.length; passed += runLength(way[i - 1], way[i]), i++)
		for (let distance = 1; distance < runLength(way[i - 1], way[i]); distance += 2) {
			const point = toward(way[i - 1], way[i], distance);
			if (stops(point, (passed + distance) / total))
				return [[...way.slice(0, i), point], [point, ...way.slice(i)]];
		}
	return null;
}
