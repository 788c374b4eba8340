// Which fault or repair explains a change: the newest one that concerns a program, node or site that the change involves.
/* global isTold, lastAtMost */
/* exported isCause, causeOfBeat, arrivalOf */
const CONFIGURED_EVENTS = ['regrouped', 'registers', 'leaves', 'closes', 'refused'];
const CAUSELESS_EVENTS = ['rings', 'talks', 'holds', 'hangsUp', 'hears', 'busy', 'fails', 'told', 'callStep'];
const SUBJECTS_MAX = 8; // of an event, that are examined
const VALUES_MAX = 6; // earlier ones of a device

// A node's recovery by itself, such as the end of its boot, is part of the repair that has led to it.
const isCause = mark => isTold(mark) && !(mark.role === 'ends' && mark.on === 'node' && !mark.command);

// The names and sites that a change involves.
class Scope {
	constructor(film) {
		Object.assign(this, { film, names: new Set(), sites: new Set(), configured: false });
	}

	addProgram(program) {
		if (!program)
			return;
		this.names.add(program.name).add(this.film.node(program.node)?.name);
		if (program.role !== 'phones' && program.role !== 'router')
			this.sites.add(program.last?.site);
	}

	// With the members of its group up to the last of the nodes, or all of them for a router.
	addDevice(device, t, nodes) {
		const { film } = this, index = lastAtMost(device.times, t), values = device.values.slice(Math.max(index - VALUES_MAX, 0), index + 1);
		const pool = device.pool.values[Math.max(lastAtMost(device.pool.times, t), 0)], group = values.at(-1)?.group || pool?.group || [];
		const ranks = nodes.filter(node => node).map(node => group.includes(node) ? group.indexOf(node) : group.length);
		this.names.add(device.name);
		this.sites.add(pool?.site);
		if (['phone', 'gateway', 'media resource'].includes(device.type))
			this.addProgram(film.named.program.get('phones'));
		for (const node of [...group.slice(0, Math.max(0, ...ranks) + 1), ...nodes, ...values.map(value => value?.at)])
			this.addProgram(film.program(node));
		for (const value of device.type === 'phone' ? [] : values) {
			this.addProgram(film.program(value?.controller, 'ctimanager'));
			value?.seen.forEach(({ app }) => this.addProgram(film.program(app, 'application')));
		}
	}

	addApplication(app, t, nodes) {
		const provider = this.film.named.provider.get(app.name), index = provider ? lastAtMost(provider.times, t) : -1;
		this.addProgram(app);
		for (const node of [...nodes, ...index < 0 ? [] : provider.values.slice(Math.max(index - 1, 0), index + 1).map(value => value?.at)])
			this.addProgram(this.film.program(node, 'ctimanager'));
	}

	// A step of a call names a device or a number.
	addStep({ device: name, number }, t) {
		for (const device of this.film.of.device)
			if (device.name === name || number && device.number === number)
				this.addDevice(device, t, []);
	}

	addEvent(event, t) {
		const nodes = [event.node, event.from];
		this.configured = this.configured || CONFIGURED_EVENTS.includes(event.type);
		if (event.app)
			this.addApplication(this.film.program(event.app, 'application'), t, []);
		for (const subject of event.subjects.slice(0, SUBJECTS_MAX))
			if (subject.kind === 'device')
				this.addDevice(subject, t, nodes);
			else if (subject.role === 'application')
				this.addApplication(subject, t, nodes);
			else if (subject.kind === 'program')
				this.addProgram(subject);
			else if (subject.to)
				[subject.from, subject.to].forEach(this.addProgram, this);
			else if (subject.obstacle)
				this.addStep(subject, t);
			else if (this.film.named.device.has(subject.device))
				this.addDevice(this.film.named.device.get(subject.device), t, []);
	}

	has(mark) {
		const { film, names, sites } = this;
		switch (mark.on) {
		case 'text':
			return this.configured;
		case 'site':
			return sites.size > 1 && film.of.site.some(site => site.last?.id === mark.target && sites.has(site.name));
		case 'pair':
			return [mark.target, mark.peer].every(name => names.has(name) || !film.named.program.has(name));
		default:
			return names.has(mark.target);
		}
	}

	// A repair explains only what follows within the same step of a lesson.
	cause(t) {
		const mark = this.film.lastMark(t, m => isCause(m) && this.has(m));
		return mark && (mark.role === 'begins' || !(this.film.lastMark(t, m => m.step)?.t > mark.t)) ? mark : null;
	}
}

// Returns the marks of one beat, or none.
function causeOfBeat(film, beat) {
	const scope = new Scope(film), obstructed = beat.events.some(e => e.type === 'callStep' && e.subjects.some(step => step.obstacle));
	for (const event of beat.events)
		if (obstructed || !CAUSELESS_EVENTS.includes(event.type))
			scope.addEvent(event, beat.end);
	const cause = scope.cause(beat.start);
	return cause?.beat.marks.filter(mark => scope.has(mark) || mark.command === cause.command) || [];
}

// How long after its cause a device has come to its node, or null if that is no longer of interest.
function arrivalOf(film, device) {
	const { at, move } = device.value, scope = new Scope(film);
	let i = device.index;
	if (!at || move !== 'failover' && move !== 'return')
		return null;
	while (device.values[i - 1]?.at === at)
		i--;
	scope.addDevice(device, device.times[i], [at]);
	const cause = scope.cause(device.times[i]), newer = film.lastMark(film.time, mark => mark.step || isCause(mark) && scope.has(mark));
	return cause && newer.t <= device.times[i] ? device.times[i] - cause.t : null;
}
