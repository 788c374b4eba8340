// The lines of the map, and the messages that travel along them. The browser lays out the boxes and all text, so a line
// needs no label and covers none.
/* global el, svg, setAttributes, setChildren */
/* exported Wires */
const CALL_LANES = 3, MESSAGE_MS = 1000;

const wirePoint = (x, y) => x.toFixed(1) + ' ' + y.toFixed(1);

// A curve that leaves and arrives vertically (v) or horizontally (h).
function wireBend(from, to, leaves, arrives) {
	const handle = ([x, y], [otherX, otherY], how) => how === 'v' ? wirePoint(x, y + (otherY - y) * 0.6) : wirePoint(x + (otherX - x) * 0.6, y);
	return `C${handle(from, to, leaves)} ${handle(to, from, arrives)} ${wirePoint(...to)}`;
}

// Each gets the boxes of the wire's ends and of its WAN link, if any, and the size of the text. It returns a path.
const WIRE_SHAPES = {
	// From a group's member to its server: up from a pool, or down from an application.
	member(wire, a, b, via, em) {
		const up = a.top > b.top, from = [a.x, up ? a.top : a.bottom];
		const to = [b.x + Math.max(-0.35, Math.min(0.35, (a.x - b.x) / (b.width * 5))) * b.width, up ? b.bottom : b.top];
		if (!via)
			return 'M' + wirePoint(...from) + wireBend(from, to, 'v', 'v');
		const gate = [via.x, via.y + (wire.lane || 0) * em / 5];
		// A pool that is level with the WAN link is reached over the members before this one.
		const arch = up && gate[1] > from[1] - em &&
			`C${wirePoint(a.x, a.top - 1.6 * em)} ${wirePoint(via.x < a.x ? via.right : via.left, a.top - 2.1 * em)} ${wirePoint(...gate)}`;
		return 'M' + wirePoint(...from) + (arch || wireBend(from, gate, 'v', 'h')) + wireBend(gate, to, 'h', 'v');
	},

	// Neighbors are joined directly, and other nodes by an arch.
	link(wire, first, second, via, em) {
		const [a, b] = first.x < second.x ? [first, second] : [second, first], left = a.right - em, right = b.left + em;
		const straight = `M${wirePoint(a.x, a.y)}L${wirePoint(b.x, b.y)}`, top = Math.min(a.top, b.top) - em;
		if (via)
			return `M${wirePoint(left, a.bottom)}${wireBend([left, a.bottom], [via.x, via.y], 'v', 'h')}M${wirePoint(right, b.bottom)}` +
				`C${wirePoint(right, Math.max(b.bottom + 2 * em, via.y))} ${wirePoint(via.right + 2 * em, Math.max(b.bottom + 1.7 * em, via.y))} ${wirePoint(via.x, via.y)}`;
		if (a.bottom < b.top || b.bottom < a.top)
			return wire.look.includes('cut') ? straight : '';
		return wire.near ? straight : `M${wirePoint(left, a.top)}Q${wirePoint(left, top)} ${wirePoint(a.right, top)}H${b.left.toFixed(1)}` +
			`Q${wirePoint(right, top)} ${wirePoint(right, b.top)}`;
	},

	// Between two devices, above their rows. It changes rows beside the upper device, where there is no text.
	call(wire, first, second, via, em) {
		const [a, b] = first.top <= second.top ? [first, second] : [second, first];
		const above = box => (box.top - (0.85 + wire.lane % CALL_LANES * 0.33) * em).toFixed(1);
		const turn = b.top - a.top > em / 3 ? `H${(b.x < a.x ? a.cell.left : a.cell.right).toFixed(1)}V${above(b)}` : '';
		return `M${wirePoint(a.x, a.top - 0.15 * em)}V${above(a)}${turn}H${b.x.toFixed(1)}V${(b.top - 0.15 * em).toFixed(1)}`;
	},
};

// It points down at a device.
const arrowAt = ({ x, top }, em) => `M${wirePoint(x, top)}l${wirePoint(-0.3 * em, -0.55 * em)}h${(0.6 * em).toFixed(1)}z`;

class Wires {
	constructor(className) {
		this.svg = svg('svg');
		this.layer = el('div', { class: 'wires ' + className, 'aria-hidden': 'true' }, this.svg);
		this.paths = new Map();
	}

	// The box of an element. The calls of a device end side by side: `nth` of `all`.
	box(e, origin, nth = 0, all = 1) {
		const r = e.getBoundingClientRect(), left = r.left - origin.left, top = r.top - origin.top;
		return {
			left, top, right: left + r.width, bottom: top + r.height, x: left + r.width * (nth + 1) / (all + 1), y: top + r.height / 2, width: r.width,
			cell: e.matches('.icon') && this.box(e.parentNode, origin),
		};
	}

	// A wire is { key, shape, from, to, via, look, width, arrows, onclick }; from, to and via are elements, and its width
	// is in em. It is left out if one of the obstacles is in its way.
	draw(all, em, obstacles = []) {
		const origin = this.layer.getBoundingClientRect(), walls = obstacles.map(e => ({ e, ...this.box(e, origin) })), paths = new Map();
		const wires = all.filter(wire => wire.from?.isConnected && wire.to?.isConnected);
		const endOf = (wire, e) => {
			const sharing = wire.shape === 'call' ? wires.filter(other => other.from === e || other.to === e) : [wire];
			return this.box(e, origin, sharing.indexOf(wire), sharing.length);
		};
		const isBlocked = (wire, a, b) => !wire.via && walls.some(({ e, y, left, right }) => e !== wire.to && !e.contains(wire.from) &&
			y > Math.min(a.bottom, b.bottom) && y < Math.max(a.top, b.top) && left < Math.max(a.x, b.x) && right > Math.min(a.x, b.x));
		const shapes = wires.flatMap((wire, lane) => {
			const ends = [endOf(wire, wire.from), endOf(wire, wire.to)], via = wire.via?.isConnected && this.box(wire.via, origin);
			const arrows = ends.filter((end, i) => wire.arrows?.[i]).map(end => arrowAt(end, em)).join('');
			return isBlocked(wire, ...ends) ? [] : [
				{ ...wire, d: WIRE_SHAPES[wire.shape]({ lane, ...wire }, ...ends, via, em) },
				...arrows ? [{ key: wire.key + ' arrows', shape: 'arrows', look: wire.look, d: arrows }] : [],
			];
		});
		for (const { key, shape, look, d, width, onclick } of shapes) {
			const path = setAttributes(this.paths.get(key) || svg('path'), { d, class: shape + ' ' + look });
			path.style.strokeWidth = width ? width + 'em' : '';
			path.onclick = onclick || null;
			paths.set(key, path);
		}
		this.paths = paths;
		setChildren(this.svg, [...paths.values()]);
	}

	// Sends { wire, text, back, look } along a wire: to its server, or `back` from it. A `lost` one gets only halfway.
	send({ wire, text, back, look = '' }, delay) {
		const d = this.paths.get(wire)?.getAttribute('d');
		if (!d)
			return;
		const e = el('span', { class: 'message ' + look, 'data-text': text }), end = look === 'lost' ? 55 : 100;
		const at = (part, opacity, offset) => ({ offsetDistance: (back ? 100 - part : part) + '%', opacity, offset });
		e.style.offsetPath = `path('${d}')`;
		this.layer.append(e);
		e.animate([at(0, 0, 0), at(end * 0.1, 1, 0.1), at(end * 0.9, 1, 0.85), at(end, 0, 1)], { duration: MESSAGE_MS, delay }).onfinish = () => e.remove();
	}
}
