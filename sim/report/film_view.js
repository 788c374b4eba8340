// The film of a report: the map, and beside it the scenario with its current line.
/* global data, texts, el, $, Film, Player, closeMenu, goToTime, filter */
/* exported showOnMap */
const SOURCE_LINES_MAX = 5000;
const film = new Film(), filmData = JSON.parse($('film-data').textContent), zero = data.zero / 1000;
const sourceLines = data.source.replace(/^\ufeff/, '').trimEnd().split(/\r?\n/).slice(0, SOURCE_LINES_MAX).map(text => el('li', {}, text || ' '));
let player = null, currentLine = null;

// "58s", "58", "500ms", "1m30s" or "1:30", in milliseconds; NaN for anything else.
function parseTime(text) {
	const units = { ms: 1, s: 1000, m: 60000, min: 60000, h: 3600000 }, parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ms|s|min|m|h)/g)];
	if (/^\d+(:\d\d){0,2}(\.\d+)?$/.test(text))
		return text.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0) * 1000;
	return text && parts.map(part => part[0]).join('') === text ? parts.reduce((ms, [, n, unit]) => ms + n * units[unit], 0) : NaN;
}

function showLine() {
	const line = sourceLines[film.line?.value - 1], box = $('source');
	if (line === currentLine)
		return;
	currentLine?.removeAttribute('aria-current');
	line?.setAttribute('aria-current', 'true');
	currentLine = line;
	if (line && (line.offsetTop < box.scrollTop + 20 || line.offsetTop + line.offsetHeight > box.scrollTop + box.clientHeight - 20))
		box.scrollTop = line.offsetTop - box.clientHeight / 2;
}

// Marks are up to a few microseconds later than their events.
function showOnMap(ns) {
	if (!player)
		return goToTime(ns);
	player.goTo(zero + ns / 1e6 + 0.02);
	scrollTo(0, 0);
}

function signalsAction(part) {
	return ['device', 'program', 'node'].includes(part.kind) && el('button', { type: 'button', class: 'button', onclick: () => {
		const node = part.kind === 'node' ? part.number : part.node;
		closeMenu();
		$('device').value = part.kind === 'device' && texts.includes(part.name) ? part.name : '';
		$('node').value = node <= data.nodes.length ? node : 0;
		filter();
		goToTime((player.t - zero) * 1e6);
	} }, 'Show its signals');
}

// The address gives the time. Otherwise a report opens at its failure, or where its scenario begins.
function openFilm() {
	const [, given] = /^#t=(.*)/.exec(location.hash) || [], ms = parseTime(given || '');
	const ready = film.marks.findLast(mark => mark.ready);
	player.goTo(!isNaN(ms) ? zero + ms : player.failure ?? (ready && !data.result ? ready.t : Infinity));
	$('bad-time').hidden = given === undefined || zero + ms <= player.to + 1000;
	$('bad-time').textContent = isNaN(ms) ? 'The time in the address is not valid; write it as #t=58s.' : 'The run ended before the time in the address.';
}

function startFilm() {
	const failed = data.verdicts.findLast(verdict => verdict[0] === 1);
	film.add(filmData);
	$('film').hidden = false;
	$('source').hidden = !data.source || !!data.lesson;
	$('source').firstChild.append(...sourceLines);
	$('why').after(el('p', { id: 'bad-time', class: 'r2', role: 'alert', hidden: true }));
	film.line?.values.forEach((line, i) => sourceLines[line - 1]?.setAttribute('data-time', sourceLines[line - 1].dataset.time ?? film.line.times[i]));
	$('source').addEventListener('click', e => e.target.dataset.time && player.goTo(+e.target.dataset.time));
	player = new Player($('player'), { actions: signalsAction, onMove: showLine });
	player.zero = zero;
	if (data.result === 1) {
		player.failure = failed ? Math.min(zero + failed[8] / 1e6 + 0.02, film.now) : film.now;
		sourceLines[(failed?.[5] || film.line?.last) - 1]?.classList.add('failed');
	}
	player.load(film, Math.max(zero, film.start), film.now);
	const link = el('a', { href: '#', class: 'button flat', title: 'The address of this moment' }, 'Link');
	for (const type of ['pointerenter', 'focus'])
		link.addEventListener(type, () => { link.href = `#t=${Math.ceil(player.t - zero) / 1000}s`; });
	player.controls.append(link);
	addEventListener('hashchange', () => location.hash.startsWith('#t=') && openFilm());
	openFilm();
}

if (filmData)
	startFilm();
else
	$('facts').before($('lesson-steps'));
