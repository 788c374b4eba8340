// A film (sim/state/film.h) in the page: each thing's values over time, and the changes grouped into beats.
// A beat is what one caption tells. Times are milliseconds.
/* global lastAtMost, obstacle */
/* exported Film, EVENT */

// What a beat can contain, in the order of a caption. The key of an event also has up to two node numbers.
const EVENT = Object.fromEntries(['fault', 'ready', 'exits', 'throttles', 'recovers', 'disconnects', 'connects', 'moves', 'givenUp', 'preserved',
	'hangsUp', 'leaves', 'closes', 'failsOver', 'returns', 'registers', 'unlisted', 'linkLost', 'linkBack', 'rings', 'talks', 'holds', 'refused', 'fails', 'seenOut', 'seenIn',
	'kept', 'untracked', 'regrouped'].map((name, i) => [name, i]));
const DEVICE_KINDS = ['phone', 'outside phone', 'port', 'route point', 'trunk', 'gateway'];
const CALL_EVENTS = { OFFERING: EVENT.rings, ACCEPTED: EVENT.rings, CONNECTED: EVENT.talks, ONHOLD: EVENT.holds,
	BUSY: EVENT.refused, REORDER: EVENT.fails, UNKNOWN: EVENT.untracked };
const NO_DEVICE = { phase: 'closed', at: 0, listed: [], seen: [] };

class Film {
	constructor() {
		Object.assign(this, { things: [], beats: [], marks: [], next: 0, now: 0, start: Infinity, lost: 0, merged: 0, time: -1,
			servers: new Map(), lasting: new Set(), faults: [], version: 0, wanted: 0, disturbed: false, line: null });
		this.of = {}; // the things of each kind
		this.named = {}; // the newest of each name
		for (const kind of ['site', 'node', 'pool', 'program', 'link', 'provider', 'device', 'calls', 'wait', 'fault', 'mark']) {
			this.of[kind] = [];
			this.named[kind] = new Map();
		}
	}

	// A thing's `value` is that at the film's position, and `last` the newest.
	addThing([type, name, a, b]) {
		const kind = DEVICE_KINDS.includes(type) ? 'device' : type;
		const thing = { kind, type, name, a: a === '-' ? '' : a, b, times: [], values: [], index: -1, value: null, last: null, lastAt: 0, wanted: false, pool: null };
		if (kind === 'device')
			(thing.pool = this.things[b]).devices.push(thing);
		if (kind === 'pool')
			Object.assign(thing, { devices: [], counts: new Map() });
		if (kind === 'program')
			this.servers.set(b === 'callmanager' || b === 'router' ? a : b + a, thing);
		if (kind === 'mark' && name === 'line')
			this.line = thing;
		this.things.push(thing);
		this.of[kind].push(thing);
		this.named[kind].set(name, thing);
	}

	// Returns false if the part does not continue this film.
	add(part) {
		if (part.since !== this.next)
			return false;
		Object.assign(this, { next: part.next, now: part.now, lost: part.lost, merged: part.merged,
			disturbed: this.disturbed || part.lost > 0 || part.merged > 0 });
		part.things.forEach(this.addThing, this);
		for (let i = 0, us = 0, n = 0, { changes } = part; i < changes.length; i += 3) {
			const t = (us += changes[i]) / 1000, thing = this.things[n += changes[i + 1]], value = part.values[changes[i + 2]];
			this.notice(t, thing, thing.last, value);
			thing.times.push(t);
			thing.values.push(thing.last = value);
			this.start = Math.min(this.start, t);
		}
		this.count();
		this.valid = null;
		return true;
	}

	// Returns whether anything has changed.
	seek(t) {
		this.time = t;
		if (this.valid && t >= this.valid[0] && t < this.valid[1])
			return false;
		let from = -Infinity, until = Infinity;
		for (const thing of this.things) {
			const { times } = thing;
			if (times[thing.index] > t || times[thing.index + 1] <= t) {
				thing.index = lastAtMost(times, t);
				thing.value = thing.index < 0 ? null : thing.values[thing.index];
			}
			if (times[thing.index] > from)
				from = times[thing.index];
			if (times[thing.index + 1] < until)
				until = times[thing.index + 1];
		}
		this.valid = [from, until];
		this.faults = this.present('fault');
		this.version++;
		return true;
	}

	present(kind) { return this.of[kind].filter(thing => thing.value); }

	// The CallManager or router with that node number, or with a role its CTIManager or application.
	program(node, role) { return this.servers.get(role ? role + node : node); }

	nodeName(node) { return this.of.node.findLast(n => n.a === node)?.name ?? this.program(node)?.name ?? ''; }

	// ---- beats ----

	// The devices in service at each node, after the newest beat.
	count() {
		const beat = this.beats.at(-1), view = { film: this, key: 'last', faults: [...this.lasting] };
		if (!beat)
			return;
		Object.assign(beat, { counts: new Map(), wanted: this.wanted });
		for (const pool of this.of.pool)
			for (const [node, n] of pool.last ? pool.counts : [])
				if (node && n && !obstacle(view, pool.last.site, this.program(node)))
					beat.counts.set(node, (beat.counts.get(node) || 0) + n);
	}

	// Faults have a beat of their own. Other events share one if they are close together.
	beatAt(t, fault) {
		const last = this.beats.at(-1), span = this.of.device.length <= 64 ? 400 : 3000;
		if (last && !last.closed && (fault ? last.fault && t - last.end < 50 : last.fault ? t - last.end < 0.0005 :
			t - last.start < span || t - last.end < 50 && t - last.start < 4 * span))
			return last;
		this.count();
		this.beats.push({ start: t, end: t, fault, events: new Map() });
		return this.beats.at(-1);
	}

	happen(t, type, subject, a = 0, b = 0) {
		const beat = this.beatAt(t, type === EVENT.fault);
		const key = type << 16 | a << 8 | b, subjects = beat.events.get(key);
		if (subjects)
			subjects.push(subject);
		else
			beat.events.set(key, [subject]);
		beat.end = t;
		this.disturbed = this.disturbed || type === EVENT.fault || type === EVENT.exits;
	}

	notice(t, thing, old, now) {
		if (thing.kind === 'device')
			this.noticeDevice(t, thing, old, now);
		else if (thing.kind === 'calls')
			this.noticeCalls(t, this.named.device.get(thing.name), old || [], now || []);
		else if (thing.kind === 'program' && old && now)
			this.noticeProgram(t, thing, old, now);
		else if (thing.kind === 'provider' && now)
			this.noticeProvider(t, this.named.program.get(thing.name), old || NO_DEVICE, now);
		else if (thing.kind === 'link' && old && now)
			this.noticeLink(t, thing, now);
		else if (thing.kind === 'pool' && old && now)
			this.happen(t, EVENT.regrouped, { pool: thing, ...now });
		else if (thing.kind === 'fault')
			this.lasting[now ? 'add' : 'delete'](thing);
		else if (thing.kind === 'mark' && thing !== this.line)
			this.noticeMark(t, now);
	}

	noticeMark(t, mark) {
		this.marks.push({ t, ...mark });
		if (mark.fault && (mark.role !== 'informs' || mark.label))
			this.happen(t, EVENT.fault, mark);
		else if (!mark.fault && this.beats.length)
			this.beats.at(-1).closed = true;
	}

	noticeDevice(t, device, before, after) {
		const old = before || NO_DEVICE, now = after || NO_DEVICE, { counts, last: pool } = device.pool;
		if (now.at !== old.at) {
			const group = now.group || pool?.group || [], from = group.indexOf(device.lastAt), to = group.indexOf(now.at);
			if (after && !now.at && now.phase !== 'off')
				this.happen(t, now.phase === 'preserved' ? EVENT.preserved : now.phase === 'closed' ? EVENT.closes : EVENT.leaves,
					device, old.at);
			else if (!now.at && this.beats.at(-1)?.fault && t - this.beats.at(-1).end < 50)
				this.beats.at(-1).end = t; // the plug is pulled a moment after its mark
			else if (now.at)
				this.happen(t, !device.lastAt || !this.disturbed || device.lastAt === now.at || to < 0 ? EVENT.registers :
					from < 0 || to < from ? EVENT.returns : EVENT.failsOver, device, now.at);
			counts.set(old.at, (counts.get(old.at) || 0) - 1).set(now.at, (counts.get(now.at) || 0) + 1);
			device.lastAt = now.at || device.lastAt;
		} else if (now.phase === 'kept' && old.phase !== 'kept') {
			this.happen(t, EVENT.kept, device, now.at);
		}
		// A port that nobody has open, or a SIP phone that nobody has started, is not missing.
		const wanted = now.phase !== 'closed' && (device.type === 'phone' || device.lastAt > 0);
		this.wanted += wanted - device.wanted;
		device.wanted = wanted;
		for (const node of old.listed)
			if (!now.listed.includes(node) && now.at === old.at && !now.group && this.program(node).last?.state === 'ready')
				this.happen(t, EVENT.unlisted, device, node);
		for (const [app, at] of now.seen) {
			const was = old.seen.find(seen => seen[0] === app);
			if (was && was[1] !== at)
				this.happen(t, at ? EVENT.seenIn : EVENT.seenOut, device, app, at);
		}
	}

	noticeCalls(t, device, old, now) {
		for (const [gci, state] of now)
			if (state in CALL_EVENTS && CALL_EVENTS[old.find(call => call[0] === gci)?.[1]] !== CALL_EVENTS[state])
				this.happen(t, CALL_EVENTS[state], device);
		if (old.length && !now.length && old.some(call => call[1] !== 'UNKNOWN'))
			this.happen(t, EVENT.hangsUp, device);
	}

	noticeProgram(t, program, old, now) {
		if (old.state !== 'ready' && old.state !== 'frozen' && now.state === 'ready' && program.b !== 'phones')
			this.happen(t, EVENT.ready, program);
		else if (old.state !== 'down' && now.state === 'down' && !now.fault)
			this.happen(t, EVENT.exits, program);
		else if (now.state === 'ready' && now.yellow !== old.yellow)
			this.happen(t, now.yellow ? EVENT.throttles : EVENT.recovers, program);
	}

	noticeProvider(t, app, old, now) {
		if (now.at !== old.at && app.last?.state !== 'down')
			this.happen(t, !now.at ? EVENT.disconnects : app.lastAt && app.lastAt !== now.at ? EVENT.moves : EVENT.connects, app, now.at || old.at);
		app.lastAt = app.last?.state === 'down' ? 0 : now.at || app.lastAt;
		for (const node of old.listed)
			if (!now.listed.includes(node) && app.last?.state === 'frozen')
				this.happen(t, EVENT.givenUp, app, node);
	}

	// A link to a program that has ended closes at once, which needs no caption.
	noticeLink(t, link, now) {
		const [from, to] = [link.name, link.a].map(name => this.named.program.get(name));
		if (!from?.last || !to?.last || from.a === to.a || from.b === 'phones' || to.b === 'phones')
			return;
		if (now.up && link.lost)
			this.happen(t, EVENT.linkBack, [from.a, to.a]);
		link.lost = !now.up && (to.last.state !== 'down' || to.last.booting);
		if (link.lost)
			this.happen(t, EVENT.linkLost, [from.a, to.a]);
	}
}
