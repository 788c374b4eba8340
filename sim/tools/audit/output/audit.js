// The map on an audit's page: a main finding once its failure has settled, or the failure of a cell. See simulate/moment.h.
/* global el, $, Film, Player */
const { moments, rows } = JSON.parse($('moments').textContent), films = [];
const player = new Player($('player'), {});
const choices = moments.map((moment, n) => el('button', { type: 'button', title: moment.title, onclick: () => showMoment(n) }, String(n + 1)));

function filmOf(index) {
	if (!films[index])
		(films[index] = new Film()).add(JSON.parse($('film-' + index).textContent));
	return films[index];
}

function show(scene, ...paragraphs) {
	choices.forEach((choice, i) => choice.setAttribute('aria-pressed', moments[i] === scene));
	$('moment').replaceChildren(...paragraphs);
	$('player').hidden = scene.film === undefined;
	if ($('player').hidden)
		return;
	const film = filmOf(scene.film);
	player.zero = film.marks.find(mark => mark.ready).t;
	player.load(film, player.zero, film.now);
	player.goTo(film.now);
	player.highlight(scene.names ?? []);
}

function showMoment(n) {
	show(moments[n], el('p', {}, el('b', {}, moments[n].summary)),
		el('p', { class: 'hint' }, moments[n].shown, ' Fix: ', el('a', { href: `#decision-${n + 1}` }, moments[n].title)));
}

function playRow(n) {
	const row = rows[n] ?? { shown: `The map has no film of this: it shows only the first ${rows.length - 1} failures of the table.` };
	show(row, el('p', { class: 'hint' }, row.shown));
	if (n && row.film !== undefined)
		player.play(player.zero, true);
}

$('choices').append(...choices);
moments.forEach((moment, n) => moment.film === undefined || $(`decision-${n + 1}`).querySelector('.finding > p').append(' ',
	el('button', { type: 'button', class: 'link', onclick: () => {
		showMoment(n);
		$('on-map').scrollIntoView();
		choices[n].focus({ preventScroll: true });
	} }, 'Show it on the map')));
$('on-map').hidden = false;
document.querySelectorAll('#survival td a').forEach(cell => cell.addEventListener('click', () => playRow(Number(cell.dataset.row))));
(moments.length ? showMoment : playRow)(0);
