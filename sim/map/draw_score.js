// Draws the scoreboard of a site: how many of its phones have each ability. See score.js.
/* global siteName, el, symbol, boxAt, classes, numeral, sumOf, fillSlots, programLabel, scoresOnRequest, unreachedSites, TEXT */
/* exported drawScoreboard, verdictMarks */
const TILE_MARKS_MAX = 4, VERDICT_SYMBOLS = { yes: 'check', no: 'cross', unknown: 'dash' };

// From the longest to the shortest.
function abilityLabels(film, { kind, name, number }) {
	const app = film.named.program.get(name), label = app ? programLabel(app) : name;
	return {
		inside: ['Call inside', 'Inside'],
		out: ['Call out', 'Out'],
		emergency: ['Call ' + number, number],
		application: [label],
	}[kind];
}

// For phones that can call a colleague, but not every site.
function farVerdict(ability) {
	const unreached = unreachedSites(ability), [site] = unreached, partly = { look: 'some', word: 'Partly', share: 0.5 };
	if (unreachedSites(ability, true).length < unreached.length)
		return partly;
	if (ability.farCalls.every(call => call.works === false))
		return { ...partly, word: 'Local only', short: 'Local' };
	return unreached.length > 1 ? partly : { ...partly, word: 'Not ' + site, short: 'Partly' };
}

// Returns { look, word, short, share }. Phones that were not tried are counted neither way.
function verdictOf(ability) {
	const { yes, no, unknown } = ability, total = yes + no + unknown, short = Math.floor(100 * yes / total) + '%';
	if (yes === total && unreachedSites(ability).length)
		return farVerdict(ability);
	if (unknown && no)
		return { look: 'some', word: numeral(no) + ' cannot', share: 1 - no / total };
	if (unknown)
		return { look: 'unknown', word: yes ? numeral(yes) + ' can' : '' };
	if (yes && no)
		return { look: 'some', word: numeral(yes) + ' of ' + numeral(total), short, share: yes / total };
	return no ? { look: 'no', word: 'No' } : { look: 'yes', word: 'Yes' };
}

function verdictMark({ look, share }) {
	const mark = el('i', { class: classes('verdict', look) }, look !== 'some' && symbol(VERDICT_SYMBOLS[look]));
	if (share)
		mark.style.setProperty('--share', share.toFixed(2));
	return mark;
}

function jointVerdict(abilities) {
	const count = key => sumOf(abilities, ability => ability[key]), farCalls = abilities.flatMap(ability => ability.farCalls);
	return verdictOf({ yes: count('yes'), no: count('no'), unknown: count('unknown'), farCalls });
}

const verdictText = (label, { word }) => label + ': ' + (word || 'not known');

// The marks of a tile, for all phones of its sites, or null without a scoreboard. The last mark stands for all that remain.
function verdictMarks(map, sites) {
	const all = sites.flatMap(site => site.abilities), idOf = ability => ability.kind + ability.name, last = TILE_MARKS_MAX - 1;
	const columns = [...new Set(all.map(idOf))].map(id => all.filter(ability => idOf(ability) === id));
	const shown = columns.length > TILE_MARKS_MAX ? [...columns.slice(0, last), columns.slice(last).flat()] : columns;
	const title = columns.map(same => verdictText(abilityLabels(map.film, same[0])[0], jointVerdict(same))).join(', ');
	return all.some(ability => ability.calls.length) || all.length && !scoresOnRequest(map.film) ? el('span', { class: 'marks', title }, shown.map(jointVerdict).map(verdictMark)) : null;
}

// Returns { labels, verdict, part } for an ability, or for the rest.
function scoreCellOf(map, site, item) {
	const labelsOf = ability => abilityLabels(map.film, ability);
	const partOf = ({ index }) => ({ kind: 'ability', site: site.name, index });
	if (!item.items)
		return { labels: labelsOf(item), verdict: verdictOf(item), part: partOf(item) };
	const pick = ability => map.parts.onPick(partOf(ability), map.box);
	const entryOf = ability => ({ label: labelsOf(ability)[0], note: verdictOf(ability).word, onclick: () => pick(ability) });
	const part = { kind: 'list', title: 'More applications', items: item.items.map(entryOf) };
	return { labels: [item.items.length + ' more'], verdict: jointVerdict(item.items), part };
}

// A flat cell has one line, with no word for a plain yes or no.
function drawScoreCell(map, site, item, box, slot) {
	const { ruler } = map, { labels, verdict, part } = scoreCellOf(map, site, item);
	const flat = box.h < 30, room = box.w - (flat ? 24 : 4);
	const label = ruler.firstOrFit(flat && room < 90 ? labels.slice(-1) : labels, room, TEXT.small);
	const wordRoom = flat ? room - ruler.width(label, TEXT.small) - 6 : box.w - 21;
	// A word that says which site gets the room of the mark, if it needs it.
	const bare = !flat && verdict.share && !ruler.first([verdict.word], wordRoom, TEXT.strong) && ruler.first([verdict.word], room, TEXT.smallStrong);
	const word = bare || (flat && !verdict.share ? '' : ruler.first([verdict.word, verdict.short || ''], wordRoom, TEXT.strong));
	const title = siteName(site) + ', ' + verdictText(labels[0], verdict), looks = classes('ability', verdict.look, flat && 'flat', bare && 'bare');
	map.parts.put(`ability ${site.name} ${slot}`, box, { class: looks, part, title },
		el('span', {}, label), !bare && verdictMark(verdict), el('b', {}, word));
}

// Calls always stay in view. Of the applications, those that some phone cannot reach come first.
const urgencyOf = ability => ability.kind === 'application' ? Number(ability.no > 0) : 2;

function drawScoreboard(map, site, { score, abilities: { columns, rows, slots } }) {
	if (!site.abilities.length)
		return;
	const w = (score.w - 4) / columns, h = (score.h - 4) / rows, askBox = boxAt(score.x + score.w - 104, score.y - 27, 104, 23);
	const boxOf = i => boxAt(score.x + 3 + i % columns * w, score.y + 3 + Math.floor(i / columns) * h, w - 2, h - 2);
	const items = site.abilities.map((ability, index) => ({ ...ability, index, urgency: urgencyOf(ability) }));
	const { onScores } = map.options;
	map.parts.put('scoreboard ' + site.name, score, { class: 'scoreboard' });
	map.obstacles.push(score);
	fillSlots(items, slots).forEach((item, i) => drawScoreCell(map, site, item, boxOf(i), i));
	if (site.main && onScores && scoresOnRequest(map.film))
		map.parts.put('ask scores', askBox, { class: 'ask', action: () => onScores() }, el('b', {}, 'Place test calls'));
}
