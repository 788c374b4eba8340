// Checks the geometry of the map as the browser has drawn it. It needs page_checks.js.
/* global player, selectAll, textBoxes, layoutProblems */
/* exported geometryProblems, filmProblems */
const SOLID_PARTS = '.server, .minor, .application, .pool, .gateway, .scoreboard, .tile, .site-title, .sea';

const partsOf = selector => selectAll(selector, document.getElementById('map')).map(e => ({ e, r: e.getBoundingClientRect() }));
const titleOf = e => e.className + ' ' + JSON.stringify(e.textContent || e.title);
const sharedSpan = (a, b, from, to) => Math.min(a[to], b[to]) - Math.max(a[from], b[from]);
const intersect = (a, b, margin) => sharedSpan(a, b, 'left', 'right') > margin && sharedSpan(a, b, 'top', 'bottom') > margin;
const encloses = (a, b, margin) => Math.max(a.left - b.left, b.right - a.right, a.top - b.top, b.bottom - a.bottom) < margin;

function overlaps(selector) {
	const all = partsOf(selector), earlierHits = (a, i) => all.slice(0, i).filter(b => intersect(a.r, b.r, 0.5));
	return all.flatMap((a, i) => earlierHits(a, i).map(b => titleOf(a.e) + ' overlaps ' + titleOf(b.e)));
}

function strays(selector, around) {
	const homes = partsOf(around), isStray = ({ r }) => !homes.some(home => encloses(home.r, r, 1));
	return partsOf(selector).filter(isStray).map(({ e }) => titleOf(e) + ' is outside ' + around);
}

function clippedTexts() {
	const map = document.getElementById('map'), range = new Range();
	return textBoxes(map).filter(box => {
		const part = box[5].parentElement.closest('.map-inner > div > *'), around = part.getBoundingClientRect();
		range.selectNodeContents(box[5]);
		const r = range.getBoundingClientRect();
		const letters = { left: r.left, right: r.right, top: r.top + r.height / 5, bottom: r.bottom - r.height / 5 };
		return !part.matches('.banner') && !encloses(around, letters, 1.5);
	}).map(([text]) => `"${text}" is clipped`);
}

// The straight pieces of a path, as thin rectangles on the screen.
function piecesOf(path) {
	const matrix = path.getScreenCTM(), pairs = [...path.getAttribute('d').matchAll(/(-?[\d.]+) (-?[\d.]+)/g)];
	const points = pairs.map(([, x, y]) => new DOMPoint(x, y).matrixTransform(matrix));
	const lines = points.slice(1).map((b, i) => new DOMRect(b.x, b.y, points[i].x - b.x, points[i].y - b.y));
	return lines.map(({ left, right, top, bottom }) => ({ left: left - 1, right: right + 1, top: top - 1, bottom: bottom + 1 }));
}

// A bar across the middle of a failed WAN link.
function tearOf({ e, r }) {
	const [w, h] = e.matches('.upright') ? [16, 2] : [2, 20];
	return { e, r: new DOMRect(r.x + (r.width - w) / 2, r.y + (r.height - h) / 2, w, h) };
}

// Only the line of a call enters a pool. Nothing but a dotted wire passes the middle of a torn link.
function blockedWires() {
	const others = '.server, .minor, .application, .gateway, .scoreboard, .tile, .site-title, .chip';
	const wallsBelow = partsOf(others + ', .pool'), wallsAbove = partsOf(others + ', .device, .label, .number');
	const tears = partsOf('.pipe.down').map(tearOf);
	return selectAll('.wires path:not(.arrow, .stop)').flatMap(path => {
		const pieces = piecesOf(path), name = 'wire ' + path.getAttribute('class');
		const slanted = pieces.some(piece => piece.right - piece.left > 2.3 && piece.bottom - piece.top > 2.3);
		const walls = path.closest('.above') ? wallsAbove : wallsBelow;
		const inWay = path.matches('.lost, .link, .control, .ring, .path') ? walls : [...walls, ...tears];
		const hit = inWay.filter(({ r }) => pieces.some(piece => intersect(piece, r, 1.6)));
		return [slanted && name + ' is slanted', ...hit.map(({ e }) => name + ' passes through ' + titleOf(e))];
	});
}

async function geometryProblems() {
	return [
		await layoutProblems(false),
		...[SOLID_PARTS, '.site, .tile', '.device, .label, .chip, .pool-bar', '.party, .sea-name'].flatMap(overlaps),
		...strays('.server, .minor, .application, .pool, .scoreboard', '.site'),
		...strays('.device, .number', '.pool'), ...strays(SOLID_PARTS, '.map-sheet'),
		...clippedTexts(), ...blockedWires(),
		...player.map.wires.all.filter(wire => !wire.way).map(wire => `wire ${wire.look} has no way`),
	].filter(problem => problem).slice(0, 4).join('; ');
}

// Where the boxes are, as a text. A gateway's width follows its name, so only its middle counts.
function boxPlaces() {
	const boxes = partsOf('.site, .server, .minor, .application, .pool, .scoreboard, .tile').map(({ r }) => r);
	const gateways = partsOf('.gateway').map(({ r }) => [r.x + r.width / 2, r.y]);
	return [...boxes.map(r => [r.x, r.y, r.width, r.height]), ...gateways].flat().map(Math.round).join();
}

// Checks each moment at which the scenario says something. The boxes must stay where they were at the first.
async function filmProblems() {
	let first;
	for (const mark of player.film.marks.filter(({ say }) => say)) {
		player.goTo(mark.t);
		player.map.box.scrollTop = 0;
		const problems = await geometryProblems(), places = boxPlaces();
		first = first || places;
		if (problems || places !== first)
			return `at "${mark.say}": ` + (problems || 'a box has moved');
	}
	return first ? '' : 'nothing was checked';
}
