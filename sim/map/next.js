// What the cluster is waiting for at the film's position, in words for the timeline.
/* global waitOf, obstacle, viewOf, shortServer, countdown, verbFor, subjectOf, isPhone, thingsIn */
/* exported nextOf, nextWords */

const becomesReady = ({ verb, when }) => [verb('is', 'are'), 'ready', when];
const returnsHome = ({ verb, to, when }) => to && [verb('returns', 'return'), 'to', to, when];
const connectsSoon = ({ verb, to }) => to && [verb('connects', 'connect'), 'to', to];
const thenTries = ({ verb, to }, and) => to ? [and, verb('tries', 'try'), to] : ['and', verb('has', 'have'), 'no server left'];

// By the name of a timer, or by what is awaited without one. Each gets verb(singular, plural), the time left `when`, the
// server `at` and the next one `to`, if there is one. It returns words, or nothing if the wait leads nowhere. Waits that are
// not listed last until somebody acts.
const NEXT_WORDS = {
	'gives up': is => [is.verb('gives', 'give'), 'up on', is.at, is.when, ...thenTries(is, 'and')],
	keepalive: is => [is.verb('misses', 'miss'), 'a keepalive', is.when, ...thenTries(is, 'and later')],
	'joins router': ({ verb, when }) => [verb('joins', 'join'), 'SRST', when],
	'boots up': becomesReady,
	'has booted': becomesReady,
	ready: becomesReady,
	polls: returnsHome,
	returns: returnsHome,
	timer: is => returnsHome({ ...is, when: 'later' }),
	'may return': ({ to, when }) => to && ['may return to', to, when],
	'asks again': ({ verb, to, when }) => to && [verb('asks', 'ask'), 'to return to', to, when],
	'tries again': ({ verb, to, when }) => to && [verb('tries', 'try'), to, 'again', when],
	reboots: ({ verb, when }) => [verb('reboots', 'reboot'), when],
	answer: connectsSoon,
	turn: connectsSoon,
	call: ({ verb, to }) => to && [verb('moves', 'move'), 'to', to, verb('when its call ends', 'when their calls end')],
	'link returns': ({ when }) => ['gets its WAN link back', when],
	'link fails': ({ when }) => ['loses its WAN link again', when],
	'times out': ({ verb, at, when }) => [verb('loses its', 'lose their'), 'session on', at, when],
	'releases it': ({ verb, when }) => [verb('is', 'are'), 'unregistered', when],
	'link times out': ({ when }) => ['gives up a silent link', when],
};
const MINOR_WAITS = ['times out', 'releases it', 'call', 'link times out']; // each matters less than the one before
const NOTICING_WAITS = ['keepalive', 'gives up'];
const ALL_WAITS_MAX = 64; // a film with more devices has the waits of a few examples; see film_wait.c
const SAME_MOMENT_MS = 1000;

// Returns { at, to }: the server that a device or application uses, and the first other one of its list that works.
function serversAhead(film, thing) {
	const provider = thing.kind === 'program' && film.named.provider.get(thing.name)?.value, home = thing.pool?.value ?? thing.value;
	const { at, group = home.group ?? [] } = provider || thing.value, client = provider ? thing.name : 'phones';
	const works = node => node && node !== at && !obstacle(viewOf(film), home.site, film.program(node, provider && 'ctimanager'), client);
	const to = [...group, home.router].find(works);
	return { at: shortServer(film, at), to: to && shortServer(film, to) };
}

// The waits that lead somewhere: { kind, at, to, rank, things, from, until }. Devices that await the same are joined.
function joinedWaits(film) {
	const waits = new Map(), { device, program, site } = film.named;
	for (const { name, value } of film.present('wait')) {
		const thing = device.get(name) ?? program.get(name) ?? site.get(name);
		const kind = value.brief ?? value.awaits, until = waitOf(film, name)?.until;
		const servers = thing?.value && serversAhead(film, thing), words = servers && NEXT_WORDS[kind]?.({ ...servers, verb: verbFor(1) });
		if (!words || value.brief && !until)
			continue;
		const key = [thing.pool ? thing.type : name, ...words].join(), minor = thing.pool ? !isPhone(thing) : thing.role === 'ctimanager';
		if (!waits.has(key))
			waits.set(key, { kind, ...servers, rank: MINOR_WAITS.indexOf(kind) + minor / 2, things: [], from: Infinity, until: 0 });
		const wait = waits.get(key);
		wait.things.push(thing);
		wait.from = Math.min(wait.from, until ?? Infinity);
		wait.until = Math.max(wait.until, until ?? 0);
	}
	return [...waits.values()];
}

function wordsWithoutWait(film, incidents) {
	const coming = film.beats.find(beat => beat.end > film.time);
	const isReaction = coming && !coming.fault && coming.events.some(event => [...event.causes].some(cause => cause));
	if (isReaction || thingsIn(incidents, 'unaware').length > 0)
		return 'the cluster reacts';
	return incidents.some(incident => incident.lasts) ? 'nothing changes until somebody repairs it' : '';
}

// The wait that matters most, with the words `who` for those who wait, or else { text }. `incidents` is from situationOf().
function nextOf(film, incidents) {
	const waits = joinedWaits(film), [wait] = waits.sort((a, b) => a.rank - b.rank || b.things.length - a.things.length || a.until - b.until);
	if (!wait)
		return { text: wordsWithoutWait(film, incidents) };
	const [thing] = wait.things;
	if (thing.pool && film.of.device.length > ALL_WAITS_MAX)
		return { ...wait, who: thing.type + 's', verb: verbFor(2) };
	// Phones miss their keepalives at different times, so some are not as far as others.
	const alike = waits.filter(other => [other, wait].every(({ kind, things }) => NOTICING_WAITS.includes(kind) && isPhone(things[0])))
		.filter(other => other.at === wait.at && other.to === wait.to).flatMap(other => other.things), count = wait.things.length;
	const who = alike.length > count ? `${count} of ${alike.length} phones` : subjectOf(film, wait.things);
	return { ...wait, who: thing.kind === 'site' ? thing.name : who, verb: verbFor(count) };
}

function nextWords(film, next) {
	if (!next.kind)
		return next.text && 'Next: ' + next.text;
	const when = (next.until - next.from > SAME_MOMENT_MS ? 'within ' : 'in ') + countdown(next.until - film.time);
	return ['Next:', next.who, ...NEXT_WORDS[next.kind]({ ...next, when })].join(' ');
}
