// What ties the page together: the stream of news, frames, menus and requests.
const token = studentSecret || location.hash.slice(1);
const TABS = [['signals', 'Signals'], ['calls', 'Calls'], ['devices', 'Devices'], ['chart', 'Chart'], ['trunks', 'Trunks'], ['links', 'Links'], ['alarms', 'Alarms'], ['lessons', 'Lessons']];
const DEVICE_ROW = 26;
const PANE_MS = 100; // nobody reads faster than that; what one does oneself is shown at once
let tab = 'signals', frame = 0, paneDrawn = 0, paneTimer = 0;

// ---- requests --------------------------------------------------------------------------------
async function post(path, body) {
	try {
		const answer = await fetch(path, { method: 'POST', headers: { 'X-Rehome-Token': token },
			body: JSON.stringify(body) });
		return answer.ok ? await answer.json() : { status: 2, error: await answer.text() };
	} catch (e) {
		return { status: 3, error: 'the console is not responding' };
	}
}

function say(text, bad) {
	$('said').textContent = text;
	$('said').className = bad ? 'bad' : '';
	clearTimeout(say.timer);
	say.timer = setTimeout(() => { $('said').textContent = ''; }, bad ? 12000 : 5000);
}

// who: { subject, name }, whose verb it is; the cluster's, unless told.
async function act(verb, args, who) {
	closeMenu();
	const answer = await post('do', { verb, args, subject: 'cluster', name: '', ...who });
	say(answer.status ? answer.error : answer.line, answer.status);
}

// ---- menus -----------------------------------------------------------------------------------
let menuFrom = null;

function closeMenu() {
	if ($('menu').hidden)
		return;
	$('menu').hidden = true;
	if (menuFrom && menuFrom.isConnected)
		menuFrom.focus();
}

// Beside what was clicked, and whole in the window; again when it has grown.
function placeMenu() {
	const menu = $('menu'), at = menuFrom.getBoundingClientRect();
	menu.style.left = Math.max(8, Math.min(at.left, innerWidth - menu.offsetWidth - 8)) + 'px';
	menu.style.top = Math.max(8, at.bottom + menu.offsetHeight + 8 < innerHeight || at.top < menu.offsetHeight ?
		Math.min(at.bottom + 4, innerHeight - menu.offsetHeight - 8) : at.top - menu.offsetHeight - 4) + 'px';
}

function openMenu(from, title, note, ...items) {
	const menu = $('menu');
	menu.replaceChildren(el('h3', {}, title), el('p', {}, note), ...items.filter(i => i));
	menu.hidden = false;
	menuFrom = from;
	menu.classList.remove('wide');
	placeMenu();
	const first = menu.querySelector('button, input') || menu;
	first.focus();
	if (first.select)
		first.select(); // what is typed takes the place of what it proposes
}

const action = (label, help, does, kind) => el('button', { type: 'button', class: 'action ' + (kind || ''), onclick: does },
	el('b', {}, label), ' ', el('span', {}, help));

function since(p) {
	const s = Math.max(0, (model.now - p.since) / 1000);
	return s < 100 ? Math.round(s) + ' s' : Math.round(s / 60) + ' min';
}

function faults(target, states) {
	const runs = states.some(s => s === 'ready' || s === 'starting');
	return [
		runs && action('Kill', 'stop immediately (SIGKILL)', () => act('kill', { target }), 'bad'),
		runs && action('Freeze', 'suspend (SIGSTOP)', () => act('freeze', { target }), 'cold'),
		states.includes('frozen') && action('Thaw', 'resume (SIGCONT)', () => act('thaw', { target }), 'good'),
		runs && action('Shut down', 'stop gracefully (SIGTERM)', () => act('term', { target })),
		states.includes('down') && action('Start', '', () => act('start', { target }), 'good'),
	];
}

function replicationButton(node) {
	if (node === model.nodes.find(name => name))
		return false; // the publisher
	return model.unreplicated.has(node) ?
		action('Repair replication', '', () => act('repair_replication', { node }), 'good') :
		action('Break replication', 'miss configuration changes', () => act('break_replication', { node }), 'cold');
}

function overloadButton(p) {
	if (p?.app !== APP.callmanager || p.state !== 'ready')
		return false;
	return p.overload_ms ? action('Relieve', 'end the overload', () => act('relieve', { node: serverName(p.node) }), 'good') :
		action('Overload', 'refuse new calls (Code Yellow)', () => act('overload', { node: serverName(p.node) }), 'cold');
}

const bootButton = target => action('Start', 'boot ' + target, () => act('start', { target }), 'good');

function nodeMenu(from, node) {
	const name = model.nodes[node - 1], own = [...model.programs.values()].filter(p => p.node === node && p.active);
	const off = [...model.programs.values()].some(p => p.node === node && p.power === 'off');
	openMenu(from, name, 'Applies to every program on this node.', ...(off ? [bootButton(name)] : faults(name, own.map(p => p.state))),
		!off && action('Power off', 'peers hear only silence', () => act('power_off', { node: name }), 'bad'),
		overloadButton(own.find(p => p.app === APP.callmanager)), replicationButton(name));
}

function siteMenu(from, name) {
	const s = model.sites.find(other => other.name === name), site = { site: name };
	openMenu(from, 'Site ' + name, wanWords(s) + '. ' + siteMembers(s),
		(s.wan === 'up' || s.flapping) && action('Fail WAN', 'isolate the site', () => act('fail_wan', site), 'bad'),
		!s.flapping && action('Flap WAN', 'down for 60 s and up for 30 s, until restored',
			() => act('flap_wan', { ...site, down: '60s', up: '30s' }), 'cold'),
		(s.wan === 'down' || s.flapping) && action('Restore WAN', '', () => act('restore_wan', site), 'good'));
}

function cutButton(a, b, link) {
	const cut = model.cuts.has([a, b].sort().join(' '));
	return action(cut ? 'Heal' : 'Cut', 'link to ' + b + (link.up ? '' : ', out of service'),
		() => act(cut ? 'heal' : 'cut', { a, b }), cut ? 'good' : '');
}

function programMenu(from, key) {
	const p = model.programs.get(key);
	const links = [...model.links.values()].filter(l => l.from === key && model.programs.has(l.to));
	const out = links.filter(l => !l.up).length;
	openMenu(from, p.name, stateWord(p) + ' for ' + since(p) + (p.pid ? ', PID ' + p.pid : '') + (p.end ? ', ' + p.end : '') +
		(links.length ? ', ' + plural(links.length, 'link') + (out ? ', ' + out + ' out of service' : '') : ''),
		HANDS[p.kind] && p.state === 'ready' && useButton({ subject: p.kind, name: p.name.slice(4) }, p.device, p.name.slice(4)),
		...(p.power === 'off' ? [bootButton(model.nodes[p.node - 1])] : faults(p.name, [p.state])), overloadButton(p),
		links.length && el('details', {}, el('summary', {}, 'Cut or heal a link'),
			...links.map(l => cutButton(p.name, programName(l.to), l))));
}

const useButton = (who, device, title) => action('Open keypad', '', () => takeInHand(who, device, title), 'good');

function deviceMenu(from, d) {
	const off = [...d.stations].some(key => model.stations.get(key)?.state === 'off');
	const at = off ? 'unplugged' : d.node ? 'registered with ' + serverName(d.node) : d.kind === 'phone' ? 'out of service' :
		d.kind === 'outside phone' ? 'not registered: no SIP phone is using its credentials' :
		'not registered: no application has it open, or no CallManager in its group is available';
	const number = el('input', { id: 'call-number', size: 8, value: callee(d), inputmode: 'tel', autocomplete: 'off' });
	const why = el('pre', { hidden: true });
	const who = { subject: 'phone', name: d.name }, phone = verb => () => act(verb, {}, who);
	openMenu(from, d.number + '  ' + d.name, d.kind + ', ' + at + d.calls.map(c => '; ' + callWords(c)).join(''),
		d.kind === 'phone' && rings(d.calls) && action('Answer', '', phone('answer'), 'good'),
		d.kind === 'phone' && d.calls.length > 0 && action('Hang up', '', phone('hangup'), 'bad'),
		d.kind === 'phone' && talks(d.calls) && action('Hold', '', phone('hold')),
		d.kind === 'phone' && holds(d.calls) && action('Resume', '', phone('resume')),
		d.kind === 'phone' && !d.calls.length && el('form', { class: 'action', onsubmit: e => {
			e.preventDefault();
			act('call', { number: number.value }, who);
		} }, el('label', {}, 'Call ', number), ' ', el('button', { type: 'submit' }, 'Call')),
		d.kind === 'phone' && useButton(who, d.name, 'Phone ' + d.number),
		d.kind === 'phone' && (off ? action('Plug in', 'boot and register', () => act('plug', { phone: d.name }), 'good') :
			action('Unplug', 'remove power and network', () => act('unplug', { phone: d.name }), 'bad')),
		action('Why?', 'explain its registration state', async () => {
			const answer = await post('do', { verb: 'why', args: { name: d.name } });
			why.hidden = false;
			why.textContent = answer.output || answer.error;
			$('menu').classList.add('wide'); // its lines have 80 columns
			placeMenu();
		}), why);
}

// Somebody who is free.
function callee(d) {
	const other = model.devices.find(o => o.kind.endsWith('phone') && o !== d && o.node && !o.calls.length && o.number !== d.number);
	return other ? other.number : '';
}

// ---- time ------------------------------------------------------------------------------------
async function moveTime(how) {
	const answer = await post('time', { time: how });
	if (answer.status)
		say(answer.error, true);
}

// It may come before what tells how the clock is read.
function onTime(t) {
	model.time = t;
	if (!model.ready)
		return;
	model.now = t.now;
	changed.add('chart');
	model.paused = t.paused;
	$('time').hidden = false;
	$('clock').textContent = clock(t.now);
	$('pause').textContent = t.paused ? 'Continue' : 'Pause';
	if (document.activeElement !== $('speed'))
		$('speed').value = t.speed;
}

function startTime() {
	$('pause').addEventListener('click', () => moveTime(model.paused ? 'go' : 'pause'));
	for (const b of document.querySelectorAll('[data-time]'))
		b.addEventListener('click', () => moveTime(b.dataset.time));
	$('speed').addEventListener('change', () => moveTime($('speed').value));
}

// ---- the panes -------------------------------------------------------------------------------
function drawList() {
	const box = $('device-list'), find = $('device-find').value.trim().toLowerCase();
	const where = d => d.node ? serverName(d.node) : d.kind === 'phone' ? 'out of service' : 'not registered';
	const list = find ? model.devices.filter(d => (d.name + ' ' + d.number + ' ' + d.kind + ' ' + where(d)).toLowerCase()
		.includes(find)) : model.devices;
	const first = Math.max(0, Math.floor(box.scrollTop / DEVICE_ROW) - 3), n = Math.ceil(box.clientHeight / DEVICE_ROW) + 6;
	const space = $('device-space'), focus = document.activeElement.dataset && document.activeElement.dataset.row;
	space.style.height = list.length * DEVICE_ROW + 'px';
	setChildren(space, list.slice(first, first + n).map((d, i) => {
		d.row = d.row || el('button', { type: 'button', role: 'option', 'data-row': d.i, onclick: e => deviceMenu(e.currentTarget, d) },
			el('b', {}, d.number), el('span', {}, d.name), el('span', {}, d.kind), el('span'), el('span'));
		d.row.className = 'device-row' + callClass(d.calls);
		d.row.setAttribute('aria-setsize', list.length);
		d.row.setAttribute('aria-posinset', first + i + 1);
		d.row.children[3].textContent = where(d);
		d.row.children[4].textContent = d.calls.map(callWords).join(', ');
		d.row.style.transform = 'translateY(' + (first + i) * DEVICE_ROW + 'px)';
		return d.row;
	}));
	focusAgain('row', focus);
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
	const programs = [...model.programs.values()].filter(p => [...model.links.values()].some(l => l.from === p.key || l.to === p.key));
	const cell = (a, b) => {
		const link = model.links.get(a.key + '>' + b.key), back = model.links.get(b.key + '>' + a.key);
		if (a === b || !link && !back)
			return el('td');
		const up = (!link || link.up) && (!back || back.up), half = !up && ((link && link.up) || (back && back.up));
		const cut = model.cuts.has([a.name, b.name].sort().join(' '));
		const words = a.name + ' to ' + b.name + ': ' + (up ? 'in service' : half ? 'one side only' : 'out of service') +
			(cut ? ', cut' : '');
		return el('td', {}, el('button', { type: 'button', class: 'link-cell ' + (up ? 'up' : half ? 'half' : 'oos') + (cut ? ' cut' : ''),
			title: words + '. Click to ' + (cut ? 'heal' : 'cut') + '.', 'aria-label': words,
			onclick: () => act(cut ? 'heal' : 'cut', { a: a.name, b: b.name }) }, up ? '●' : half ? '◐' : '○'));
	};
	$('pane-links').replaceChildren(el('p', { class: 'hint' }, '● in service, ◐ one side only, ○ out of service. Click a link to cut or heal it.'),
		el('div', { class: 'wide' }, el('table', { class: 'matrix' }, el('thead', {}, el('tr', {}, el('td'),
			...programs.map(p => el('th', { scope: 'col' }, el('span', {}, p.name))))), el('tbody', {}, ...programs.map(a =>
			el('tr', {}, el('th', { scope: 'row' }, a.name), ...programs.map(b => cell(a, b))))))));
}

function drawAlarms() {
	const list = model.alarms.slice(-100).reverse(), more = model.alarmsGone || model.alarms.length > 100;
	$('pane-alarms').replaceChildren(more ? el('p', { class: 'hint' }, 'Some older alarms are not shown.') : '',
		list.length ? el('table', {}, el('thead', {}, el('tr', {}, ...['time', 'alarm', 'details']
		.map(t => el('th', {}, t)))), el('tbody', {}, ...list.map(a => el('tr', { class: a.severity < 5 ? 'grave' : '' },
		el('td', { class: 'time' }, clock(a.time)), el('td', {}, a.name), el('td', {}, a.text + ' ',
			el('small', {}, a.fields.filter(f => !/^(AppID|ClusterID)=/.test(f)).join('  '))))))) :
		el('p', { class: 'hint' }, 'No alarms.'));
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

const PANES = { signals: drawLadder, calls: drawCalls, devices: drawList, chart: drawChartPane, trunks: drawTrunks, links: drawLinks, alarms: drawAlarms, lessons: drawLessons };
const PARTS = { signals: 'ladder', calls: 'calls', devices: 'devices', chart: 'chart', trunks: 'trunks', links: 'links', alarms: 'alarms', lessons: 'lessons' };

function choose(name) {
	tab = name;
	for (const [key] of TABS) {
		$('pane-' + key).hidden = key !== name;
		$('tab-' + key).setAttribute('aria-selected', key === name);
		$('tab-' + key).tabIndex = key === name ? 0 : -1;
	}
	changed.add(PARTS[name]).add('at once');
	draw();
}

function makeTabs() {
	$('tabs').replaceChildren(...TABS.map(([key, title]) => el('button', { type: 'button', role: 'tab', id: 'tab-' + key,
		'aria-controls': 'pane-' + key, onclick: () => choose(key) }, title, el('span', { class: 'tally' }))));
	$('tabs').addEventListener('keydown', e => {
		const step = { ArrowRight: 1, ArrowLeft: -1 }[e.key], shown = TABS.filter(([key]) => !$('tab-' + key).hidden);
		const i = shown.findIndex(t => t[0] === tab);
		if (!step)
			return;
		choose(shown[(i + step + shown.length) % shown.length][0]);
		$('tab-' + tab).focus();
	});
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
	const command = model.host === 'virtual' ? 'rehome up --management' : own.length ?
		'rehome ' + (own[0].state === 'frozen' ? 'thaw ' : 'start ') + (own[0].power === 'off' ? model.nodes[own[0].node - 1] : own[0].name) :
		'rehome activate ' + model.nodes.find(n => n) + ' management';
	if (!box.textContent.endsWith(command))
		box.replaceChildren('For administration pages, run ', el('code', {}, command));
}

function drawHead() {
	const out = new Set([...model.links.values()].filter(l => !l.up && model.programs.has(l.to))
		.map(l => [l.from, l.to].sort().join(' '))).size;
	const tally = { calls: listCalls().length || '', devices: model.devices.length.toLocaleString('en'), links: out ? out + ' out' : '',
		trunks: trunksTally(), alarms: model.alarms.filter(a => a.severity < 5).length || '' };
	for (const [key, text] of Object.entries(tally)) {
		const e = $('tab-' + key).lastChild;
		e.textContent = text;
		e.classList.toggle('grave', (key === 'links' || key === 'trunks') && !!text);
	}
	$('tab-trunks').hidden = !model.trunks.length && !model.routeLists.length && tab !== 'trunks';
	drawAdmin();
	$('cluster').textContent = model.topology;
	$('where').textContent = (model.host === 'virtual' ? 'virtual time' : model.address + '.0/24') + (model.realistic ? ', realistic mode' : '');
	$('counts').textContent = plural(model.nodes.filter(n => n).length, 'node') + ', ' + plural(model.programs.size, 'program') + ', ' +
		plural(model.devices.length, 'device');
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
	const all = changed.has('all');
	if (all)
		makeCards();
	if (all || changed.has('nodes'))
		drawPrograms();
	if (all || changed.has('devices')) {
		drawDevices(all);
		drawHands();
	}
	drawHead();
	refreshTrunks();
	const part = PARTS[tab], wanted = changed.has(part), now = performance.now();
	const late = wanted && !all && !changed.has('at once') && now - paneDrawn < PANE_MS;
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

function listen() {
	const events = new EventSource('events?token=' + encodeURIComponent(token));
	const on = (name, does) => events.addEventListener(name, e => { does(JSON.parse(e.data)); draw(); });
	events.onerror = () => {
		live('not connected', false);
		notice('Connection lost: the console or its cluster has shut down. Run "rehome console" and open the new address.');
	};
	if (studentSecret)
		startStudent(events);
	on('snapshot', s => {
		onSnapshot(s);
		if (s.host === 'real') { // its clock counts from the machine's start
			const now = new Date();
			model.day = now - new Date(now).setHours(0, 0, 0, 0) - s.now;
			$('time').hidden = true;
		}
		if (model.time)
			onTime(model.time);
		if (model.story)
			onStory(model.story);
		checkHands();
		live('live', true);
		notice('');
	});
	on('history', h => {
		onHistory(h);
		$('story-leave').hidden = !h.can_leave;
	});
	on('news', onNews);
	on('time', onTime);
	on('chart', chart => { model.chart = chart; changed.add('chart'); });
	on('anew', () => { // lived through again: what comes next tells all
		model.time = null;
		model.cuts.clear();
		forgetStory();
	});
	on('programs', p => {
		onPrograms(p.programs, p.sites);
		if (model.host === 'real') // an idle cluster sends no news
			model.now = Math.max(model.now, p.now);
		changed.add('chart');
	});
	on('story', onStory);
	on('session', s => { model.session = s; drawSession(); });
	on('gone', g => {
		events.close();
		live('shut down', false);
		notice('The cluster has shut down. To start again, run "rehome up" and then "rehome console".');
	});
}

function start() {
	makeTabs();
	startLadder();
	startTime();
	choose('signals');
	drawSession();
	for (const id of ['device-find', 'device-list'])
		$(id).addEventListener(id === 'device-find' ? 'input' : 'scroll', () => { changed.add('devices').add('at once'); draw(); }, { passive: true });
	document.addEventListener('keydown', e => { if (e.key === 'Escape') closeMenu(); });
	document.addEventListener('pointerdown', e => { if (!$('menu').contains(e.target)) $('menu').hidden = true; });
	addEventListener('resize', () => { changed.add('devices').add('ladder').add('chart'); draw(); });
	$('chart-span').addEventListener('change', () => { changed.add('chart').add('at once'); draw(); });
	matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { colours = null; changed.add('all'); draw(); });
	$('save').addEventListener('submit', async e => {
		e.preventDefault();
		const answer = await post('save', { name: $('save-name').value });
		if (answer.download)
			el('a', { href: 'scenario?token=' + token, download: $('save-name').value + '.lua' }).click();
		$('saved').replaceChildren(...answer.status ? [answer.error] : ['Saved. To run it: ', el('code', {}, answer.output)]);
	});
	// The second click of a double-click, or a key that is held down, would answer the next question.
	$('story-asks').addEventListener('keydown', e => { if (e.repeat && e.key === 'Enter') e.preventDefault(); });
	$('story-asks').addEventListener('click', e => { if (e.detail > 1) e.stopPropagation(); }, true);
	$('story-leave').addEventListener('click', () => tell('lesson', {}));
	$('clear').addEventListener('click', () => post('clear', {}));
	if (token) {
		listen();
	} else {
		live('no token', false);
		notice('The access token is missing. Open the full address printed by "rehome console", including the part after #.');
	}
}
start();
