// Everything that the map knows of a part, as lines of text. They are the part's tooltip and accessible name. Lessons point at
// these words with `shows`, so a change here can break a user's lesson.
/* global plural, numeral, abridged, countdown, duration, deviceLabel, shortLabels, nodeTitle, serverTitle, programLabel, viewOf,
   faultIs, wanFault, directoryDown, lacksDirectory, programWord, placeOf, ownGroup, poolSummary, waitOf, waitWords, sessionsOf,
   nodePairs, callsOf, callWords, callNotes, listCalls, arrivalOf, eventsOf, eventWords, isTold, loginOf */
/* exported Wording, memberName, typeName */
const NAMED_DEVICES_MAX = 120, DESCRIBED_DEVICES_MAX = 36, DESCRIBED_EVENTS_MAX = 8;
const LISTED_MAX = 2; // more calls, peers or open devices are only counted
const EVENT_DELAY_MIN_MS = 100, PROGRAM_ORDER = ['ctimanager', 'service', 'callmanager'];

const memberName = (film, node, role) => film.program(node, role)?.role === 'router' ? 'SRST' : nodeTitle(film, node);
const typeName = type => type.replace('outside', 'SIP');
const oneLine = lines => lines.filter(line => line).join(' ');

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
		const { user, failure } = loginOf(film, device);
		const { media } = device.value, isDynamic = other => other.type === 'port' && other.value.media === 'dynamic';
		return [
			typeName(device.type) + ' ' + short(deviceLabel(device)),
			place.word + (arrival ? ' after ' + duration(arrival) : ''),
			place.note,
			user && 'user ' + user,
			failure?.peer && 'login failed for ' + failure.peer,
			own && 'own group: ' + own.map(node => nodeTitle(film, node)).join(', '),
			media && this.few.some(isDynamic) && media + ' media',
			...legs.length > LISTED_MAX ? [plural(legs.length, 'call')] : legs.map(leg => callWords(leg, short)),
			...callNotes(film, device, this.calls, short),
			this.wait(device.name, legs.length ? undefined : place.look === 'out'),
		];
	}

	members(members, role) {
		const rankOf = member => member.rank ? member.rank + '. ' : '';
		return members.map(member => rankOf(member) + memberName(this.film, member.node, role) + ': ' + member.word);
	}

	pool(pool) {
		const { size, places, members } = poolSummary(this.film, pool);
		const listed = this.timed && size <= DESCRIBED_DEVICES_MAX ? pool.devices.filter(device => device.value) : [];
		const wordOf = place => place.look === 'unaware' && place.n > 1 ? 'have not noticed' : place.word;
		return [
			'Pool ' + abridged(pool.name, 20),
			...this.members(members, ''),
			...listed.map(device => oneLine(this.device(device))),
			...places.map(place => numeral(place.n) + ' ' + wordOf(place)),
			plural(size, 'device'),
		];
	}

	program(program) {
		const name = program.role === 'router' ? 'SRST router' : programLabel(program);
		return [name, programWord(this.film, program), program.value.state === 'starting' && this.wait(program.name)];
	}

	// A note { words, whom } for each lasting fault of those names, and for each cut that is only toward them.
	faultNotes(names) {
		const { film } = this, { faults } = film;
		const whom = name => {
			const peer = film.named.program.get(name);
			if (!peer)
				return name;
			return film.node(peer.node) ? nodeTitle(film, peer.node) : programLabel(peer);
		};
		const detailOf = ({ detail }) => detail ? ` (${detail})` : '';
		const wordsOf = ({ wording }) => wording.replace(/^(was|got a) /, '');
		const isOneWay = cut => !faults.some(back => back.target === cut.peer && back.peer === cut.target);
		const own = faults.filter(fault => names.includes(fault.target) && !fault.value.label);
		const incoming = faults.filter(fault => faultIs(fault.value, 'pair', 'divides') && names.includes(fault.peer));
		return [
			...own.map(({ value, peer }) => ({ words: wordsOf(value), whom: whom(peer) + detailOf(value) })),
			...incoming.filter(isOneWay).map(({ target }) => ({ words: 'hears nothing from', whom: whom(target) })),
		];
	}

	// The lines for the faults of those names and for more notes. Those with the same words are joined.
	notes(names, more) {
		const all = new Map(), listed = set => set.size > LISTED_MAX ? set.size + ' others' : [...set].sort().join(', ');
		for (const { words, whom } of [...this.faultNotes(names), ...more])
			all.set(words, (all.get(words) || new Set()).add(whom));
		return [...all].map(([words, set]) => oneLine([words, listed(set)]).trim());
	}

	programsOf(node) {
		const own = this.film.present('program').filter(program => program.node === node.number);
		return own.sort((a, b) => PROGRAM_ORDER.indexOf(a.role) - PROGRAM_ORDER.indexOf(b.role));
	}

	// What is wrong with a node, apart from the states of its programs. With `links`, also what it lacks of others.
	nodeNotes(node, links) {
		const { film } = this, own = this.programsOf(node), [publisher] = film.present('node');
		const runs = own.some(program => program.value.state !== 'down');
		const more = links ? this.pairs.map(pair => pair.notes.get(node.number)).filter(note => note) : [];
		const wentWithNode = ({ value }) => value.state === 'down' && value.stop?.on === 'node';
		if (links && runs && node !== publisher && this.programsOf(publisher).some(wentWithNode))
			more.push({ words: 'uses its own copy of', whom: 'the database' });
		if (runs && lacksDirectory(film, node.value.site))
			more.push({ words: 'reaches no', whom: 'directory server' });
		const mark = node === publisher && film.lastMark(film.time, last => last.refused || last.step || isTold(last));
		const notes = this.notes([node, ...own].map(thing => thing.name), more);
		return mark?.refused ? ['change refused', ...notes] : notes;
	}

	node(node) {
		const own = this.programsOf(node);
		return [
			nodeTitle(this.film, node.number) + (node === this.film.present('node')[0] ? ' publisher' : ''),
			...own.map(program => oneLine(this.program(program))),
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
		if (open.length > LISTED_MAX)
			return out ? summary + ', ' + numeral(out) + ' out of service' : summary;
		const whereIs = seen => seen.at ? ' on ' + serverTitle(this.film, seen.at) : ' out of service';
		return 'sees ' + open.map(seen => this.short(seen.device) + whereIs(seen)).join(', ');
	}

	// Its events since the last fault, in order. The time is given where it changes.
	events(app) {
		const events = eventsOf(this.film, app, DESCRIBED_EVENTS_MAX);
		const times = events.map(({ after }) => after >= EVENT_DELAY_MIN_MS ? 'after ' + duration(after) + ': ' : '');
		const newTime = i => times[i] === times[i - 1] ? '' : times[i];
		return [
			app.value.state === 'ready' && (events.length ? 'It is told:' : 'It is told nothing new.'),
			...events.map((told, i) => told.number + '. ' + newTime(i) + eventWords(this.film, told.event)),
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
		const failure = age ? `WAN failed ${age} ago` : 'WAN failed';
		return [site.name, fault ? failure : 'WAN', this.wait(site.name)];
	}

	directory({ name }) { return [name, directoryDown(this.film, name) && 'down']; }
}
