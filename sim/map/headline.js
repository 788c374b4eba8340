// The caption's words for the incidents of situation.js.
/* global plural, listOf, deviceLabel, serverTitle, programTitle, placeOf, faultSentences, asSentences, scoreOf, unreachedSites,
   isPhone, thingsIn, toneOf */
/* exported abilityWords, siteWords, subjectOf, shortServer, verbFor, faultLabel, headlineOf */

// By importance. Each gets verb(singular, plural) and the name of the group's server.
const STATE_WORDS = {
	out: verb => verb('has', 'have') + ' no service',
	unaware: verb => verb('looks', 'look') + ' fine but cannot call',
	offline: verb => verb('is', 'are') + ' offline',
	dropped: verb => 'lost ' + verb('its call', 'their calls'),
	twice: verb => verb('is', 'are') + ' registered twice',
	back: (verb, server) => verb('is', 'are') + ' back on ' + server,
	moved: (verb, server) => 'moved to ' + server,
	detours: (verb, server) => verb('falls', 'fall') + ` back to ${server} on each call`,
	stays: (verb, server) => verb('is', 'are') + ' still on ' + server,
	preserved: verb => verb('is', 'are') + ' still talking',
	deserted: verb => verb('has', 'have') + ' no application',
	closed: verb => verb('is', 'are') + ' closed',
	waiting: verb => verb('has', 'have') + ' not noticed',
};
const STATES_BY_IMPORTANCE = Object.keys(STATE_WORDS), SERVED_STATES = ['back', 'moved', 'detours', 'stays'];
const CLAUSES_MAX = 4, EARLIER_MAX = 2, HINT = 'Click anything to see why.';

const verbFor = count => (one, more) => count === 1 ? one : more;
const shortServer = (film, node) => serverTitle(film, node).replace('the SRST router', 'SRST');
const siteWords = name => name === 'main' ? 'the main site' : name;
const shortTitles = text => text.replace(/the site |the application (?=[A-Z])/g, '');

function abilityWords({ kind, name, number }) {
	if (kind === 'application')
		return 'reach ' + name.replace(/^app:/, '');
	return 'call ' + (kind === 'emergency' ? number : kind);
}

// "phone 1001", "8 phones", or the names of programs.
function subjectOf(film, things) {
	const [first] = things;
	if (first.role)
		return shortTitles(listOf(things.map(program => programTitle(film, program))));
	const type = things.every(thing => thing.type === first.type) ? first.type : 'device', noun = isPhone(first) ? 'phone' : type;
	return things.length > 1 ? plural(things.length, noun) : noun + ' ' + deviceLabel(first);
}

// ---- causes ----

function causeText(film, marks, lasts) {
	const text = shortTitles(listOf(faultSentences(film, marks)))
		.replace(/ lost its WAN link$/, '\u2019s WAN link failed').replace(/killed and .* started$/, 'restarted');
	const phone = film.named.device.get(marks.find(mark => mark.phone)?.phone);
	if (phone)
		return text.replaceAll(phone.name, () => 'phone ' + deviceLabel(phone));
	return lasts ? text.replace('was frozen', 'hangs').replace('were frozen', 'hang') : text;
}

// For the timeline.
const faultLabel = (film, { marks }) => causeText(film, marks, true).replace(/\b(the|was|were|gateway) /g, '');

// ---- effects ----

// Phones come first. Other things are told if they are in trouble, or if there is nothing else.
function toldGroups(groups) {
	const isMinor = ({ state, things }) => !isPhone(things[0]) && state !== 'offline';
	const importance = group => STATES_BY_IMPORTANCE.indexOf(group.state);
	const placesFor = group => SERVED_STATES.includes(group.state) ? 1 : 2;
	return [...groups.values()].sort((a, b) => isMinor(a) - isMinor(b) || importance(a) - importance(b))
		.filter((group, i) => i < (isMinor(group) ? placesFor(group) : CLAUSES_MAX));
}

// It names the branch of the phones, unless the cause has named it.
function clauseOf(film, { state, node, things }, cause) {
	const site = things[0].pool?.value.site, branch = film.named.site.get(site)?.value?.id;
	const local = branch && isPhone(things[0]) && cause?.target !== branch && things.every(thing => thing.pool.value.site === site);
	const predicate = STATE_WORDS[state](verbFor(things.length), shortServer(film, node));
	return subjectOf(film, things) + (local ? ' in ' + site : '') + ' ' + predicate;
}

// Returns { cause, effect, named }.
function incidentWords(film, { marks, lasts, repair, groups }) {
	const told = toldGroups(groups), despite = told.filter(({ state }) => repair && state !== 'back' && state !== 'moved');
	const joined = (word, list) => list.length ? (marks.length ? word : '') + listOf(list.map(group => clauseOf(film, group, marks[0]))) : [];
	return {
		cause: causeText(film, marks, lasts),
		effect: [joined('so ', told.filter(group => !despite.includes(group))), joined('but ', despite)].flat().join(', '),
		named: told.flatMap(({ things }) => things.length === 1 && things[0].pool ? things : []),
	};
}

function isInService(film, name) {
	const device = film.named.device.get(name);
	return !!device?.value && placeOf(film, device).look === 'in';
}

// What the scoreboard shows that phones in service cannot do. The film has no cause for it, so these sentences name none.
function lostAbilities(film, offlineApps) {
	const sites = film.present('site').filter(site => scoreOf(film, site.name).length), sitesByLoss = new Map();
	const isLost = ({ name, yes, unknown, calls }) => !yes && !unknown && !offlineApps.some(app => app.name === name) &&
		calls.some(call => isInService(film, call.from));
	for (const { name } of sites) {
		const loss = scoreOf(film, name).filter(isLost).map(abilityWords).join(' or ');
		if (loss)
			sitesByLoss.set(loss, [...sitesByLoss.get(loss) || [], siteWords(name)]);
	}
	return [...sitesByLoss].slice(0, EARLIER_MAX).map(([loss, names]) => {
		const where = names.length > 2 ? names.length + ' sites' : names.join(' or ');
		return names.length === sites.length ? 'no phone can ' + loss : `no phone at ${where} can ${loss}`;
	});
}

// Emergency calls matter even if only some of the phones in service cannot make them.
function partlyLostEmergency(film) {
	return film.present('site').flatMap(({ name }) => {
		const emergency = scoreOf(film, name).find(ability => ability.kind === 'emergency' && ability.yes);
		const failed = (emergency?.calls ?? []).filter(call => call.works === false && isInService(film, call.from));
		const phones = failed.reduce((n, call) => n + call.phones, 0);
		return phones ? [plural(phones, 'phone'), 'at', siteWords(name), 'cannot', abilityWords(emergency)].join(' ') : [];
	}).slice(0, 1);
}

// A sentence about sites whose phones work, but cannot call each other.
function partedSites(film) {
	const insideOf = name => scoreOf(film, name).find(ability => ability.kind === 'inside' && ability.yes);
	const sites = film.present('site').map(site => site.name).filter(insideOf), cutFrom = name => unreachedSites(insideOf(name), true);
	const pairs = sites.flatMap((a, i) => sites.slice(i + 1).filter(b => cutFrom(a).includes(b) && cutFrom(b).includes(a)).map(b => [a, b]));
	const alone = sites.filter(name => insideOf(name).farCalls.length && insideOf(name).farCalls.every(call => call.works === false));
	if (pairs.length === 1)
		return [listOf(pairs[0].map(siteWords)) + ' cannot call each other'];
	if (pairs.length && alone.length)
		return [(alone.length > 2 ? alone.length + ' sites' : listOf(alone.map(siteWords))) + ' cannot call other sites'];
	return pairs.length ? ['the phones of some sites cannot call each other'] : [];
}

// ---- the whole ----

function quietHeadline(film, change) {
	const phones = film.present('device').filter(device => isPhone(device) && device.value.at).length;
	const state = plural(phones, 'phone is', 'phones are') + ' registered, and nothing has failed.';
	return { cause: '', effect: change.news && change.effect || state, more: HINT, named: [] };
}

// The smaller line: lost abilities, and then older incidents.
function earlierWords(lead, older, told, losses) {
	const untold = older.slice(EARLIER_MAX).filter(incident => incident.lasts).length;
	const label = lead.repair && older[0]?.lasts ? 'Not repaired: ' : 'Earlier: ';
	const now = asSentences(losses.map((text, i) => older.length && !i ? 'Now ' + text : text));
	const earlier = asSentences([
		...told.map(({ cause, effect }) => [cause, effect].filter(text => text).join(', ')),
		untold && plural(untold, 'older fault lasts', 'older faults last'),
	]);
	return [now, earlier && (told[0]?.cause ? label : '') + earlier].filter(text => text).join(' ');
}

// Returns { cause, repair, note, effect, more, named }. `more` is the smaller line, and `named` has the devices that are told by
// name. `change` is the result of caption() for the newest change, which is the headline if nothing is wrong.
function headlineOf(film, [lead, ...others], change) {
	if (!lead?.marks.length)
		return quietHeadline(film, change);
	const older = others.sort((a, b) => b.lasts - a.lasts), alone = !older.length;
	const told = [lead, ...older.slice(0, EARLIER_MAX)].map(incident => incidentWords(film, incident)), [{ cause, effect }] = told;
	const losses = [...lostAbilities(film, thingsIn([lead, ...older], 'offline')), ...partlyLostEmergency(film), ...partedSites(film)];
	// Beside other incidents, a loss may be theirs.
	const ownLoss = alone || !effect ? losses.splice(0, 1).map(text => alone ? text : 'Now ' + text) : [];
	const harmless = alone && lead.lasts && lead.marks[0].on !== 'phone';
	const sequel = effect || (harmless ? `but every ${film.present('device').some(isPhone) ? 'phone' : 'device'} stays registered` : '');
	const untoldChange = !(change.cause && effect) && change.effect;
	return {
		cause: asSentences([cause]).replace(/\.$/, sequel ? ',' : '.'),
		repair: lead.repair,
		note: toneOf(lead.marks) === 'note',
		effect: asSentences([sequel, ...ownLoss]),
		more: earlierWords(lead, older, told.slice(1), losses) || untoldChange || HINT,
		named: told.flatMap(words => words.named),
	};
}
