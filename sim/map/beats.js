// Groups the changes of a film into beats. A beat is what one caption tells:
//   { start, end, fault, marks, events, wanted, missing }
// `marks` are the faults and repairs of a `fault` beat. An event is { type, node, from, app, subjects, causes }, and
// has all subjects to which the same has happened. Of `wanted` devices, `missing` have no service.
/* global obstacle */
/* exported BeatWriter, isTold */
const CALL_EVENTS = {
	OFFERING: 'rings', ACCEPTED: 'rings', CONNECTED: 'talks', ONHOLD: 'holds', BUSY: 'busy', REORDER: 'fails', UNKNOWN: 'untracked',
};
const MOVE_EVENTS = { failover: 'failsOver', return: 'returns' };
const LOSS_EVENTS = { preserved: 'preserved', closed: 'closes', out: 'leaves' };
const NOWHERE = { phase: 'closed', at: 0, listed: [], seen: [] };
// These decide only how much one caption tells. A large cluster needs longer for the same change.
const BEAT_SPAN_MS = 400, LARGE_SPAN_MS = 3000, BURST_MS = 50, COMMAND_MS = 1000, INSTANT_MS = 0.0005;

// Whether a mark has a caption.
const isTold = mark => !!mark.fault && (mark.role !== 'informs' || !!mark.label);

function arrivalEvent(device, { move, away }) {
	if (move === 'per call')
		return device.type === 'trunk' ? 'trunkRuns' : away ? 'detours' : 'routes';
	return MOVE_EVENTS[move] || 'registers';
}

class BeatWriter {
	constructor(film) {
		this.film = film;
		this.beats = film.beats;
		this.wanted = 0;
		this.command = { id: 0, beat: null }; // the newest
		this.lastProviders = new Map(); // the CTIManager that each application has used last
		this.lostLinks = new Set();
		this.cause = 0; // of the change that is being noticed
	}

	// Records the devices without service after the newest beat.
	count() {
		const { film } = this, beat = this.beats.at(-1), view = { film, key: 'last', faults: [...film.lasting] };
		if (!beat)
			return;
		Object.assign(beat, { wanted: this.wanted, missing: this.wanted });
		for (const pool of film.of.pool)
			for (const [node, n] of pool.last ? pool.counts : [])
				if (node && n && !obstacle(view, pool.last.site, film.program(node)))
					beat.missing -= n;
	}

	begin(t, fault) {
		this.count();
		this.beats.push({ start: t, end: t, fault, marks: [], events: [] });
		return this.beats.at(-1);
	}

	// The beat for an effect at that time.
	beatAt(t) {
		const last = this.beats.at(-1), span = this.film.of.device.length <= 64 ? BEAT_SPAN_MS : LARGE_SPAN_MS;
		if (!last || last.closed)
			return this.begin(t, false);
		const joins = last.fault ? t - last.end < INSTANT_MS :
			t - last.start < span || t - last.end < BURST_MS && t - last.start < 4 * span;
		return joins ? last : this.begin(t, false);
	}

	// Makes the beat the newest, by adding the later ones to it.
	reopen(beat) {
		for (const later of this.beats.splice(this.beats.lastIndexOf(beat) + 1))
			beat.events.push(...later.events);
		return beat;
	}

	// The marks of one command are one beat, even if real programs have reacted between them. So are commands that
	// nothing separates.
	beatFor(mark) {
		const { id, beat } = this.command, last = this.beats.at(-1);
		if (mark.command && mark.command === id && mark.t - beat.end < COMMAND_MS && mark.role === beat.marks.at(-1).role)
			return this.reopen(beat);
		return last?.fault && !last.closed && mark.t - last.end < 1 ? last : this.begin(mark.t, true);
	}

	mark(mark) {
		this.cause = 0;
		if (isTold(mark)) {
			const beat = mark.beat = this.beatFor(mark);
			beat.marks.push(mark);
			if (mark.effect)
				this.film.causes.set(mark.effect, [...this.film.causes.get(mark.effect) || [], mark]);
			beat.end = mark.t;
			this.command = { id: mark.command, beat };
		} else if (mark.refused) {
			this.happen(mark.t, 'changeRefused', mark);
		} else if (!mark.fault && this.beats.length) {
			this.beats.at(-1).closed = true;
		}
	}

	happen(t, type, subject, node = 0, from = 0, app = 0) {
		const beat = this.beatAt(t);
		let event = beat.events.find(e => e.type === type && e.node === node && e.from === from && e.app === app);
		if (!event)
			beat.events.push(event = { type, node, from, app, subjects: [], causes: new Set() });
		event.subjects.push(subject);
		event.causes.add(this.cause);
		beat.end = t;
	}

	notice(t, thing, old, now, cause) {
		const { named } = this.film;
		this.cause = cause;
		if (thing.kind === 'device')
			this.device(t, thing, old || NOWHERE, now || NOWHERE);
		else if (thing.kind === 'calls')
			this.calls(t, named.device.get(thing.name), old || [], now || []);
		else if (thing.kind === 'story')
			this.story(t, named.device.get(thing.name), old || {}, now || {});
		else if (thing.kind === 'event')
			this.event(t, named.program.get(thing.name), now);
		else if (thing.kind === 'provider' && now)
			this.provider(t, named.program.get(thing.name), old || NOWHERE, now);
		else if (thing.kind === 'program' && old && now)
			this.program(t, thing, old, now);
		else if (thing.kind === 'link' && old && now)
			this.link(t, thing, now);
		else if (thing.kind === 'pool' && old && now)
			this.happen(t, 'regrouped', { pool: thing, ...now });
	}

	move(t, device, old, now) {
		const { counts } = device.pool, { beat } = this.command;
		if (now.at)
			this.happen(t, arrivalEvent(device, now), device, now.at);
		else if (now.phase === 'off' && t - beat?.end < COMMAND_MS)
			this.reopen(beat).end = t; // the plug is pulled a moment after its mark
		else if (now.phase !== 'off' && now !== NOWHERE)
			this.happen(t, now.move === 'per call' ? 'noRoute' : LOSS_EVENTS[now.phase], device, old.at);
		counts.set(old.at, (counts.get(old.at) || 0) - 1).set(now.at, (counts.get(now.at) || 0) + 1);
	}

	device(t, device, old, now) {
		// A port that nobody has open, or a SIP phone that nobody has started, is not missing.
		const wanted = now.phase !== 'closed' && (device.type === 'phone' || device.wanted || now.at > 0);
		if (now.at !== old.at)
			this.move(t, device, old, now);
		else if (now.phase === 'kept' && old.phase !== 'kept')
			this.happen(t, 'kept', device, now.at);
		if (now.twice && !old.twice)
			this.happen(t, 'twice', device, now.twice[1], now.twice[0]);
		this.wanted += wanted - device.wanted;
		device.wanted = wanted;
		if (now.at === old.at && !now.group)
			for (const node of old.listed)
				if (!now.listed.includes(node) && this.film.program(node).last?.state === 'ready')
					this.happen(t, 'unlisted', device, node);
		for (const { app, at } of now.seen) {
			const was = old.seen.find(seen => seen.app === app);
			if (was && was.at !== at)
				this.happen(t, at ? 'seenIn' : 'seenOut', device, at, was.at, app);
		}
	}

	calls(t, device, old, now) {
		for (const { gci, state } of now) {
			const type = CALL_EVENTS[state], before = CALL_EVENTS[old.find(leg => leg.gci === gci)?.state];
			if (type && type !== before)
				this.happen(t, type, device, type === 'rings' ? device.last?.at : 0);
		}
		if (!now.length && old.some(leg => leg.state !== 'UNKNOWN'))
			this.happen(t, 'hangsUp', device);
	}

	story(t, device, old, now) {
		const has = (story, fact) => !!story.legs?.some(leg => leg[fact]);
		if (has(now, 'deaf') !== has(old, 'deaf'))
			this.happen(t, has(now, 'deaf') ? 'deaf' : 'hears', device);
		if (now.failure?.outcome === 'dropped' && old.failure?.outcome !== 'dropped')
			this.happen(t, 'dropped', device);
	}

	event(t, app, event) {
		if (event.gci)
			this.happen(t, 'callStep', event);
		else if (app?.last)
			this.happen(t, event.event === 'Response' ? 'refused' : 'told', event, 0, 0, app.node);
	}

	program(t, program, old, now) {
		if (old.state !== 'ready' && old.state !== 'frozen' && now.state === 'ready' && program.role !== 'phones')
			this.happen(t, 'ready', program);
		else if (old.state !== 'down' && now.state === 'down' && !now.fault)
			this.happen(t, 'exits', program);
		else if (now.state === 'ready' && now.yellow !== old.yellow)
			this.happen(t, now.yellow ? 'throttles' : 'recovers', program);
	}

	provider(t, app, old, now) {
		const state = app.last?.state, before = this.lastProviders.get(app) || 0;
		if (now.at !== old.at && state !== 'down')
			this.happen(t, !now.at ? 'disconnects' : before && before !== now.at ? 'switches' : 'connects', app, now.at || old.at, before);
		this.lastProviders.set(app, state === 'down' ? 0 : now.at || before);
		for (const node of old.listed)
			if (!now.listed.includes(node) && state === 'frozen')
				this.happen(t, 'givenUp', app, node);
	}

	// A link to a program that has ended closes at once, which needs no caption.
	link(t, link, now) {
		const [from, to] = [link.name, link.peer].map(name => this.film.named.program.get(name));
		if (!from?.last || !to?.last || from.node === to.node || from.role === 'phones' || to.role === 'phones')
			return;
		if (this.lostLinks.delete(link) && now.up)
			this.happen(t, 'linkBack', { from, to });
		if (!now.up && (to.last.state !== 'down' || to.last.booting)) {
			this.lostLinks.add(link);
			this.happen(t, 'linkLost', { from, to });
		}
	}
}
