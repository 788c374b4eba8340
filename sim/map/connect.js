// Decides which wires the map has. A wire has a `look`, and `starts` and `goals` (see route.js) or a finished `way`. It may have:
// stop: where it ends unanswered; tears: a failed WAN link cuts it; beats: it has heartbeats; arrows: { start, goal };
// label: the sign of a fault; note: its name; above: it lies over the boxes; through, stays: the pools that it enters, and if it stays in one.
/* global middleOf, classes, viewOf, obstacle, ownGroup, faultIs, callWires, controlWires, loginWires, HORIZONTAL, VERTICAL */
/* exported connectParts, endAt, edgeEnds, sideEnds */
const WIRES_MAX = { members: 28, links: 4, calls: 10, selected: 4 }, PORT_PITCH = 14, END_DISTANCE = 3, NEIGHBOR_GAP = 30;
const WIRE_RANKS = { belief: 0, use: 2, gateway: 3, gone: 4, standby: 4 }; // a low rank chooses its way first
const FAR_PIXELS = 1e4; // more than any distance on the map

// ---- ends ----

function endAt(x, y, side, cost = 0, distance = END_DISTANCE) {
	const [dx, dy] = { top: [0, -1], bottom: [0, 1], left: [-1, 0], right: [1, 0] }[side];
	return { x: x + dx * distance, y: y + dy * distance, axis: dx ? HORIZONTAL : VERTICAL, cost, edge: { x, y } };
}

// Places on the top or bottom edge of a box. One is straight across from `facing`, if the box reaches that far.
function edgeEnds(box, side, facing) {
	const y = side === 'top' ? box.y : box.y + box.h, center = middleOf(box).x, offset = x => Math.abs(x - center);
	const xs = [0, -1, 1, -2, 2].map(n => center + n * PORT_PITCH).concat(facing ?? []);
	return xs.filter(x => offset(x) <= box.w / 2 - 12).map(x => endAt(x, y, side, x === facing ? 0 : offset(x) * 1.3));
}

const sideEnds = (box, cost, distance) =>
	['left', 'right'].map((side, i) => endAt(box.x + i * box.w, middleOf(box).y, side, cost, distance));

// ---- to servers ----

// Where a wire gets no further, unless a torn WAN link comes first: at a silent server, or at a cut on the way.
function stopOf(film, site, server, client) {
	const blocked = obstacle(viewOf(film), site, server, client);
	return blocked && blocked !== 'unreachable' ? 'end' : 'middle';
}

function chipWire(map, { owner, member, look, box, role }) {
	const server = map.film.program(member.node, role), target = server?.value && map.anchors.get(server), { x } = middleOf(box);
	const selected = [map.selected, map.selected?.pool].includes(owner), beats = look === 'use' || look === 'belief';
	const unreachable = look === 'gone' && member.rank === 1 && (member.word === 'unreachable' || member.stale);
	if (!target || !(beats || unreachable || selected && look === 'standby'))
		return [];
	return {
		look: classes(unreachable ? 'lost' : look, map.hue(member.node)),
		starts: [role ? endAt(x, box.y + box.h, 'bottom') : endAt(x, box.y, 'top')],
		goals: edgeEnds(target.box, role ? 'top' : 'bottom', x),
		stop: look === 'belief' && stopOf(map.film, owner.value.site, server, role ? owner.name : 'phones'),
		tears: look === 'use' && owner.value.site !== server.value.site, // a CTI device can stay registered behind a failed link
		beats,
		rank: WIRE_RANKS[look] + (owner.value.site === server.value.site) + Math.abs(x - middleOf(target.box).x) / FAR_PIXELS,
	};
}

// A gateway has a wire of its own if that of its pool does not stand for it.
function gatewayWire(map, { box, gateway: { thing: device, place, alone } }) {
	const server = map.film.program(place.node), target = map.anchors.get(server), works = place.look === 'in';
	if (!target || !(device === map.selected || device.type === 'gateway' && (alone || ownGroup(device))))
		return [];
	return {
		look: classes(works ? 'use' : 'belief', map.hue(place.node)),
		starts: [...sideEnds(box), endAt(box.x + 16, box.y, 'top')],
		goals: edgeEnds(target.box, 'bottom'),
		stop: !works && stopOf(map.film, device.pool.value.site, server, 'phones'),
		beats: device.value.move !== 'per call',
		rank: WIRE_RANKS.gateway,
	};
}

// ---- between servers ----

const areNeighbors = (a, b) => a.y === b.y && b.x > a.x && b.x - a.x - a.w < NEIGHBOR_GAP;
const byRank = (a, b) => a.rank - b.rank;

function isSlowed(film, { first, second }) {
	const joinsBoth = ({ target, peer }) =>
		[first, second].every(node => [target, peer].some(name => film.named.program.get(name)?.node === node));
	return film.faults.some(fault => fault.value.on === 'pair' && !faultIs(fault.value, 'pair', 'divides') && joinsBoth(fault));
}

function linkWire({ pair, fault, boxes: [a, b] }) {
	const label = fault && { text: fault, part: pair }, rank = Math.hypot(a.x - b.x, a.y - b.y) + (fault ? 0 : FAR_PIXELS);
	return { look: classes('link', fault || pair.look), starts: edgeEnds(a, 'top'), goals: edgeEnds(b, 'top'), label, rank };
}

// The links that have a fault or end at the selected node. A cut between neighbors is { crack, boxes } instead of a wire.
function linkWires(map) {
	const { film } = map, chosen = map.selected?.kind === 'node' && map.selected.number;
	const links = map.wording.pairs.flatMap(pair => {
		const nodes = [pair.first, pair.second], boxes = nodes.map(node => map.anchors.get(film.node(node))?.box);
		const fault = pair.cut ? 'cut' : isSlowed(film, pair) && 'slow';
		return (fault || nodes.includes(chosen)) && boxes.every(box => box) ? { pair, fault, boxes } : [];
	});
	const cracks = links.filter(({ pair, boxes }) => pair.cut && areNeighbors(...boxes));
	// A crack beside one of its nodes also stands for a cut link to a farther node.
	const isCracked = ({ first, second }) => cracks.some(({ pair }) => pair.first === first || pair.second === second);
	const wires = links.filter(({ pair }) => !(pair.cut && isCracked(pair))).map(linkWire).sort(byRank).slice(0, WIRES_MAX.links);
	return [...cracks.map(({ pair, boxes }) => ({ crack: pair, boxes })), ...wires];
}

// In the order in which they choose their ways.
function connectParts(map) {
	const fromGateways = [...map.anchors.values()].flatMap(anchor => anchor.gateway ? gatewayWire(map, anchor) : []);
	const toServers = [...map.chips.flatMap(chip => chipWire(map, chip)), ...fromGateways];
	const drawnCalls = map.wording.calls.filter(call => call.legs.some(({ device }) => map.anchors.has(device)));
	return [
		...map.stems,
		...toServers.sort(byRank).slice(0, WIRES_MAX.members),
		...linkWires(map),
		...drawnCalls.slice(0, 4 * WIRES_MAX.calls).flatMap(call => callWires(map, call)).slice(0, WIRES_MAX.calls),
		...controlWires(map, WIRES_MAX.selected),
		...loginWires(map),
	];
}
