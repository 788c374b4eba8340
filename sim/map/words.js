// Captions: what a beat of the film means, in words for somebody who is new to CUCM.
/* global EVENT, lastAtMost, plural, listOf, faultIs */
/* exported caption, faultLabel, clockOf, countdown, deviceLabel, programTitle, serverTitle, ROLE_NAMES */
const ROLE_NAMES = { callmanager: 'CallManager', ctimanager: 'CTIManager' };
const SENTENCES_MAX = 3;

const capital = text => text.charAt(0).toUpperCase() + text.slice(1);
const deviceLabel = device => device.a || device.name;
const serverTitle = (film, node) => film.program(node)?.b === 'router' ? 'the SRST router' : film.nodeName(node);

// "1:05", or with tenths "1:05.3".
function clockOf(ms, tenths) {
	const s = Math.floor(Math.max(ms, 0) / 1000), two = n => String(n).padStart(2, '0');
	return (s >= 3600 ? Math.floor(s / 3600) + ':' + two(Math.floor(s / 60) % 60) : Math.floor(s / 60)) + ':' + two(s % 60) +
		(tenths ? '.' + Math.floor(Math.max(ms, 0) / 100) % 10 : '');
}

function countdown(ms) {
	const s = Math.max(Math.ceil(ms / 1000), 0), [h, min] = [Math.floor(s / 3600), Math.floor(s / 60) % 60];
	return h ? `${h}\u00a0h ${min}\u00a0min` : s < 100 ? s + '\u00a0s' : `${min}\u00a0min` + (s % 60 ? ` ${s % 60}\u00a0s` : '');
}

function programTitle(film, program) {
	const [owner, service] = program.name.split(':');
	return program.b === 'application' ? 'the application ' + service : program.b === 'router' ? 'the SRST router of ' + owner :
		program.b === 'phones' ? 'the phone simulator' : 'the ' + (ROLE_NAMES[program.b] || service + ' service') + ' on ' + owner;
}

function devicesTitle(devices) {
	const all = [...new Set(devices)];
	if (all.length <= 4)
		return listOf(all.map(deviceLabel).sort());
	return plural(all.length, all.every(d => d.type === all[0].type) ? all[0].type : 'device');
}

// ---- faults ----

function faultSubject(film, mark, name) {
	const { program, device } = film.named;
	if (mark.on === 'site')
		return 'the site ' + (film.of.site.find(site => site.last?.id === name)?.name ?? name);
	if (mark.on === 'service')
		return 'the ' + (ROLE_NAMES[mark.b] || mark.b) + ' service on ' + name;
	if (mark.on === 'phone')
		return 'phone ' + (device.has(name) ? deviceLabel(device.get(name)) : name);
	if (name === 'phones' && mark.on === 'pair')
		return 'the phones';
	return program.has(name) ? programTitle(film, program.get(name)) : name || (mark.on === 'database' ? 'the database' : 'the network');
}

// Several programs of a node are told as the node.
function faultSubjects(film, mark, names) {
	const owner = name => film.named.program.get(name)?.a <= 20 ? name.split(':')[0] : name;
	const distinct = [...new Set(names)].sort();
	const titles = [...new Set(distinct.map(name =>
		distinct.some(other => other !== name && owner(other) === owner(name)) ? owner(name) : faultSubject(film, mark, name)))];
	return titles.length > 4 ? [...titles.slice(0, 3), plural(titles.length - 3, 'other')] : titles;
}

function faultSentences(film, marks) {
	const dark = marks.filter(mark => faultIs(mark, 'node', 'kills')).map(mark => mark.a + ':'), kinds = new Map();
	for (const mark of marks)
		if (faultIs(mark, 'program', 'configures') ? !mark.a.startsWith('app:') || marks.length === 1 :
			!faultIs(mark, 'program', 'kills') || faultIs(mark, 'program', 'internal') || !dark.some(node => mark.a.startsWith(node)))
			kinds.set(mark.fault + mark.role, [...kinds.get(mark.fault + mark.role) || [], mark]);
	return [...kinds.values()].map(all => {
		const [mark] = all, pair = mark.on === 'pair';
		if (mark.on === 'text')
			return mark.label;
		// A cut is logged for each direction.
		const way = pair ? all.filter(m => !all.some(o => o.a === m.b && o.b === m.a) || m.a.split(':')[0] <= m.b.split(':')[0]) : all;
		const subjects = faultSubjects(film, mark, way.map(m => m.a));
		if (mark.role === 'ends' && mark.detail)
			return listOf(subjects) + ' is back to normal';
		return listOf(subjects) + ' ' + (subjects.length > 1 ? mark.wording.replace(/^was /, 'were ') : mark.wording) +
			(pair ? ' ' + listOf(faultSubjects(film, mark, way.map(m => m.b))) : '') + (mark.detail ? ' (' + mark.detail + ')' : '');
	});
}

// For the timeline.
const faultLabel = (film, beat) => faultSentences(film, beat.events.get(0)).join('; ').replace(/\b(the|was|were|site) /g, '');

// ---- other events ----

// "who" is the subject, and v(verb) agrees with it. a and b are the nodes of the event's key.
const SENTENCES = {
	[EVENT.ready]: (who, v) => `${who} ${v('is', 'are')} running`,
	[EVENT.exits]: (who, v) => `${who} ${v('has', 'have')} ended`,
	[EVENT.throttles]: (who, v) => `${who} ${v('refuse')} new calls (Code Yellow)`,
	[EVENT.recovers]: (who, v) => `${who} ${v('accept')} new calls again`,
	[EVENT.disconnects]: (who, v, a) => `${who} ${v('lose')} the CTIManager on ${a}`,
	[EVENT.connects]: (who, v, a) => `${who} ${v('connect')} to the CTIManager on ${a}`,
	[EVENT.moves]: (who, v, a) => `${who} ${v('switches', 'switch')} to the CTIManager on ${a}`,
	[EVENT.givenUp]: (who, v, a) => `the CTIManager on ${a} hears nothing from ${who}, and gives it up`,
	[EVENT.preserved]: (who, v, a) => `${who} ${v('lose')} ${a}, but the call goes on`,
	[EVENT.leaves]: (who, v, a) => `${who} ${v('is', 'are')} no longer registered with ${a}`,
	[EVENT.kept]: (who, v, a) => `${a} keeps ${who} registered in case the application returns`,
	[EVENT.closes]: (who, v) => `no application has ${who} open, so ${v('it is', 'they are')} not registered`,
	[EVENT.failsOver]: (who, v, a) => `${who} ${v('fail')} over to ${a}`,
	[EVENT.returns]: (who, v, a) => `${who} ${v('return')} to ${a}`,
	[EVENT.registers]: (who, v, a) => `${who} ${v('register')} with ${a}`,
	[EVENT.unlisted]: (who, v, a) => `${a} stops listing ${who} as registered`,
	[EVENT.seenOut]: (who, v, a) => `${a} sees ${who} go out of service`,
	[EVENT.seenIn]: (who, v, a, b) => `${a} sees ${who} back in service on ${b}`,
	[EVENT.rings]: (who, v) => `${who} ${v('ring')}`,
	[EVENT.talks]: (who, v) => `${who} ${v('is', 'are')} in a call`,
	[EVENT.holds]: (who, v) => `${who} ${v('put')} a call on hold`,
	[EVENT.refused]: (who, v) => `${who} ${v('get')} a busy tone`,
	[EVENT.fails]: who => `the call from ${who} cannot be connected`,
	[EVENT.hangsUp]: who => `the call ends for ${who}`,
	[EVENT.untracked]: who => `no CallManager knows the call of ${who} any more`,
};

// A link is [the node that reports it, its peer].
function linkSentence(film, type, links) {
	const names = nodes => listOf([...new Set(nodes)].sort((a, b) => a - b).map(node => film.nodeName(node)));
	const [from, to] = [0, 1].map(end => new Set(links.map(link => link[end]))), two = new Set(links.flat()).size === 2;
	if (type === EVENT.linkBack)
		return two ? `the link between ${names(links.flat())} works again` : 'the links between the nodes work again';
	return to.size > 1 ? `${names(from)} ${from.size > 1 ? 'give up their' : 'gives up its'} silent links` :
		`${names(from)} ${from.size > 1 ? 'hear' : 'hears'} nothing from ${names(to)}, and ${from.size > 1 ? 'give' : 'gives'} up the link`;
}

function sentence(film, key, subjects) {
	const type = key >> 16, all = [...new Set(subjects)];
	const name = node => node > 100 ? programTitle(film, film.program(node, 'application')) : serverTitle(film, node);
	if (type === EVENT.regrouped)
		return `pool ${all[0].pool.name} now uses ${[...all[0].group, ...all[0].router ? [all[0].router] : []].map(name).join(', then ') || 'no CallManager'}`;
	if (type === EVENT.linkLost || type === EVENT.linkBack)
		return linkSentence(film, type, all);
	const titles = all[0].kind === 'program' && faultSubjects(film, {}, all.map(p => p.name));
	const several = (titles || all).length > 1;
	return SENTENCES[type](titles ? listOf(titles) : devicesTitle(all), (one, more) => several ? more || one : more ? one : one + 's',
		name(key >> 8 & 255), name(key & 255));
}

// An event is not told if the same beat has one of these about the same subject.
const ARRIVALS = [EVENT.failsOver, EVENT.returns, EVENT.registers];
const IMPLIED_BY = { [EVENT.leaves]: ARRIVALS, [EVENT.unlisted]: [...ARRIVALS, EVENT.leaves, EVENT.closes], [EVENT.kept]: [EVENT.closes, EVENT.seenIn],
	[EVENT.seenOut]: [EVENT.seenIn], [EVENT.disconnects]: [EVENT.connects, EVENT.moves], [EVENT.rings]: [EVENT.talks],
	[EVENT.hangsUp]: [EVENT.leaves, EVENT.closes] };

// A device that arrives at two nodes within a beat is told only at the second.
const passesThrough = (device, key, beat) => ARRIVALS.includes(key >> 16) &&
	(device.values[lastAtMost(device.times, beat.end)]?.at || key >> 8 & 255) !== (key >> 8 & 255);

function caption(film, beat) {
	const keys = [...beat.events.keys()].sort((a, b) => a - b), sentences = [];
	for (const key of keys) {
		const alike = keys.filter(other => other >> 16 === key >> 16);
		if (alike.length > 2 && ARRIVALS.includes(key >> 16)) {
			if (key === alike[0])
				sentences.push(SENTENCES[key >> 16](devicesTitle(alike.flatMap(other => beat.events.get(other))), verb => verb, alike.length + ' servers'));
			continue;
		}
		const told = new Set(keys.filter(other => IMPLIED_BY[key >> 16]?.includes(other >> 16)).flatMap(other => beat.events.get(other)));
		const subjects = beat.events.get(key).filter(subject => !told.has(subject) && !passesThrough(subject, key, beat));
		if (subjects.length && sentences.length < SENTENCES_MAX && !(beat.fault && key >> 16 === EVENT.ready))
			sentences.push(...key ? [sentence(film, key, subjects)] : faultSentences(film, subjects));
	}
	// Names keep their case.
	return sentences.map(text => (/^(the|no|pool|phone) /.test(text) ? capital(text) : text) + '.').join(' ');
}
