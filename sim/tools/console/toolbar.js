// The one toolbar. The web page adds its own controls to it.
/* global film, model, story, storyPlays, tab, choose, el, $, symbol, openMenu, programLabel, mainActions, repairActions */
/* exported button, toolButton, addModes, drawToolbar, startToolbar */
const BREAK_ROWS_MAX = 6; // of each kind

const button = (text, onclick, attributes) => el('button', { type: 'button', class: 'button', onclick: e => onclick(e), ...attributes }, text);
const toolButton = (id, icon, text, onclick, popup) =>
	button([icon ? symbol(icon) : '', text], onclick, { id, class: 'button flat', 'aria-haspopup': popup });

function addModes(modes, enter) {
	$('modes').append(...modes.map(([name, title]) => button(title, () => enter(name), { id: 'mode-' + name, class: 'mode' })));
}

function breakRows(title, parts, nameOf = part => part.name) {
	const faults = part => mainActions(part).filter(item => item.matches('.bad, .cold'));
	const rows = parts.filter(part => part.last).slice(0, BREAK_ROWS_MAX).map(part => [nameOf(part), faults(part)])
		.filter(([, items]) => items.length)
		.map(([name, items]) => el('div', { class: 'actions', role: 'group', 'aria-label': name }, el('span', {}, name), items));
	return rows.length ? [el('h3', { class: 'eyebrow' }, title), ...rows] : [];
}

function breakMenu() {
	const repairs = repairActions();
	return el('div', { id: 'faults' },
		repairs.length ? [el('h3', { class: 'eyebrow' }, 'Repair'), el('div', { class: 'actions' }, repairs)] : [],
		breakRows('Servers', film.of.node),
		breakRows('Branches', film.of.site.filter(site => model.sites.some(({ name }) => name === site.name))),
		breakRows('Applications', film.of.program.filter(program => program.role === 'application'), programLabel),
		breakRows('Gateways and trunks', film.of.device.filter(device => ['gateway', 'trunk'].includes(device.type))),
		el('p', { class: 'hint' }, 'For more, click anything on the map.'));
}

function drawToolbar() {
	const learning = tab === 'lessons' || !!story?.lesson, current = document.body.dataset.mode || (learning ? 'learn' : 'play');
	const hasMap = tab !== 'lessons' && !['front', 'bring'].includes(current);
	for (const mode of $('modes').children)
		mode.setAttribute('aria-pressed', mode.id === 'mode-' + current);
	$('tab-lessons').hidden = !story?.lesson || current !== 'learn';
	$('break').hidden = !hasMap || storyPlays() && !!(story.max || !story.over);
	$('inspect').hidden = !hasMap;
	$('inspect').setAttribute('aria-expanded', !$('inspector').hidden);
	const fresh = $('faults') && !$('menu').hidden && breakMenu();
	if (fresh && fresh.textContent !== $('faults').textContent)
		$('faults').replaceWith(fresh);
}

function startToolbar() {
	const unfold = toolButton('unfold', 'menu', '', () => setUnfolded(!$('bar').matches('.unfolded')));
	function setUnfolded(on) {
		$('bar').classList.toggle('unfolded', on);
		unfold.setAttribute('aria-expanded', on);
	}
	unfold.ariaLabel = 'Menu';
	$('bar').append(toolButton('tab-lessons', 'book', 'All lessons', () => choose(tab === 'lessons' ? '' : 'lessons')),
		button([symbol('bolt'), el('span', {}, 'Break', el('span', {}, ' something'))], e => openMenu(e.currentTarget, 'Break something', breakMenu()),
			{ id: 'break', 'aria-haspopup': 'dialog' }),
		toolButton('inspect', 'panel', 'Inspect', () => choose($('inspector').hidden ? 'signals' : '')), unfold);
	$('bar').addEventListener('click', e => e.target.closest('button:not(#unfold)') && setUnfolded(false));
	$('bar').addEventListener('change', () => setUnfolded(false));
	$('tabs').append(button(symbol('cross'), () => { choose(''); $('inspect').focus(); }, { id: 'close-inspector', 'aria-label': 'Close' }));
}
