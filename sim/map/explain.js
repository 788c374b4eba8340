// Why a part of the map is in its state at the film's position. It needs no server, so reports have it too.
/* global el, listOf, plural, capital, clockOf, countdown, deviceLabel, nodeTitle, programTitle, serverTitle, viewOf, obstacle, placeOf, waitOf,
   waitWords, poolSummary, programWord, sessionsOf, nodePairs, callsOf, callWords, failureOf, wanFault, directoryDown, eventsOf, eventWords,
   scoreOf, scoresOnRequest, unreachedSites, siteWords, programLabel, abilityWords */
/* exported explainPart, listPart */
const ABOUT = {
	callmanager: 'A CallManager registers devices and sets up their calls.',
	ctimanager: 'A CTIManager connects applications to the CallManagers.',
	router: 'This router connects basic calls within its site while no CallManager can be reached.',
	application: 'An application watches and controls devices through one CTIManager at a time.',
	port: 'A port is a phone that exists only in software. It registers when an application opens it.',
	'route point': 'A route point takes many calls at once. It registers when an application opens it.',
	'outside phone': 'This is a SIP phone outside Rehome. It registers when it is started with its credentials.',
	trunk: 'A trunk carries calls to and from another system, and is in service while that responds.',
	gateway: 'A gateway leads to the public telephone network.',
	'media resource': 'A media resource mixes, relays or converts the audio of calls, or plays music on hold.',
	node: 'A node is one server of the cluster.',
	directory: 'End users can log in only at a node that reaches a directory server. Application users and PINs need none.',
	pair: 'The programs of a cluster exchange messages over these links, and give one up when it stays silent.',
	ability: 'These calls were placed in a copy of the cluster, one for each group of phones with the same state and rights.',
};
const OUT_SENTENCES = {
	off: 'It is unplugged.',
	preserved: 'It has lost its CallManager. The call goes on, because audio does not pass through a server.',
};
const LINK_WORDS = {
	use: 'works', belief: 'is silent, which has not been noticed yet', broken: 'has been given up', dead: 'is down with the node',
};
const ITEMS_MAX = 4, EVENTS_MAX = 12, WHY_MAX = 4, UNFILTERED_MAX = 12;

const waitSentence = (film, wait, who = 'it') => wait && capital(waitWords(film, wait, who)) + '.';

function whyBlocked(film, site, server, client) {
	const blocked = obstacle(viewOf(film), site, server, client);
	if (!blocked || !server?.value)
		return '';
	const title = capital(programTitle(film, server));
	const wan = site !== server.value.site && [site, server.value.site].find(name => wanFault(viewOf(film), name));
	if (blocked !== 'unreachable')
		return `${title} is not available: ${programWord(film, server)}.`;
	return wan ? `${title} cannot be reached, because the WAN link of ${wan} is down.` : `${title} is cut off.`;
}

// ---- devices ----

function placeSentence(film, device, place) {
	const { phase, twice, move } = device.value, server = serverTitle(film, place.node);
	if (twice)
		return `It is registered twice, with ${listOf(twice.map(node => serverTitle(film, node)))}, and both registrations are in use.`;
	if (device.type === 'trunk')
		return place.node ? 'It is in service.' : 'It is out of service' + (place.unused ? ', because no far end has answered yet.' : '.');
	if (move === 'per call' && place.node)
		return `It does not register. Each call tries the members of its group in order, and reaches ${server}.`;
	if (place.look === 'unaware')
		return `It still believes that it is registered with ${server}.`;
	if (place.node)
		return `It is registered with ${server}, ${place.away ? 'a backup' : 'the first member of its group'}.`;
	return OUT_SENTENCES[phase] || 'It is not registered, so it cannot make or receive calls.';
}

function callSentences(film, device) {
	const failure = failureOf(film, device);
	return [
		...callsOf(film, device).flatMap(leg => [
			`Call: ${callWords(leg)}.`,
			...(leg.path || []).map(hop => `It was ${hop.how} from ${hop.number}${hop.rule ? ` (${hop.rule})` : ''}.`),
			leg.deaf && 'No audio arrives.',
		]),
		failure && `Its last call ${failure.outcome === 'failed' ? 'failed' : 'was dropped'}. ${failure.why || ''}`,
	];
}

// For a group of which no member works.
function groupSentence(film, site, group, client) {
	const works = program => !obstacle(viewOf(film), site, program, client), names = nodes => listOf(nodes.map(node => nodeTitle(film, node)));
	const others = film.present('program').filter(program => program.role === 'callmanager' && works(program)).map(program => program.node);
	return group.length && others.length && !others.some(node => group.includes(node)) &&
		`Its CallManager group has only ${names(group)}, so it cannot use ${names(others)}.`;
}

function explainDevice(film, device) {
	const { listed, seen, twice, media } = device.value, pool = device.pool.value, place = placeOf(film, device);
	const group = device.value.group || pool.group, rank = group.indexOf(place.node), title = node => serverTitle(film, node);
	const stale = device.value.group || twice ? [] : listed.filter(node => node !== place.node);
	return [
		[deviceLabel(device), device.type + (device.number ? ' ' + device.name : '')],
		placeSentence(film, device, place),
		...group.slice(0, rank < 0 ? group.length : rank + 1).map(node => whyBlocked(film, pool.site, film.program(node), device.type === 'phone' && 'phones')),
		device.type !== 'trunk' && groupSentence(film, pool.site, group, device.type === 'phone' && 'phones'),
		waitSentence(film, waitOf(film, device.name, place.look === 'unaware' || place.look === 'out')),
		...callSentences(film, device),
		...stale.map(node => `${title(node)} still lists it as registered.`),
		...seen.map(({ app, at }) => capital(programTitle(film, film.program(app, 'application'))) + ' sees it ' +
			(at ? `in service on ${title(at)}.` : 'out of service.')),
		media && `It uses ${media} media.`,
	];
}

// ---- programs, nodes, sites and pools ----

const lastingFaults = (film, name) => film.faults.filter(fault => fault.target === name).slice(0, ITEMS_MAX)
	.map(({ value, peer }) => `It ${value.wording}${peer ? ' ' + peer : ''}${value.detail ? ` (${value.detail})` : ''}.`);

function explainProgram(film, program) {
	const word = programWord(film, program), wait = waitOf(film, program.name), names = [program.name, film.node(program.node)?.name];
	const stop = program.value.fault && film.lastMark(film.time, mark => mark.fault === program.value.fault && names.includes(mark.target), Infinity);
	const sessions = program.role === 'application' && sessionsOf(film, program), { site } = program.value;
	const running = !sessions ? 'It is running.' : sessions.members.some(member => member.look === 'use') ? 'It is online.' : 'It is offline.';
	return [
		[programLabel(program), program.role === 'application' ? program.role : 'on ' + (film.node(program.node)?.name ?? site)],
		stop ? `It ${stop.wording} ${countdown(film.time - stop.t)} ago.` : word ? `Its state: ${word}.` : running,
		...lastingFaults(film, program.name),
		wait?.until && waitSentence(film, wait),
		...(sessions?.members ?? []).map(({ node, word: use }) => whyBlocked(film, site, film.program(node, 'ctimanager'), program.name) ||
			`It ${use === 'active' ? 'uses' : 'can use'} the CTIManager on ${nodeTitle(film, node)}.`),
		sessions && `It has ${sessions.summary}.`,
	];
}

const pairSentence = (film, pair) => `The link between ${nodeTitle(film, pair.first)} and ${nodeTitle(film, pair.second)} ${LINK_WORDS[pair.look]}.`;

function explainNode(film, node) {
	const troubled = nodePairs(film).filter(pair => [pair.first, pair.second].includes(node.number) && pair.look !== 'use');
	const programs = film.present('program').filter(program => program.node === node.number);
	const words = programs.map(program => programWord(film, program) || 'running');
	return [
		[node.name, 'server'],
		...new Set(words).size === 1 ? [explainProgram(film, programs[0])[1]] : programs.map((p, i) => `${programLabel(p)}: ${words[i]}.`),
		...lastingFaults(film, node.name),
		...troubled.slice(0, ITEMS_MAX).map(pair => pairSentence(film, pair)),
	];
}

function explainPool(film, pool) {
	const { size, places, members } = poolSummary(film, pool);
	return [
		[pool.name, 'device pool'],
		`It has ${plural(size, 'device')}: ${listOf(places.map(place => place.n.toLocaleString('en') + ' ' + place.word))}.`,
		`Each registers with the first of these that works: ${members.filter(m => m.rank).map(m => serverTitle(film, m.node)).join(', then ')}.`,
		...members.map(member => whyBlocked(film, pool.value.site, film.program(member.node), 'phones')),
		groupSentence(film, pool.value.site, pool.value.group, 'phones'),
	];
}

function abilityAnswer(film, ability) {
	const { yes, no, unknown } = ability, unreached = unreachedSites(ability).map(siteWords);
	if (!yes && !no)
		return scoresOnRequest(film) ? 'Not known. In a cluster this large, press Place test calls.' : 'Not known at this moment.';
	if (unknown)
		return `${yes} can and ${no} cannot. For ${plural(unknown, 'phone')}, it is not known.`;
	if (yes && no)
		return `${yes} of ${yes + no} phones can.`;
	if (yes && unreached.length)
		return `Yes, but calls to ${listOf(unreached)} fail.`;
	return yes ? 'Yes.' : 'No.';
}

function callHeading({ yes, no, unknown }, phones, to) {
	const all = yes + no + unknown, callers = phones < all ? phones + ' of these ' + all : all === 1 ? 'the phone' : 'all ' + all;
	return [phones < all ? 'For example, a call' : 'A call', ...to ? ['to', siteWords(to)] : [], 'that stands for', callers + ':'].join(' ');
}

// Failed calls come first.
function explainAbility(film, { site, index }) {
	const ability = scoreOf(film, site)[index], from = 'from ' + siteWords(site);
	if (!ability)
		return [['Calls', from]];
	const stories = [...ability.calls, ...ability.yes ? ability.farCalls : []].sort((a, b) => (b.works === false) - (a.works === false) || b.phones - a.phones)
		.map(({ phones, to, story }) => [callHeading(ability, phones, to), ...story].join(' '));
	const called = new Set(ability.farCalls.map(call => call.to));
	const untried = called.size > 0 && film.present('site').some(({ name }) => name !== site && !called.has(name) && scoreOf(film, name).length);
	return [[capital(abilityWords(ability)), from], abilityAnswer(film, ability) + (untried ? ' Other branches were not called.' : ''), ...stories];
}

// Each returns [name, kind], the answer, and further sentences in the order of their importance.
const EXPLAINERS = {
	ability: explainAbility,
	device: explainDevice,
	program: explainProgram,
	node: explainNode,
	pool: explainPool,
	directory: (film, { name }) => [[name, 'directory server'], directoryDown(film, name) ? 'It is down.' : 'It is running.'],
	pair(film, { first, second }) {
		const pair = nodePairs(film).find(other => other.first === first && other.second === second);
		return [['SDL link', 'between servers'], pair && pairSentence(film, pair), pair?.cut && 'The network between the nodes is cut.'];
	},
	site: (film, site) => [
		[site.name, 'site'],
		wanFault(viewOf(film), site.name) ? 'Its WAN link is down, so nothing passes between it and the other sites.' : 'Its WAN link works.',
		waitSentence(film, waitOf(film, site.name), 'the'),
	],
};

// Where a device has been, or what an application was told, newest last.
function historyOf(film, part, zero) {
	if (part.role === 'application')
		return eventsOf(film, part, EVENTS_MAX).map(({ event, number }) => el('li', {}, `${number}. ${eventWords(film, event)} (${event.error || event.event})`));
	if (part.kind !== 'device' || part.value.move === 'per call')
		return [];
	const moves = part.values.slice(0, part.index + 1).map((value, i) => ({ t: part.times[i], at: value?.at || 0 }))
		.filter(({ at }, i, all) => at !== (all[i - 1]?.at || 0)).slice(-ITEMS_MAX);
	return moves.length < 2 ? [] : moves.map(({ t, at }) =>
		el('li', {}, el('time', {}, clockOf(t - zero, 1)), at ? ' registered with ' + serverTitle(film, at) : ' not registered'));
}

function listPart({ title, items }) {
	const rows = items.map(({ label, note, onclick }) => el('button', { type: 'button', class: 'button flat', onclick }, label, el('small', {}, note)));
	const oninput = e => rows.forEach(row => { row.hidden = !row.textContent.toLowerCase().includes(e.target.value.toLowerCase()); });
	return [title, rows.length > UNFILTERED_MAX && el('input', { type: 'search', placeholder: 'Filter', 'aria-label': 'Filter', oninput }),
		el('div', { class: 'list' }, rows)];
}

// Returns the title of the panel, its why, and its details. A part is a thing, a pair of nodes or an ability.
function explainPart(film, part, zero) {
	const absent = part.value === null, [[name, kind], ...sentences] = absent ? [[part.name]] : EXPLAINERS[part.kind](film, part);
	const [answer = 'It does not exist at this moment.', ...rest] = sentences.filter(text => text);
	const more = [...rest.splice(part.kind === 'ability' ? 1 : WHY_MAX - 1), ABOUT[part.role ?? part.type ?? part.kind]].filter(text => text);
	const history = absent ? [] : historyOf(film, part, zero);
	return [[name + ' ', el('small', {}, kind)], el('p', { class: 'why' }, el('b', {}, answer), ' ' + rest.join(' ')),
		el('details', { class: 'about' }, el('summary', {}, 'Explain further'), el('div', {}, more.map(text => el('p', {}, text)),
			history.length > 0 && el('ol', { class: 'history', 'aria-label': 'History' }, history)))];
}
