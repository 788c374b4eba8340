// Everything that the map knows of a part, as lines of text. They are the part's tooltip and accessible name. Lessons point at
// these words with `shows`, so a change here can break a released lesson.
/* global plural, abridged, countdown, duration, deviceLabel, shortLabels, nodeTitle, serverTitle, programLabel, viewOf, faultIs, wanFault,
   directoryDown, lacksDirectory, programWord, placeOf, ownGroup, poolSummary, waitOf, waitWords, sessionsOf, nodePairs, callsOf, callWords,
   callNotes, listCalls, arrivalOf, eventsOf, eventWords, isTold */
/* exported Wording */
const NAMED_DEVICES_MAX = 120, DESCRIBED_DEVICES_MAX = 36, DESCRIBED_EVENTS_MAX = 8;

// It holds for one position of the film.
class Wording {
	constructor(film) {
		const all = film.present('device'), few = all.length <= NAMED_DEVICES_MAX ? all : [];
		Object.assign(this, { film, few, shorteners: new Map(), calls: listCalls(film), pairs: nodePairs(film) });
	}

	// Shortens a number or name as far as it stays unique at the device's site.
	short(device, label = deviceLabel(device)) {
		const { site } = device.pool.value;
		if (!this.shorteners.has(site))
			this.shorteners.set(site, shortLabels(this.few.filter(other => other.pool.value.site === site)));
		return this.shorteners.get(site)(label);
	}

	// The first line names the part. Countdowns are left out unless `timed`.
	lines(part, timed) {
		this.timed = timed;
		return this[part.role === 'application' ? 'application' : part.kind](part).filter(line => line);
	}

	wait(name, troubled) {
		const wait = waitOf(this.film, name, troubled);
		return wait && (wait.until ? this.timed : troubled !== undefined) && waitWords(this.film, wait);
	}

	device(device) {
		const { film } = this, short = label => this.short(device, label);
		const place = placeOf(film, device), legs = callsOf(film, device);
		const own = ownGroup(device), arrival = place.look === 'in' && arrivalOf(film, device);
		const user = device.users.filter(mark => mark.t <= film.time).at(-1)?.peer;
		return [
			device.type.replace('outside', 'SIP') + ' ' + short(deviceLabel(device)),
			place.word + (arrival ? ' after ' + duration(arrival) : ''),
			place.note,
			user && 'user ' + user,
			own && 'own group: ' + own.map(node => nodeTitle(film, node)).join(', '),
			device.value.media && this.few.some(other => other.type === 'port' && other.value.media === 'dynamic') && device.value.media + ' media',
			...legs.length > 2 ? [plural(legs.length, 'call')] : legs.map(leg => callWords(leg, short)),
			...callNotes(film, device, this.calls, short),
			this.wait(device.name, legs.length ? undefined : place.look === 'out'),
		];
	}

	members(members, role) {
		const name = ({ node }) => this.film.program(node, role)?.role === 'router' ? 'SRST' : nodeTitle(this.film, node);
		return members.map(member => (member.rank ? member.rank + '. ' : '') + name(member) + ': ' + member.word);
	}

	pool(pool) {
		const { size, places, members } = poolSummary(this.film, pool);
		const listed = this.timed && size <= DESCRIBED_DEVICES_MAX;
		return [
			'Pool ' + abridged(pool.name, 20),
			...this.members(members, ''),
			...listed ? pool.devices.filter(device => device.value).map(device => this.device(device).filter(line => line).join(' ')) : [],
			...places.map(place => place.n.toLocaleString('en') + ' ' + (place.look === 'unaware' && place.n > 1 ? 'have not noticed' : place.word)),
			plural(size, 'device'),
		];
	}

	program(program) {
		const name = program.role === 'router' ? 'SRST router' : programLabel(program);
		return [name, programWord(this.film, program), program.value.state === 'starting' && this.wait(program.name)];
	}

	// The lasting faults of those names, and more notes: [{ words, whom }]. Those with the same words are joined.
	notes(names, more = []) {
		const { film } = this, all = new Map();
		const whom = name => {
			const peer = film.named.program.get(name);
			return !peer ? name : film.node(peer.node) ? nodeTitle(film, peer.node) : programLabel(peer);
		};
		const faults = film.faults.filter(fault => names.includes(fault.target) && !fault.value.label).map(({ value, peer }) =>
			({ words: value.wording.replace(/^(was|got a) /, ''), whom: whom(peer) + (value.detail ? ` (${value.detail})` : '') }));
		const incoming = film.faults.filter(fault => faultIs(fault.value, 'pair', 'divides') && names.includes(fault.peer) &&
			!film.faults.some(back => back.target === fault.peer && back.peer === fault.target));
		for (const note of [...faults, ...incoming.map(fault => ({ words: 'hears nothing from', whom: whom(fault.target) })), ...more])
			all.set(note.words, (all.get(note.words) || new Set()).add(note.whom));
		return [...all].map(([words, set]) => (words + ' ' + (set.size > 2 ? set.size + ' others' : [...set].sort().join(', '))).trim());
	}

	programsOf(node) {
		const order = ['ctimanager', 'service', 'callmanager'];
		return this.film.present('program').filter(program => program.node === node.number).sort((a, b) => order.indexOf(a.role) - order.indexOf(b.role));
	}

	// What is wrong with a node, apart from the states of its programs. With `links`, also which silent links it has.
	nodeNotes(node, links) {
		const { film } = this, own = this.programsOf(node), [publisher] = film.present('node');
		const runs = own.some(program => program.value.state !== 'down');
		const more = links ? this.pairs.map(pair => pair.notes.get(node.number)).filter(note => note) : [];
		if (runs && node !== publisher && this.programsOf(publisher).some(({ value }) => value.state === 'down' && value.stop?.on === 'node'))
			more.push({ words: 'uses its own copy of', whom: 'the database' });
		if (runs && lacksDirectory(film, node.value.site))
			more.push({ words: 'reaches no', whom: 'directory server' });
		const refused = node === publisher && film.lastMark(film.time, mark => mark.refused || mark.step || isTold(mark))?.refused;
		return [...refused ? ['change refused'] : [], ...this.notes([node.name, ...own.map(program => program.name)], more)];
	}

	node(node) {
		const own = this.programsOf(node);
		return [
			nodeTitle(this.film, node.number) + (node === this.film.present('node')[0] ? ' publisher' : ''),
			...own.map(program => this.program(program).filter(line => line).join(' ')),
			...this.nodeNotes(node, true),
			own.map(program => program.value.state === 'ready' && this.wait(program.name)).find(line => line),
		];
	}

	seenDevices(app, { open, at, summary }) {
		const out = open.filter(seen => !seen.at).length;
		if (app.value.state !== 'ready' || at && !open.length)
			return '';
		if (!at)
			return 'no session';
		if (open.length > 2)
			return summary + (out ? `, ${out.toLocaleString('en')} out of service` : '');
		return 'sees ' + open.map(seen => this.short(seen.device) + (seen.at ? ' on ' + serverTitle(this.film, seen.at) : ' out of service')).join(', ');
	}

	// Its events since the last fault, in order. The time is given where it changes.
	events(app) {
		const events = eventsOf(this.film, app, DESCRIBED_EVENTS_MAX);
		const time = told => told?.after >= 100 ? `after ${duration(told.after)}: ` : '';
		return [
			app.value.state === 'ready' && (events.length ? 'It is told:' : 'It is told nothing new.'),
			...events.map((told, i) => told.number + '. ' + (time(told) === time(events[i - 1]) ? '' : time(told)) + eventWords(this.film, told.event)),
		];
	}

	application(app) {
		const { film } = this, sessions = sessionsOf(film, app);
		const stays = sessions.members[0]?.look === 'standby' && sessions.members.some(member => member.look === 'use');
		return [
			programLabel(app) + ' application',
			programWord(film, app),
			this.seenDevices(app, sessions),
			this.wait(app.name),
			...this.notes([app.name], stays ? [{ words: 'moves only if it loses', whom: nodeTitle(film, sessions.at) }] : []),
			...this.members(sessions.members, 'ctimanager'),
			...this.timed && film.named.event.has(app.name) ? this.events(app) : [],
		];
	}

	site(site) {
		const fault = wanFault(viewOf(this.film), site.name);
		const age = fault && this.timed && countdown(this.film.time - fault.times[fault.index] - 999);
		return [site.name, fault ? 'WAN failed' + (age ? ` ${age} ago` : '') : 'WAN', this.wait(site.name)];
	}

	directory({ name }) { return [name, directoryDown(this.film, name) && 'down']; }
}
