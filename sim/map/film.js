// A film (sim/state/film.h) in the page: each thing's values over time. Times are milliseconds.
/* global lastAtMost, BeatWriter */
/* exported Film */
const DEVICE_TYPES = ['phone', 'outside phone', 'port', 'route point', 'trunk', 'gateway', 'media resource'];

// The kinds of thing, and what follows the name in the description of each.
const THING_FIELDS = {
	site: [],
	node: ['number'],
	pool: [],
	program: ['node', 'role'],
	link: ['peer'],
	provider: [],
	device: ['number', 'pool'],
	user: [],
	login: [],
	calls: [],
	story: [],
	event: [],
	wait: [],
	fault: ['target', 'peer'],
	mark: [],
	scoreboard: [],
	score: [],
};

// These give names to the parts of a value that the film has by position.
const VALUE_READERS = {
	device: value => ({ ...value, seen: value.seen.map(([app, at]) => ({ app, at })) }),
	calls: legs => legs.map(([gci, state, line, party]) => ({ gci, state, line, party })),
	score: calls => calls.map(call => ({ ...call, story: call.story.map(sentence => sentence.trim()) })),
	mark(value) {
		const { a: target, b: peer, ...rest } = value;
		return value.fault ? { ...rest, target, peer } : value;
	},
};

class Film {
	constructor() {
		this.things = [];
		this.of = {}; // the things of each kind
		this.named = {}; // the newest thing of each kind and name
		this.servers = new Map(); // see program()
		this.marks = []; // each with its time `t`
		this.causes = new Map(); // the marks with a caption, by their effect
		this.beats = []; // see beats.js
		this.writer = new BeatWriter(this);
		this.lasting = new Set(); // the faults at the film's end
		this.faults = []; // and at its position
		this.line = null; // the thing that has the scenario's line
		this.time = -1; // the position
		this.version = 0; // grows when the position shows something else
		Object.assign(this, { next: 0, start: Infinity, now: 0, lost: 0, merged: 0 });
		for (const kind of Object.keys(THING_FIELDS)) {
			this.of[kind] = [];
			this.named[kind] = new Map();
		}
	}

	// A thing's `value` is that at the film's position, and `last` the newest.
	addThing([type, name, ...fields]) {
		const kind = DEVICE_TYPES.includes(type) ? 'device' : type;
		const thing = { kind, type, name, times: [], values: [], causes: [], index: -1, value: null, last: null };
		THING_FIELDS[kind].forEach((field, i) => { thing[field] = fields[i]; });
		if (kind === 'device') {
			thing.number = thing.number === '-' ? '' : thing.number;
			thing.pool = this.things[thing.pool];
			thing.pool.devices.push(thing);
			thing.wanted = false;
			thing.users = []; // the marks of its logins and logouts, also of failed ones
		} else if (kind === 'pool') {
			thing.devices = [];
			thing.counts = new Map(); // of its devices at each node, at the film's end
		} else if (kind === 'program') {
			this.servers.set(['callmanager', 'router'].includes(thing.role) ? thing.node : thing.role + thing.node, thing);
		} else if (kind === 'mark' && name === 'line') {
			this.line = thing;
		}
		this.things.push(thing);
		this.of[kind].push(thing);
		this.named[kind].set(name, thing);
	}

	// Returns false if the part does not continue this film.
	add(part) {
		if (part.since !== this.next)
			return false;
		const { changes, causes, next, now, lost, merged } = part, values = [null];
		Object.assign(this, { next, now, lost, merged, valid: null });
		part.things.forEach(this.addThing, this);
		for (let i = 0, us = 0, position = 0, run = 0; i < changes.length; i += 3) {
			const t = (us += changes[i]) / 1000, thing = this.things[position += changes[i + 1]], n = changes[i + 2];
			if (values[n] === undefined)
				values[n] = VALUE_READERS[thing.kind]?.(part.values[n]) ?? part.values[n];
			if (causes[run + 2] === i / 3)
				run += 2;
			this.change(t, thing, values[n], causes[run + 1]);
		}
		this.writer.count();
		return true;
	}

	change(t, thing, value, cause) {
		if (thing.role === 'service' && value?.kind) // such as WebDialer, which opens devices too
			this.servers.set('application' + thing.node, thing);
		if (thing.kind === 'fault')
			this.lasting[value ? 'add' : 'delete'](thing);
		if (thing.kind === 'mark' && thing !== this.line) {
			this.marks.push({ t, ...value });
			if (value?.on === 'user')
				this.named.device.get(value.target)?.users.push(this.marks.at(-1));
			// The note of a login has only words. The mark before it has the facts.
			if (value?.fault === 'login' && this.marks.at(-2)?.on === 'user')
				Object.assign(this.marks.at(-1), { phone: this.marks.at(-2).target, failed: this.marks.at(-2).fault === 'login_failed' });
			this.writer.mark(this.marks.at(-1));
		} else {
			this.writer.notice(t, thing, thing.last, value, cause);
		}
		thing.times.push(t);
		thing.causes.push(cause);
		thing.values.push(thing.last = value);
		this.start = Math.min(this.start, t);
	}

	// Returns whether anything has changed.
	seek(t) {
		this.time = t;
		if (this.valid && t >= this.valid.from && t < this.valid.until)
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
		this.valid = { from, until };
		this.faults = this.present('fault');
		this.version++;
		return true;
	}

	present(kind) { return this.of[kind].filter(thing => thing.value); }

	// The CallManager or router with that node number, or with a role its CTIManager or application.
	program(node, role) { return this.servers.get(role ? role + node : node); }

	node(number) { return this.of.node.findLast(node => node.number === number); }

	nodeName(number) { return (this.node(number) ?? this.program(number))?.name ?? ''; }

	// The newest mark up to that time that passes the test. It looks at no more than `limit` marks.
	lastMark(t, test, limit = 400) {
		const last = lastAtMost(this.marks, t, mark => mark.t);
		for (let i = last; i >= 0 && i > last - limit; i--)
			if (test(this.marks[i]))
				return this.marks[i];
		return null;
	}
}
