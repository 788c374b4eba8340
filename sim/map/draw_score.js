// Draws the scoreboard of a site: how many of its phones have each ability. See score.js.
/* global el, symbol, boxAt, fillSlots, programLabel, scoresOnRequest, TEXT */
/* exported drawScoreboard, verdictMarks */
const TILE_MARKS_MAX = 4;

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

// Returns { look, word, share }. Phones that were not tried are counted neither way.
function verdictOf({ yes, no, unknown }) {
	const total = yes + no + unknown, count = n => n.toLocaleString('en');
	if (unknown)
		return no ? { look: 'some', word: count(no) + ' cannot', share: 1 - no / total } : { look: 'unknown', word: yes ? count(yes) + ' can' : '' };
	if (yes && no)
		return { look: 'some', word: count(yes) + ' of ' + count(total), share: yes / total };
	return no ? { look: 'no', word: 'No' } : { look: 'yes', word: 'Yes' };
}

function verdictMark({ look, share }) {
	const mark = el('i', { class: 'verdict ' + look }, look !== 'some' && symbol({ yes: 'check', no: 'cross', unknown: 'dash' }[look]));
	if (share)
		mark.style.setProperty('--share', share.toFixed(2));
	return mark;
}

const totalOf = abilities => Object.fromEntries(['yes', 'no', 'unknown'].map(key => [key, abilities.reduce((n, ability) => n + ability[key], 0)]));

// The marks of a tile, for all phones of its sites, or null without a scoreboard.
function verdictMarks(map, sites) {
	const all = sites.flatMap(site => site.abilities), idOf = ability => ability.kind + ability.name;
	const columns = [...new Set(all.map(idOf))].map(id => all.filter(ability => idOf(ability) === id));
	const shown = columns.length > TILE_MARKS_MAX ? [...columns.slice(0, TILE_MARKS_MAX - 1), columns.slice(TILE_MARKS_MAX - 1).flat()] : columns;
	const title = columns.map(same => abilityLabels(map.film, same[0])[0] + ': ' + (verdictOf(totalOf(same)).word || 'not known')).join(', ');
	return all.length ? el('span', { class: 'marks', title }, shown.map(same => verdictMark(verdictOf(totalOf(same))))) : null;
}

function drawAbility(map, site, item, box, slot) {
	const { ruler, film } = map, verdict = verdictOf(item.items ? totalOf(item.items) : item), flat = box.h < 30;
	const labels = item.items ? [item.items.length + ' more'] : abilityLabels(film, item), style = TEXT.small;
	const room = box.w - (flat ? 24 : 4);
	const label = ruler.first(flat && room < 90 ? labels.slice(-1) : labels, room, style) || ruler.fit(labels.at(-1), room, style);
	const wordRoom = flat ? room - ruler.width(label, style) - 8 : box.w - 21;
	const percent = Math.floor(verdict.share * 100) + '%';
	const word = ruler.first(verdict.share ? [verdict.word, percent] : flat ? [] : [verdict.word], wordRoom, TEXT.strong);
	const partOf = ({ index }) => ({ kind: 'ability', site: site.name, index });
	const listed = other => ({ label: abilityLabels(film, other)[0], note: verdictOf(other).word, onclick: () => map.parts.onPick(partOf(other), map.box) });
	const part = item.items ? { kind: 'list', title: 'More applications', items: item.items.map(listed) } : partOf(item);
	const name = site.name + ', ' + labels[0] + ': ' + (verdict.word || 'not known');
	map.parts.put(`ability ${site.name} ${slot}`, box, { class: `ability ${verdict.look} ${flat ? 'flat' : ''}`, part, 'aria-label': name, title: name },
		el('span', {}, label), verdictMark(verdict), el('b', {}, word));
}

function drawScoreboard(map, site, { score, abilities: grid }) {
	if (!site.abilities.length)
		return;
	const width = (score.w - 4) / grid.columns, height = (score.h - 4) / grid.rows;
	const items = site.abilities.map((ability, index) => ({ ...ability, index, urgency: ability.kind === 'application' ? +(ability.no > 0) : 2 }));
	map.parts.put('scoreboard ' + site.name, score, { class: 'scoreboard' });
	map.obstacles.push(score);
	fillSlots(items, grid.slots).forEach((item, i) =>
		drawAbility(map, site, item, boxAt(score.x + 3 + i % grid.columns * width, score.y + 3 + Math.floor(i / grid.columns) * height, width - 2, height - 2), i));
	if (site.main && map.options.onScores && scoresOnRequest(map.film))
		map.parts.put('ask scores', boxAt(score.x + score.w - 104, score.y - 27, 104, 23), { class: 'ask', action: () => map.options.onScores() },
			el('b', {}, 'Place test calls'));
}
