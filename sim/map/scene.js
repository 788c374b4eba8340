// What the map shows at the film's position: where each device and application is, what works, and what is awaited.
/* global serverTitle, nodeTitle, programTitle, programLabel, listOf, plural, countdown */
/* exported toneOf, loginOf, faultIs, viewOf, wanFault, directoryDown, lacksDirectory, obstacle, programWord, placeOf, ownGroup, poolSummary, waitOf, waitWords, sessionsOf, nodePairs */
const FAULT_BITS = { kills: 1, suspends: 4, divides: 32, configures: 128, internal: 1024 }; // see sim/host/fault/fault.h
const faultIs = (row, target, property) => row.on === target && (row.properties & FAULT_BITS[property]) > 0;

// How the marks of one beat look. A note, such as a configuration change, is neither a fault nor a repair.
const toneOf = marks => marks.some(mark => mark.role === 'begins' || mark.failed) ? 'fault' : marks.some(mark => mark.role === 'ends') ? 'repair' : 'note';

// Who is logged in at a phone, and the mark of its last request if that has failed.
function loginOf(film, phone) {
	const marks = phone.users.filter(mark => mark.t <= film.time), isFailure = mark => mark?.fault === 'login_failed';
	return { user: marks.findLast(mark => !isFailure(mark))?.peer, failure: isFailure(marks.at(-1)) && marks.at(-1) };
}

// A view reads things by `key`: 'value' at the film's position, or 'last'.
const viewOf = film => ({ film, key: 'value', faults: film.faults });

function wanFault(view, site) {
	const id = view.film.named.site.get(site)?.[view.key]?.id;
	return id && view.faults.find(fault => fault[view.key].on === 'site' && fault.target === id);
}

const directoryDown = (film, name) => film.faults.some(fault => fault.value.on === 'directory' && fault.target === name);

// Whether the cluster has directory servers, and a node at that site can use none.
function lacksDirectory(film, from) {
	const sites = film.present('site').filter(site => site.value.directory), cut = name => wanFault(viewOf(film), name);
	return sites.length > 0 && sites.every(({ name, value }) =>
		name !== from && (cut(name) || cut(from)) || value.directory.every(server => directoryDown(film, server)));
}

const divides = (view, fault, from, to) => faultIs(fault[view.key], 'pair', 'divides') && fault.target === from && fault.peer === to;

// Why somebody at a site cannot use a server, or ''. `client` is that somebody's name, if cuts apply.
function obstacle(view, site, server, client) {
	const is = server?.[view.key];
	if (!is || is.state !== 'ready')
		return is?.state ?? (server?.index >= 0 ? 'down' : 'not activated');
	if (server.role !== 'router' && site !== is.site && (wanFault(view, site) || wanFault(view, is.site)))
		return 'unreachable';
	const cut = client && view.faults.some(fault => divides(view, fault, client, server.name) || divides(view, fault, server.name, client));
	return cut ? 'unreachable' : '';
}

function programWord(film, program) {
	const { state, stop, booting, yellow } = program.value;
	if (state === 'down')
		return stop?.label || 'down';
	if (state !== 'ready')
		return state === 'starting' && booting ? 'booting' : state;
	if (stop || yellow)
		return stop ? 'shutting down' : 'Code Yellow';
	return film.faults.find(fault => fault.value.label && fault.target === program.name)?.value.label ?? '';
}

// ---- devices ----

const OUTSIDE_PEERS = 'outside'; // in a cut; see sim/host/fault/outside_cut.h
const OUT_WORDS = { closed: 'not open', off: 'unplugged', preserved: 'call preserved', out: 'no service' };

const isSoftware = device => device.type === 'port' || device.type === 'route point';

// The group of a gateway that does not use that of its pool, or null.
function ownGroup(device) {
	const { group } = device.value;
	return group && group.join() !== device.pool.value.group.join() ? group : null;
}

// What lies between a device and its CallManager. A port or route point is reached through its CTIManager.
function deviceObstacle(film, device, node) {
	const server = film.program(node), controller = film.program(device.value.controller, 'ctimanager');
	if (controller?.value)
		return obstacle(viewOf(film), controller.value.site, server, controller.name);
	if (isSoftware(device))
		return obstacle(viewOf(film), server.value?.site, server);
	return obstacle(viewOf(film), device.pool.value.site, server, device.type === 'outside phone' ? '' : 'phones');
}

// Unless it sends pings, a trunk stays in service when it is cut off.
function trunkPlace(film, trunk) {
	const { at, listed, group = [] } = trunk.value, view = viewOf(film);
	const works = node => [trunk.name, OUTSIDE_PEERS].every(name => !obstacle(view, film.program(node)?.value?.site, film.program(node), name));
	if (!at)
		return { look: 'out', node: 0, ...group.some(works) ? { word: 'without a far end', unused: !trunk.values.slice(0, trunk.index).some(value => value?.at) } : { word: OUT_WORDS.out } };
	return listed.some(works) ? { look: 'in', node: listed.find(works), word: 'in service' } : { look: 'out', node: 0, word: 'cut off' };
}

// Why a registered port or route point is of no use, or ''.
function controlNote(film, device) {
	const { phase, controller } = device.value;
	if (phase === 'kept')
		return 'no application';
	return isSoftware(device) && film.program(controller, 'ctimanager')?.value?.state !== 'ready' ? 'no CTIManager' : '';
}

// Why a registered port or route point answers no call, or ''.
function idleReason(film, device) {
	const owner = isSoftware(device) && device.value.seen.map(({ app }) => film.program(app, 'application')).find(app => app?.value);
	const controller = film.program(device.value.controller, 'ctimanager');
	if (controlNote(film, device))
		return controlNote(film, device).replace('no ', 'without ');
	const silent = owner && (owner.value.state !== 'ready' || obstacle(viewOf(film), owner.value.site, controller, owner.name));
	return silent ? 'not answering' : '';
}

// Returns { look, word, note, idle, node, away }. Devices with the same type, pool and value have the same place.
function placeOf(film, device) {
	const { phase, at, listed, twice, move, away, timeout } = device.value, title = node => serverTitle(film, node);
	if (device.type === 'trunk')
		return trunkPlace(film, device);
	if (twice)
		return { look: 'twice', node: at, word: 'on ' + listOf(twice.map(title)), note: 'registered twice' };
	if (!at) {
		const unused = !device.values.slice(0, device.index).some(value => value?.at);
		return unused && device.type === 'outside phone' ? { look: 'closed', node: 0, word: 'not registered', unused } :
			{ look: phase, node: 0, word: OUT_WORDS[phase], unused };
	}
	if (move === 'per call') {
		const note = away ? `each tries ${title(device.value.group?.[0])} first${timeout ? ', for up to ' + countdown(timeout) : ''}` : 'does not register';
		return { look: 'in', node: at, word: 'calls go to ' + title(at), note, away };
	}
	if (deviceObstacle(film, device, at) || !listed.includes(at))
		return { look: 'unaware', node: at, word: 'has not noticed' };
	const word = film.program(at).role === 'router' ? 'on the router' : 'on ' + title(at);
	return { look: 'in', node: at, word, note: controlNote(film, device), idle: idleReason(film, device), away };
}

// [{ device, n }]: one device for each type and value.
function alikeDevices(pool) {
	const byValue = new Map();
	for (const device of pool.devices) {
		const known = device.value && byValue.get(device.value), same = known && known.find(group => group.device.type === device.type);
		if (same)
			same.n++;
		else if (device.value)
			byValue.set(device.value, [...known || [], { device, n: 1 }]);
	}
	return [...byValue.values()].flat();
}

// How a pool uses a member of its group: { look, word }.
function memberUse(film, pool, { node, using, unaware, listed }) {
	const server = film.program(node), blocked = obstacle(viewOf(film), pool.value.site, server, 'phones'), count = n => n.toLocaleString('en');
	if (unaware)
		return { look: 'belief', word: `${count(unaware)} still ${unaware > 1 ? 'rely' : 'relies'} on it` };
	if (using)
		return { look: 'use', word: 'serves ' + count(using) };
	if (listed && server.value?.state === 'ready')
		return { look: 'belief', word: 'still lists ' + count(listed), stale: true, blocked };
	return blocked ? { look: 'dead', word: blocked } : { look: 'standby', word: 'standby' };
}

// Counts a pool's devices by place, and by node those that use it, only believe so, or are only listed there.
function poolSummary(film, pool, counts = () => true) {
	const places = new Map(), members = new Map();
	const member = node => members.get(node) || members.set(node, { node, using: 0, unaware: 0, listed: 0 }).get(node);
	let size = 0;
	[...pool.value.group, pool.value.router].filter(node => node).forEach((node, i) => { member(node).rank = i + 1; });
	for (const { device, n } of alikeDevices(pool).filter(alike => counts(alike.device))) {
		const place = placeOf(film, device), key = place.look + place.word + place.idle, { twice, group, listed } = device.value;
		const used = ownGroup(device) ? [] : twice || [place.node].filter(node => node);
		places.set(key, { ...place, n: n + (places.get(key)?.n || 0) });
		size += n;
		for (const node of used)
			member(node)[place.look === 'unaware' ? 'unaware' : 'using'] += n;
		for (const node of group ? [] : listed.filter(other => !used.includes(other)))
			member(node).listed += n;
	}
	const list = [...places.values()].sort((a, b) => (a.node || 999) - (b.node || 999) || a.look.localeCompare(b.look));
	return {
		pool,
		size,
		places: list,
		members: [...members.values()].map(m => ({ ...m, ...memberUse(film, pool, m) })),
		troubled: list.some(place => place.look === 'in' ? place.away : place.look !== 'closed'),
	};
}

// ---- waiting ----

const AWAITED = {
	server: 'waits for a server of its group', call: 'waits for the call to end', turn: 'waits its turn',
	application: 'waits for an application', administrator: 'needs an administrator',
};
// The longer forms of the words at a countdown.
const LONG_WAITS = {
	'gives up': 'gives up its silent server',
	keepalive: 'checks on its server with a keepalive',
	polls: 'checks whether its preferred server is back',
	'joins router': 'registers with the SRST router',
	returns: 'ends its wait for a stable link, and returns',
	ready: 'is ready',
	'times out': 'is given up by its CTIManager, which gets no heartbeat,',
	'link times out': 'gives up its silent link',
};
const SAME_TIMER_MS = 1500; // by which the end of a timer can differ between two readings

// Returns { words, actor, from, until } for a timer, { words } for another wait, or null. Unless the thing is
// `troubled`, only the end of a call is worth awaiting.
function waitOf(film, name, troubled) {
	const thing = film.named.wait.get(name), wait = thing?.value;
	if (!(wait?.until > film.time && wait.brief))
		return AWAITED[wait?.awaits] && (troubled || wait.awaits === 'call') ? { words: AWAITED[wait.awaits] } : null;
	const actor = film.named.program.get(wait.actor), at = film.named.device.get(name)?.value?.at;
	const stale = actor?.role === 'callmanager' && at && at !== actor.node;
	let i = thing.index;
	while (Math.abs(thing.values[i - 1]?.until - wait.until) < SAME_TIMER_MS)
		i--;
	return { words: stale ? 'drops its old registration' : wait.brief, actor, from: thing.times[i], until: wait.until };
}

// The long form has a subject: `who`, or the program that has the timer.
function waitWords(film, { words, actor, until }, who) {
	const left = until ? ' in ' + countdown(until - film.time) : '';
	if (who)
		return `${actor ? programTitle(film, actor) : who} ${LONG_WAITS[words] || words}${left}`;
	return (!actor ? '' : actor.role === 'callmanager' ? nodeTitle(film, actor.node) + ' ' : programLabel(actor) + ' ') + words + left;
}

// ---- applications ----

// How an application uses the CTIManager on a node: { look, word }.
function sessionUse(film, app, { at, listed }, node) {
	const blocked = obstacle(viewOf(film), app.value.site, film.program(node, 'ctimanager'), app.name), ready = app.value.state === 'ready';
	if (node === at && ready)
		return blocked ? { look: 'belief', word: 'still relies on it' } : { look: 'use', word: 'active' };
	if (listed.includes(node) && (blocked === 'unreachable' || !ready))
		return { look: 'belief', word: 'still lists it', stale: true, blocked };
	if (blocked || !ready || !at)
		return { look: 'dead', word: blocked || 'unused' };
	return { look: 'standby', word: 'backup' };
}

// Its CTIManagers in order, each with { node, rank, look, word }, and the devices that it has open: [{ device, at }].
function sessionsOf(film, app) {
	const provider = film.named.provider.get(app.name)?.value || { at: 0, listed: [], group: [] }, { at, listed, group } = provider;
	const members = [...new Set([...group, ...listed, at])].filter(node => node)
		.map(node => ({ node, rank: group.indexOf(node) + 1, ...sessionUse(film, app, provider, node) }));
	const backup = members.find(member => member.look === 'standby'), open = [];
	for (const member of members)
		member.spare = member.look === 'standby' && member !== backup;
	for (const device of film.of.device)
		for (const seen of device.value?.seen || [])
			if (seen.app === app.node)
				open.push({ device, at: seen.at });
	return { members, open, at, summary: plural(open.length, 'device') + ' open' };
}

// ---- links between nodes ----

// For each pair of nodes: { kind, first, second, look, cut, notes }. The notes have { words, whom } by node.
function nodePairs(film) {
	const pairs = new Map(), view = viewOf(film), nodes = new Set(film.present('node').map(node => node.number));
	for (const link of film.of.link) {
		const from = film.named.program.get(link.name), to = film.named.program.get(link.peer);
		if (!from?.value || !to?.value || from.node === to.node || !nodes.has(from.node) || !nodes.has(to.node))
			continue;
		const first = Math.min(from.node, to.node), second = Math.max(from.node, to.node), key = first + ' ' + second;
		const pair = pairs.get(key) || pairs.set(key, { kind: 'pair', first, second, looks: new Set(), notes: new Map() }).get(key);
		const blocked = obstacle(view, from.value.site, to, from.name);
		pair.cut = pair.cut || film.faults.some(fault => divides(view, fault, from.name, to.name));
		if (!link.value || from.value.state !== 'ready' || !link.value.up && (blocked === 'down' || blocked === 'starting'))
			continue;
		const look = !link.value.up ? 'broken' : blocked ? 'belief' : 'use';
		pair.looks.add(look);
		if (look === 'belief' || look === 'broken' && !pair.cut)
			pair.notes.set(from.node, { words: look === 'broken' ? 'has given up' : 'still relies on', whom: nodeTitle(film, to.node) });
	}
	return [...pairs.values()].map(pair => ({ ...pair, look: ['belief', 'broken', 'use'].find(look => pair.looks.has(look)) || 'dead' }));
}
