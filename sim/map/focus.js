// Directs the eye on the map: zooms to some subjects, dims the rest, and adds small labels.
/* global el, boxAt, middleOf, isWithin, keyOf, between */
/* exported Focus */
const ZOOM = { least: 0.6, most: 1.5, margin: 16 }, CALLOUT_ROOM = { beside: 110, below: 46, narrowWidth: 500 }, SUBJECT_RIM = 12, PIN_HEIGHT = 15;
const NEVER_DIM = '.site, .sea, .banner, .pipe.down, .wan.down, .crack, .link-sign';

const grown = ({ x, y, w, h }, rim) => boxAt(x - rim, y - rim, w + 2 * rim, h + 2 * rim);

function boxAround(boxes) {
	const x = Math.min(...boxes.map(box => box.x)), y = Math.min(...boxes.map(box => box.y));
	return boxAt(x, y, Math.max(...boxes.map(box => box.x + box.w)) - x, Math.max(...boxes.map(box => box.y + box.h)) - y);
}

class Focus {
	constructor(map) {
		Object.assign(this, { map, subjects: new Set(), named: [], pins: [], callout: null, inset: 0, view: null, enlargement: 1 });
	}

	// Without `subjects`, the whole map is shown. The `named` things stay in view with their numbers. A pin is { part, text, look },
	// `callout` is the result of ownCallout(), and `inset` is the width that stays free on the right.
	set({ subjects = [], named = [], pins = [], callout = null, inset = 0 }) {
		const signature = JSON.stringify([subjects, named, pins, callout, inset], (key, value) => value?.kind ? keyOf(value) : value);
		if (signature !== this.signature) {
			Object.assign(this, { signature, subjects: new Set(subjects), named, pins, callout, inset });
			this.map.redraw();
			if (!this.view && subjects.length) // the map has to be scrolled
				this.map.parts.drawn.get(keyOf(callout?.part ?? subjects[0]))?.scrollIntoView({ block: 'nearest' });
		}
	}

	boxOf(thing) { return (this.map.anchors.get(thing) ?? this.map.parts.drawn.get(keyOf(thing)))?.box; }

	// The boxes of the subjects. A device in a pool has that of the pool, and a site also has its WAN link.
	areas() {
		const { anchors, parts } = this.map;
		return [...this.subjects].flatMap(thing => [
			anchors.get(thing)?.inside?.box ?? this.boxOf(thing) ?? anchors.get(thing.pool)?.box,
			thing.kind === 'site' && parts.drawn.get('wan ' + thing.name)?.box,
			anchors.get(thing)?.gateway && parts.drawn.get('party ' + thing.name)?.box,
		]).filter(box => box).map(box => grown(box, SUBJECT_RIM));
	}

	// An element is bright if it lies in an area. In a pool, the devices that are no subjects are dim.
	dim(areas) {
		const { parts, wires, layout } = this.map, drawn = [...parts.drawn.values()];
		const others = drawn.filter(e => e.matches('.device') && ![e.thing, e.thing.pool].some(thing => this.subjects.has(thing)));
		const shades = others.map(({ box }) => ({ ...grown(box, 4), h: box.h + 24 })); // with the number
		const isBright = point => !areas.length || areas.some(area => isWithin(area, point)) && !shades.some(shade => isWithin(shade, point));
		const mark = (e, bright) => e.classList.toggle('dim', !bright && !e.matches(NEVER_DIM));
		for (const e of drawn)
			mark(e, e.matches('.pool, .label, .chip') ? !areas.length || areas.some(area => isWithin(area, middleOf(e.box))) : isBright(middleOf(e.box)));
		for (const { way, elements } of wires.all.filter(wire => wire.way))
			elements.forEach(e => mark(e, [way[0], way.at(-1)].every(end => isBright(end) || end.y >= layout.sea?.y)));
	}

	// Sets `view` to what is visible, in the coordinates of the layout. Subjects that would be too small to read get no zoom.
	zoom(areas) {
		const { box, sheet, layout } = this.map, width = box.clientWidth - this.inset, height = box.clientHeight;
		const wanted = areas.length ? boxAround(areas) : this.inset && boxAt(0, 0, layout.width, layout.height);
		const [beside, below] = width > CALLOUT_ROOM.narrowWidth ? [CALLOUT_ROOM.beside, 0] : [0, CALLOUT_ROOM.below];
		const fit = Math.min(width / (wanted.w + beside), (height - ZOOM.margin - below) / wanted.h);
		const scale = Math.min(fit, Math.max(ZOOM.most, layout.scale)), zooms = scale >= ZOOM.least;
		// As little as possible of the view lies outside the map.
		const start = (at, size, room, whole) => room > whole ? at + (size - room) / 2 : between(-4, at + (size - room) / 2, whole + 4 - room);
		const [w, h] = [width / scale, height / scale];
		this.view = zooms ? boxAt(start(wanted.x, wanted.w, w, layout.width), start(wanted.y, wanted.h, h - below / scale, layout.height), w, h) : null;
		this.enlargement = zooms ? scale : 1;
		box.classList.toggle('zoomed', zooms);
		box.style.setProperty('--enlargement', this.enlargement);
		sheet.style.transform = !zooms ? '' : `translate(${-this.view.x * scale - (sheet.offsetLeft - box.offsetLeft)}px, ` +
			`${-this.view.y * scale - (sheet.offsetTop - box.offsetTop)}px) scale(${scale / layout.scale})`;
		this.view = zooms ? grown(this.view, -8 / scale) : null;
	}

	// Those of one part stand in a row on its top edge, joined by their look.
	drawPins() {
		for (const part of new Set(this.pins.map(pin => pin.part))) {
			const box = this.map.parts.drawn.get(keyOf(part))?.box, pins = this.pins.filter(pin => pin.part === part);
			const pill = look => el('b', { class: look }, pins.filter(pin => pin.look === look).map(pin => pin.text).join());
			const place = box && (box.w > 60 ? boxAt(box.x + box.w - 36, box.y - 7, 36, PIN_HEIGHT) : boxAt(box.x, box.y - PIN_HEIGHT + 2, box.w, PIN_HEIGHT));
			if (box)
				this.map.parts.put('pin ' + keyOf(part), place, { class: 'pin', 'aria-hidden': true }, [...new Set(pins.map(pin => pin.look))].map(pill));
		}
	}

	draw() {
		const areas = this.areas();
		this.dim(areas);
		this.drawPins();
		this.zoom(areas);
	}
}
