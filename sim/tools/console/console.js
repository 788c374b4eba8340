// What ties the page together: the stream of news, frames, menus and requests.
const TABS = [['signals', 'Signals'], ['calls', 'Calls'], ['devices', 'Devices'], ['chart', 'Chart'], ['trunks', 'Trunks'],
	['links', 'Links'], ['alarms', 'Alarms'], ['events', 'Events'], ['session', 'Actions']];
const DEVICE_ROW = 26, EVENTS_LISTED = 40;
const SKIP_MINUTES_MAX = 15;
const PANE_MS = 100; // nobody reads faster than that; what one does oneself is shown at once
let tab = '', frame = 0, paneDrawn = 0, paneTimer = 0;

// ---- requests --------------------------------------------------------------------------------
function say(text) {
	$('said').replaceChildren(...withButtons(text));
	clearTimeout(say.timer);
	say.timer = setTimeout(() => { $('said').textContent = ''; }, 12000);
}

// who: { subject, name }, whose verb it is; the cluster's, unless told.
async function act(verb, args, who) {
	closeMenu();
	await showPresent();
	const answer = await post('do', { verb, args, subject: 'cluster', name: '', ...who });
	if (answer.status)
		say(answer.error);
	return !answer.status;
}

// ---- time ------------------------------------------------------------------------------------
async function moveTime(how) {
	const answer = await post('time', { time: how });
	if (answer.status)
		say(answer.error);
}

// Whole minutes, past the end of the wait that the timeline names.
function minutesToSkip() {
	const left = (player.told?.next.until || 0) - player.t;
	return Math.min(Math.max(Math.ceil(left / 60000), 1), SKIP_MINUTES_MAX);
}

// The button keeps the focus while it waits, which a disabled one would lose.
async function skipAhead() {
	if ($('advance').ariaDisabled === 'true')
		return;
	$('advance').ariaDisabled = 'true';
	const answer = await post('advance', { seconds: 60 * minutesToSkip() });
	$('advance').ariaDisabled = 'false';
	if (answer.status)
		say(answer.error);
}

const isVirtual = () => model.host === 'virtual';
const player = new Player($('player'), {
	actions: actionsFor,
	isLive: () => !storyPlays(),
	isPaused: () => isVirtual() && model.paused,
	onPlay: () => player.live && isVirtual() && moveTime(model.paused ? 'go' : 'pause'),
	onSkip: () => isVirtual() && !storyPlays() && showPresent().then(() => moveTime('skip')),
	onScores: () => post('scores', {}),
	onStep: way => stepStory(way),
	onMove() {
		$('now').toggleAttribute('hidden', !!(player.live || storyPlays()));
		document.body.classList.toggle('replaying', !$('now').hidden);
		$('advance').toggleAttribute('hidden', !player.live || storyPlays());
		setText($('advance'), `Skip ${minutesToSkip()} min`);
		if (film.version !== player.drawn || !player.live)
			changed.add('devices').add('calls').add('links').add('events').add('ladder');
		player.drawn = film.version;
		storyMoved();
		handlers.get('moved')?.();
		draw();
	},
});
player.live = true;

// The timeline reaches the present, unless a story is being played.
function extendTimeline() {
	if (!model.ready || !film.things.length || storyPlays())
		return;
	const passed = isVirtual() ? 0 : performance.now() - model.heard;
	player.zero = player.options.editor ? model.begins : isVirtual() ? 0 : film.start;
	player.load(film, Math.max(film.start, Math.min(model.begins, model.now)), Math.max(film.now, model.now + Math.min(passed, 1500), film === player.film ? player.to : 0));
}

async function showPresent() {
	if (story?.over)
		await leaveSteps();
	if (!storyPlays() && !player.live)
		player.goTo(Infinity);
}

function onFilm(part) {
	if (!part.since) {
		film = new Film();
		closeMenu();
	}
	if (!film.add(part))
		return;
	if (!part.since)
		checkHands();
	drawHands();
	changed.add('head');
	extendTimeline();
	refreshStory();
}

function onTime(t) {
	Object.assign(model, { now: t.now, paused: t.paused });
	changed.add('chart');
	if (document.activeElement !== $('speed'))
		$('speed').value = t.speed;
	extendTimeline();
}

function startTime() {
	player.controls.append($('time'));
	$('now').addEventListener('click', showPresent);
	$('advance').addEventListener('click', skipAhead);
	for (const b of document.querySelectorAll('[data-time]'))
		b.addEventListener('click', () => moveTime(b.dataset.time));
	$('speed').addEventListener('change', () => moveTime($('speed').value));
	setInterval(() => isVirtual() || extendTimeline(), 200);
}

// ---- the panes -------------------------------------------------------------------------------
function drawList() {
	const box = $('device-list'), find = $('device-find').value.trim().toLowerCase(), all = film.present('device');
	const list = find ? all.filter(d => (d.name + ' ' + d.number + ' ' + d.type + ' ' + placeOf(film, d).word).toLowerCase().includes(find)) : all;
	const first = Math.max(0, Math.floor(box.scrollTop / DEVICE_ROW) - 3), n = Math.ceil(box.clientHeight / DEVICE_ROW) + 6;
	const space = $('device-space');
	space.style.height = list.length * DEVICE_ROW + 'px';
	setChildren(space, list.slice(first, first + n).map((d, i) => {
		d.row = d.row || el('button', { type: 'button', role: 'option', class: 'device-row', onclick: e => player.map.parts.onPick(d, e.currentTarget) },
			el('b', {}, d.number), el('span', {}, d.name), el('span', {}, d.type), el('span'), el('span'));
		d.row.setAttribute('aria-setsize', list.length);
		d.row.setAttribute('aria-posinset', first + i + 1);
		d.row.children[3].textContent = placeOf(film, d).word;
		d.row.children[4].textContent = callsOf(film, d).map(leg => callWords(leg)).join(', ');
		d.row.style.transform = 'translateY(' + (first + i) * DEVICE_ROW + 'px)';
		return d.row;
	}));
	$('device-count').textContent = plural(list.length, 'device');
}

function drawChartPane() {
	const { chart } = model, left = 48;
	const to = Math.max(model.now, chart.samples.at(-1)?.[0] ?? 0, chart.faults.at(-1)?.[0] ?? 0);
	const from = Math.min(Math.max(chart.samples[0]?.[0] ?? to, to - (+$('chart-span').value || Infinity)), to - 1);
	const least = (to - from) / Math.max(($('chart').clientWidth - left) / 90, 1);
	const unit = least > 18e5 ? 36e5 : least > 2e4 ? 6e4 : 1, step = chartStep(least / unit) * unit;
	const ticks = [], day = model.host === 'virtual' ? 0 : model.day;
	for (let ms = Math.ceil((from + day) / step) * step - day; ms <= to; ms += step)
		ticks.push([ms, clock(ms + 0.5).slice(0, step < 1000 ? 12 : 8)]);
	drawChart($('chart'), chart, { from, to, left, ticks, time: clock });
}

function drawLinks() {
	// One that is down has no links itself: the others tell.
	const links = new Map(film.present('link').map(l => [l.name + '>' + l.peer, l.value]));
	const programs = film.present('program').filter(p => film.present('link').some(l => l.name === p.name || l.peer === p.name));
	const focus = document.activeElement.dataset.link;
	const cell = (a, b) => {
		const link = links.get(a.name + '>' + b.name), back = links.get(b.name + '>' + a.name);
		if (a === b || !link && !back)
			return el('td');
		const up = (!link || link.up) && (!back || back.up), half = !up && ((link && link.up) || (back && back.up));
		const cut = repairable('heal', a.name, b.name);
		const words = a.name + ' to ' + b.name + ': ' + (up ? 'in service' : half ? 'one side only' : 'out of service') +
			(cut ? ', cut' : '');
		return el('td', {}, el('button', { type: 'button', class: 'link-cell ' + (up ? 'up' : half ? 'half' : 'oos') + (cut ? ' cut' : ''),
			title: words + '. Click to ' + (cut ? 'heal' : 'cut') + '.', 'aria-label': words, 'data-link': a.name + ' ' + b.name,
			onclick: () => act(cut ? 'heal' : 'cut', { a: a.name, b: b.name }) }, up ? '●' : half ? '◐' : '○'));
	};
	$('pane-links').replaceChildren(el('p', { class: 'hint' }, '● in service, ◐ one side only, ○ out of service. Click a link to cut or heal it.'),
		el('div', { class: 'wide' }, el('table', { class: 'matrix' }, el('thead', {}, el('tr', {}, el('td'),
			...programs.map(p => el('th', { scope: 'col' }, el('span', {}, p.name))))), el('tbody', {}, ...programs.map(a =>
			el('tr', {}, el('th', { scope: 'row' }, a.name), ...programs.map(b => cell(a, b))))))));
	[...$('pane-links').querySelectorAll('button')].find(b => b.dataset.link === focus)?.focus();
}

function drawAlarms() {
	const list = model.alarms.filter(a => player.live || a.time <= player.t).slice(-100).reverse(), more = model.alarmsGone || model.alarms.length > 100;
	$('pane-alarms').replaceChildren(more ? el('p', { class: 'hint' }, 'Some older alarms are not shown.') : '',
		list.length ? el('table', {}, el('thead', {}, el('tr', {}, ...['time', 'alarm', 'details']
		.map(t => el('th', {}, t)))), el('tbody', {}, ...list.map(a => el('tr', { class: a.severity < 5 ? 'grave' : '' },
		el('td', { class: 'time' }, clock(a.time)), el('td', {}, a.name), el('td', {}, a.text + ' ',
			el('small', {}, a.fields.filter(f => !/^(AppID|ClusterID)=/.test(f)).join('  '))))))) :
		el('p', { class: 'hint' }, 'No alarms.'));
}

function drawEventsPane() {
	const item = ({ event, number }) => el('li', { value: number }, eventWords(film, event), ' ', el('small', {}, event.error || event.event));
	const lists = film.present('program').filter(program => program.role === 'application')
		.flatMap(app => [el('h3', {}, programLabel(app)), el('ol', {}, eventsOf(film, app, EVENTS_LISTED).map(item))]);
	const hint = lists.length ? 'What each application was told since the last fault or step.' : 'No application is running.';
	$('pane-events').replaceChildren(el('p', { class: 'hint' }, hint), ...lists);
}

function drawSession() {
	const start = model.session.length ? model.session[0][0] : 0;
	$('session').replaceChildren(...model.session.slice(-200).map(([at, line]) => el('li', {},
		el('time', {}, '+' + ((at - start) / 1000).toFixed(1) + ' s'), ' ', el('code', {}, line))));
	if (model.session.length > 200)
		$('session').prepend(el('li', { class: 'empty' }, 'Older actions are recorded, but not shown.'));
	if (!model.session.length)
		$('session').append(el('li', { class: 'empty' }, 'No actions yet.'));
	$('session').scrollTop = 1e9;
	$('save').hidden = !model.session.length;
}

const PANES = { signals: drawLadder, calls: drawCalls, devices: drawList, chart: drawChartPane, trunks: drawTrunks, links: drawLinks,
	alarms: drawAlarms, events: drawEventsPane, session: drawSession, lessons: drawLessons };
const partOfPane = name => name === 'signals' ? 'ladder' : name; // its name in `changed`

// Opens a pane of Inspect or the list of lessons, or with '' none.
function choose(name) {
	tab = name;
	for (const key of Object.keys(PANES)) {
		$('pane-' + key).hidden = key !== name;
		$('tab-' + key).setAttribute('aria-expanded', key === name);
	}
	$('course').hidden = name !== 'lessons';
	$('inspector').hidden = !name || name === 'lessons';
	drawToolbar();
	changed.add(partOfPane(name)).add('at once');
	draw();
}

function makeTabs() {
	$('tabs').replaceChildren(...TABS.map(([key, title]) => el('button', { type: 'button', id: 'tab-' + key,
		'aria-controls': 'pane-' + key, onclick: () => choose(key) }, title, el('span', { class: 'tally' }))));
}

// ---- frames ----------------------------------------------------------------------------------
// The link stays the same element, so that it keeps the focus.
function drawAdmin() {
	const own = [...model.programs.values()].filter(p => p.app === APP.management && p.active);
	const ready = model.host !== 'virtual' && own.find(p => p.state === 'ready'), box = $('admin');
	if (ready) {
		if (!box.querySelector('a'))
			box.replaceChildren(el('a', { target: '_blank', rel: 'noopener' }, 'Administration pages'));
		// With --listen, a node without an address of its own shares the first one.
		const host = model.listen ? model.listen[ready.node - 1] : model.address + '.' + ready.node;
		box.firstChild.href = 'https://' + (host ? host + ':8443' : model.listen[0] + ':' + (8442 + ready.node)) + '/ccmadmin/';
		return;
	}
	if (model.host !== 'virtual' && own.some(p => p.state === 'starting')) {
		box.replaceChildren('The administration pages are starting');
		return;
	}
	if (model.host === 'virtual' || !own.length) {
		box.replaceChildren();
		return;
	}
	const command = own[0].state === 'frozen' ? 'thaw' : 'start', target = own[0].power === 'off' ? model.nodes[own[0].node - 1] : own[0].name;
	if (box.firstChild?.title !== `${command} ${target}`)
		box.replaceChildren(button(capital(command) + ' the administration pages', () => act(command, { target }), { title: `${command} ${target}` }));
}

function drawHead() {
	const out = new Set(film.present('link').filter(l => !l.value.up).map(l => [l.name, l.peer].sort().join(' '))).size;
	const tally = { calls: listCalls(film).length || '', links: out ? out + ' out' : '', trunks: trunksTally(), session: model.session.length || '' };
	for (const [key, text] of Object.entries(tally)) {
		const e = $('tab-' + key).lastChild;
		setText(e, String(text));
		e.classList.toggle('grave', (key === 'links' || key === 'trunks') && !!text);
	}
	$('tab-trunks').hidden = !model.trunks.length && !model.routeLists.length && tab !== 'trunks';
	drawAdmin();
	$('cluster').textContent = story || model.topology === 'own' ? '' : model.topology;
	$('where').textContent = model.host === 'virtual' ? 'virtual time' : model.address + '.0/24';
	$('speed').hidden = !isVirtual() || storyPlays();
	$('signal-time').hidden = !isVirtual() || !!story;
	$('start-app').hidden = storyPlays();
	drawToolbar();
}

// At most once a frame, and only what has changed.
function draw() {
	if (!frame)
		frame = requestAnimationFrame(drawNow);
}

function drawNow() {
	frame = 0;
	if (!model.ready || !changed.size)
		return;
	drawHead();
	refreshTrunks();
	const part = partOfPane(tab), wanted = tab && changed.has(part), now = performance.now();
	const late = wanted && !changed.has('at once') && now - paneDrawn < PANE_MS;
	changed.clear();
	if (late) {
		changed.add(part);
		paneTimer = paneTimer || setTimeout(() => { paneTimer = 0; draw(); }, PANE_MS);
	} else if (wanted) {
		PANES[tab]();
		paneDrawn = now;
	}
}

// ---- the stream ------------------------------------------------------------------------------
function live(word, good) {
	$('live').textContent = word;
	$('live').className = 'badge ' + (good ? 'r0' : 'r2');
}

function notice(text) {
	$('notice').textContent = text;
	$('notice').hidden = !text;
}

// The transport passes each event to its handler.
const handlers = new Map();

function handleEvents() {
	const on = (name, does) => handlers.set(name, text => { does(JSON.parse(text)); draw(); });
	on('snapshot', s => {
		onSnapshot(s);
		if (s.host === 'real') { // its time of day is ahead of the browser's by what it has skipped
			const now = new Date(model.epoch + s.now);
			model.day = now - new Date(now).setHours(0, 0, 0, 0) - s.now;
			model.heard = performance.now();
		}
		extendTimeline();
		refreshStory();
		live('live', true);
		notice('');
	});
	on('history', h => {
		onHistory(h);
		$('story-leave').hidden = !h.can_leave;
	});
	on('news', n => { onNews(n); model.heard = performance.now(); });
	on('film', onFilm);
	on('time', onTime);
	on('chart', chart => { model.chart = chart; changed.add('chart'); });
	on('anew', () => { // lived through again: what comes next tells all
		model.ready = false;
		film = new Film();
		forgetStory();
	});
	on('programs', p => {
		onPrograms(p.programs, p.sites);
		if (model.host === 'real') // an idle cluster sends no news
			Object.assign(model, { now: Math.max(model.now, p.now), heard: performance.now() });
		changed.add('chart');
	});
	on('story', onStory);
	on('session', s => { model.session = s; changed.add('session'); });
	on('gone', () => {
		live('shut down', false);
		document.body.classList.add('gone');
		model.ready = false;
		notice('The cluster has shut down. To start again, run "rehome up" and then "rehome console".');
	});
}

function start() {
	makeTabs();
	startToolbar();
	startLadder();
	startTime();
	choose('');
	startStory();
	$('start-app').addEventListener('click', e => applicationMenu(e.currentTarget));
	for (const id of ['device-find', 'device-list'])
		$(id).addEventListener(id === 'device-find' ? 'input' : 'scroll', () => { changed.add('devices').add('at once'); draw(); }, { passive: true });
	addEventListener('resize', () => { changed.add('devices').add('ladder').add('chart'); draw(); });
	$('chart-span').addEventListener('change', () => { changed.add('chart').add('at once'); draw(); });
	$('save').addEventListener('submit', async e => {
		e.preventDefault();
		const answer = await post('save', { name: $('save-name').value });
		if (answer.download)
			download('scenario', $('save-name').value + '.lua');
		$('saved').replaceChildren(...answer.status ? [answer.error] : [answer.needs ? `Saved. Put ${answer.needs} beside it, and run: ` : 'Saved. To run it: ', el('code', {}, answer.output)]);
	});
	$('clear').addEventListener('click', () => post('clear', {}));
	handleEvents();
}
