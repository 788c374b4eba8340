// Checks the geometry of the map as the browser has drawn it. It needs page_checks.js.
/* global player, selectAll, textBoxes, layoutProblems */
/* exported geometryProblems, filmProblems */
const SOLID_PARTS = '.server, .minor, .application, .pool, .gateway, .scoreboard, .tile, .site-title, .sea';

const partsOf = selector => selectAll(selector, document.getElementById('map')).map(e => ({ e, r: e.getBoundingClientRect() }));
const titleOf = e => `${e.className} "${e.textContent || e.title}"`;
const intersect = (a, b, margin) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > margin && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > margin;
const encloses = (a, b, margin) => b.left > a.left - margin && b.right < a.right + margin && b.top > a.top - margin && b.bottom < a.bottom + margin;

function overlaps(selector) {
	return partsOf(selector).flatMap((a, i, all) => all.slice(0, i).filter(b => intersect(a.r, b.r, 0.5)).map(b => `${titleOf(a.e)} overlaps ${titleOf(b.e)}`));
}

function strays(selector, around) {
	const homes = partsOf(around);
	return partsOf(selector).filter(({ r }) => !homes.some(home => encloses(home.r, r, 1))).map(({ e }) => `${titleOf(e)} is outside ${around}`);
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
	const matrix = path.getScreenCTM();
	const points = [...path.getAttribute('d').matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => new DOMPoint(x, y).matrixTransform(matrix));
	return points.slice(1).map((b, i) => ({
		left: Math.min(points[i].x, b.x) - 1, right: Math.max(points[i].x, b.x) + 1, top: Math.min(points[i].y, b.y) - 1, bottom: Math.max(points[i].y, b.y) + 1,
	}));
}

// Only the line of a call enters a pool. Nothing but a dotted wire passes the middle of a torn link.
function blockedWires() {
	const others = '.server, .minor, .application, .gateway, .scoreboard, .tile, .site-title, .chip';
	const walls = [partsOf(others + ', .pool'), partsOf(others + ', .device, .label, .number')];
	const tears = partsOf('.pipe.down').map(({ e, r }) => ({ e, r: new DOMRect(r.x + r.width / 2, r.y + r.height / 2, 0, 0) }))
		.map(({ e, r }) => ({ e, r: e.matches('.upright') ? new DOMRect(r.x - 8, r.y - 1, 16, 2) : new DOMRect(r.x - 1, r.y - 10, 2, 20) }));
	return selectAll('.wires path:not(.arrow, .stop)').flatMap(path => {
		const pieces = piecesOf(path);
		const slanted = pieces.some(piece => piece.right - piece.left > 2.3 && piece.bottom - piece.top > 2.3);
		const inWay = [...walls[+!!path.closest('.above')], ...path.matches('.lost, .link, .control, .ring, .path') ? [] : tears];
		const name = 'wire ' + path.getAttribute('class');
		return [...slanted ? [name + ' is slanted'] : [], ...inWay.filter(({ r }) => pieces.some(piece => intersect(piece, r, 1.6))).map(({ e }) => `${name} passes through ${titleOf(e)}`)];
	});
}

async function geometryProblems() {
	return [
		await layoutProblems(false),
		...overlaps(SOLID_PARTS), ...overlaps('.site, .tile'), ...overlaps('.device, .label, .chip, .pool-bar'), ...overlaps('.party, .sea-name'),
		...strays('.server, .minor, .application, .pool, .scoreboard', '.site'), ...strays('.device, .number', '.pool'), ...strays(SOLID_PARTS, '.map-sheet'),
		...clippedTexts(), ...blockedWires(),
		...player.map.wires.all.filter(wire => !wire.way).map(wire => `wire ${wire.look} has no way`),
	].filter(problem => problem).slice(0, 4).join('; ');
}

// Checks each moment at which the scenario says something. The boxes must stay where they were at the first.
async function filmProblems() {
	const places = () => partsOf('.site, .server, .minor, .application, .pool, .scoreboard, .tile').map(({ r }) => [r.x, r.y, r.width, r.height].map(Math.round))
		.concat(partsOf('.gateway').map(({ r }) => [r.x + r.width / 2, r.y].map(Math.round))).join(' ');
	let first;
	for (const mark of player.film.marks.filter(({ say }) => say)) {
		player.goTo(mark.t);
		const problems = await geometryProblems() || places() !== (first = first || places()) && 'a box has moved';
		if (problems)
			return `at "${mark.say}": ${problems}`;
	}
	return first ? '' : 'nothing was checked';
}
