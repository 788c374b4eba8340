// Which fault or repair has led to which state, at the film's position.
//
// An incident is { marks, lasts, repair, groups }: the marks of one command, whether its fault lasts, and whether it is a
// repair. Each group is { state, node, things }, with the devices or applications that are in that state because of it.
/* global placeOf, callsOf, obstacle, viewOf, isCause, causeOf, causeOfSilence, lastingMarks, repairMark */
/* exported isPhone, situationOf, thingsIn */
const isPhone = thing => thing.type.endsWith('phone');

function thingsIn(incidents, state) {
	return incidents.flatMap(({ groups }) => [...groups.values()].filter(group => group.state === state).flatMap(group => group.things));
}

// A phone in a call finds out when it hangs up, and can then call.
function unawareState(film, device) {
	const [leg] = callsOf(film, device);
	if (!isPhone(device) || leg?.deaf)
		return 'waiting';
	return leg?.state === 'CONNECTED' || leg?.state === 'PRESERVED' ? 'preserved' : 'unaware';
}

// These two return { thing, state, cause, node }.
function deviceState(film, lasting, device) {
	const { look, node, away } = placeOf(film, device);
	if (look === 'unaware') {
		const client = film.program(device.value.controller, 'ctimanager'), { site } = client?.value ?? device.pool.value;
		const cause = causeOfSilence(film, lasting, site, film.program(node), client?.name ?? 'phones');
		return { thing: device, state: unawareState(film, device), cause: cause ?? device.causes[device.index] };
	}
	if (device.value.phase === 'kept')
		return { thing: device, state: 'deserted', cause: causeOf(device, 'phase') };
	if (look === 'in')
		return { thing: device, state: !away ? 'back' : device.value.move === 'per call' ? 'detours' : 'moved', cause: causeOf(device, 'at'), node };
	return { thing: device, state: look, cause: causeOf(device, look === 'twice' ? 'twice' : 'at'), node };
}

// A phone can also have lost its last call.
function droppedState(film, device) {
	const story = film.named.story.get(device.name);
	return isPhone(device) && story?.value?.failure?.outcome === 'dropped' ? { thing: device, state: 'dropped', cause: causeOf(story, 'failure') } : [];
}

function sessionState(film, lasting, provider) {
	const app = film.named.program.get(provider.name), { at, group } = provider.value, server = film.program(at, 'ctimanager');
	if (!at)
		return { thing: app, state: 'offline', cause: causeOf(provider, 'at'), node: 0 };
	if (obstacle(viewOf(film), app.value.site, server, app.name))
		return { thing: app, state: 'offline', cause: causeOfSilence(film, lasting, app.value.site, server, app.name) };
	return { thing: app, state: at === group[0] ? 'back' : 'moved', cause: causeOf(provider, 'at'), node: at };
}

class Incidents {
	constructor(film) {
		Object.assign(this, { film, lasting: lastingMarks(film), byKey: new Map(), byCause: new Map() });
	}

	// The marks of one fault in one beat have the same key.
	keyOf(mark) { return mark && mark.beat.start + (this.film.causes.get(mark.effect)?.[0] ?? mark).fault; }

	known(mark) { return this.byKey.get(this.keyOf(mark)); }

	// Without a mark, it is the incident for what the film does not explain.
	of(mark) {
		if (!this.known(mark)) {
			const own = marks => marks.filter(other => this.keyOf(other) === this.keyOf(mark));
			const lasting = own(this.lasting), marks = lasting.length || !mark ? lasting : own(mark.beat.marks);
			this.byKey.set(this.keyOf(mark), { marks, lasts: lasting.length > 0, repair: marks[0]?.role === 'ends', groups: new Map() });
		}
		return this.known(mark);
	}

	// What a repaired fault has left behind belongs to the repair.
	blame({ thing, state, cause, node }) {
		const marks = this.film.causes.get(cause) || [];
		if (!this.byCause.has(cause))
			this.byCause.set(cause, this.of(!this.known(marks[0])?.lasts && repairMark(this.film, marks) || marks[0]));
		const { groups, repair } = this.byCause.get(cause);
		const neverMoved = !marks.length && thing.kind === 'device' && thing.values.slice(0, thing.index).every(old => !old?.at || old.at === node);
		const told = state === 'moved' && (neverMoved || repair && marks[0]?.role === 'begins') ? 'stays' : state;
		const key = [told, node || 0, isPhone(thing) || thing.kind].join();
		if (!groups.has(key))
			groups.set(key, { state: told, node, things: [] });
		groups.get(key).things.push(thing);
	}
}

// The incidents that still matter, newest first. `newest` has the marks that explain the newest change.
function situationOf(film, newest) {
	const incidents = new Incidents(film), { lasting } = incidents, lastCause = film.lastMark(film.time, isCause);
	const sessions = film.present('provider').filter(({ name }) => film.named.program.get(name)?.value?.state === 'ready');
	const states = [
		...film.present('device').map(device => deviceState(film, lasting, device)),
		...sessions.map(provider => sessionState(film, lasting, provider)),
	];
	for (const mark of [...lasting, ...newest.filter(other => other === lastCause)])
		incidents.of(mark);
	// An unplugged phone is the fault itself, and a port that was never opened is no news.
	for (const found of states)
		if (found.state !== 'back' && found.state !== 'off' && (found.cause || found.state !== 'closed'))
			incidents.blame(found);
	for (const found of film.present('device').flatMap(device => droppedState(film, device)))
		if (incidents.known(film.causes.get(found.cause)?.[0])?.lasts)
			incidents.blame(found);
	// To be at its primary is worth telling only after a repair.
	for (const found of states)
		if (found.state === 'back' && incidents.known(film.causes.get(found.cause)?.[0])?.repair)
			incidents.blame(found);
	const began = incident => incident.marks[0]?.t ?? -1;
	return [...incidents.byKey.values()].sort((a, b) => began(b) - began(a));
}
