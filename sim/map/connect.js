// Decides which wires the map has. A wire is { look, starts, goals, stop, through, arrows, label }; see route.js for its ends.
/* global middleOf, viewOf, wanFault, obstacle, ownGroup, faultIs, callLook */
/* exported connectParts */
const WIRES_MAX = { members: 28, links: 4, calls: 10, selected: 4 }, PORT_PITCH = 14;

// ---- ends ----

function endAt(x, y, side, distance, cost = 0) {
	const [dx, dy] = { top: [0, -1], bottom: [0, 1], left: [-1, 0], right: [1, 0] }[side];
	return { x: x + dx * distance, y: y + dy * distance, axis: dx ? 0 : 1, cost, edge: { x, y } };
}

// Places on the top or bottom edge of a box. One is straight across from `facing`, if the box reaches that far.
function edgeEnds(box, side, facing) {
	const { x: center } = middleOf(box), y = side === 'top' ? box.y : box.y + box.h, reach = box.w / 2 - 12;
	const xs = [0, -1, 1, -2, 2].map(n => center + n * PORT_PITCH).concat(facing ?? []).filter(x => Math.abs(x - center) <= reach);
	return xs.map(x => endAt(x, y, side, 3, x === facing ? 0 : Math.abs(x - center) * 1.3));
}

// A device that is not drawn is reached at its pool.
function deviceEnds(map, device, facing) {
	const anchor = map.anchors.get(device) || map.anchors.get(device.pool);
	if (!anchor?.inside)
		return anchor && (anchor.gateway ? [...edgeEnds(anchor.box, 'top', facing), ...sideEnds(anchor.box, 3, 60)] : edgeEnds(anchor.box, 'bottom'));
	const { box } = anchor, { x } = middleOf(box), distance = Math.min((anchor.pitch - box.w) / 2, 9);
	return [endAt(x, box.y + box.h + anchor.below, 'bottom', anchor.below ? 2 : distance), endAt(x, box.y, 'top', distance, 10), ...sideEnds(box, distance, 10)];
}

const sideEnds = (box, distance, cost) => ['left', 'right'].map((side, i) => endAt(box.x + i * box.w, middleOf(box).y, side, distance, cost));
const cornerEnds = box => [box.x + 12, box.x + box.w - 12].map(x => endAt(x, box.y, 'top', 3));
const insidesOf = (map, devices) => [...new Set(devices.flatMap(device => map.anchors.get(device)?.inside || []))];

// ---- to servers ----

// Where a wire gets no further, unless a torn WAN link comes first: at a silent server, or at a cut on the way.
function stopOf(film, site, server, client) {
	const blocked = obstacle(viewOf(film), site, server, client);
	return blocked && blocked !== 'unreachable' ? 'end' : 'middle';
}

function memberWire(map, { owner, member, look, chip, role, server }) {
	const target = server?.value && map.anchors.get(server), { x } = middleOf(chip);
	const selected = [map.selected, map.selected?.pool].includes(owner);
	const unreachable = look === 'gone' && member.rank === 1 && (member.word === 'unreachable' || member.stale);
	if (!target || !(look === 'use' || look === 'belief' || unreachable || selected && look === 'standby'))
		return [];
	return {
		look: (unreachable ? 'lost' : look) + ' ' + map.hue(member.node),
		starts: [role ? endAt(x, chip.y + chip.h, 'bottom', 3) : endAt(x, chip.y, 'top', 3)],
		goals: edgeEnds(target.box, role ? 'top' : 'bottom', x),
		stop: look === 'belief' && stopOf(map.film, owner.value.site, server, role ? owner.name : 'phones'),
		beats: look === 'use' || look === 'belief',
		rank: (look === 'belief' ? 0 : look === 'use' ? 2 : 4) + (owner.value.site === server.value.site) + Math.abs(x - middleOf(target.box).x) / 1e4,
	};
}

// A gateway has a wire of its own if that of its pool does not stand for it.
function gatewayWires(map) {
	return [...map.anchors].filter(([device, { gateway }]) => gateway && (device === map.selected || device.type === 'gateway' && (gateway.alone || ownGroup(device))))
		.flatMap(([device, { box, gateway: { place } }]) => {
			const server = map.film.program(place.node), target = map.anchors.get(server);
			return !target ? [] : {
				look: (place.look === 'in' ? 'use ' : 'belief ') + map.hue(place.node),
				starts: [...sideEnds(box, 3, 0), endAt(box.x + 16, box.y, 'top', 3)],
				goals: edgeEnds(target.box, 'bottom'),
				stop: place.look !== 'in' && stopOf(map.film, device.pool.value.site, server, 'phones'),
				beats: device.value.move !== 'per call',
				rank: 3,
			};
		});
}

// ---- between servers ----

const areNeighbors = (a, b) => a.y === b.y && b.x > a.x && b.x - a.x - a.w < 30;

function linkWires(map) {
	const { film } = map, nodeOf = name => film.named.program.get(name)?.node;
	const slowed = ({ first, second }) => film.faults.some(({ value, target, peer }) =>
		value.on === 'pair' && !faultIs(value, 'pair', 'divides') && [first, second].every(node => [nodeOf(target), nodeOf(peer)].includes(node)));
	const chosen = map.selected?.kind === 'node' && map.selected.number;
	const boxesOf = pair => [pair.first, pair.second].map(node => map.anchors.get(film.node(node))?.box);
	const wanted = map.wording.pairs.filter(pair => (pair.cut || slowed(pair) || [pair.first, pair.second].includes(chosen)) && !boxesOf(pair).includes(undefined));
	const cracks = wanted.filter(pair => pair.cut && areNeighbors(...boxesOf(pair)));
	// A crack beside one of its nodes also stands for a cut link to a farther node.
	const cracked = pair => pair.cut && cracks.some(({ first, second }) => first === pair.first || second === pair.second);
	const wires = wanted.filter(pair => !cracked(pair)).map(pair => {
		const [a, b] = boxesOf(pair), fault = pair.cut ? 'cut' : slowed(pair) && 'slow';
		return {
			look: 'link ' + (fault || pair.look),
			starts: edgeEnds(a, 'top'),
			goals: edgeEnds(b, 'top'),
			label: fault && { text: fault, part: pair },
			rank: Math.hypot(a.x - b.x, a.y - b.y) + (fault ? 0 : 1e4),
		};
	});
	return [...cracks.map(pair => ({ crack: pair, between: boxesOf(pair) })), ...wires.sort((a, b) => a.rank - b.rank).slice(0, WIRES_MAX.links)];
}

// ---- calls ----

const isCaller = leg => !!leg.caller || leg.state === 'PROCEEDING' || leg.state === 'RINGBACK';

function deviceWire(map, from, to, more) {
	const [a, b] = [from, to].map(device => (map.anchors.get(device) || map.anchors.get(device?.pool))?.box);
	if (!a || !b || a === b)
		return [];
	const starts = deviceEnds(map, from, middleOf(b).x), goals = deviceEnds(map, to, middleOf(a).x);
	return { starts, goals, through: insidesOf(map, [from, to]), stays: map.anchors.get(from)?.inside === map.anchors.get(to)?.inside, above: true, ...more };
}

// A line between the parties, and lines along the call's path. Arrows show who is rung, and the direction of one-way audio.
function wiresOfCall(map, call) {
	const { film } = map;
	const [first, ...others] = [...call.legs].sort((a, b) => isCaller(b.leg) - isCaller(a.leg));
	const look = callLook(call);
	const peer = !others.length && film.named.device.get(first.leg.peer);
	const ends = peer ? [{ device: peer, leg: first.leg }] : others;
	// The cluster forwards a call for a device behind a failed WAN link, so that call does not go there.
	const reaches = device => device && (device.pool.value.site === first.device.pool.value.site ||
		![device, first.device].some(end => wanFault(viewOf(film), end.pool.value.site)));
	const stops = call.path.map(hop => [...map.anchors.keys()].find(thing => thing?.kind === 'device' && thing.number === hop.number)).filter(reaches);
	const path = stops.flatMap((stop, i) => deviceWire(map, stop, stops[i + 1] || ends.at(-1)?.device, { look: 'call path', arrows: [false, true] }));
	if (map.anchors.get(first.device)?.paired)
		return [];
	if (look === 'ring' && stops.length)
		return [deviceWire(map, first.device, stops[0], { look: 'call ring', arrows: [false, true] }), ...path].flat();
	return [...ends.flatMap(end => {
		const oneWay = look !== 'held' && !first.leg.deaf !== !end.leg.deaf;
		return deviceWire(map, first.device, end.device, { look: 'call ' + look, tears: true, arrows: [oneWay && !first.leg.deaf, oneWay ? !end.leg.deaf : look === 'ring'] });
	}), ...path];
}

// From a selected application to the devices that it has open, or to their pools if they are several.
function controlWires(map) {
	const { box, open } = map.anchors.get(map.selected) || {};
	const byPool = open?.length > 2;
	const targets = new Set((open || []).map(({ device }) => byPool || !map.anchors.has(device) ? device.pool : device));
	return [...targets].filter(target => map.anchors.has(target)).slice(0, WIRES_MAX.selected).map(target => ({
		look: 'control',
		starts: sideEnds(box, 3, 0),
		goals: target.kind === 'pool' ? [...sideEnds(map.anchors.get(target).box, 3, 0), ...cornerEnds(map.anchors.get(target).box)] : deviceEnds(map, target),
		through: insidesOf(map, [target]),
		above: true,
	}));
}

// In the order in which they choose their ways.
function connectParts(map) {
	const toServers = [...map.members.filter(member => member.chip).flatMap(member => memberWire(map, member)), ...gatewayWires(map)];
	const drawnCalls = map.wording.calls.filter(call => call.legs.some(({ device }) => map.anchors.has(device)));
	return [
		...map.members.filter(member => member.stem).map(({ stem, look }) => ({ way: stem, look })),
		...toServers.sort((a, b) => a.rank - b.rank).slice(0, WIRES_MAX.members),
		...linkWires(map),
		...drawnCalls.slice(0, 4 * WIRES_MAX.calls).flatMap(call => wiresOfCall(map, call)).slice(0, WIRES_MAX.calls),
		...controlWires(map),
	];
}
