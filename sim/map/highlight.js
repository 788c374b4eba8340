// Points out parts of the map, such as the answer of a lesson's question. A highlight is { on, shows }: the name of a part, and
// optionally words of its description (see words.js), or a list of words that it has in that order. A callout displays them.
/* global el, boxAt, middleOf, sharedArea, between, sumOf, classes, keyOf, nodeTitle, programLabel, runsOf, runBox */
/* exported partsNamed, markWords, ownCallout, drawCallouts */
const CALLOUT_WIDTHS = [340, 270, 200, 150], CALLOUT_GAPS = [12, 36, 70, 120], TAIL_INSET = 12;
// For each pixel that a callout hides, and for each of its `tail` and `height`.
const COVER_COSTS = { pool: 0.1, other: 1, detail: 6, wire: 10, essential: 50, tail: 9, height: 15 }, DIM_COST = 0.25;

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

// A callout with a text of its own, whose first sentence stands out. `look` is 'good', 'bad' or nothing.
function ownCallout(part, text, look) {
	const [, first, rest] = /^(.*?(?:[.?!](?= )|$)) ?(.*)/s.exec(text.replace(/(?<=\d) (?=m?s\b)/g, '\u00a0'));
	return { part, look, own: true, lines: [{ text: first, marks: [[0, first.length]] }, { text: rest, marks: [] }].filter(line => line.text) };
}

const cheapest = places => places.reduce((best, place) => place.cost < best.cost ? place : best);

// A part has one callout, with the marks of all its highlights.
function joinFound(found) {
	const byPart = new Map();
	for (const { part, lines, ...more } of found) {
		const key = more.own || part && keyOf(part), known = byPart.get(key)?.lines;
		byPart.set(key, { part, ...more, lines: lines.map(({ text, marks }, i) => ({ text, marks: [...marks, ...known?.[i].marks ?? []] })) });
	}
	return [...byPart.values()];
}

const nearestIn = (box, { x, y }, inset = 0) => ({ x: between(box.x + inset, x, box.x + box.w - inset), y: between(box.y + inset, y, box.y + box.h - inset) });

// A callout's tail goes from within its box to the edge of the anchor.
function tailOf(box, anchor) {
	const from = nearestIn(box, middleOf(anchor), TAIL_INSET), to = nearestIn(anchor, from);
	return { from, to, length: Math.hypot(to.x - from.x, to.y - from.y) };
}

// Squares along a tail.
function tailPieces({ from, to, length }) {
	const side = 8, n = Math.floor(length / side);
	const pieceAt = share => boxAt(from.x + (to.x - from.x) * share - side / 2, from.y + (to.y - from.y) * share - side / 2, side, side);
	return Array.from({ length: n }, (_, i) => pieceAt(i / n));
}

// The place near the anchor that covers the least, also with its tail. That and each of `covered` is { box, cost }.
function calloutPlace(anchor, w, h, room, covered) {
	const { x: left, y: top } = anchor, right = left + anchor.w, bottom = top + anchor.h;
	const place = (x, y) => boxAt(between(room.x, x, room.x + room.w - w), between(room.y, y, room.y + room.h - h), w, h);
	const xs = [left + (anchor.w - w) / 2, left - 10, right + 10 - w, ...CALLOUT_GAPS.flatMap(gap => [right + gap, left - w - gap])];
	const ys = [top + (anchor.h - h) / 2, top, bottom - h, ...CALLOUT_GAPS.flatMap(gap => [bottom + gap, top - h - gap])];
	const all = [{ box: boxAt(left - 6, top - 6, anchor.w + 12, anchor.h + 12), cost: COVER_COSTS.essential }, ...covered];
	const hidden = (box, among) => sumOf(among, other => sharedArea(box, other.box) * other.cost);
	let best = null;
	for (const box of xs.flatMap(x => ys.map(y => place(x, y)))) {
		const tail = tailOf(box, anchor);
		const withoutTail = hidden(box, all) + tail.length * COVER_COSTS.tail + h * COVER_COSTS.height;
		// What the tail covers takes longest to measure, and can only add to the cost.
		if (best && withoutTail >= best.cost)
			continue;
		const cost = withoutTail + 2 * sumOf(tailPieces(tail), piece => hidden(piece, covered));
		if (!best || cost < best.cost)
			best = { box, cost };
	}
	return best;
}

function calloutTail(box, anchor) {
	const tail = el('i'), { from, to, length } = tailOf(box, anchor);
	Object.assign(tail.style, { left: from.x - box.x + 'px', top: from.y - box.y + 'px', width: length - 2 + 'px', rotate: Math.atan2(to.y - from.y, to.x - from.x) + 'rad' });
	return tail;
}

// It has the name of the part, and the lines with marked words.
function markedParagraph({ text, marks }) {
	const cuts = [...new Set([0, ...marks.flat(), text.length])].sort((a, b) => a - b);
	return el('p', {}, cuts.slice(1).map((end, i) => {
		const piece = text.slice(cuts[i], end), marked = marks.some(([from, to]) => from <= cuts[i] && end <= to);
		return marked ? el('mark', { 'data-highlight': 'words' }, piece) : piece;
	}));
}

function calloutOf({ part, lines, own, look }) {
	const paragraphs = lines.filter((line, i) => own || part && i === 0 || line.marks.length).map(markedParagraph);
	return el('div', { class: classes('callout', part && !own && 'titled', look), role: 'note' }, paragraphs);
}

// `found` has { part, lines } with the result of markWords(). The caption has no part.
function drawCallouts(map, found) {
	const { drawn } = map.parts, room = map.room(), aboveMap = boxAt(room.x, room.y - 2 * CALLOUT_GAPS[0], room.w, 0);
	const kinds = { pool: 'button.pool', detail: '.device, .label, .chip, .number, .pin', other: 'button' };
	const covered = [...drawn.values()].flatMap(e => {
		const kind = Object.keys(kinds).find(name => e.matches(kinds[name]));
		return kind ? { box: e.box, cost: COVER_COSTS[kind] * (e.matches('.dim') ? DIM_COST : 1) } : [];
	});
	const wires = map.wires.all.filter(({ elements }) => elements && !elements[0].matches('.dim')).flatMap(({ way }) => runsOf(way));
	const footers = [...map.anchors.values()].flatMap(({ inside }) => inside?.obstacles[0] ?? []);
	covered.push(...[...new Set(footers)].map(box => ({ box, cost: COVER_COSTS.other })), ...wires.map(run => ({ box: runBox(...run), cost: COVER_COSTS.wire })));
	map.callouts.replaceChildren();
	for (const callout of joinFound(found)) {
		const anchor = callout.part && (drawn.get(keyOf(callout.part)) ?? map.anchors.get(callout.part.pool))?.box, e = calloutOf(callout);
		map.callouts.append(e);
		const places = CALLOUT_WIDTHS.map(width => {
			e.style.maxWidth = Math.min(width / map.focus.enlargement, room.w) + 'px';
			return { ...calloutPlace(anchor || aboveMap, e.offsetWidth, e.offsetHeight, room, covered), width: e.style.maxWidth };
		});
		const { box, width } = cheapest(places);
		e.style.maxWidth = width;
		e.style.translate = `${box.x}px ${box.y}px`;
		if (anchor)
			e.prepend(calloutTail(box, anchor));
		covered.push({ box, cost: COVER_COSTS.essential });
	}
}
