'use strict';
// Helpers for the pages that show the map. Text from a cluster only ever becomes text nodes and attributes.
/* exported $, fillElement, el, svg, plural, listOf, setChildren, setText, setAttributes, lastAtMost */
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
