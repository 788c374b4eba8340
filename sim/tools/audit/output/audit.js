// The map on an audit's page: each main finding, once its failure has settled. See simulate/moment.h.
/* global el, $, Film, Player */
const moments = JSON.parse($('moments').textContent), films = [];
const player = new Player($('player'), {});
const choices = moments.map((moment, n) => el('button', { type: 'button', title: moment.title, onclick: () => showMoment(n) }, String(n + 1)));

function filmOf(index) {
	if (!films[index])
		(films[index] = new Film()).add(JSON.parse($('film-' + index).textContent));
	return films[index];
}

function showMoment(n) {
	const moment = moments[n];
	choices.forEach((choice, i) => choice.setAttribute('aria-pressed', i === n));
	$('moment').replaceChildren(el('p', {}, el('b', {}, moment.summary)),
		el('p', { class: 'hint' }, moment.shown, ' Fix: ', el('a', { href: `#decision-${n + 1}` }, moment.title)));
	$('player').hidden = moment.film === undefined;
	if ($('player').hidden)
		return;
	const film = filmOf(moment.film);
	player.zero = film.marks.find(mark => mark.ready).t;
	player.load(film, player.zero, film.now);
	player.goTo(film.now);
	player.highlight(moment.names);
}

$('choices').append(...choices);
moments.forEach((moment, n) => moment.film === undefined || $(`decision-${n + 1}`).querySelector('.finding > p').append(' ',
	el('button', { type: 'button', class: 'link', onclick: () => {
		showMoment(n);
		$('on-map').scrollIntoView();
		choices[n].focus({ preventScroll: true });
	} }, 'Show it on the map')));
$('on-map').hidden = false;
showMoment(0);
