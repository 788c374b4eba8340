// The wires that end at devices: those of calls, of an application, and of a login. See connect.js for what a wire is.
/* global middleOf, classes, viewOf, wanFault, obstacle, callLook, isTold, endAt, edgeEnds, sideEnds */
/* exported callWires, controlWires, loginWires */
const isCaller = leg => !!leg.caller || leg.state === 'PROCEEDING' || leg.state === 'RINGBACK';
const insidesOf = (map, devices) => [...new Set(devices.flatMap(device => map.anchors.get(device)?.inside || []))];

// A device that is not drawn is reached at its pool.
const anchorOf = (map, device) => map.anchors.get(device) || map.anchors.get(device?.pool);

// The anchor of a gateway has its item. That of a device in a pool has the pool's `inside`, its `pitch`, and the height of the
// number `below` it.
function deviceEnds({ box, gateway, inside, pitch, below }, facing) {
	if (!inside)
		return gateway ? [...edgeEnds(box, 'top', facing), ...sideEnds(box, 60)] : edgeEnds(box, 'bottom');
	const { x } = middleOf(box), distance = Math.min((pitch - box.w) / 2, 9);
	const bottom = endAt(x, box.y + box.h + below, 'bottom', 0, below ? 2 : distance);
	return [bottom, endAt(x, box.y, 'top', 10, distance), ...sideEnds(box, 10, distance)];
}

function deviceWire(map, from, to, more) {
	const a = anchorOf(map, from), b = anchorOf(map, to);
	if (!a || !b || a === b)
		return [];
	const starts = deviceEnds(a, middleOf(b.box).x), goals = deviceEnds(b, middleOf(a.box).x);
	return { starts, goals, through: insidesOf(map, [from, to]), stays: a.inside === b.inside, above: true, ...more };
}

// The drawn devices that a call has passed. The cluster forwards a call for a device behind a failed WAN link, so that call
// does not go there.
function stopsOfCall(map, call, caller) {
	const view = viewOf(map.film), siteOf = device => device.pool.value.site;
	const reaches = device => siteOf(device) === siteOf(caller) || ![device, caller].some(end => wanFault(view, siteOf(end)));
	const drawnAt = hop => [...map.anchors.keys()].find(thing => thing.kind === 'device' && thing.number === hop.number);
	return call.path.map(drawnAt).filter(device => device && reaches(device));
}

// Arrows show the direction of one-way audio, and otherwise who is rung.
function arrowsOf(look, near, far) {
	const oneWay = look !== 'held' && !near.deaf !== !far.deaf;
	return oneWay ? { start: !near.deaf, goal: !far.deaf } : { goal: look === 'ring' };
}

// A line between the parties, and lines along the call's path. Two devices in a capsule need none.
function callWires(map, call) {
	const [{ device, leg }, ...others] = [...call.legs].sort((a, b) => isCaller(b.leg) - isCaller(a.leg));
	if (map.anchors.get(device)?.paired)
		return [];
	const peer = !others.length && map.film.named.device.get(leg.peer), ends = peer ? [{ device: peer, leg }] : others;
	const look = callLook(call), stops = stopsOfCall(map, call, device), arrows = { goal: true };
	const afterStop = i => stops[i + 1] || ends.at(-1)?.device;
	const path = stops.map((stop, i) => deviceWire(map, stop, afterStop(i), { look: 'call path', arrows }));
	if (look === 'ring' && stops.length)
		return [deviceWire(map, device, stops[0], { look: 'call ring', arrows }), ...path].flat();
	const styleOf = end => ({ look: classes('call', look), tears: true, arrows: arrowsOf(look, leg, end.leg) });
	return [...ends.map(end => deviceWire(map, device, end.device, styleOf(end))), ...path].flat();
}

// From an application to the devices that it has `open`, or to their pools if they are several.
function wiresOfApplication(map, app, open) {
	const targets = new Set(open.map(({ device }) => open.length > 2 || !map.anchors.has(device) ? device.pool : device));
	const poolEnds = ({ box }) => [...sideEnds(box), ...[box.x + 12, box.x + box.w - 12].map(x => endAt(x, box.y, 'top'))];
	return [...targets].filter(target => map.anchors.has(target)).map(target => {
		const anchor = map.anchors.get(target), goals = target.kind === 'pool' ? poolEnds(anchor) : deviceEnds(anchor);
		return { look: 'control', starts: sideEnds(map.anchors.get(app).box), goals, through: insidesOf(map, [target]), above: true };
	});
}

// For the selected application. One that a lesson is about has them to the devices that it names, unless calls need the room.
function controlWires(map, most) {
	const { subjects, named } = map.focus;
	const isWanted = (app, device) => app === map.selected || subjects.has(app) && named.includes(device) && !map.wording.calls.length;
	return [...map.anchors].flatMap(([app, { open = [] }]) => wiresOfApplication(map, app, open.filter(({ device }) => isWanted(app, device)))).slice(0, most);
}

// From a phone to the nodes in its login URLs, if it is selected or its login is the latest news.
function loginWires(map) {
	const { film } = map, news = film.named.device.get(film.lastMark(film.time, isTold)?.phone);
	const phone = film.named.login.has(map.selected?.name) ? map.selected : news, from = anchorOf(map, phone);
	return (from && film.named.login.get(phone.name)?.value?.nodes || []).flatMap(number => {
		// The login service needs only the node, not its CallManager.
		const to = map.anchors.get(film.node(number)), server = film.program(number), { stop: stopped, booting } = server?.value ?? {};
		const stop = (stopped?.on === 'node' || booting || obstacle(viewOf(film), phone.pool.value.site, server, 'phones') === 'unreachable') && 'end';
		return to ? { look: classes('login', stop && 'failed'), starts: deviceEnds(from), goals: edgeEnds(to.box, 'bottom', middleOf(from.box).x),
			through: insidesOf(map, [phone]), above: true, arrows: { goal: !stop }, stop, note: 'login URL' } : [];
	});
}
