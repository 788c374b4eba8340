// The elements of the map. A key gives the same element for as long as it is drawn, so that the focus and transitions survive.
/* global el, setChildren, setText, setAttributes */
/* exported Parts */
const FLASHING_PARTS_MAX = 600;

class Parts {
	// onPick(thing, element) is called for a click on a button.
	constructor(onPick) {
		Object.assign(this, { onPick, drawn: new Map(), old: new Map(), named: new Map() });
		this.calm = matchMedia('(prefers-reduced-motion: reduce)');
	}

	// Begins a drawing. With `keep`, it reuses the elements of the last one.
	begin(keep) {
		Object.assign(this, { old: keep ? this.drawn : new Map(), drawn: new Map(), named: new Map() });
	}

	get(key, make = () => el('div')) {
		const e = this.drawn.get(key) || this.old.get(key) || make();
		this.drawn.set(key, e);
		return e;
	}

	div(key, className, children) {
		return setChildren(setAttributes(this.get(key), { class: className }), children);
	}

	text(key, tag, text, className = '') {
		return setText(setAttributes(this.get(key, () => el(tag)), { class: className }), text);
	}

	// A button that opens the thing's menu. It flashes when `state` changes.
	button(key, thing, attributes, children, state) {
		const e = this.get(key, () => el('button', { type: 'button', 'aria-haspopup': 'dialog', onclick: () => this.onPick(e.thing, e) }));
		if (e.state !== undefined && e.state !== state && !this.calm.matches && this.drawn.size < FLASHING_PARTS_MAX)
			e.animate([{ boxShadow: '0 0 0 0.5em color-mix(in srgb, currentColor 35%, transparent)' }, { boxShadow: 'none' }], 900);
		Object.assign(e, { thing, state });
		return setChildren(setAttributes(e, attributes), children);
	}

	// A button that folds or unfolds something.
	toggle(key, attributes, children, onclick) {
		const e = this.get(key, () => el('button', { type: 'button' }));
		e.onclick = onclick;
		return setChildren(setAttributes(e, attributes), children);
	}

	// Lets a lesson or a finding refer to the element by those names.
	name(e, ...names) {
		for (const name of names)
			this.named.set(name, [...this.named.get(name) || [], e]);
		return e;
	}
}
