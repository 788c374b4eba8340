// Why a part of the map is in its state at the film's position. It needs no server, so reports have it too.
/* global el, listOf, plural, clockOf, countdown, deviceLabel, programTitle, serverTitle, viewOf, obstacle, placeOf, waitOf, poolSummary,
   programWord, sessionsOf, nodePairs, callsOf, callWords, wanFault, capital */
/* exported explainPart, waitWords, DEVICE_ENDINGS */
const DEVICE_ENDINGS = { unaware: 'notices', out: 'registers' };
const ABOUT = {
	callmanager: 'A CallManager registers devices and sets up their calls.',
	ctimanager: 'A CTIManager connects applications to the CallManagers.',
	router: 'This router connects basic calls within its site while no CallManager can be reached.',
	application: 'An application watches and controls devices through one CTIManager at a time.',
	port: 'A port is a phone that exists only in software. It registers when an application opens it.',
	'route point': 'A route point takes many calls at once. It registers when an application opens it.',
	'outside phone': 'This is a SIP phone outside Rehome. It registers when it is started with its credentials.',
	trunk: 'A trunk carries calls to and from another system.',
	gateway: 'A gateway leads to the public telephone network.',
};

// The longer forms of the words at a countdown.
const WAITS = { 'gives up': 'gives up its silent server', keepalive: 'checks on its server with a keepalive', polls: 'checks whether its preferred server is back',
	'joins router': 'registers with the SRST router', returns: 'ends its wait for a stable link, and returns', ready: 'is ready',
	'needs an answer': 'asks a server, and needs an answer', notices: 'notices the failure', 'times out': 'is given up by its CTIManager', 'link times out': 'gives up its silent link' };

const waitWords = (film, wait, long) => (long && WAITS[wait.words] || wait.words) + (wait.until ? ' in ' + countdown(wait.until - film.time) : '');

function whyBlocked(film, site, server, client) {
	const blocked = obstacle(viewOf(film), site, server, client);
	if (!blocked || !server?.value)
		return '';
	const wan = site !== server.value.site && [site, server.value.site].find(name => wanFault(viewOf(film), name));
	return capital(programTitle(film, server)) + (blocked !== 'unreachable' ? ' is not available: ' + programWord(film, server) :
		wan ? ` cannot be reached, because the WAN link of ${wan} is down` : ' is cut off') + '.';
}

function explainDevice(film, device) {
	const { listed, seen, phase } = device.value, pool = device.pool.value, place = placeOf(film, device);
	const group = device.value.group || pool.group, rank = group.indexOf(place.node), name = node => serverTitle(film, node);
	const wait = waitOf(film, device.name, device, DEVICE_ENDINGS[place.look]);
	const state = place.look === 'unaware' ? `It still believes that it is registered with ${name(place.node)}.` :
		place.node ? `It is registered with ${name(place.node)}${rank ? '' : ', the first member of its group'}.` :
		{ off: 'It is unplugged.', preserved: 'It has lost its CallManager. The call goes on, because audio does not pass through a server.' }[phase] ||
		'It is not registered, so it cannot make or receive calls.';
	return [capital(device.type) + ' ' + deviceLabel(device) + (device.a ? ' (' + device.name + ')' : ''), state,
		...group.slice(0, rank < 0 ? group.length : rank + 1).map(node => whyBlocked(film, pool.site, film.program(node), device.type === 'phone' && 'phones')),
		...device.value.group ? [] : listed.filter(node => node !== place.node).map(node => `${name(node)} still lists it as registered.`),
		wait && `It ${waitWords(film, wait, true)}.`, ...callsOf(film, device).map(call => `Call: ${callWords(call)}.`),
		...seen.map(([app, at]) => capital(programTitle(film, film.program(app, 'application'))) + ' sees it ' +
			(at ? `in service on ${name(at)}.` : 'out of service.')), ABOUT[device.type]];
}

const lastingFaults = (film, name) => film.faults.filter(f => f.a === name).slice(0, 4)
	.map(f => `It ${f.value.wording}${f.b ? ' ' + f.b : ''}${f.value.detail ? ' (' + f.value.detail + ')' : ''}.`);

function explainProgram(film, program) {
	const word = programWord(film, program), wait = waitOf(film, program.name);
	const stop = program.value.fault && film.marks.findLast(m => m.fault === program.value.fault && m.t <= film.time &&
		[program.name, program.name.split(':')[0]].includes(m.a));
	const sessions = program.b === 'application' && sessionsOf(film, program);
	return [capital(programTitle(film, program)), stop ? `It ${stop.wording} ${countdown(film.time - stop.t)} ago.` :
		word ? `Its state: ${word}.` : 'It is running.', ...lastingFaults(film, program.name),
		...sessions ? [...sessions.members.map(m => `CTIManager on ${film.nodeName(m.node)}: ${m.word}.`), `It has ${sessions.summary}.`] : [],
		wait?.until && `It ${waitWords(film, wait, true)}.`, ABOUT[program.b]];
}

const LINK_WORDS = { use: 'works', belief: 'is silent, which has not been noticed yet', broken: 'has been given up', dead: 'is down with the node' };
const pairSentence = (film, pair) => `The link between ${film.nodeName(pair.a)} and ${film.nodeName(pair.b)} ${LINK_WORDS[pair.look]}.`;

const EXPLAINERS = {
	device: explainDevice,
	program: explainProgram,
	node: (film, node) => ['Node ' + node.name, ...film.present('program').filter(p => p.a === node.a)
		.map(p => `${capital(programTitle(film, p))}: ${programWord(film, p) || 'running'}.`), ...lastingFaults(film, node.name),
	...nodePairs(film).filter(pair => (pair.a === node.a || pair.b === node.a) && pair.look !== 'use').slice(0, 4).map(pair => pairSentence(film, pair)),
	'A node is one server of the cluster.'],
	pair: (film, pair) => ['SDL link', pair.cut && 'The network between the nodes is cut.', pairSentence(film, pair),
		'The programs of a cluster exchange messages over these links, and give one up when it stays silent.'],
	site: (film, site) => ['Site ' + site.name, wanFault(viewOf(film), site.name) ?
		'Its WAN link is down, so nothing passes between it and the other sites.' : 'Its WAN link works.',
	waitOf(film, site.name) && `The ${waitWords(film, waitOf(film, site.name))}.`],
	pool: (film, pool) => {
		const { size, places, members } = poolSummary(film, pool);
		return ['Pool ' + pool.name, `It has ${plural(size, 'device')}: ${listOf(places.map(p => p.n.toLocaleString('en') + ' ' + p.word))}.`,
			`Each registers with the first of these that works: ${members.filter(m => m.rank).map(m => serverTitle(film, m.node)).join(', then ')}.`,
			...members.map(m => whyBlocked(film, pool.value.site, film.program(m.node), 'phones'))];
	},
};

// Where a device has been, newest last.
function deviceHistory(film, device, zero) {
	const moves = device.values.slice(0, device.index + 1).map((value, i) => [device.times[i], value?.at || 0])
		.filter(([, at], i, all) => at !== (all[i - 1]?.[1] || 0)).slice(-4);
	return moves.length > 1 && el('ol', { class: 'history', 'aria-label': 'History' }, moves.map(([t, at]) =>
		el('li', {}, el('time', {}, clockOf(t - zero, true)), at ? ' registered with ' + serverTitle(film, at) : ' not registered')));
}

// Returns the title and the contents of a menu. A part is a thing, or a pair of nodes with the kind 'pair'.
function explainPart(film, part, zero) {
	const [title, ...sentences] = EXPLAINERS[part.kind](film, part);
	return [title, el('p', { class: 'why' }, sentences.filter(text => text).join(' ')), part.kind === 'device' && deviceHistory(film, part, zero)];
}
