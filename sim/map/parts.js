// The elements of the map. Each has a box { x, y, w, h } and a key. A key gives the same element for as long as it is
// drawn, so that the focus and transitions survive.
/* global el, setChildren, setAttributes */
/* exported Parts, TextRuler, TEXT, boxAt, middleOf, sharedArea, keyOf, classes, numeral, sumOf, between */
const TEXT = {
	large: { size: 16, bold: true }, title: { size: 15.5, bold: true }, name: { size: 14, bold: true },
	strong: { size: 12.5, bold: true }, note: { size: 12 }, small: { size: 11.5 }, smallStrong: { size: 11.5, bold: true },
	number: { size: 11 }, tiny: { size: 10.5, bold: true },
};
const SCALED_TEXT_FACTOR = 1.02; // scaled text is a little wider

const boxAt = (x, y, w, h) => ({ x, y, w, h });
const middleOf = box => ({ x: box.x + box.w / 2, y: box.y + box.h / 2 });
const sharedLength = (a, aSize, b, bSize) => Math.max(0, Math.min(a + aSize, b + bSize) - Math.max(a, b));
const sharedArea = (a, b) => sharedLength(a.x, a.w, b.x, b.w) * sharedLength(a.y, a.h, b.y, b.h);
const keyOf = thing => thing.kind + ' ' + thing.name;
const classes = (...names) => names.filter(name => name).join(' ');
const numeral = n => n.toLocaleString('en');
const sumOf = (list, measure = n => n) => list.reduce((sum, item) => sum + measure(item), 0);
const between = (least, n, most) => Math.max(least, Math.min(n, most));

class Parts {
	// onPick(part, element) is called for a click on a part.
	constructor(layer, onPick) {
		Object.assign(this, { layer, onPick, drawn: new Map(), old: new Map() });
	}

	// Begins a drawing. With `keep`, it reuses the elements of the last one.
	begin(keep) {
		this.old = keep ? this.drawn : new Map();
		this.drawn = new Map();
	}

	// The order of drawing is that of the keyboard. With a `part` or an `action`, the element is a button.
	put(key, box, { part, action, ...attributes }, ...contents) {
		const e = this.old.get(key) || (part || action ? el('button', { type: 'button' }) : el('div'));
		const children = contents.flat().filter(child => child), same = (child, i) => child.isEqualNode(e.childNodes[i]);
		if (children.length !== e.childNodes.length || !children.every(same))
			e.replaceChildren(...children);
		Object.assign(e, { box, thing: part, onclick: action || (part ? () => this.onPick(part, e) : null) });
		const translate = [box.x, box.y].map(n => n.toFixed(1) + 'px').join(' ');
		Object.assign(e.style, { translate, width: box.w + 'px', height: box.h + 'px' });
		this.drawn.set(key, setAttributes(e, part ? { ...attributes, 'aria-haspopup': 'dialog' } : attributes));
		return e;
	}

	boxesOf(selector) { return [...this.drawn.values()].filter(e => e.matches(selector)).map(e => e.box); }

	end() { setChildren(this.layer, [...this.drawn.values()]); }
}

// Measures text in the font of an element. A style is one of TEXT.
class TextRuler {
	constructor(element) {
		Object.assign(this, { element, widths: new Map(), context: el('canvas').getContext('2d') });
	}

	width(text, { size, bold }) {
		const weight = bold ? 700 : 400, key = [size, weight, text].join();
		if (!this.widths.has(key)) {
			this.family = this.family || getComputedStyle(this.element).fontFamily;
			this.context.font = `${weight} ${size}px ${this.family}`;
			this.widths.set(key, Math.ceil(this.context.measureText(text).width * SCALED_TEXT_FACTOR));
		}
		return this.widths.get(key);
	}

	// The first of the texts that fits, or ''.
	first(texts, room, style) { return texts.find(text => this.width(text, style) <= room) ?? ''; }

	// The first of the texts that fits, or else the last one, shortened.
	firstOrFit(texts, room, style) { return this.first(texts, room, style) || this.fit(texts.at(-1), room, style); }

	// Shortens a name until it fits. Similar names tend to differ at their end, so both ends stay.
	fit(name, room, style) {
		if (this.width(name, style) <= room)
			return name;
		const letters = [...name];
		const kept = n => letters.slice(0, n >> 1).join('') + '\u2026' + letters.slice(-Math.ceil(n / 2)).join('');
		for (let n = Math.min(letters.length - 1, Math.ceil(room / 3)); n > 0; n--)
			if (this.width(kept(n), style) <= room)
				return kept(n);
		return '';
	}
}
