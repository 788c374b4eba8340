// Draws the wires of connect.js, with their heartbeats. The rhythm is symbolic: the film has no heartbeats.
/* global el, svg, symbol, boxAt, WireRouter, wirePath, splitWay, sharedArea, TEXT */
/* exported Wires */
const PULSE_SHAPE = 'M0 9h2l3.5-8l5.5 15l3-7h4', PULSE_WIDTH = 18, STOP_DISTANCE = 7, NOTE_DISTANCE = 70;

const isWithin = (box, { x, y }) => x >= box.x && x <= box.x + box.w && y >= box.y && y <= box.y + box.h;
const linkName = (film, fault, { first, second }) => [fault, 'link between', film.nodeName(first), 'and', film.nodeName(second)].join(' ');

// A mark across the end of a way: a bar, or an arrow head.
function endMark(way, arrow) {
	const [a, b] = way.slice(-2), dx = Math.sign(b.x - a.x), dy = Math.sign(b.y - a.y);
	const back = arrow ? 7 : 0, side = arrow ? 4.5 : 6;
	const wing = sign => [b.x - dx * back + dy * side * sign, b.y - dy * back + dx * side * sign];
	return ['M', ...wing(1), 'L', b.x, b.y, 'L', ...wing(-1), arrow ? 'Z' : ''].join(' ');
}

class Wires {
	constructor() {
		this.layers = [svg('svg', { class: 'wires', 'aria-hidden': true }), svg('svg', { class: 'wires above', 'aria-hidden': true })];
	}

	// Sets each wire's `way`. It is null if the boxes leave none.
	route(map, wires) {
		const signature = JSON.stringify([map.layout.signature, map.obstacles, wires.map(({ starts, goals, through }) => [starts, goals, through])]);
		if (signature !== this.signature) {
			const router = new WireRouter(map.layout);
			this.ways = wires.map(({ starts, goals, through = [], stays }) => starts && router.route(starts, goals,
				[...map.obstacles.filter(box => !through.some(pool => pool.box === box)), ...through.flatMap(pool => pool.obstacles)],
				{ stays, xs: through.flatMap(pool => pool.xs), ys: through.flatMap(pool => pool.ys) }));
			this.signature = signature;
		}
		this.all = wires.map((wire, i) => ({ way: this.ways[i], ...wire }));
	}

	// The part of a wire that works and the part beyond its stop, or null if nothing stops it.
	divide(map, { way, stop, tears }) {
		const atTear = (stop || tears) && splitWay(way, point => map.tears.some(tear => isWithin(tear, point)));
		const end = way.at(-1);
		if (atTear || !stop)
			return atTear || null;
		return splitWay(way, (point, part) => stop === 'middle' ? part >= 0.5 : Math.abs(point.x - end.x) + Math.abs(point.y - end.y) <= STOP_DISTANCE);
	}

	// A pulse travels along the longest horizontal run. On a vertical one it would look like a break, so that gets a dot.
	drawPulse(map, way, look, index) {
		const runs = way.slice(1).map((b, i) => ({ a: way[i], dx: b.x - way[i].x, dy: b.y - way[i].y }));
		const longest = measure => runs.reduce((best, run) => Math.abs(run[measure]) > Math.abs(best[measure]) ? run : best);
		const level = Math.abs(longest('dx').dx) >= 46;
		const { a, dx, dy } = longest(level ? 'dx' : 'dy');
		const [w, h] = level ? [PULSE_WIDTH, PULSE_WIDTH] : [7, 7];
		const travel = length => Math.sign(length) * Math.max(Math.abs(length) / 2 - (level ? 19 : 3), 0) + 'px';
		const e = map.parts.put('pulse ' + index, boxAt(a.x + (dx - w) / 2, a.y + (dy - h) / 2, w, h), { class: `pulse ${look} ${level ? '' : 'dot'}` },
			level && svg('svg', { viewBox: '0 0 18 18' }, svg('path', { d: PULSE_SHAPE })));
		e.style.setProperty('--dx', travel(dx));
		e.style.setProperty('--dy', travel(dy));
		e.style.animationDelay = -index * 0.7 % 3 + 's';
	}

	// Words beside a point, if there is a free place for them.
	drawNote(map, { x, y }, text, index) {
		const w = map.ruler.width(text, TEXT.smallStrong), runs = this.all.flatMap(({ way }) => (way || []).slice(1).map((b, i) =>
			boxAt(Math.min(b.x, way[i].x) - 1, Math.min(b.y, way[i].y) - 1, Math.abs(b.x - way[i].x) + 2, Math.abs(b.y - way[i].y) + 2)));
		const box = [[9, -2], [-w - 9, -2], [9, -12], [-w - 9, -12], [26, -24], [-w - 26, -24], [26, 9], [-w - 26, 9]].map(([dx, dy]) => boxAt(x + dx, y + dy, w, 14))
			.find(place => place.x >= 0 && place.x + w <= map.layout.width && ![...map.obstacles, ...runs, ...this.notes].some(other => sharedArea(place, other)));
		if (box) {
			map.parts.put('wire note ' + index, box, { class: 'label unaware' }, el('b', { class: 'small' }, text));
			this.notes.push(box);
		}
	}

	// The sign of a link's fault, in the middle of its longest horizontal run.
	drawLinkSign(map, { way, label: { text, part } }) {
		const runs = way.slice(1).map((b, i) => [way[i], b]).sort(([a, b], [c, d]) => Math.abs(d.x - c.x) - Math.abs(b.x - a.x));
		const [[a, b]] = runs;
		const box = boxAt((a.x + b.x) / 2 - 23, (a.y + b.y) / 2 - 7.5, 46, 15);
		if (this.notes.some(other => sharedArea(box, other)) || map.obstacles.some(other => sharedArea(box, other) > 4 * box.w))
			return;
		map.parts.put(`link ${part.first} ${part.second}`, box, { class: 'link-sign ' + text, part, 'aria-label': linkName(map.film, text, part) },
			symbol(text === 'cut' ? 'cross' : 'clock'), el('b', {}, text));
		this.notes.push(box);
	}

	// A cut between two servers that stand side by side.
	drawCrack(map, { crack: pair, between: [a, b] }) {
		const box = boxAt(a.x + a.w, a.y - 8, b.x - a.x - a.w, a.h + 16);
		const teeth = Array.from({ length: 7 }, (_, i) => [box.w / 2 + (i % 2 ? 3 : -3), i * box.h / 6]);
		map.parts.put(`link ${pair.first} ${pair.second}`, box, { class: 'crack', part: pair, 'aria-label': linkName(map.film, 'cut', pair) },
			svg('svg', { width: box.w, height: box.h }, svg('polyline', { points: teeth.join(' ') })));
	}

	draw(map, wires) {
		const paths = [[], []], stops = [];
		wires.filter(wire => wire.crack).forEach(wire => this.drawCrack(map, wire));
		this.route(map, wires.filter(wire => !wire.crack));
		this.notes = [...map.parts.drawn.values()].filter(e => e.matches('.wan, .tag, .crack')).map(e => e.box);
		this.all.filter(wire => wire.way).forEach((wire, index) => {
			const { way, look, arrows = [] } = wire, [near, far] = this.divide(map, wire) || [way];
			const add = (d, className) => paths[+!!wire.above].push(svg('path', { d, class: className }));
			if (far)
				add(wirePath(far), 'lost');
			add(wirePath(near), look);
			if (far && wire.stop) {
				const end = near.at(-1);
				add(endMark(near), 'stop ' + look);
				if (stops.every(other => Math.hypot(other.x - end.x, other.y - end.y) > NOTE_DISTANCE))
					this.drawNote(map, end, 'no answer', index);
				stops.push(end);
			}
			[[...way].reverse(), way].forEach((towardEnd, i) => arrows[i] && add(endMark(towardEnd, true), 'arrow ' + look));
			if (wire.beats)
				this.drawPulse(map, near, look, index);
			if (wire.label)
				this.drawLinkSign(map, wire);
		});
		this.layers.forEach((layer, i) => layer.replaceChildren(...paths[i].sort((a, b) => b.matches('.lost') - a.matches('.lost'))));
	}
}
