// Draws the devices of a pool, in one block for each state, with the calls that stay inside a block.
/* global el, symbol, boxAt, classes, placeOf, callsOf, failureOf, loginOf, deviceSize */
/* exported putDevice, drawBlocks, cellsOf, callLook, lookOfPlace */
const DEVICE_SYMBOLS = { port: 'port', 'route point': 'route', 'media resource': 'media' };
const CALL_SYMBOLS = { talk: 'media', preserved: 'media', ring: 'ring', held: 'pause', silent: 'muted' };
const SMALL_DEVICE_BELOW = 22, CAPSULE_RIM = 2.5;

// A port that is registered, but that no application can use, is idle. One that an application has had open is lapsed.
function lookOfPlace({ look, idle, unused }) {
	if (look === 'closed' && !unused)
		return 'lapsed';
	return look === 'in' && idle ? 'idle' : look;
}

// A call without audio in either direction is silent.
const isSilent = call => ['talk', 'preserved'].includes(call.look) && call.legs.every(({ leg }) => leg.deaf || leg.alone);
const callLook = call => isSilent(call) ? 'silent' : call.look;

// Draws a device of any type with the classes and attributes of its state.
function putDevice(map, device, place, box, attributes, ...contents) {
	const hue = place.look !== 'twice' && map.hue(place.node), node = place.node ? map.film.nodeName(place.node) : '';
	const looks = classes(attributes.class, lookOfPlace(place), hue, device.type.replace(' ', '-'));
	const data = device.value.group ? { 'data-trunk': device.name } :
		{ 'data-device': device.name, 'data-site': device.pool.value.site, 'data-node': node };
	const e = map.putThing(device, box, { ...attributes, ...data, class: looks }, ...contents);
	if (place.look === 'unaware')
		map.addRing(e, device);
}

// Returns { devices, call, paired, numbers } for each cell. Two devices that have only each other share one. Devices with other
// calls come last, where their lines can leave, unless all show their numbers.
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
			pairs.push({ devices: devices.filter(other => ends.includes(other)), call, paired });
	}
	const cells = [...idle, ...pairs, ...busy], numberOf = device => map.wording.short(device);
	if (devices.every(numbered))
		cells.sort((a, b) => devices.indexOf(a.devices[0]) - devices.indexOf(b.devices[0]));
	return cells.map(cell => ({ ...cell, numbers: cell.devices.some(numbered) ? cell.devices.map(numberOf) : null }));
}

// A small sign for what its block does not tell, or false.
function deviceBadge(film, device, place, { call, paired }) {
	const [leg] = callsOf(film, device), badge = (name, look) => el('em', { class: look }, symbol(name));
	if (leg ? ['BUSY', 'REORDER', 'DISCONNECTED'].includes(leg.state) : failureOf(film, device))
		return badge('cross', 'failed');
	if (leg?.deaf && call.look !== 'held' && !(paired && isSilent(call)))
		return badge('muted', 'failed');
	if (!paired && ['OFFERING', 'ACCEPTED', 'ONHOLD'].includes(leg?.state))
		return badge(leg.state === 'ONHOLD' ? 'pause' : 'ring', 'waits');
	if (loginOf(film, device).failure)
		return badge('person', 'failed');
	return place.look === 'in' && device.value.seen.some(seen => !seen.at) && badge('application', 'failed');
}

function drawPoolDevice(map, device, box, cell, blockLook) {
	const found = placeOf(map.film, device), place = blockLook === 'recovering' ? { ...found, look: blockLook } : found;
	const controlled = device.value.seen.some(seen => seen.app === map.selected?.node);
	const calls = cell.call && !cell.paired && classes('calls', callLook(cell.call)), small = box.w < SMALL_DEVICE_BELOW;
	const looks = classes('device', calls, controlled && 'controlled', cell.numbers && 'numbered', small && 'small');
	putDevice(map, device, place, box, { class: looks, 'data-number': map.wording.short(device) },
		el('i', {}, symbol(DEVICE_SYMBOLS[device.type] || 'phone')), deviceBadge(map.film, device, place, cell));
}

// The outline around the two devices of a call. `box` just holds them.
function drawCapsule(map, call, box) {
	const look = callLook(call), rim = CAPSULE_RIM, outline = boxAt(box.x - rim, box.y - rim, box.w + 2 * rim, box.h + 2 * rim);
	map.parts.put('capsule ' + call.gci, outline, { class: classes('capsule', look) }, symbol(CALL_SYMBOLS[look]));
}

function drawCell(map, cell, pitch, blockLook, inside) {
	const { each, paired, numbers } = cell, size = deviceSize(pitch), inset = (each - size) / 2, y = cell.y + (pitch - size) / 2;
	if (paired) {
		const both = boxAt(cell.x + inset, y, cell.w - 2 * inset, size);
		drawCapsule(map, cell.call, both);
		inside.obstacles.push(both);
	}
	cell.devices.forEach((device, i) => {
		const x = cell.x + i * (cell.w - each), box = boxAt(x + inset, y, size, size);
		drawPoolDevice(map, device, box, cell, blockLook);
		map.anchors.set(device, { box, inside, pitch, below: numbers ? 15 : 0, paired });
		inside.obstacles.push(box);
		inside.xs.push(x, x + each);
		inside.ys.push(cell.y, cell.y + cell.h + (numbers ? 2 : 0), cell.y + cell.h + 8);
		if (numbers) {
			const number = boxAt(x + 3, y + size + 3, each - 6, 12);
			map.parts.put('number ' + device.name, number, { class: 'number', 'aria-hidden': true }, el('span', {}, numbers[i]));
			inside.obstacles.push({ ...number, h: 11 });
		}
	});
}

// Draws the blocks that layoutBlocks() has placed in that room. `inside` collects the `obstacles` for the line of a call, and
// the `xs` and `ys` on which it may run.
function drawBlocks(map, pool, { pitch, blocks }, room, inside) {
	blocks.forEach(({ label, look, node, cells, ...block }, i) => {
		const left = room.x + block.x, top = room.y + block.y, box = boxAt(left + 2, top, block.labelWidth - 2, 16);
		if (label) {
			map.parts.put(`label ${pool.name} ${i}`, box, { class: classes('label', look, map.hue(node)) }, el('b', {}, label));
			inside.obstacles.push(box);
		}
		cells.forEach(cell => drawCell(map, { ...cell, x: left + cell.x, y: top + cell.y }, pitch, look, inside));
	});
}
