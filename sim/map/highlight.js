// Points out parts of the map, such as the answer of a lesson's question. A highlight is { on, shows }: the name of a part, and
// optionally words of its description (see words.js), or a list of words that it has in that order. A callout displays them.
/* global el, boxAt, keyOf, nodeTitle, programLabel */
/* exported partsNamed, markWords, drawCallouts, sharedArea */
const CALLOUT_WIDTH = 290, CALLOUT_GAP = 12;

const plainText = text => text.replace(/\s+/g, ' ');

// The things and directory servers with that name at the film's position.
function partsNamed(film, name) {
	const named = (kind, other) => film.present(kind).filter(thing => thing.name === name || other?.(thing) === name);
	return [
		...named('device', device => device.number),
		...named('program', program => program.role === 'application' && programLabel(program)),
		...named('node', node => nodeTitle(film, node.number)),
		...named('pool'),
		...named('site'),
		...film.present('site').some(site => site.value.directory?.includes(name)) ? [{ kind: 'directory', name }] : [],
	];
}

// Returns for each line its pieces { text, marked }, or null if the lines do not have all of the words in order.
function markWords(lines, shows) {
	const texts = lines.map(plainText), whole = texts.join(' '), edges = [];
	for (const words of [shows].flat().map(plainText)) {
		const start = whole.indexOf(words, edges.at(-1));
		if (start < 0)
			return null;
		edges.push(start, start + words.length);
	}
	let offset = 0;
	return texts.map(text => {
		const cuts = [0, ...edges.map(edge => Math.max(0, Math.min(edge - offset, text.length))), text.length];
		offset += text.length + 1;
		return cuts.slice(1).map((end, i) => ({ text: text.slice(cuts[i], end), marked: i % 2 === 1 })).filter(piece => piece.text);
	});
}

const sharedArea = (a, b) => Math.max(0, Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)) * Math.max(0, Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y));

// The place next to the anchor that covers the least. `covered` has { box, weight }.
function calloutPlace(anchor, w, h, room, covered) {
	const centered = { x: anchor.x + (anchor.w - w) / 2, y: anchor.y + (anchor.h - h) / 2 };
	const beside = [anchor.x + anchor.w + CALLOUT_GAP, anchor.x - w - CALLOUT_GAP].flatMap(x => [centered.y, anchor.y, anchor.y + anchor.h - h].map(y => [x, y]));
	const over = [anchor.y + anchor.h + CALLOUT_GAP + 8, anchor.y - h - CALLOUT_GAP].flatMap(y => [centered.x, anchor.x - 10, anchor.x + anchor.w + 10 - w].map(x => [x, y]));
	const boxes = [...beside, ...over].map(([x, y]) =>
		boxAt(Math.max(room.x, Math.min(x, room.x + room.w - w)), Math.max(room.y, Math.min(y, room.y + room.h - h)), w, h));
	const cost = box => covered.reduce((sum, other) => sum + sharedArea(box, other.box) * other.weight, sharedArea(box, anchor) * 50);
	return boxes.reduce((best, box) => cost(box) < cost(best) ? box : best);
}

// A square on the callout's edge, turned so that it points at the anchor.
function calloutTip(box, anchor) {
	const tip = el('i'), within = (n, size) => Math.max(0, Math.min(n, size));
	const x = within(anchor.x + anchor.w / 2 - box.x, box.w);
	const y = within(anchor.y + anchor.h / 2 - box.y, box.h), sideways = x % box.w === 0;
	Object.assign(tip.style, { left: (sideways ? x : Math.max(14, Math.min(x, box.w - 14))) + 'px', top: (sideways ? Math.max(14, Math.min(y, box.h - 14)) : y) + 'px' });
	return tip;
}

// `found` has { part, lines } with the result of markWords(). The caption has no part.
function drawCallouts(map, found) {
	const { drawn } = map.parts, room = map.room();
	const covered = [...drawn.values()].filter(e => e.matches('button, .label, .chip, .number'))
		.map(e => ({ box: e.box, weight: e.matches('.pool') ? 0.1 : e.matches('.device, .label, .chip, .number') ? 4 : 1 }));
	map.callouts.replaceChildren();
	for (const { part, lines } of found) {
		const anchor = part && drawn.get(keyOf(part))?.box;
		const shown = lines.filter((line, i) => part && !i || line.some(piece => piece.marked));
		const e = el('div', { class: 'callout', role: 'note' }, shown.map(line =>
			el('p', {}, line.map(({ text, marked }) => marked ? el('mark', { 'data-highlight': 'words' }, text) : text))));
		e.style.maxWidth = Math.min(CALLOUT_WIDTH, room.w) + 'px';
		e.classList.toggle('titled', !!part);
		map.callouts.append(e);
		const box = calloutPlace(anchor || boxAt(room.x, room.y - 2 * CALLOUT_GAP, room.w, 0), e.offsetWidth, e.offsetHeight, room, covered);
		e.style.translate = box.x + 'px ' + box.y + 'px';
		if (anchor)
			e.prepend(calloutTip(box, anchor));
		covered.push({ box, weight: 50 });
	}
}
