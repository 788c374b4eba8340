// The caption's account of the film's position: each fault or repair, and the state that it has led to.
/* global plural, listOf, deviceLabel, serverTitle, programTitle, placeOf, obstacle, viewOf, isCause, causeOf,
   causeOfSilence, lastingMarks, repairMark, faultSentences, asSentences, scoreOf */
/* exported abilityWords, agree, isPhone, subjectOf, shortServer, faultLabel, situationOf, thingsIn, headlineOf */

// By importance. "a|b" is the singular and the plural, and @ stands for a server.
const STATES = {
	out: 'has|have no service', unaware: 'looks|look fine but cannot call', offline: 'is|are offline', twice: 'is|are registered twice',
	back: 'is|are back on @', moved: 'moved to @', stays: 'is|are still on @', preserved: 'is|are still talking',
	deserted: 'has|have no application', closed: 'is|are closed', waiting: 'has|have not noticed',
};
const CLAUSES_MAX = 4, EARLIER_MAX = 2, HINT = 'Click anything to see why.';

const agree = (things, text) => text.replace(/(\w+)\|(\w+)/g, things.length === 1 ? '$1' : '$2');
const abilityWords = ({ kind, name, number }) => kind === 'application' ? 'reach ' + name.replace(/^app:/, '') :
	'call ' + (kind === 'emergency' ? number : kind);
const isPhone = thing => thing.type.endsWith('phone');
const shortServer = (film, node) => serverTitle(film, node).replace('the SRST router', 'SRST');
const thingsIn = (incidents, state) => incidents.flatMap(({ groups }) => [...groups.values()].flatMap(g => g.state === state ? g.things : []));
const shortTitles = text => text.replace(/the site |the application (?=[A-Z])/g, '');

function subjectOf(film, things) {
	const [first] = things, noun = isPhone(first) ? 'phone' : things.every(thing => thing.type === first.type) ? first.type : 'device';
	return first.role ? shortTitles(listOf(things.map(program => programTitle(film, program)))) :
		things.length > 1 ? plural(things.length, noun) : `${noun} ${deviceLabel(first)}`;
}

function causeText(film, marks, lasts) {
	const text = shortTitles(listOf(faultSentences(film, marks))).replace(/ lost its WAN link$/, '\u2019s WAN link failed');
	return (lasts ? text.replace('was frozen', 'hangs').replace('were frozen', 'hang') : text).replace(/killed and .* started$/, 'restarted');
}

const faultLabel = (film, { marks }) => causeText(film, marks, true).replace(/\b(the|was|were|gateway) /g, '');

// These two return [state, cause, node]. deviceState() also takes the result of placeOf().
function deviceState(film, lasting, device, { look, node, away }) {
	if (look === 'unaware') {
		const client = film.program(device.value.controller, 'ctimanager'), { site } = client?.value ?? device.pool.value;
		const cause = causeOfSilence(film, lasting, site, film.program(node), client?.name ?? 'phones');
		return [isPhone(device) ? 'unaware' : 'waiting', cause ?? device.causes[device.index]];
	}
	if (device.value.phase === 'kept')
		return ['deserted', causeOf(device, 'phase')];
	return [look !== 'in' ? look : away ? 'moved' : 'back', causeOf(device, look === 'twice' ? look : 'at'), node];
}

function providerState(film, lasting, app, provider) {
	const { at, group } = provider.value, server = film.program(at, 'ctimanager');
	if (at && obstacle(viewOf(film), app.value.site, server, app.name))
		return ['offline', causeOfSilence(film, lasting, app.value.site, server, app.name)];
	return [!at ? 'offline' : at === group[0] ? 'back' : 'moved', causeOf(provider, 'at'), at];
}

// The faults and repairs that still matter, newest first: { marks, lasts, repair, groups }. Each group is { state, node, things }.
// What a repaired fault has left behind belongs to the repair. The incident without marks has what the film does not explain.
// `newest` has the marks that explain the newest change.
function situationOf(film, newest) {
	const lasting = lastingMarks(film), incidents = new Map(), blamed = new Map(), returned = [];
	const keyOf = mark => mark && mark.beat.start + (film.causes.get(mark.effect)?.[0] ?? mark).fault;
	const incidentOf = mark => {
		const key = keyOf(mark), own = marks => marks.filter(other => keyOf(other) === key), lasts = own(lasting).length > 0;
		const marks = own(lasts || !mark ? lasting : mark.beat.marks);
		return incidents.get(key) || incidents.set(key, { marks, lasts, repair: marks[0]?.role === 'ends', groups: new Map() }).get(key);
	};
	const add = (thing, [state, cause, node]) => {
		const marks = film.causes.get(cause) || [];
		if (!blamed.has(cause))
			blamed.set(cause, incidentOf(!incidents.get(keyOf(marks[0]))?.lasts && repairMark(film, marks) || marks[0]));
		const { groups, repair } = blamed.get(cause), left = repair && state === 'moved' && marks[0].role === 'begins';
		const key = [state, left, node, isPhone(thing) || thing.kind].join();
		(groups.get(key) || groups.set(key, { state: left ? 'stays' : state, node, things: [] }).get(key)).things.push(thing);
	};
	const note = (thing, is) => is[0] === 'back' ? returned.push([thing, is]) : STATES[is[0]] && (is[1] || is[0] !== 'closed') && add(thing, is);
	new Map([...lasting, ...newest.filter(mark => mark === film.lastMark(film.time, isCause))].map(m => [keyOf(m), m])).forEach(incidentOf);
	for (const device of film.present('device'))
		note(device, deviceState(film, lasting, device, placeOf(film, device)));
	for (const provider of film.present('provider').filter(({ name }) => film.named.program.get(name)?.value?.state === 'ready'))
		note(film.named.program.get(provider.name), providerState(film, lasting, film.named.program.get(provider.name), provider));
	for (const [thing, is] of returned.filter(([, [, cause]]) => incidents.get(keyOf(film.causes.get(cause)?.[0]))?.repair))
		add(thing, is);
	return [...incidents.values()].sort((a, b) => (b.marks[0]?.t ?? -1) - (a.marks[0]?.t ?? -1));
}

// Returns { cause, effect, named }. Phones come first, and other things are told if they are in trouble or alone.
function incidentWords(film, { marks, lasts, repair, groups }) {
	const order = Object.keys(STATES), minor = ({ state, things: [thing] }) => !isPhone(thing) && state !== 'offline';
	const told = [...groups.values()].sort((a, b) => minor(a) - minor(b) || order.indexOf(a.state) - order.indexOf(b.state))
		.filter((group, i) => i < (!minor(group) ? CLAUSES_MAX : STATES[group.state].includes('@') ? 1 : 2));
	const clause = ({ state, node, things }) => {
		const site = things[0].pool?.value.site, branch = film.named.site.get(site)?.value?.id;
		const local = branch && isPhone(things[0]) && marks[0]?.target !== branch && things.every(thing => thing.pool.value.site === site);
		return `${subjectOf(film, things)}${local ? ' in ' + site : ''} ${agree(things, STATES[state]).replace('@', () => shortServer(film, node))}`;
	};
	const despite = ({ state }) => repair && state !== 'back' && state !== 'moved';
	const part = (word, list) => list.length ? (marks.length ? word : '') + listOf(list.map(clause)) : [];
	const effect = [part('so ', told.filter(group => !despite(group))), part('but ', told.filter(despite))].flat().join(', ');
	return { cause: causeText(film, marks, lasts), effect, named: told.flatMap(({ things }) => things.length === 1 && things[0].pool ? things : []) };
}

// What the scoreboard shows that phones in service cannot do. The film has no cause for it, so these sentences name none.
function lostAbilities(film, offline) {
	const sites = film.present('site').filter(site => scoreOf(film, site.name).length), losses = new Map();
	const served = device => device?.value && placeOf(film, device).look === 'in';
	for (const { name } of sites) {
		const lost = scoreOf(film, name).filter(({ yes, calls }) => !yes && calls.some(call => served(film.named.device.get(call.from))))
			.filter(ability => !offline.some(app => app.name === ability.name)).map(abilityWords).join(' or ');
		losses.set(lost, [...losses.get(lost) || [], name === 'main' ? 'the main site' : name]);
	}
	const where = names => names.length === sites.length ? '' : ' at ' + (names.length > 2 ? names.length + ' sites' : names.join(' or '));
	return [...losses].filter(([lost]) => lost).slice(0, EARLIER_MAX).map(([lost, names]) => `no phone${where(names)} can ${lost}`);
}

// Returns { cause, repair, effect, more, named }. `more` is the smaller line, and `named` has the devices that are told by
// name. `change` is the result of caption() for the newest change, which is the headline if nothing is wrong.
function headlineOf(film, [lead, ...others], change) {
	if (!lead?.marks.length) {
		const phones = plural(film.present('device').filter(device => isPhone(device) && device.value.at).length, 'phone is', 'phones are');
		return { cause: '', effect: change.news && change.effect || phones + ' registered, and nothing is broken.', more: HINT, named: [] };
	}
	const older = others.sort((a, b) => b.lasts - a.lasts), untold = older.slice(EARLIER_MAX).filter(incident => incident.lasts).length;
	const told = [lead, ...older.slice(0, EARLIER_MAX)].map(incident => incidentWords(film, incident)), [{ cause, effect }, ...rest] = told;
	const lost = lostAbilities(film, thingsIn([lead, ...older], 'offline')), own = older.length ? [] : lost.splice(0, 1);
	const sequel = effect || (lead.lasts && lead.marks[0].on !== 'phone' && !older.length ? 'but every phone stays registered' : '');
	const label = !rest[0]?.cause ? '' : lead.repair && older[0].lasts ? 'Not repaired: ' : 'Earlier: ';
	const more = [...rest.map(words => [words.cause, words.effect].filter(text => text).join(', ')),
		untold && plural(untold, 'older fault lasts', 'older faults last'), ...lost.map((text, i) => older.length && !i ? 'Now ' + text : text)];
	return {
		cause: asSentences([cause]).replace(/\.$/, sequel ? ',' : '.'),
		repair: lead.repair,
		effect: asSentences([sequel, ...own]),
		more: label + asSentences(more) || !(change.cause && effect) && change.effect || HINT,
		named: told.flatMap(words => words.named),
	};
}
