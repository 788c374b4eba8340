// Captions: what a beat means, in words for somebody who is new to CUCM. The cause comes before the effect.
/* global lastAtMost, plural, listOf, capital, ROLE_NAMES, deviceLabel, devicesTitle, nodeTitle, serverTitle, programTitle, duration,
   faultIs, causeOfBeat, eventWords */
/* exported caption, newsOf, targetsOf, faultSentences, asSentences */
const DETECTIONS = ['failsOver', 'twice', 'leaves', 'preserved', 'unlisted', 'disconnects', 'switches', 'givenUp', 'linkLost'];
const STARTUP_EVENTS = ['ready', 'registers', 'connects', 'routes'];
const AT_ONCE_MS = 500;
const SENTENCES_MAX = 3, SUBJECTS_NAMED = 4;

// ---- faults ----

function faultSubject(film, mark, name) {
	const { program, device, node } = film.named;
	if (mark.on === 'site')
		return 'the site ' + (film.of.site.find(site => site.last?.id === name)?.name ?? name);
	if (mark.on === 'directory')
		return 'the directory server ' + name;
	if (mark.on === 'phone' && device.has(name))
		return device.get(name).type.replace('outside ', '') + ' ' + deviceLabel(device.get(name));
	if (mark.on === 'pair' && program.get(name)?.role === 'phones')
		return 'the phones';
	if (program.has(name))
		return programTitle(film, program.get(name));
	const title = node.has(name) ? nodeTitle(film, node.get(name).number) : name;
	if (mark.on === 'service')
		return `the ${ROLE_NAMES[mark.peer] || mark.peer} service on ${title}`;
	return title || (mark.on === 'database' ? 'the database' : 'the network');
}

// Several programs of a node are told as the node.
function faultSubjects(film, mark, names) {
	const distinct = [...new Set(names)].sort(), nodes = distinct.map(name => film.node(film.named.program.get(name)?.node));
	const shared = node => node && nodes.indexOf(node) !== nodes.lastIndexOf(node);
	const titles = [...new Set(distinct.map((name, i) => shared(nodes[i]) ? nodeTitle(film, nodes[i].number) : faultSubject(film, mark, name)))];
	return titles.length > SUBJECTS_NAMED ? [...titles.slice(0, 3), plural(titles.length - 3, 'other')] : titles;
}

// A power loss kills the programs of its node, and a removal ends the applications. Neither is told twice.
function isImplied(film, mark, marks) {
	const program = film.named.program.get(mark.target), node = film.node(program?.node);
	if (faultIs(mark, 'program', 'configures'))
		return program?.role === 'application' && marks.length > 1;
	return faultIs(mark, 'program', 'kills') && !faultIs(mark, 'program', 'internal') &&
		marks.some(other => faultIs(other, 'node', 'kills') && other.target === node?.name);
}

// A program that is down logs no cut of its own direction.
function wasDown(film, name, t) {
	const program = film.named.program.get(name);
	return program?.values[lastAtMost(program.times, t)]?.state === 'down';
}

// The marks have the same fault and role.
function faultSentence(film, marks) {
	const [mark] = marks, pair = mark.on === 'pair', rank = name => film.named.program.get(name)?.node ?? Infinity;
	if (mark.on === 'text')
		return mark.label;
	// A cut is logged for each direction.
	const ways = marks.filter(m => !pair || rank(m.target) <= rank(m.peer) || !marks.some(o => o.target === m.peer && o.peer === m.target));
	const subjects = faultSubjects(film, mark, ways.map(m => m.target));
	if (mark.role === 'ends' && mark.detail)
		return listOf(subjects) + ' is back to normal';
	return [
		listOf(subjects),
		subjects.length > 1 || subjects[0] === 'the phones' ? mark.wording.replace(/^was /, 'were ').replace(' its ', ' their ') : mark.wording,
		pair && listOf(faultSubjects(film, mark, ways.map(m => m.peer))),
		mark.detail && `(${mark.detail})`,
		pair && faultIs(mark, 'pair', 'divides') && ways.length === marks.length && !marks.every(m => wasDown(film, m.peer, m.t)) &&
			'(in one direction)',
	].filter(words => words).join(' ');
}

function faultSentences(film, marks) {
	const alike = new Map();
	for (const mark of marks.filter(m => !isImplied(film, m, marks))) {
		const key = mark.fault + ' ' + mark.role;
		(alike.get(key) || alike.set(key, []).get(key)).push(mark);
	}
	return [...alike.values()].map(same => faultSentence(film, same));
}

// ---- effects ----

function linkSentence(film, links, back) {
	const names = nodes => listOf([...nodes].sort((a, b) => a - b).map(node => nodeTitle(film, node)));
	const from = new Set(links.map(link => link.from.node)), to = new Set(links.map(link => link.to.node)), all = new Set([...from, ...to]);
	if (back)
		return all.size === 2 ? `the link between ${names(all)} works again` : 'the links between the nodes work again';
	if (to.size > 1)
		return `${names(from)} ${from.size > 1 ? 'give up their' : 'gives up its'} silent links`;
	return `${names(from)} ${from.size > 1 ? 'hear' : 'hears'} nothing from ${names(to)}, and ${from.size > 1 ? 'give' : 'gives'} up the link`;
}

// The global ID of the device's newest call at that time.
function callIdAt(film, device, t) {
	const calls = film.named.calls.get(device.name);
	return calls.values[lastAtMost(calls.times, t)]?.at(-1)?.gci;
}

// The last two steps. Their texts only say "the call", so a call that meets an obstacle is named first.
function stepSentences(steps) {
	const told = [...new Map(steps.map(step => [step.text, step])).values()].slice(-2);
	const named = told.map(step => step.obstacle && step.calling && step.dialed && `${step.calling} called ${step.dialed}.`);
	return [...new Set(told.flatMap((step, i) => [named[i] || [], step.text].flat()))].join(' ');
}

// In the order of a caption. Each gets the event's words: `who` for its subjects, verb() to agree with them, and
// the titles of `node`, `from` and `app`.
const SENTENCES = {
	changeRefused: e => 'a change is refused: ' + e.subjects.at(-1).refused.replace(/^\w+: /, ''), // without the command's name
	ready: e => `${e.who} ${e.verb('is', 'are')} running`,
	exits: e => `${e.who} ${e.verb('has', 'have')} ended`,
	throttles: e => `${e.who} ${e.verb('refuse')} new calls (Code Yellow)`,
	recovers: e => `${e.who} ${e.verb('accept')} new calls again`,
	refused: e => `${e.app} is told: ${eventWords(e.film, e.subjects.at(-1))}`,
	disconnects: e => `${e.who} ${e.verb('lose')} the CTIManager on ${e.node}`,
	connects: e => `${e.who} ${e.verb('connect')} to the CTIManager on ${e.node}`,
	switches: e => `${e.who} ${e.verb('switches', 'switch')} to the CTIManager on ${e.node}`,
	givenUp: e => `the CTIManager on ${e.node} hears nothing from ${e.who}, and gives it up`,
	callStep: e => stepSentences(e.subjects),
	dropped: e => `the call of ${e.who} is dropped`,
	preserved: e => `${e.who} ${e.verb('lose')} ${e.node}, but the call goes on`,
	hangsUp: e => `the call ends for ${e.who}`,
	twice: e => `${e.who} ${e.verb('is', 'are')} now registered twice, with ${e.from} and ${e.node}`,
	leaves: e => `${e.who} ${e.verb('is', 'are')} no longer registered with ${e.node}`,
	closes: e => `no application has ${e.who} open, so ${e.verb('it is', 'they are')} not registered`,
	failsOver: e => `${e.who} ${e.verb('fail')} over to ${e.node}`,
	returns: e => `${e.who} ${e.verb('return')} to ${e.node}`,
	registers: e => `${e.who} ${e.verb('register')} with ${e.node}`,
	routes: e => `calls at ${e.who} go to ${e.node}`,
	detours: e => `each call at ${e.who} still tries its primary first, and then goes to ${e.node}`,
	trunkRuns: e => `${e.who} ${e.verb('is', 'are')} in service`,
	noRoute: e => `${e.who} cannot carry new calls`,
	unlisted: e => `${e.node} stops listing ${e.who} as registered`,
	linkLost: e => linkSentence(e.film, e.subjects, false),
	linkBack: e => linkSentence(e.film, e.subjects, true),
	rings: e => e.subjects[0].last?.group ? `a call is offered to ${e.who}` : `${e.node || 'a node'} tells ${e.who} to ring`,
	talks: e => `${e.who} ${e.verb('is', 'are')} in ${new Set(e.subjects.map(device => callIdAt(e.film, device, e.time))).size > 1 ? 'calls' : 'a call'}`,
	holds: e => `${e.who} ${e.verb('put')} a call on hold`,
	busy: e => `${e.who} ${e.verb('get')} a busy tone`,
	fails: e => `the call from ${e.who} cannot be connected`,
	deaf: e => `no audio reaches ${e.who}`,
	hears: e => `audio now reaches ${e.who}`,
	seenOut: e => `${e.app} sees ${e.who} go out of service`,
	seenIn: e => `${e.app} sees ${e.who} back in service on ${e.node}`,
	kept: e => `${e.node} keeps ${e.who} registered in case the application returns`,
	untracked: e => `no CallManager knows the call of ${e.who} any more`,
	regrouped: ({ film, subjects: [{ pool, group, router }] }) => `pool ${pool.name} now uses ` +
		([...group, router].filter(node => node).map(node => serverTitle(film, node)).join(', then ') || 'no CallManager'),
	told: e => `${e.app} is told: ${eventWords(e.film, e.subjects.at(-1))}`,
};
const EVENT_ORDER = Object.keys(SENTENCES);
const ARRIVALS = ['failsOver', 'returns', 'registers'];
// An event is not told if the same beat has one of these about the same subject.
const IMPLIED_BY = {
	leaves: ARRIVALS, failsOver: ['twice'], unlisted: [...ARRIVALS, 'leaves', 'closes'], kept: ['closes', 'seenIn'],
	noRoute: ['routes', 'detours', 'trunkRuns'], seenOut: ['seenIn'], disconnects: ['connects', 'switches'], rings: ['talks'],
	hangsUp: ['closes', 'dropped'], deaf: ['hangsUp', 'holds'], hears: ['hangsUp', 'talks', 'holds', 'deaf'],
};

// Whether the event still holds for the subject at the end of its beat.
function stillHolds(film, event, subject, beat) {
	const valueOf = thing => thing?.values[lastAtMost(thing.times, beat.end)];
	if (ARRIVALS.includes(event.type))
		return (valueOf(subject)?.at || event.node) === event.node;
	if (event.type === 'deaf')
		return !!valueOf(film.named.story.get(subject.name))?.legs?.some(leg => leg.deaf);
	if (event.type === 'hangsUp')
		return valueOf(film.named.story.get(subject.name))?.failure?.outcome !== 'dropped';
	if (event.type === 'hears')
		return !!valueOf(film.named.calls.get(subject.name))?.some(leg => leg.state === 'CONNECTED' || leg.state === 'PRESERVED');
	return event.type !== 'twice' || !!valueOf(subject)?.twice;
}

// Whether events of that type add nothing to a beat's fault and to the events that are told before them.
function isRedundant(type, beat, earlier) {
	if (type === 'hangsUp')
		return earlier.some(event => event.type === 'callStep');
	return type === 'ready' && beat.fault || type === 'told' && (beat.fault || earlier.length > 0);
}

// The events of a beat that are worth telling, in order. Arrivals at many nodes become one event.
function toldEvents(film, beat) {
	const ofType = types => beat.events.filter(event => types.includes(event.type)), events = [];
	for (const type of EVENT_ORDER) {
		const alike = ofType([type]), implied = new Set(alike.length ? ofType(IMPLIED_BY[type] || []).flatMap(e => e.subjects) : []);
		const merged = new Map(), nodes = new Set(alike.map(event => event.node)), many = ARRIVALS.includes(type) && nodes.size > 2;
		for (const event of isRedundant(type, beat, events) ? [] : alike) {
			const key = many ? '' : event.node + ' ' + event.app, subjects = event.subjects.filter(s => !implied.has(s) && stillHolds(film, event, s, beat));
			merged.set(key, { ...event, servers: many && nodes.size, subjects: subjects.concat(merged.get(key)?.subjects || []) });
		}
		events.push(...[...merged.values()].filter(event => event.subjects.length));
	}
	return events;
}

function effectSentence(film, event, time) {
	const subjects = [...new Set(event.subjects)], { kind } = subjects[0];
	const programs = kind === 'program' && faultSubjects(film, {}, subjects.map(program => program.name));
	const several = (programs || subjects).length > 1;
	return SENTENCES[event.type]({
		film,
		time,
		subjects,
		who: programs ? listOf(programs) : kind === 'device' && devicesTitle(subjects),
		verb: (one, more) => several ? more || one : more ? one : one + 's',
		node: event.servers ? event.servers + ' servers' : serverTitle(film, event.node),
		from: serverTitle(film, event.from),
		app: event.app && programTitle(film, film.program(event.app, 'application')),
	});
}

// How the fault was noticed, if the beat is about that.
function detection(marks, beat) {
	const has = types => beat.events.some(event => types.includes(event.type)), is = property => marks.every(mark => faultIs(mark, mark.on, property));
	if (!has(DETECTIONS) || has(['hangsUp']) && !has(['dropped']) && beat.start - marks[0].t > AT_ONCE_MS || marks.some(mark => mark.role !== 'begins'))
		return '';
	if (marks.some(mark => faultIs(mark, mark.on, 'divides')))
		return ', after a timeout';
	return is('kills') && beat.start - marks[0].t < AT_ONCE_MS ? ', because a crash closes its connections' : '';
}

// Leads a caption about lost links or registrations, if devices have been without service since its cause.
function outageSentences(film, beat, marks, events) {
	const lost = !beat.fault && marks.length && events.some(event => ['leaves', 'unlisted', 'linkLost'].includes(event.type));
	const grown = lost && beat.missing > (film.beats[film.beats.lastIndexOf(marks[0].beat) - 1]?.missing ?? 0);
	return grown ? [plural(beat.missing, 'device has', 'devices have') + ' no service'] : [];
}

// Names keep their case.
const asSentences = texts => texts.filter(text => text).map(text => (/^(a(?= c| node)|the|no|pool|phone|port|route|trunk|gateway|media|audio|each|calls) /.test(text) ? capital(text) : text).replace(/\.?$/, '.')).join(' ');

// The things that the mark of a fault names.
function targetsOf(film, { phone, target, peer }) {
	const { program, node, device } = film.named, site = name => name && film.of.site.find(other => other.last?.id === name);
	return [phone ?? target, peer].flatMap(name => program.get(name) || node.get(name) || device.get(name) || site(name) || []);
}

// The most important sentence of a beat, as { part, text }, or null.
function newsOf(film, beat) {
	const partOf = ({ subjects: [first], app }) => first.kind ? first : film.program(app, 'application') ?? film.named.device.get(first.device) ?? first.pool;
	const event = toldEvents(film, beat).find(partOf), [part] = beat.marks.flatMap(mark => targetsOf(film, mark));
	if (event)
		return { part: partOf(event), text: asSentences([effectSentence(film, event, beat.end)]) };
	return part ? { part, text: asSentences(faultSentences(film, beat.marks).slice(0, 1)) } : null;
}

// Returns { marks, news, cause, delay, effect }. The cluster's start is not `news`. A cause before `from` is left out.
function caption(film, beat, from) {
	const told = toldEvents(film, beat), marks = beat.fault ? beat.marks : causeOfBeat(film, beat, told).filter(mark => mark.t >= from);
	const events = told.slice(0, SENTENCES_MAX - !!marks.length);
	const outage = outageSentences(film, beat, marks, events);
	const effects = [...outage, ...events.map(event => effectSentence(film, event, beat.end))];
	return {
		marks,
		news: !told.some(event => STARTUP_EVENTS.includes(event.type)) || !!film.lastMark(beat.start, mark => mark.ready || mark.beat),
		cause: asSentences(faultSentences(film, outage.length ? marks[0].beat.marks : marks)), // together, they left no server
		delay: !beat.fault && marks.length && effects.length ? duration(beat.end - marks[0].t) + ` later${detection(marks, beat)}:` : '',
		effect: asSentences(effects),
	};
}
