// What the cluster is waiting for at the film's position, in words for the timeline.
/* global waitOf, obstacle, viewOf, shortServer, countdown, agree, subjectOf, isPhone, thingsIn */
/* exported nextOf, nextWords */

// By the name of a timer, or by what is awaited without one. ~ is the time left, @ the thing's server, and > the one that it
// will use next. Waits that are not listed last until somebody acts.
const NEXT_WORDS = {
	'gives up': 'gives|give up on @ ~ and tries|try >', keepalive: 'misses|miss a keepalive ~, and later tries|try >',
	'joins router': 'joins|join SRST ~', 'boots up': 'is|are ready ~', 'has booted': 'is|are ready ~', ready: 'is|are ready ~',
	polls: 'returns|return to > ~', returns: 'returns|return to > ~', 'may return': 'may return to > ~', reboots: 'reboots|reboot ~',
	'asks again': 'asks|ask to return to > ~', 'tries again': 'tries|try > again ~', answer: 'connects|connect to >',
	turn: 'connects|connect to >', timer: 'returns|return to > later', call: 'moves|move to > when its|their call|calls ends|end',
	'link returns': 'gets|get its|their WAN link back ~', 'link fails': 'loses|lose its|their WAN link again ~',
	'times out': 'is|are given up by @ ~', 'releases it': 'is|are unregistered ~', 'link times out': 'gives|give up a silent link ~',
};
const MINOR_WAITS = ['times out', 'releases it', 'call', 'link times out']; // each matters less than the one before
const ALL_WAITS_MAX = 64; // a film with more devices has the waits of a few examples; see film_wait.c

// Returns { at, to }: the node that a device or application uses, and the first other one of its list that works.
function routeOf(film, thing) {
	const provider = thing.kind === 'program' && film.named.provider.get(thing.name)?.value, home = thing.pool?.value ?? thing.value;
	const { at, group = home.group ?? [] } = provider || thing.value, client = provider ? thing.name : 'phones';
	const works = node => node && node !== at && !obstacle(viewOf(film), home.site, film.program(node, provider && 'ctimanager'), client);
	return { at, to: [...group, home.router].find(works) };
}

// Returns { text, from, until }, with ~ in the text for the time left. `incidents` is the result of situationOf().
function nextOf(film, incidents) {
	const waits = new Map();
	for (const { name, value } of film.present('wait')) {
		const thing = film.named.device.get(name) ?? film.named.program.get(name) ?? film.named.site.get(name);
		const kind = value.brief ?? value.awaits, until = waitOf(film, name)?.until;
		const { at, to } = thing?.value ? routeOf(film, thing) : {};
		const pattern = to ? NEXT_WORDS[kind] : NEXT_WORDS[kind]?.replace(/,? and .*>/, ', with no server left');
		if (!thing?.value || !pattern || value.brief && !until || !to && pattern.includes('>'))
			continue;
		const text = pattern.replace('@', () => shortServer(film, at)).replace('>', () => shortServer(film, to));
		const key = (thing.pool ? thing.type : name) + text, minor = thing.pool ? !isPhone(thing) : thing.role === 'ctimanager';
		const rank = MINOR_WAITS.indexOf(kind) + minor / 2;
		const wait = waits.get(key) || waits.set(key, { text, rank, things: [], from: Infinity, until: 0 }).get(key);
		Object.assign(wait, { from: Math.min(wait.from, until ?? Infinity), until: Math.max(wait.until, until ?? 0) }).things.push(thing);
	}
	const [wait] = [...waits.values()].sort((a, b) => a.rank - b.rank || b.things.length - a.things.length || a.until - b.until);
	if (!wait) {
		const coming = film.beats.find(beat => beat.end > film.time), caused = coming?.events.some(event => [...event.causes].some(id => id));
		const moves = caused && !coming.fault || thingsIn(incidents, 'unaware').length > 0;
		return { text: moves ? 'the cluster reacts' : incidents.some(({ lasts }) => lasts) ? 'nothing changes until somebody repairs it' : '' };
	}
	const [thing] = wait.things, sampled = thing.pool && film.of.device.length > ALL_WAITS_MAX;
	const who = sampled ? thing.type + 's' : thing.kind === 'site' ? thing.name : subjectOf(film, wait.things);
	return { ...wait, text: who + ' ' + agree(sampled ? [] : wait.things, wait.text) };
}

const nextWords = (film, { text, from, until }) =>
	text && 'Next: ' + text.replace('~', () => (until - from > 1000 ? 'within ' : 'in ') + countdown(until - film.time));
