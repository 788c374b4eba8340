// Draws device pools: their devices in one block for each state, or a bar if there is no room for them.
/* global el, symbol, boxAt, plural, nodeTitle, placeOf, callsOf, failureOf, waitOf, isGateway, fillSlots, restPart, drawChips, chipsWidth,
   layoutBlocks, deviceSize, BLOCK_LABEL, TEXT */
/* exported drawPools, drawStateBar, wantedPoolWidth, deviceAttributes, deviceLook, callLook */
const POOL_SIZES = { numbered: 8, drawn: 36, roomy: 150 };
const DEVICE_SYMBOLS = { port: 'port', 'route point': 'route', 'media resource': 'media' };
const CALL_SYMBOLS = { talk: 'media', preserved: 'media', ring: 'ring', held: 'pause', silent: 'muted' };
const STATE_ORDER = ['in', 'twice', 'unaware', 'idle', 'preserved', 'recovering', 'out', 'off', 'closed'];

// ---- states ----

// A port that is registered, but that no application can use, is idle.
const lookOfPlace = place => place.look === 'in' && place.idle ? 'idle' : place.look;

function deviceLook(map, device, place) {
	return [lookOfPlace(place), place.look === 'twice' ? '' : map.hue(place.node), device.type.replace(' ', '-')].join(' ');
}

function deviceAttributes(map, device, place) {
	if (device.value.group)
		return { 'data-trunk': device.name };
	return { 'data-device': device.name, 'data-site': device.pool.value.site, 'data-node': place.node ? map.film.nodeName(place.node) : '' };
}

// The long and the short label of a block.
function stateLabels(film, place, n) {
	const server = film.program(place.node)?.role === 'router' ? 'SRST' : place.node && nodeTitle(film, place.node);
	const words = {
		in: [(place.away && server !== 'SRST' ? 'moved to ' : 'on ') + server, 'on ' + server],
		idle: [place.idle, 'idle'],
		twice: ['registered twice', 'twice'],
		unaware: [n > 1 ? 'have not noticed' : 'has not noticed', 'unaware'],
		preserved: ['still in a call', 'in a call'],
		recovering: ['reconnecting', 'retry'],
		out: ['without service', 'out'],
		off: ['unplugged', 'off'],
		closed: [place.word, 'closed'],
	}[lookOfPlace(place)];
	return words.map(word => n.toLocaleString('en') + ' ' + word);
}

const stateKey = place => [lookOfPlace(place), place.look === 'in' && (place.idle || place.node)].join();

// Joins the places of one state, in the order of the servers in `members`.
function joinStates(places, members = []) {
	const states = new Map();
	const rank = ({ node }) => node ? members.findIndex(member => member.node === node) : members.length;
	for (const place of places)
		states.set(stateKey(place), { ...place, n: place.n + (states.get(stateKey(place))?.n || 0) });
	return [...states.values()].sort((a, b) => rank(a) - rank(b) || STATE_ORDER.indexOf(lookOfPlace(a)) - STATE_ORDER.indexOf(lookOfPlace(b)) || a.node - b.node);
}

function drawStateBar(map, places, members) {
	return el('span', { class: 'state-bar' }, joinStates(places, members).map(place => {
		const e = el('i', { class: lookOfPlace(place) + ' ' + map.hue(place.node) });
		e.style.flexGrow = place.n;
		return e;
	}));
}

// ---- devices ----

// The look of a call; a call without audio in either direction is silent.
const callLook = call => ['talk', 'preserved'].includes(call.look) && call.legs.every(({ leg }) => leg.deaf || leg.alone) ? 'silent' : call.look;

// Two devices of one block that have only each other share a cell. Devices with other calls come last, where their lines can leave,
// unless all show their numbers.
function cellsOf(map, devices, numbered) {
	const callsAt = device => map.wording.calls.filter(call => call.legs.some(end => end.device === device));
	const idle = [], pairs = [], busy = [];
	for (const device of devices) {
		const [call, another] = callsAt(device), ends = call?.legs.map(end => end.device);
		const paired = call && !another && !call.path.length && new Set(ends).size === 2 && ends.length === 2 &&
			ends.every(end => devices.includes(end) && callsAt(end).length === 1);
		if (!paired)
			(call ? busy : idle).push({ devices: [device], call });
		else if (!pairs.some(pair => pair.call === call))
			pairs.push({ devices: devices.filter(other => ends.includes(other)), call });
	}
	const cells = [...idle, ...pairs, ...busy];
	if (devices.every(numbered))
		cells.sort((a, b) => devices.indexOf(a.devices[0]) - devices.indexOf(b.devices[0]));
	return cells.map(cell => ({ ...cell, numbers: cell.devices.some(numbered) ? cell.devices.map(device => map.wording.short(device)) : null }));
}

// A small sign for what its block does not tell.
function deviceBadge(map, device, place, cell) {
	const { film } = map, [leg] = callsOf(film, device), failure = failureOf(film, device);
	if (leg && ['BUSY', 'REORDER', 'DISCONNECTED'].includes(leg.state) || !leg && failure?.outcome === 'dropped')
		return ['cross', 'failed'];
	if (leg?.deaf && cell.call.look !== 'held' && (cell.devices.length < 2 || callLook(cell.call) !== 'silent'))
		return ['muted', 'failed'];
	if (cell.devices.length < 2 && ['OFFERING', 'ACCEPTED', 'ONHOLD'].includes(leg?.state))
		return [leg.state === 'ONHOLD' ? 'pause' : 'ring', 'waits'];
	return place.look === 'in' && device.value.seen.some(seen => !seen.at) && ['application', 'failed'];
}

function drawPoolDevice(map, device, box, cell, look) {
	const place = placeOf(map.film, device), badge = deviceBadge(map, device, place, cell);
	const looks = [
		deviceLook(map, device, { ...place, look: look || place.look }),
		cell.call && cell.devices.length < 2 && 'calls ' + callLook(cell.call),
		device.value.seen.some(seen => seen.app === map.selected?.node) && 'controlled',
		cell.numbers && 'numbered',
		box.w < 22 && 'small',
	];
	const e = map.putThing(device, box, {
		class: ['device', ...looks.filter(name => name)].join(' '),
		'data-number': map.wording.short(device),
		...deviceAttributes(map, device, place),
	}, el('i', {}, symbol(DEVICE_SYMBOLS[device.type] || 'phone')), badge && el('em', { class: badge[1] }, symbol(badge[0])));
	if (place.look === 'unaware')
		map.addRing(e, device);
}

// Draws the blocks that layoutBlocks() has placed in that room. `inside` collects what a call's line must avoid.
function drawBlocks(map, pool, { pitch, blocks }, room, inside) {
	const size = deviceSize(pitch), margin = (pitch - size) / 2;
	blocks.forEach((block, index) => {
		const label = boxAt(room.x + block.x + 2, room.y + block.y, block.labelWidth - 2, 16);
		if (block.label) {
			map.parts.put(`label ${pool.name} ${index}`, label, { class: 'label ' + block.look + ' ' + map.hue(block.node) }, el('b', {}, block.label));
			inside.obstacles.push(label);
		}
		for (const cell of block.cells) {
			const left = room.x + block.x + cell.x, top = room.y + block.y + cell.y, inset = (cell.each - size) / 2 - 2.5;
			if (cell.devices.length > 1) {
				const capsule = boxAt(left + inset, top + margin - 2.5, cell.w - 2 * inset, size + 5);
				const look = callLook(cell.call);
				map.parts.put('capsule ' + cell.call.gci, capsule, { class: 'capsule ' + look }, symbol(CALL_SYMBOLS[look]));
				inside.obstacles.push(boxAt(capsule.x + 2.5, capsule.y + 2.5, capsule.w - 5, size));
			}
			cell.devices.forEach((device, i) => {
				const x = left + i * (cell.w - cell.each);
				const box = boxAt(x + (cell.each - size) / 2, top + margin, size, size);
				drawPoolDevice(map, device, box, cell, block.look === 'recovering' && block.look);
				map.anchors.set(device, { box, inside, pitch, below: cell.numbers ? 15 : 0, paired: cell.devices.length > 1 });
				inside.obstacles.push(box);
				inside.xs.push(x, x + cell.each);
				inside.ys.push(top, top + cell.h + (cell.numbers ? 2 : 0), top + cell.h + 8);
				if (cell.numbers) {
					const number = boxAt(x + 3, box.y + size + 3, cell.each - 6, 12);
					map.parts.put('number ' + device.name, number, { class: 'number', 'aria-hidden': true }, el('span', {}, cell.numbers[i]));
					inside.obstacles.push({ ...number, h: 11 });
				}
			});
		}
	});
}

// ---- pools ----

// A device without service is recovering if it will soon try again, and a server is there for it.
function shownPlace(film, device, members) {
	const place = placeOf(film, device);
	const reachable = members.some(member => member.look === 'use' || member.look === 'standby');
	return place.look === 'out' && reachable && waitOf(film, device.name)?.until ? { ...place, look: 'recovering' } : place;
}

// Tries the roomiest way first: with all numbers, with those that are named, and with none.
function arrangeDevices(map, { pool, size, members }, room) {
	const devices = pool.devices.filter(device => device.value && !isGateway(device)).sort((a, b) => (b.type === 'route point') - (a.type === 'route point'));
	const places = new Map(devices.map(device => [device, { ...shownPlace(map.film, device, members), n: 1 }]));
	const states = joinStates(places.values(), members);
	const attempt = (numbered, pitches) => layoutBlocks(states.map(state => ({
		look: lookOfPlace(state),
		node: state.node,
		labels: stateLabels(map.film, state, state.n),
		cells: cellsOf(map, devices.filter(device => stateKey(places.get(device)) === stateKey(state)), numbered),
	})), room, pitches, map.ruler);
	const pitches = size > POOL_SIZES.drawn ? [33, 28, 24, 21] : [33, 30, 27, 24, 21, 18, 16];
	return size <= POOL_SIZES.numbered && attempt(() => true, [56, 46, 38, 33, 30]) || attempt(device => map.named.has(device), pitches) || attempt(() => false, pitches);
}

// A bar with a label for each state. If there are too many, those of the worst states stay.
function drawBarPool(map, key, places, members, room) {
	const states = joinStates(places, members), rows = Math.floor((room.h - 20) / 16);
	const columns = states.length > rows && room.w > 170 ? 2 : 1;
	const shown = states.length > rows * columns ? states.slice(1 - rows * columns) : states, width = room.w / columns;
	const hidden = states.filter(state => !shown.includes(state)).reduce((n, state) => n + state.n, 0);
	const labels = shown.map(state => [stateLabels(map.film, state, state.n), lookOfPlace(state) + ' ' + map.hue(state.node)]);
	map.parts.put('bar ' + key, boxAt(room.x + 2, room.y + 2, room.w - 4, 14), { class: 'pool-bar' }, drawStateBar(map, places, members));
	[...hidden ? [[[plural(hidden, 'other')], 'closed']] : [], ...labels].forEach(([texts, look], i) => {
		const text = map.ruler.first(texts, width - 6, BLOCK_LABEL) || map.ruler.fit(texts.at(-1), width - 6, BLOCK_LABEL);
		const box = boxAt(room.x + 2 + Math.floor(i / rows) * width, room.y + 21 + i % rows * 16, map.ruler.width(text, BLOCK_LABEL), 16);
		map.parts.put(`label ${key} ${i}`, box, { class: 'label ' + look }, el('b', {}, text));
	});
	return Math.min(labels.length, rows) * 16 + 22;
}

// Under a bar, it draws the devices that are named or have a fault of their own, as far as there is room.
function drawNamedDevices(map, pool, room, inside) {
	const named = [...new Set([...map.named, ...map.film.faults.map(fault => map.film.named.device.get(fault.target))])]
		.filter(device => device?.pool === pool && device.value && !isGateway(device));
	for (let n = Math.min(named.length, 6); n > 0; n--) {
		const blocks = [{ labels: [''], cells: cellsOf(map, named.slice(0, n), () => true) }];
		const spare = { ...room, y: room.y - 19, h: room.h + 19 };
		const found = layoutBlocks(blocks, spare, [27, 21, 18], map.ruler);
		if (found)
			return drawBlocks(map, pool, found, spare, inside);
	}
}

// "route point, 4 ports", or nothing for phones alone.
function kindsOf(pool) {
	const counts = new Map();
	for (const device of pool.devices)
		if (device.value && !isGateway(device))
			counts.set(device.type, (counts.get(device.type) || 0) + 1);
	return counts.size === 1 && counts.has('phone') ? '' : [...counts].map(([type, n]) => plural(n, type.replace('outside', 'SIP'))).join(', ');
}

const roomInPool = box => box.h < 112 ? boxAt(box.x + 7, box.y + 14, box.w - 14, box.h - 34) : boxAt(box.x + 10, box.y + 19, box.w - 20, box.h - 41);

function drawPool(map, summary, box) {
	const { ruler } = map, { pool, size, places, members } = summary, room = roomInPool(box);
	const name = ruler.fit(pool.name, box.w - 28, TEXT.strong);
	const nameWidth = ruler.width(name, TEXT.strong) + 6;
	const note = ruler.first([kindsOf(pool) || 'device pool', 'pool'], box.w - 28 - nameWidth, TEXT.small);
	const footer = boxAt(box.x + 14, box.y + box.h - 20, nameWidth + ruler.width(note, TEXT.small), 14);
	const inside = { box, obstacles: [footer], xs: [box.x + 5, box.x + box.w - 5, footer.x + footer.w + 6], ys: [box.y + 15, footer.y - 2] };
	map.putThing(pool, box, { class: 'pool' }, el('span', {}, el('b', {}, name), el('small', {}, note)));
	map.anchors.set(pool, { box });
	map.obstacles.push(box);
	drawChips(map, pool, box, members, '');
	const found = size <= POOL_SIZES.roomy && arrangeDevices(map, summary, room);
	if (found)
		return drawBlocks(map, pool, found, room, inside);
	const used = drawBarPool(map, pool.name, places, members, room), bar = map.parts.drawn.get('bar ' + pool.name);
	bar.onclick = () => map.parts.onPick(restPart(map, 'Pool ' + pool.name, pool.devices.filter(device => device.value).map(thing => ({ thing, name: thing.name }))), bar);
	drawNamedDevices(map, pool, { ...room, y: room.y + used, h: room.h - used }, inside);
}

function drawPools(map, site, boxes) {
	fillSlots(site.pools, boxes.length).forEach((item, i) => {
		if (!item.items)
			return drawPool(map, item.summary, boxes[i]);
		const title = plural(item.items.length, 'more pool'), key = 'pools ' + site.name;
		map.parts.put(key, boxes[i], { class: 'pool', part: restPart(map, title, item.items) }, el('span', {}, el('b', {}, title)));
		map.obstacles.push(boxes[i]);
		drawBarPool(map, key, item.items.flatMap(other => other.summary.places), [], roomInPool(boxes[i]));
	});
}

// Room for its chips, and for its devices in two blocks.
function wantedPoolWidth(map, { pool, size }) {
	const chips = chipsWidth(map, [...pool.value.group, pool.value.router].filter(node => node).map(node => ({ node }))) + 12;
	const devices = size > POOL_SIZES.drawn ? 240 : size <= 6 ? size * 34 + 30 : Math.ceil(size / 2) * 33 + 80;
	return Math.max(170, Math.min(chips, 300), Math.min(devices, 420));
}
