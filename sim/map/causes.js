// The fault, repair or configuration change that explains a beat. The film has the cause of each change.
/* global isTold */
/* exported isCause, causeOfBeat, arrivalOf */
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
