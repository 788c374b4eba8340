// Draws device pools: their devices in one block for each state, or a bar if there is no room for them.
/* global el, boxAt, classes, numeral, sumOf, plural, memberName, typeName, placeOf, waitOf, isGateway, fillSlots, restPart,
   drawChips, chipsWidth, layoutBlocks, drawBlocks, cellsOf, lookOfPlace, LABEL_HEIGHT, TEXT */
/* exported drawPools, drawStateBar, wantedPoolWidth */
// Numbers of devices: all of them show their numbers; always drawn; drawn if there is room; drawn under a bar.
const POOL_SIZES = { numbered: 8, drawn: 36, roomy: 150, underBar: 6 };
const PITCHES = {
	numbered: [56, 46, 38, 33, 30], drawn: [33, 30, 27, 24, 21, 18, 16], roomy: [33, 28, 24, 21], underBar: [27, 21, 18],
};
const STATE_ORDER = ['in', 'twice', 'unaware', 'idle', 'preserved', 'recovering', 'out', 'off', 'lapsed', 'closed'], BAR_ROW = 16;

const isInPool = device => device.value && !isGateway(device);

// The long and the short label of a block.
function stateLabels(film, state) {
	const server = state.node && memberName(film, state.node), moved = state.away && server !== 'SRST';
	const words = {
		in: [moved ? 'moved to ' + server : 'on ' + server, 'on ' + server],
		idle: [state.idle, 'idle'],
		twice: ['registered twice', 'twice'],
		unaware: [state.n > 1 ? 'have not noticed' : 'has not noticed', 'unaware'],
		preserved: ['still in a call', 'in a call'],
		recovering: ['reconnecting', 'retry'],
		out: ['without service', 'out'],
		off: ['unplugged', 'off'],
		lapsed: ['closed'],
		closed: ['not in use', 'unused'],
	}[lookOfPlace(state)];
	return words.map(word => numeral(state.n) + ' ' + word);
}

const stateKey = place => [lookOfPlace(place), place.look === 'in' && (place.idle || place.node)].join();
const stateClasses = (map, state) => classes(lookOfPlace(state), map.hue(state.node));

// Joins the places of one state, in the order of the servers in `members`.
function joinStates(places, members = []) {
	const states = new Map(), severity = state => STATE_ORDER.indexOf(lookOfPlace(state));
	const rank = ({ node }) => node ? members.findIndex(member => member.node === node) : members.length;
	for (const place of places)
		states.set(stateKey(place), { ...place, n: place.n + (states.get(stateKey(place))?.n || 0) });
	return [...states.values()].sort((a, b) => rank(a) - rank(b) || severity(a) - severity(b) || a.node - b.node);
}

function drawStateBar(map, places, members) {
	return el('span', { class: 'state-bar' }, joinStates(places, members).map(state => {
		const e = el('i', { class: stateClasses(map, state) });
		e.style.flexGrow = state.n;
		return e;
	}));
}

// A device without service is recovering if it will soon try again, and a server is there for it.
function shownPlace(film, device, members) {
	const place = placeOf(film, device);
	const reachable = members.some(member => member.look === 'use' || member.look === 'standby');
	return place.look === 'out' && reachable && waitOf(film, device.name)?.until ? { ...place, look: 'recovering' } : place;
}

// Tries the roomiest way first: with all numbers, with those that are named, and with none.
function arrangeDevices(map, { pool, size, members }, room) {
	const devices = pool.devices.filter(isInPool).sort((a, b) => (b.type === 'route point') - (a.type === 'route point'));
	const places = new Map(devices.map(device => [device, { ...shownPlace(map.film, device, members), n: 1 }]));
	const states = joinStates(places.values(), members), pitches = size > POOL_SIZES.drawn ? PITCHES.roomy : PITCHES.drawn;
	const blocks = numbered => states.map(state => ({
		look: lookOfPlace(state),
		node: state.node,
		labels: stateLabels(map.film, state),
		cells: cellsOf(map, devices.filter(device => stateKey(places.get(device)) === stateKey(state)), numbered),
	}));
	return size <= POOL_SIZES.numbered && layoutBlocks(blocks(() => true), room, PITCHES.numbered, map.ruler) ||
		layoutBlocks(blocks(device => map.named.has(device)), room, pitches, map.ruler) ||
		layoutBlocks(blocks(() => false), room, pitches, map.ruler);
}

// A bar with a label for each state. If there are too many, those of the worst states stay. Returns the height of it all.
function drawBarPool(map, key, places, members, room) {
	const { ruler } = map, states = joinStates(places, members), rows = Math.floor((room.h - 20) / BAR_ROW), left = room.x + 2;
	const columns = states.length > rows && room.w > 170 ? 2 : 1, width = room.w / columns;
	const shown = states.length > rows * columns ? states.slice(1 - rows * columns) : states;
	const hidden = sumOf(states.filter(state => !shown.includes(state)), state => state.n);
	const labels = shown.map(state => ({ texts: stateLabels(map.film, state), look: stateClasses(map, state) }));
	if (hidden)
		labels.unshift({ texts: [plural(hidden, 'other')], look: 'closed' });
	const bar = drawStateBar(map, places, members);
	map.parts.put('bar ' + key, boxAt(left, room.y + 2, room.w - 4, 14), { class: 'pool-bar' }, bar);
	labels.forEach(({ texts, look }, i) => {
		const text = ruler.firstOrFit(texts, width - 6, TEXT.strong), y = room.y + 21 + i % rows * BAR_ROW;
		const box = boxAt(left + Math.floor(i / rows) * width, y, ruler.width(text, TEXT.strong), BAR_ROW);
		map.parts.put(`label ${key} ${i}`, box, { class: classes('label', look) }, el('b', {}, text));
	});
	return Math.min(shown.length, rows) * BAR_ROW + 22;
}

// A click on the bar lists the devices. Under it are those that are named, faulty or in a call, as far as there is room.
function drawLargePool(map, { pool, places, members }, room, inside) {
	const used = drawBarPool(map, pool.name, places, members, room) - LABEL_HEIGHT; // their block has no label
	const spare = { ...room, y: room.y + used, h: room.h - used }, bar = map.parts.drawn.get('bar ' + pool.name);
	const faulty = map.film.faults.map(fault => map.film.named.device.get(fault.target));
	const calling = map.wording.calls.flatMap(call => call.legs.map(leg => leg.device));
	const named = [...new Set([...map.named, ...faulty, ...calling])].filter(device => device?.pool === pool && isInPool(device));
	const items = () => pool.devices.filter(device => device.value).map(thing => ({ thing }));
	inside.obstacles.push({ ...room, h: used + LABEL_HEIGHT - 4 }); // the bar and its labels
	bar.onclick = () => map.parts.onPick(restPart(map, 'Pool ' + pool.name, items()), bar);
	for (let n = Math.min(named.length, POOL_SIZES.underBar); n > 0; n--) {
		const block = { labels: [''], cells: cellsOf(map, named.slice(0, n), () => true) };
		const found = layoutBlocks([block], spare, PITCHES.underBar, map.ruler);
		if (found)
			return drawBlocks(map, pool, found, spare, inside);
	}
}

// "1 route point, 4 ports", or nothing for phones alone.
function kindsOf(pool) {
	const counts = new Map();
	for (const { type } of pool.devices.filter(isInPool))
		counts.set(type, (counts.get(type) || 0) + 1);
	return counts.size === 1 && counts.has('phone') ? '' : [...counts].map(([type, n]) => plural(n, typeName(type))).join(', ');
}

const roomInPool = ({ x, y, w, h }) => h < 112 ? boxAt(x + 7, y + 14, w - 14, h - 34) : boxAt(x + 10, y + 19, w - 20, h - 41);

function drawPool(map, summary, box) {
	const { ruler } = map, { pool, size, members } = summary, room = roomInPool(box);
	const name = ruler.fit(pool.name, box.w - 28, TEXT.strong), nameWidth = ruler.width(name, TEXT.strong) + 6;
	const note = ruler.first(map.editor ? ['pool'] : [kindsOf(pool) || 'device pool', 'pool'], box.w - 28 - nameWidth, TEXT.small);
	const footer = boxAt(box.x + 14, box.y + box.h - 20, nameWidth + ruler.width(note, TEXT.small), 14);
	const xs = [box.x + 5, box.x + box.w - 5, footer.x + footer.w + 6], ys = [box.y + 15, footer.y - 2];
	const inside = { box, obstacles: [footer], xs, ys }, found = size > 0 && size <= POOL_SIZES.roomy && arrangeDevices(map, summary, room);
	map.putThing(pool, box, { class: 'pool' }, el('span', {}, el('b', {}, name), el('small', {}, note)));
	map.addSolid(pool, box);
	drawChips(map, pool, box, members, '');
	if (found)
		drawBlocks(map, pool, found, room, inside);
	else if (size)
		drawLargePool(map, summary, room, inside);
}

function drawPools(map, site, boxes) {
	fillSlots(site.pools, boxes.length).forEach((item, i) => {
		if (!item.items)
			return drawPool(map, item.summary, boxes[i]);
		const title = plural(item.items.length, 'more pool'), key = 'pools ' + site.name, part = restPart(map, title, item.items);
		map.parts.put(key, boxes[i], { class: 'pool', part }, el('span', {}, el('b', {}, title)));
		map.obstacles.push(boxes[i]);
		drawBarPool(map, key, item.items.flatMap(other => other.summary.places), [], roomInPool(boxes[i]));
	});
}

// Room for its chips, and for its devices in two blocks.
function wantedPoolWidth(map, { pool, size }) {
	const names = [...pool.value.group, pool.value.router].filter(node => node).map(node => memberName(map.film, node));
	const blocksWidth = size <= 6 ? size * 34 + 30 : Math.ceil(size / 2) * 33 + 80;
	const devicesWidth = size > POOL_SIZES.drawn ? 240 : Math.min(blocksWidth, 420);
	return Math.max(170, Math.min(chipsWidth(map.ruler, names) + 12, 300), devicesWidth);
}
