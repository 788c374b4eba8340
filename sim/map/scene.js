// What the map shows at the film's position: whether each connection works, and what is awaited.
/* global lastAtMost, serverTitle, plural */
/* exported obstacle, viewOf, placeOf, waitOf, poolSummary, programWord, nodePairs, callsOf, callWords, listCalls, sessionsOf, wanFault, faultIs */
const AWAITED = { server: 'waits for a server of its group', call: 'waits for the call to end', turn: 'waits its turn',
	application: 'waits for an application', administrator: 'needs an administrator' };
const FAULT_BITS = { kills: 1, divides: 32, configures: 128, internal: 1024 }; // see sim/host/fault/fault.h
const faultIs = (row, target, property) => row.on === target && (row.properties & FAULT_BITS[property]) > 0;

// A view reads things by `key`: 'value' at the film's position, or 'last'.
const viewOf = film => ({ film, key: 'value', faults: film.faults });

function wanFault(view, site) {
	const id = view.film.named.site.get(site)?.[view.key]?.id;
	return id && view.faults.find(fault => fault[view.key].on === 'site' && fault.a === id);
}

// Why somebody at a site cannot use a server, or ''. `client` is the name of that somebody's program, if cuts apply.
function obstacle(view, site, server, client) {
	const is = server?.[view.key];
	if (!is || is.state !== 'ready')
		return is ? is.state : 'down';
	if (server.b !== 'router' && site !== is.site && (wanFault(view, site) || wanFault(view, is.site)))
		return 'unreachable';
	return client && view.faults.some(f => faultIs(f[view.key], 'pair', 'divides') &&
		(f.a === client && f.b === server.name || f.a === server.name && f.b === client)) ? 'unreachable' : '';
}

function programWord(film, program) {
	const { state, stop, booting, yellow } = program.value;
	if (state === 'ready')
		return stop ? 'shutting down' : yellow ? 'Code Yellow' : film.faults.find(f => f.value.label && f.a === program.name)?.value.label ?? '';
	return state === 'down' ? stop?.label || 'down' : state === 'starting' && booting ? 'booting' : state;
}

// ---- devices ----

// Returns { look, word, node }. Devices with the same type, pool and value have the same place.
function placeOf(film, device) {
	const { phase, at, listed } = device.value, { site } = device.pool.value;
	const phone = device.type === 'phone' || device.type === 'outside phone';
	const server = film.program(at), blocked = at && obstacle(viewOf(film), phone ? site : server.value?.site, server, device.type === 'phone' && 'phones');
	if (blocked || at && !listed.includes(at))
		return { look: 'unaware', word: 'has not noticed', node: at };
	if (at)
		return { look: 'in', node: at, word: phase === 'kept' ? 'no application' : server.b === 'router' ? 'on the router' : 'on ' + serverTitle(film, at) };
	const never = device.type === 'outside phone' && !device.values.slice(0, device.index).some(value => value?.at);
	return { node: 0, look: never ? 'closed' : phase,
		word: { closed: 'not open', off: 'unplugged', preserved: 'call preserved' }[phase] || (never ? 'not registered' : 'no service') };
}

// Counts a pool's devices by place, and by node those that use it, only believe so, or are only listed there.
function poolSummary(film, pool) {
	const alike = new Map(), places = new Map(), nodes = new Map();
	let size = 0;
	for (const device of pool.devices) {
		const known = device.value && alike.get(device.value), same = known && known.find(group => group.device.type === device.type);
		if (same)
			same.n++;
		else if (device.value)
			alike.set(device.value, [...known || [], { device, n: 1 }]);
	}
	const member = node => nodes.get(node) || nodes.set(node, { node, using: 0, unaware: 0, listed: 0 }).get(node);
	[...pool.value.group, pool.value.router].filter(node => node).forEach((node, i) => { member(node).rank = i + 1; });
	for (const { device, n } of [...alike.values()].flat()) {
		const place = placeOf(film, device), key = place.look + place.word;
		places.set(key, { ...place, device, n: n + (places.get(key)?.n || 0) });
		size += n;
		if (place.node)
			member(place.node)[place.look === 'in' ? 'using' : 'unaware'] += n;
		for (const node of device.value.group ? [] : device.value.listed)
			if (node !== place.node)
				member(node).listed += n;
	}
	for (const m of nodes.values()) {
		const blocked = obstacle(viewOf(film), pool.value.site, film.program(m.node), 'phones');
		const stale = m.listed && film.program(m.node).value?.state === 'ready';
		m.word = m.unaware ? `${m.unaware.toLocaleString('en')} still ${m.unaware > 1 ? 'rely' : 'relies'} on it` :
			m.using ? 'serves ' + m.using.toLocaleString('en') : stale ? 'still lists ' + m.listed.toLocaleString('en') : blocked || 'standby';
		m.look = m.unaware ? 'belief' : m.using ? 'use' : stale ? 'belief' : blocked ? 'dead' : 'standby';
	}
	const list = [...places.values()].sort((a, b) => (a.node || 999) - (b.node || 999) || a.look.localeCompare(b.look));
	return { size, places: list, members: [...nodes.values()],
		troubled: list.some(p => p.look === 'in' ? film.program(p.node).b === 'router' : p.look !== 'closed') };
}

// ---- waiting ----

// A real-time run has no countdowns, but the film may show when the wait has ended by itself.
function hindsight(film, thing, words) {
	const i = thing.values.findIndex((value, k) => k > thing.index && (value?.at !== thing.value.at || value?.state !== thing.value.state));
	const mark = lastAtMost(film.marks, film.time, m => m.t), until = thing.times[i];
	const from = Math.max(thing.times[thing.index], film.marks.slice(0, mark + 1).findLast(m => m.fault)?.t ?? 0);
	return until - from > 400 && !film.marks.some(m => m.fault && m.t > film.time && m.t <= until) ? { words, from, until } : null;
}

// Returns { words, from, until } for a timer, { words } for another wait, or null. `track` is the thing that has to
// change, and `ending` says how, if it is in trouble.
function waitOf(film, name, track, ending) {
	const wait = film.named.wait.get(name), is = wait?.value;
	if (is?.until > film.time) {
		let i = wait.index;
		while (Math.abs(wait.values[i - 1]?.until - is.until) < 1500)
			i--;
		return { words: is.brief || 'needs an answer', from: wait.times[i], until: is.until };
	}
	return ending && hindsight(film, track, ending) || (AWAITED[is?.awaits] && (ending || is.awaits === 'call') ? { words: AWAITED[is.awaits] } : null);
}

// ---- applications ----

// Its CTIManagers in order, each with { node, look, word }, and the devices that it has open.
function sessionsOf(film, app) {
	const provider = film.named.provider.get(app.name), { at, listed, group } = provider?.value || { at: 0, listed: [], group: [] };
	const backup = group.find(node => node !== at && !obstacle(viewOf(film), app.value.site, film.program(node, 'ctimanager'), app.name));
	const members = [...new Set([...group, ...listed, at])].filter(node => node).map(node => {
		const blocked = obstacle(viewOf(film), app.value.site, film.program(node, 'ctimanager'), app.name);
		const own = node === at && app.value.state === 'ready', theirs = listed.includes(node);
		const [look, word] = own ? blocked ? ['belief', 'still relies on it'] : ['use', 'active'] :
			theirs && (blocked === 'unreachable' || app.value.state !== 'ready') ? ['belief', 'still lists it'] :
			blocked ? ['dead', blocked] : app.value.state === 'ready' ? ['standby', 'backup'] : ['dead', 'unused'];
		return { node, look, word, rank: group.indexOf(node) + 1, spare: look === 'standby' && node !== backup };
	});
	const open = [];
	for (const device of film.of.device)
		for (const [node, where] of device.value?.seen || [])
			if (node === app.a)
				open.push([device, where]);
	return { provider, members, open, at, summary: plural(open.length, 'device') + ' open' };
}

// ---- links between nodes ----

// For each pair of nodes: { a, b, look, cut, notes }. The notes have [words, peer] by node.
function nodePairs(film) {
	const pairs = new Map(), view = viewOf(film);
	for (const link of film.of.link) {
		const [from, to] = [link.name, link.a].map(name => film.named.program.get(name));
		if (!from?.value || !to?.value || from.a === to.a || from.a > 20 || to.a > 20)
			continue;
		const [a, b] = [Math.min(from.a, to.a), Math.max(from.a, to.a)];
		const pair = pairs.get(a << 8 | b) || pairs.set(a << 8 | b, { a, b, looks: new Set(), notes: new Map() }).get(a << 8 | b);
		const blocked = obstacle(view, from.value.site, to, from.name), peer = film.nodeName(to.a);
		pair.cut = pair.cut || film.faults.some(f => faultIs(f.value, 'pair', 'divides') && f.a === from.name && f.b === to.name);
		if (!link.value || from.value.state !== 'ready' || !link.value.up && (blocked === 'down' || blocked === 'starting'))
			continue;
		const look = !link.value.up ? 'broken' : blocked ? 'belief' : 'use';
		pair.looks.add(look);
		if (look === 'belief' || look === 'broken' && !pair.cut)
			pair.notes.set(from.a, [look === 'broken' ? 'has given up' : 'still relies on', peer]);
	}
	return [...pairs.values()].map(pair => ({ ...pair, look: ['belief', 'broken', 'use'].find(look => pair.looks.has(look)) || 'dead' }));
}

// ---- calls ----

const callsOf = (film, device) => (film.named.calls.get(device.name)?.value || []).filter(call => call[1] !== 'UNKNOWN')
	.map(([gci, state, line, party]) => ({ gci, state, line, party }));

function callWords({ state, party }) {
	const words = { OFFERING: 'rings from', ACCEPTED: 'rings from', PROCEEDING: 'calls', RINGBACK: 'calls', CONNECTED: 'talks to',
		ONHOLD: 'holds', PRESERVED: 'still talks to' }[state];
	return words ? party ? words + ' ' + party : words.replace(/ \w+$/, '') :
		{ BUSY: 'busy tone', REORDER: 'call failed', DISCONNECTED: 'call ended' }[state] || 'dials';
}

// One { gci, legs: [[device, leg]], look } for each global call ID.
function listCalls(film) {
	const calls = new Map();
	for (const thing of film.present('calls')) {
		const device = film.named.device.get(thing.name);
		for (const leg of device?.value ? callsOf(film, device) : [])
			(calls.get(leg.gci) || calls.set(leg.gci, { gci: leg.gci, legs: [] }).get(leg.gci)).legs.push([device, leg]);
	}
	return [...calls.values()].map(call => {
		const has = state => call.legs.some(([, leg]) => leg.state === state);
		return { ...call, look: has('PRESERVED') ? 'preserved' : has('ONHOLD') ? 'held' : has('CONNECTED') ? 'talk' : 'ring' };
	});
}
