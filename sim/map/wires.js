// The lines of the map. The browser lays out the boxes and all text, so a line needs no label and covers none.
/* global svg, setAttributes, setChildren */
/* exported Wires */
const wirePoint = (x, y) => x.toFixed(1) + ' ' + y.toFixed(1);

// A curve that leaves and arrives vertically (v) or horizontally (h).
function wireBend(from, to, leaves, arrives) {
	const handle = ([x, y], [otherX, otherY], how) => how === 'v' ? wirePoint(x, y + (otherY - y) * 0.6) : wirePoint(x + (otherX - x) * 0.6, y);
	return `C${handle(from, to, leaves)} ${handle(to, from, arrives)} ${wirePoint(...to)}`;
}

const WIRE_SHAPES = {
	// From a group's member to its server: up from a pool, or down from an application.
	member(a, b, via, wire) {
		const up = a.top > b.top, from = [a.x, up ? a.top : a.bottom];
		const to = [b.x + Math.max(-0.35, Math.min(0.35, (a.x - b.x) / (b.width * 5))) * b.width, up ? b.bottom : b.top];
		const gate = via && [via.x, via.y + (wire.lane || 0) * 3];
		// A pool that is level with the WAN link is reached over the members before this one.
		const arch = via && up && gate[1] > from[1] - 12 && `C${wirePoint(a.x, a.top - 22)} ${wirePoint(via.x < a.x ? via.right : via.left, a.top - 30)} ${wirePoint(...gate)}`;
		return 'M' + wirePoint(...from) + (via ? (arch || wireBend(from, gate, 'v', 'h')) + wireBend(gate, to, 'h', 'v') : wireBend(from, to, 'v', 'v'));
	},
	// Neighbors are joined directly, and other nodes by an arch.
	link(first, second, via, wire) {
		const [a, b] = first.x < second.x ? [first, second] : [second, first];
		if (via)
			return 'M' + wirePoint(a.right - 16, a.bottom) + wireBend([a.right - 16, a.bottom], [via.x, via.y], 'v', 'h') + 'M' + wirePoint(b.left + 16, b.bottom) +
				`C${wirePoint(b.left + 16, Math.max(b.bottom + 30, via.y))} ${wirePoint(via.right + 30, Math.max(b.bottom + 24, via.y))} ${wirePoint(via.x, via.y)}`;
		if (a.bottom < b.top || b.bottom < a.top)
			return wire.look.includes('cut') ? `M${wirePoint(a.x, a.y)}L${wirePoint(b.x, b.y)}` : '';
		if (wire.near)
			return `M${wirePoint(a.x, a.y)}L${wirePoint(b.x, b.y)}`;
		const top = Math.min(a.top, b.top) - 14;
		return `M${wirePoint(a.right - 14, a.top)}Q${wirePoint(a.right - 14, top)} ${wirePoint(a.right, top)}H${b.left.toFixed(1)}` +
			`Q${wirePoint(b.left + 14, top)} ${wirePoint(b.left + 14, b.top)}`;
	},
	// Between two devices, above their rows. It changes rows beside the upper device, where there is no text.
	call(first, second, via, wire) {
		const [a, b] = first.top <= second.top ? [first, second] : [second, first], above = box => box.top - 6 - wire.lane % 3 * 5;
		const side = b.x < a.x ? a.cell.left : a.cell.right;
		return `M${wirePoint(a.x, a.top)}V${above(a)}` + (b.top - a.top > 8 ? `H${side}V${above(b)}` : '') + `H${b.x}V${b.top}`;
	},
};

class Wires {
	constructor(layer) {
		this.svg = svg('svg', { class: 'wires ' + layer, 'aria-hidden': 'true' });
		this.paths = new Map();
	}

	// A wire is { key, shape, from, to, via, look, width, onclick }; from, to and via are elements. It is left out
	// if one of the obstacles is in its way.
	draw(wires, obstacles = []) {
		const origin = this.svg.getBoundingClientRect(), paths = new Map();
		const box = e => {
			const r = e.getBoundingClientRect(), left = r.left - origin.left, top = r.top - origin.top;
			return { left, top, right: left + r.width, bottom: top + r.height, x: left + r.width / 2, y: top + r.height / 2, width: r.width,
				cell: e.matches('.icon') && box(e.parentNode) };
		};
		const walls = obstacles.map(e => [e, box(e)]);
		const isBlocked = (w, a, b) => !w.via && walls.some(([e, r]) => e !== w.to && !e.contains(w.from) && r.y > Math.min(a.bottom, b.bottom) && r.y < Math.max(a.top, b.top));
		const shapes = wires.filter(w => w.from?.isConnected && w.to?.isConnected && !isBlocked(w, box(w.from), box(w.to)))
			.map(w => [w, WIRE_SHAPES[w.shape](box(w.from), box(w.to), w.via?.isConnected && box(w.via), w)]);
		for (const [wire, d] of shapes) {
			const path = setAttributes(this.paths.get(wire.key) || svg('path'), { d, class: wire.shape + ' ' + wire.look });
			path.style.strokeWidth = wire.width || '';
			path.onclick = wire.onclick || null;
			paths.set(wire.key, path);
		}
		this.paths = paths;
		setChildren(this.svg, [...paths.values()]);
	}
}
