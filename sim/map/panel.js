// The one panel of a page. It holds a menu, or the explanation and the actions of the selected part of the map.
/* global el, $, symbol */
/* exported popup, openMenu, closeMenu, hideMenu */
const PANEL_GAP = 8;
const popup = { box: null, from: null, onClose: null, onHidden: null }; // the last is called once

function hideMenu() {
	popup.box.hidden = true;
	popup.onClose?.();
	popup.onHidden?.();
	popup.onHidden = null;
}

function closeMenu() {
	if (popup.box?.hidden === false) {
		hideMenu();
		popup.from.focus();
	}
}

// A menu opens beside its button. For a part of a map that only plays, the panel takes the first corner that leaves the part and the
// caption visible. In a narrow window, the style sheet makes it a bottom sheet.
function placeMenu() {
	const { box, from } = popup, { offsetWidth: width, offsetHeight: height } = box, at = from.getBoundingClientRect();
	const within = (x, size, room) => Math.max(PANEL_GAP, Math.min(x, room - size - PANEL_GAP));
	const map = from.closest('#map:not(.edited)')?.getBoundingClientRect(), caption = map && $('caption').getBoundingClientRect();
	const corners = map ? [[map.right - width, caption.top], [map.right - width, map.top + 1], [map.left, map.top + 1]] : [];
	const places = [...corners, [at.left, at.bottom + PANEL_GAP], [at.left, at.top - height - PANEL_GAP],
		[at.right + PANEL_GAP, at.top], [at.left - width - PANEL_GAP, at.top]]
		.map(([x, y]) => [within(x, width, document.documentElement.clientWidth), within(y, height, innerHeight)]);
	const covers = (x, y, r) => r && x < r.right && x + width > r.left && y < r.bottom && y + height > r.top;
	const [left, top] = places.find(([x, y]) => !covers(x, y, at) && !covers(x, y, caption)) ?? places[0];
	box.style.cssText = `--left: ${left}px; --top: ${top}px`;
}

function openMenu(from, title, ...items) {
	if (!popup.box) {
		document.body.append(popup.box = el('div', { id: 'menu', role: 'dialog', tabindex: -1, 'aria-labelledby': 'menu-title' }));
		document.addEventListener('keydown', e => e.key === 'Escape' && closeMenu());
		document.addEventListener('pointerdown', e => e.target.closest('#menu, .timeline') || hideMenu());
		new ResizeObserver(() => popup.box.hidden || placeMenu()).observe(popup.box);
	}
	const { box } = popup;
	hideMenu();
	box.replaceChildren(el('h2', { id: 'menu-title' }, title), ...items.flat().filter(item => item),
		el('button', { type: 'button', class: 'close button flat', 'aria-label': 'Close', onclick: closeMenu }, symbol('cross')));
	box.hidden = false;
	popup.from = from;
	placeMenu();
	// After a click on the map, Space must pause, and not press a button that injects a fault.
	const first = box.querySelector(from.matches('#map :not(:focus-visible)') ? 'input' : 'button:not(.close), input, select') || box;
	first.focus();
	first.select?.();
}
