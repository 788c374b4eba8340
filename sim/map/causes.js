// The fault, repair or configuration change that explains a beat. The film has the cause of each change.
/* global isTold, wanFault, viewOf, faultIs */
/* exported isCause, causeOfBeat, causeOf, causeOfSilence, lastingMarks, repairMark, arrivalOf */
const CONFIGURED_EVENTS = ['regrouped', 'registers', 'leaves', 'closes', 'refused'];
const CAUSELESS_EVENTS = ['rings', 'talks', 'holds', 'hangsUp', 'hears', 'busy', 'fails', 'told'];

// A node's recovery by itself, such as the end of its boot, is part of the repair that has led to it.
const isCause = mark => isTold(mark) && !(mark.role === 'ends' && mark.on === 'node' && !mark.command);

// Anything but a fault explains only what follows within the same step of a lesson.
const explains = (film, mark, t) => mark.role === 'begins' || !(film.lastMark(t, m => m.step)?.t > mark.t);

// Returns the marks that explain the first of the beat's told events that has any.
function causeOfBeat(film, beat, events) {
	const marksOf = ({ type }) => [...new Set(beat.events.flatMap(event => event.type === type ? [...event.causes] : []))]
		.flatMap(id => film.causes.get(id) || []).sort((a, b) => a.t - b.t);
	let marks = events.filter(event => !CAUSELESS_EVENTS.includes(event.type)).map(marksOf).find(found => found.length) || [];
	if (!marks.length && beat.events.some(event => CONFIGURED_EVENTS.includes(event.type)))
		marks = film.lastMark(beat.start, isCause)?.beat.marks.filter(mark => mark.on === 'text') || [];
	return marks.length && explains(film, marks.at(-1), beat.start) ? marks : [];
}

// The cause of the change that has given the thing its present `field`.
const causeOf = (thing, field) => thing.causes[thing.values.findLastIndex((v, i) => i < thing.index && v?.[field] !== thing.value[field]) + 1];

// Whoever has not noticed a fault has no change to blame. This is the oldest fault between it and its server.
function causeOfSilence(film, lasting, site, server, client) {
	const wans = site === server.value?.site ? [] : [site, server.value?.site].map(name => wanFault(viewOf(film), name)?.target);
	const blocks = mark => mark.on === 'site' ? wans.includes(mark.target) :
		faultIs(mark, 'pair', 'divides') && [client, server.name].every(name => name === mark.target || name === mark.peer);
	const causes = [...lasting.filter(blocks).map(mark => mark.effect), server.value?.state !== 'ready' && server.causes[server.index]];
	return causes.filter(cause => cause).sort((a, b) => a - b)[0];
}

// The marks of the faults that last at the film's position.
function lastingMarks(film) {
	const began = (fault, test) => film.lastMark(film.time, mark => mark.role === 'begins' && mark.fault === fault && test(mark), Infinity);
	const stops = film.present('program').map(({ name, node, value }) =>
		value.fault && began(value.fault, mark => [name, film.node(node)?.name].includes(mark.target)));
	const others = film.faults.map(({ name, target, peer }) => began(name, mark => mark.target === target && mark.peer === peer));
	return [...new Set([...stops, ...others])].filter(mark => mark?.beat);
}

// The mark that has ended the fault with those marks.
const repairMark = (film, marks) => film.marks.find(repair => repair.t > marks[0]?.t && repair.t <= film.time && repair.role === 'ends' &&
	marks.some(mark => mark.end === repair.fault && mark.target === repair.target));

// How long after its cause a device has come to its node, or null if that is no longer of interest.
function arrivalOf(film, device) {
	const { at, move } = device.value;
	let i = device.index;
	if (!at || move !== 'failover' && move !== 'return')
		return null;
	while (device.values[i - 1]?.at === at)
		i--;
	const t = device.times[i], cause = film.causes.get(device.causes[i])?.[0], newer = film.lastMark(film.time, mark => mark.step || isCause(mark));
	return cause && explains(film, cause, t) && newer?.t <= t ? t - cause.t : null;
}
