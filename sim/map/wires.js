// Draws the wires of connect.js, with their heartbeats. The rhythm is symbolic: the film has no heartbeats.
/* global nodeTitle, el, svg, symbol, boxAt, sharedArea, classes, WireRouter, wirePath, splitWay, runsOf, runLength, TEXT */
/* exported HEARTBEAT, isWithin, runBox, beatPulses, Wires */
const PULSE = { shape: 'M0 9h2l3.5-8l5.5 15l3-7h4', size: 18, margin: 19, runMin: 46 }, PULSE_DOT = { size: 7, margin: 3 };
const STOP_DISTANCE = 7; // from a server that does not answer
const HEARTBEAT = { everyMs: 3000, movesMs: 1300, steps: 32 };
const NOTE_DISTANCE = 70; // stops that are closer share one note

const isWithin = (box, { x, y }) => x >= box.x && x <= box.x + box.w && y >= box.y && y <= box.y + box.h;
const spanOf = ([a, b], along) => Math.abs(b[along] - a[along]);
const runBox = (a, b) => boxAt(Math.min(a.x, b.x) - 1, Math.min(a.y, b.y) - 1, Math.abs(b.x - a.x) + 2, Math.abs(b.y - a.y) + 2);
const longestRun = (way, along) => runsOf(way).reduce((best, run) => spanOf(run, along) > spanOf(best, along) ? run : best);

function putLink(map, pair, fault, box, className, ...contents) {
	const label = [fault, 'link between', map.film.nodeName(pair.first), 'and', map.film.nodeName(pair.second)].join(' ');
	map.parts.put(`link ${pair.first} ${pair.second}`, box, { class: className, part: pair, title: label }, ...contents);
}

// A cut between two servers that stand side by side.
function drawCrack(map, { crack: pair, boxes: [a, b] }) {
	const box = boxAt(a.x + a.w, a.y - 8, b.x - a.x - a.w, a.h + 16);
	const points = Array.from({ length: 7 }, (_, i) => [box.w / 2 + (i % 2 ? 3 : -3), i * box.h / 6]).join(' ');
	putLink(map, pair, 'cut', box, 'crack', svg('svg', { width: box.w, height: box.h }, svg('polyline', { points })));
}

// A pulse travels along the longest horizontal run. On a vertical one it would look like a break, so that gets a dot.
function drawPulse(map, way, look, index) {
	const level = spanOf(longestRun(way, 'x'), 'x') >= PULSE.runMin, { size, margin } = level ? PULSE : PULSE_DOT;
	const [a, b] = longestRun(way, level ? 'x' : 'y'), dx = b.x - a.x, dy = b.y - a.y;
	const box = boxAt(a.x + (dx - size) / 2, a.y + (dy - size) / 2, size, size);
	const travel = length => Math.sign(length) * Math.max(Math.abs(length) / 2 - margin, 0);
	const shape = level && svg('svg', { viewBox: '0 0 18 18' }, svg('path', { d: PULSE.shape }));
	const e = map.parts.put('pulse ' + index, box, { class: classes('pulse', look, !level && 'dot') }, shape);
	e.travel = { x: travel(dx), y: travel(dy) };
}

// A pulse rests in the middle of its run. At a heartbeat it goes on to the end, and the next one comes from the start.
// The rests keep an idle page cheap.
function beatPulses(map) {
	if (document.hidden || matchMedia('(prefers-reduced-motion: reduce)').matches)
		return;
	for (const e of map.inner.querySelectorAll('.pulse')) {
		const at = (way, offset) => ({ transform: `translate(${way * e.travel.x}px, ${way * e.travel.y}px)`, offset });
		e.animate([at(0, 0), at(1, 0.5), at(-1, 0.5), at(0, 1)], { duration: HEARTBEAT.movesMs, easing: `steps(${HEARTBEAT.steps})` });
	}
}

// The part of a wire that works and the part beyond its stop, or null if nothing stops it.
function divideWire(map, { way, stop, tears }) {
	const atTear = (stop || tears) && splitWay(way, point => map.tears.some(tear => isWithin(tear, point)));
	if (atTear || !stop)
		return atTear || null;
	return splitWay(way, (point, part) => stop === 'middle' ? part >= 0.5 : runLength(point, way.at(-1)) <= STOP_DISTANCE);
}

// A mark across the end of a way: a bar, or an arrow head.
function endMark(way, arrow) {
	const [a, b] = way.slice(-2), dx = Math.sign(b.x - a.x), dy = Math.sign(b.y - a.y);
	const back = arrow ? 7 : 0, side = arrow ? 4.5 : 6;
	const wing = sign => [b.x - dx * back + dy * side * sign, b.y - dy * back + dx * side * sign];
	return ['M', ...wing(1), 'L', b.x, b.y, 'L', ...wing(-1), arrow ? 'Z' : ''].join(' ');
}

// A wire may enter the pools that it goes `through`. There it avoids their contents instead.
function routeWire(map, router, { starts, goals, through = [], stays }) {
	const outside = map.obstacles.filter(box => !through.some(pool => pool.box === box));
	const gather = key => through.flatMap(pool => pool[key]);
	return router.route(starts, goals, [...outside, ...gather('obstacles')], { stays, xs: gather('xs'), ys: gather('ys') });
}

class Wires {
	// One layer is below the boxes, and one above.
	constructor() { this.layers = ['wires', 'wires above'].map(name => svg('svg', { class: name, 'aria-hidden': true })); }

	// Sets `all` to the wires, each with its `way`. That is null if the boxes leave none.
	route(map, wires) {
		const ends = wires.map(({ starts, goals, through }) => [starts, goals, through]);
		const signature = JSON.stringify([map.layout.signature, map.obstacles, ends]);
		if (signature !== this.signature) {
			const router = new WireRouter(map.layout);
			this.ways = wires.map(wire => wire.starts && routeWire(map, router, wire));
			this.signature = signature;
		}
		this.all = wires.map((wire, i) => ({ way: this.ways[i], ...wire }));
	}

	// Words beside a point of a wire, if there is a free place for them.
	drawNote(map, { x, y }, index, text, look) {
		const w = map.ruler.width(text, TEXT.smallStrong);
		const runs = this.all.flatMap(({ way }) => runsOf(way || [])).map(run => runBox(...run));
		const taken = [...map.obstacles, ...runs, ...this.notes];
		const isFree = place => place.x >= 0 && place.x + w <= map.layout.width && !taken.some(other => sharedArea(place, other));
		const bothSides = ([gap, dy]) => [gap, -w - gap].map(dx => boxAt(x + dx, y + dy, w, 14));
		const box = [[9, -2], [9, -12], [26, -24], [26, -17], [26, 3], [26, 9]].flatMap(bothSides).find(isFree);
		if (box) {
			map.parts.put('wire note ' + index, box, { class: 'label ' + look }, el('b', { class: 'small' }, text));
			this.notes.push(box);
		}
	}

	// The sign of a link's fault, in the middle of its longest horizontal run.
	drawLinkSign(map, { way, label: { text, part } }) {
		const [a, b] = longestRun(way, 'x'), ends = [part.first, part.second].map(node => nodeTitle(map.film, node)).join('\u2013');
		const words = map.ruler.first([ends + ' ' + text], Math.abs(b.x - a.x) - 50, TEXT.smallStrong) || text;
		const width = map.ruler.width(words, TEXT.smallStrong) + 24, box = boxAt((a.x + b.x - width) / 2, (a.y + b.y) / 2 - 7.5, width, 15);
		if (this.notes.some(other => sharedArea(box, other)) || map.obstacles.some(other => sharedArea(box, other) > 4 * box.w))
			return;
		putLink(map, part, text, box, classes('link-sign', text), symbol(text === 'cut' ? 'cross' : 'clock'), el('b', {}, words));
		this.notes.push(box);
	}

	// Draws the parts that belong to a wire, and returns its paths.
	drawWire(map, wire, index) {
		const { way, look, arrows = {} } = wire, [near, far] = divideWire(map, wire) || [way];
		const stop = far && wire.stop && near.at(-1), path = (d, ...names) => svg('path', { d, class: classes(...names) });
		if (wire.note)
			this.drawNote(map, near.at(-1), index, wire.note + (stop ? ': no answer' : ''), stop ? 'out' : 'closed');
		else if (stop && this.stops.every(other => Math.hypot(other.x - stop.x, other.y - stop.y) > NOTE_DISTANCE))
			this.drawNote(map, stop, index, 'no answer', 'unaware');
		if (stop)
			this.stops.push(stop);
		if (wire.beats)
			drawPulse(map, near, look, index);
		if (wire.label)
			this.drawLinkSign(map, wire);
		return [
			far && path(wirePath(far), 'lost'),
			path(wirePath(near), look),
			stop && path(endMark(near), 'stop', look),
			arrows.start && path(endMark([...way].reverse(), true), 'arrow', look),
			arrows.goal && path(endMark(way, true), 'arrow', look),
		].filter(e => e);
	}

	draw(map, wires) {
		const below = [], above = [], lostFirst = (a, b) => b.matches('.lost') - a.matches('.lost');
		wires.filter(wire => wire.crack).forEach(wire => drawCrack(map, wire));
		this.route(map, wires.filter(wire => !wire.crack));
		this.notes = map.parts.boxesOf('.wan, .tag, .crack');
		this.stops = [];
		for (const [index, wire] of this.all.filter(({ way }) => way).entries()) {
			const known = map.parts.drawn.size, paths = this.drawWire(map, wire, index);
			wire.elements = [...paths, ...[...map.parts.drawn.values()].slice(known)];
			(wire.above ? above : below).push(...paths);
		}
		[below, above].forEach((paths, i) => this.layers[i].replaceChildren(...paths.sort(lostFirst)));
	}
}
