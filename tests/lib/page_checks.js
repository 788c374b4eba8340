// Functions that tests run in the console and in reports. Those that end in "Problems" return '' if all is well.
/* global axe, player, closeMenu */
/* exported mapFacts, mapLook, layoutProblems, accessibilityProblems, withMarkup, markupProblems */
const selectAll = (selector, root = document) => [...root.querySelectorAll(selector)];

// What the map shows, as sorted lines. test_map_faults.c derives the same lines from the programs.
function mapFacts() {
	const call = e => selectAll('.call', e).map(c => ' ' + c.classList[1]).join('');
	const active = e => selectAll('.member', e).filter(m => /active|still relies/.test(m.textContent))
		.map(m => m.firstChild.textContent.replace(/^\d+\.\s/, '')).join();
	return [
		...selectAll('[data-device]').map(e => `device ${e.dataset.device} in ${e.dataset.site} at ${e.dataset.node || '-'}${call(e)}`),
		...selectAll('[data-program]').map(e => `program ${e.dataset.program} ${e.dataset.state}`),
		...selectAll('[data-wan]').map(e => `wan ${e.dataset.wan} ${e.classList.contains('down') ? 'down' : 'up'}`),
		...selectAll('.application').map(e => `provider ${e.querySelector('[data-program]').dataset.program} at ${active(e) || '-'}`),
	].sort();
}

// The map's text, without countdowns.
function mapLook() {
	const copy = document.getElementById('map').cloneNode(true);
	selectAll('.wait', copy).forEach(e => e.remove());
	return copy.textContent;
}

// ---- layout ----

// [text, left, top, right, bottom] of each line of text, without what is scrolled or clipped out of sight.
function textBoxes(root) {
	const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), range = new Range(), boxes = [], windows = new Map();
	const common = (a, b) => [Math.max(a[0], b[0]), Math.max(a[1], b[1]), Math.min(a[2], b[2]), Math.min(a[3], b[3])];
	const edges = r => [r.left, r.top, r.right, r.bottom];
	const windowOf = e => e === document.body ? [-1e6, -1e6, 1e6, 1e6] : windows.get(e) || windows.set(e, getComputedStyle(e).overflow === 'visible' ?
		windowOf(e.parentElement) : common(windowOf(e.parentElement), edges(e.getBoundingClientRect()))).get(e);
	while (walker.nextNode()) {
		const node = walker.currentNode;
		range.selectNodeContents(node);
		// The box of a line is higher than its letters.
		for (const r of node.data.trim() ? range.getClientRects() : [])
			boxes.push([node.data, ...common(windowOf(node.parentElement), [r.left, r.top + r.height / 6, r.right, r.bottom - r.height / 6])]);
	}
	return boxes;
}

// With `whole`, neither the page nor the map may scroll at all; otherwise they may scroll down.
async function layoutProblems(whole) {
	await new Promise(requestAnimationFrame);
	const page = document.documentElement, map = document.getElementById('map'), boxes = textBoxes(document.getElementById('player'));
	const overlap = (a, b) => Math.min(a[3], b[3]) - Math.max(a[1], b[1]) > 1 && Math.min(a[4], b[4]) - Math.max(a[2], b[2]) > 1;
	const uncovered = e => {
		const r = e.getBoundingClientRect();
		return [r.top + 3, r.bottom - 3].every(y => e.contains(document.elementFromPoint(r.left + r.width / 2, y)));
	};
	return [
		boxes.length < 10 && 'the map has no text',
		(page.scrollWidth > innerWidth || whole && page.scrollHeight > innerHeight) && 'the page scrolls',
		(map.scrollWidth > map.clientWidth || whole && map.scrollHeight > map.clientHeight) && 'the map scrolls',
		...boxes.flatMap((a, i) => boxes.slice(0, i).filter(b => overlap(a, b)).map(b => `"${a[0]}" overlaps "${b[0]}"`)),
		...selectAll(whole ? '.question :is(p, button), #story-back, .ways button, #slider' : ':not(*)').filter(e => !uncovered(e))
			.map(e => `"${e.textContent}" is cut off`),
	].filter(problem => problem).slice(0, 5).join('; ');
}

// ---- accessibility ----

async function accessibilityProblems(selector, rules) {
	const { violations, passes } = await axe.run(selector, { resultTypes: ['violations'], preload: false, ...rules && { runOnly: rules } });
	return !passes.length ? 'nothing was checked' : violations.filter(v => v.impact === 'serious' || v.impact === 'critical')
		.map(v => `${v.id}: ` + v.nodes.slice(0, 4).map(n => n.target + ' ' + (n.any[0]?.message ?? '').slice(0, 130)).join(', ')).join('\n');
}

// ---- names ----

const MARKUP = '<u>"\'</script>&amp;\u00e9\u4e2d';

// The same film, with markup in the names of nodes, devices, pools and applications, and in numbers.
function withMarkup(part) {
	const marked = value => typeof value === 'string' ? value.replace(/ccm|SEP|CTIP|^devices$|ivr|^100/, name => name + MARKUP) : value;
	return JSON.parse(JSON.stringify(part), (key, value) => marked(value));
}

// Shows each beat, and opens each menu.
function markupProblems() {
	const shown = new Set(), note = id => document.getElementById(id).textContent.includes(MARKUP) && shown.add(id);
	const inspect = ids => document.querySelector('u') ? shown.add('markup') : ids.forEach(note);
	for (const beat of player.film.beats) {
		player.goTo(beat.end);
		inspect(['map', 'caption']);
	}
	for (const button of selectAll('#map [aria-haspopup]')) {
		button.click();
		inspect(['menu']);
	}
	closeMenu();
	return shown.has('markup') ? 'a name became an element' : ['map', 'caption', 'menu'].filter(id => !shown.has(id)).map(id => `no name in the ${id}`).join();
}
