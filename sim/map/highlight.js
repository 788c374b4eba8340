// Points out parts of the map, such as the answer of a lesson's question. A highlight is { on, shows }: the name of a part, and
// optionally words of its description (see words.js), or a list of words that it has in that order. A callout displays them.
/* global el, boxAt, middleOf, sharedArea, between, sumOf, classes, keyOf, nodeTitle, programLabel */
/* exported partsNamed, markWords, drawCallouts */
const CALLOUT_WIDTHS = [290, 200], CALLOUT_GAP = 12, TIP_INSET = 14;
const COVER_COSTS = { pool: 0.1, other: 1, detail: 4, essential: 50 }; // for each pixel that a callout hides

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

// Returns for each line its `text` and the `marks` on it, each [from, to], or null if the lines do not have all of the words in order.
function markWords(lines, shows) {
	const texts = lines.map(plainText), whole = texts.join(' '), found = [];
	for (const words of [shows].flat().map(plainText)) {
		const start = whole.indexOf(words, found.at(-1)?.[1]);
		if (start < 0)
			return null;
		found.push([start, start + words.length]);
	}
	let offset = 0;
	return texts.map(text => {
		const marks = found.map(edges => edges.map(edge => between(0, edge - offset, text.length))).filter(([from, to]) => from < to);
		offset += text.length + 1;
		return { text, marks };
	});
}

const cheapest = places => places.reduce((best, place) => place.cost < best.cost ? place : best);

// A part has one callout, with the marks of all its highlights.
function joinFound(found) {
	const byPart = new Map();
	for (const { part, lines } of found) {
		const key = part && keyOf(part), known = byPart.get(key)?.lines;
		byPart.set(key, { part, lines: lines.map(({ text, marks }, i) => ({ text, marks: [...marks, ...known?.[i].marks ?? []] })) });
	}
	return [...byPart.values()];
}

// The place next to the anchor that covers the least. That and each of `covered` is { box, cost }.
function calloutPlace(anchor, w, h, room, covered) {
	const { x: left, y: top } = anchor, right = left + anchor.w, bottom = top + anchor.h;
	const place = (x, y) => boxAt(between(room.x, x, room.x + room.w - w), between(room.y, y, room.y + room.h - h), w, h);
	const xs = [left + (anchor.w - w) / 2, left - 10, right + 10 - w], ys = [top + (anchor.h - h) / 2, top, bottom - h];
	const beside = [right + CALLOUT_GAP, left - w - CALLOUT_GAP].flatMap(x => ys.map(y => place(x, y)));
	const over = [bottom + CALLOUT_GAP + 10, top - h - CALLOUT_GAP].flatMap(y => xs.map(x => place(x, y)));
	const all = [{ box: anchor, cost: COVER_COSTS.essential }, ...covered];
	const costOf = box => sumOf(all, other => sharedArea(box, other.box) * other.cost);
	return cheapest([...beside, ...over].map(box => ({ box, cost: costOf(box) })));
}

// A square on the callout's edge, turned so that it points at the anchor.
function calloutTip(box, anchor) {
	const tip = el('i'), aim = middleOf(anchor), offCorner = (n, size) => between(TIP_INSET, n, size - TIP_INSET);
	const x = between(0, aim.x - box.x, box.w), y = between(0, aim.y - box.y, box.h);
	const [left, top] = x === 0 || x === box.w ? [x, offCorner(y, box.h)] : [offCorner(x, box.w), y];
	Object.assign(tip.style, { left: left + 'px', top: top + 'px' });
	return tip;
}

// It has the name of the part, and the lines with marked words.
function markedParagraph({ text, marks }) {
	const cuts = [...new Set([0, ...marks.flat(), text.length])].sort((a, b) => a - b);
	return el('p', {}, cuts.slice(1).map((end, i) => {
		const piece = text.slice(cuts[i], end), marked = marks.some(([from, to]) => from <= cuts[i] && end <= to);
		return marked ? el('mark', { 'data-highlight': 'words' }, piece) : piece;
	}));
}

function calloutOf(part, lines) {
	const paragraphs = lines.filter((line, i) => part && i === 0 || line.marks.length).map(markedParagraph);
	return el('div', { class: classes('callout', part && 'titled'), role: 'note' }, paragraphs);
}

// `found` has { part, lines } with the result of markWords(). The caption has no part.
function drawCallouts(map, found) {
	const { drawn } = map.parts, room = map.room(), aboveMap = boxAt(room.x, room.y - 2 * CALLOUT_GAP, room.w, 0);
	const kinds = { pool: 'button.pool', detail: '.device, .label, .chip, .number', other: 'button' };
	const covered = [...drawn.values()].flatMap(e => {
		const kind = Object.keys(kinds).find(name => e.matches(kinds[name]));
		return kind ? { box: e.box, cost: COVER_COSTS[kind] } : [];
	});
	map.callouts.replaceChildren();
	for (const { part, lines } of joinFound(found)) {
		const anchor = part && drawn.get(keyOf(part))?.box, e = calloutOf(part, lines);
		map.callouts.append(e);
		const places = CALLOUT_WIDTHS.map(width => {
			e.style.maxWidth = Math.min(width, room.w) + 'px';
			return { ...calloutPlace(anchor || aboveMap, e.offsetWidth, e.offsetHeight, room, covered), width: e.style.maxWidth };
		});
		const { box, width } = cheapest(places);
		e.style.maxWidth = width;
		e.style.translate = `${box.x}px ${box.y}px`;
		if (anchor)
			e.prepend(calloutTip(box, anchor));
		covered.push({ box, cost: COVER_COSTS.essential });
	}
}
