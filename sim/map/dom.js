'use strict';
// Helpers for the pages that show the map. Text from a cluster only ever becomes text nodes and attributes.
/* exported $, fillElement, el, svg, plural, listOf, setChildren, setText, setAttributes, lastAtMost, openMenu */
const $ = id => document.getElementById(id);

// An attribute that begins with "on" is a listener. False, null and undefined are left out.
function fillElement(e, attributes, children) {
	for (const [name, value] of Object.entries(attributes || {}))
		if (name.startsWith('on'))
			e.addEventListener(name.slice(2), value);
		else if (value !== undefined && value !== null && value !== false)
			e.setAttribute(name, value === true && !name.startsWith('aria-') ? '' : value);
	e.append(...children.flat().filter(c => c !== undefined && c !== null && c !== false));
	return e;
}
const el = (tag, attributes, ...children) => fillElement(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) =>
	fillElement(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

const plural = (n, one, more) => n.toLocaleString('en') + ' ' + (n === 1 ? one : more || one + 's');
const listOf = names => names.length < 2 ? names.join('') : names.slice(0, -1).join(', ') + ' and ' + names.at(-1);

// These three touch only what differs, so that the focus and running transitions survive.
function setChildren(parent, children) {
	const list = children.filter(child => child), wanted = new Set(list);
	for (const child of [...parent.childNodes])
		if (!wanted.has(child))
			child.remove();
	let at = parent.firstChild;
	for (const child of list)
		if (child === at)
			at = at.nextSibling;
		else
			parent.insertBefore(child, at);
	return parent;
}

function setText(e, text) {
	if (e.textContent !== text)
		e.textContent = text;
	return e;
}

function setAttributes(e, attributes) {
	for (const [name, value] of Object.entries(attributes))
		if (e.getAttribute(name) !== String(value))
			e.setAttribute(name, value);
	return e;
}

// The index of the last element of a sorted list whose key is at most x, or -1.
function lastAtMost(list, x, key = element => element) {
	let low = 0, high = list.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (key(list[middle]) <= x)
			low = middle + 1;
		else
			high = middle;
	}
	return low - 1;
}

// ---- the one menu of a page ----

const popup = { box: null, from: null };

function closeMenu() {
	if (!popup.box || popup.box.hidden)
		return;
	popup.box.hidden = true;
	if (popup.from.isConnected)
		popup.from.focus();
}

// Beside what was clicked, and inside the window.
function placeMenu() {
	const { box } = popup, at = popup.from.getBoundingClientRect();
	const left = at.right + box.offsetWidth + 16 < innerWidth ? at.right + 6 : at.left - box.offsetWidth - 6;
	box.style.left = Math.max(8, left) + 'px';
	box.style.top = Math.max(8, Math.min(at.top, innerHeight - box.offsetHeight - 8)) + 'px';
}

function openMenu(from, title, ...items) {
	if (!popup.box) {
		document.body.append(popup.box = el('div', { id: 'menu', role: 'dialog', tabindex: -1, 'aria-labelledby': 'menu-title' }));
		document.addEventListener('keydown', e => e.key === 'Escape' && closeMenu());
		document.addEventListener('pointerdown', e => { popup.box.hidden = popup.box.hidden || !popup.box.contains(e.target); });
		new ResizeObserver(() => popup.box.hidden || placeMenu()).observe(popup.box);
	}
	const { box } = popup;
	box.replaceChildren(el('h2', { id: 'menu-title' }, title), ...items.flat().filter(item => item),
		el('button', { type: 'button', class: 'close', 'aria-label': 'Close', onclick: closeMenu }, '×'));
	box.hidden = false;
	popup.from = from;
	placeMenu();
	const first = box.querySelector('button:not(.close), input, select') || box;
	first.focus();
	first.select?.();
}
