'use strict';
// The attendant's console. The program tells all there is whenever something has changed (state.h); a click asks for a
// verb. Names come from elsewhere: they are only ever put into the page as text.
const token = location.hash.slice(1);
const $ = id => document.getElementById(id);
let state = null, moving = null; // moving: { call, party, verb } that waits for a destination
let live = false;

function el(tag, attributes, ...children) {
	const e = document.createElement(tag);
	for (const [name, value] of Object.entries(attributes || {}))
		if (name.startsWith('on'))
			e.addEventListener(name.slice(2), value);
		else if (value !== undefined && value !== false && value !== null)
			e.setAttribute(name, value === true ? '' : value);
	e.append(...children.filter(c => c !== undefined && c !== null && c !== false));
	return e;
}

// ---- requests ----------------------------------------------------------------------------------
function notice(text) {
	if ($('notice').textContent !== text)
		$('notice').textContent = text;
	$('notice').hidden = !text;
}

async function act(verb, call, to) {
	try {
		const answer = await fetch('do', { method: 'POST', headers: { 'X-Rehome-Token': token },
			body: JSON.stringify({ verb, call: call || '', to: to || '' }) });
		if (!answer.ok)
			notice(await answer.text());
		else if (live)
			notice('');
	} catch (e) {
		notice('The console is not responding. Your phone still works.');
	}
}

// ---- who is meant ------------------------------------------------------------------------------
const may = (c, verb) => c.may.includes(verb);
const mine = verb => state.calls.filter(c => may(c, verb));
const other = c => state.calls.find(o => o.id === c.consult);
// Who waits while a colleague is asked, who answers or may yet.
const asked = () => state.calls.find(c => c.consult && ['RINGBACK', 'CONNECTED'].includes(other(c).state));
// The call that a click on a colleague is about.
const present = () => state.calls.find(c => c.state === 'CONNECTED' && may(c, 'transfer'));
// The call that a single key is about; its button shows the key.
const MEANT = {
	answer: () => mine('answer')[0],
	hold: () => mine('hold')[0],
	retrieve: () => mine('hold').length ? undefined : mine('retrieve').pop(),
	park: () => asked() ? undefined : present(),
	hangup: () => present() || mine('hangup').pop(),
};
const title = (name, number) => name ? name + ' ' + number : number || 'unknown';

function move(c, verb) {
	moving = { call: c.id, number: c.party, party: title(c.name, c.party), verb };
	draw();
	$('find').focus();
}

// What a click on somebody does now, in a word; '' = nothing.
function purpose(number) {
	const first = asked(), c = present();
	if (moving ? moving.number === number : c && !first && c.party === number)
		return ''; // nobody is put through to himself
	if (moving)
		return moving.verb === 'redirect' ? 'redirect' : 'consult';
	if (first)
		return other(first).party === number ? 'connect' : '';
	return c ? 'put through' : 'call';
}

function choose(number) {
	const what = purpose(number), c = present();
	if (moving)
		act(moving.verb, moving.call, number);
	else if (what === 'connect')
		act('transfer', asked().id);
	else if (what === 'put through')
		act('redirect', c.id, number);
	else if (what === 'call')
		act('call', '', number);
	settled();
}

// Who was sought is found: the list is whole again, and single keys work.
function settled() {
	moving = null;
	$('find').value = '';
	search('');
	if (document.activeElement === $('find'))
		$('calls').focus();
	draw();
}

function askFirst(call, number) {
	act('transfer', call.id, number);
	settled();
}

// ---- drawing -----------------------------------------------------------------------------------
const begun = new Map(); // when each call began, by this clock
let now = Date.now();

const age = since => {
	const s = Math.max(0, Math.floor((now - since) / 1000));
	return Math.floor(s / 60) + ':' + String(s % 60).padStart(2, '0');
};

function timer(c) {
	const since = Math.round(Date.now() - c.s * 1000);
	if (Math.abs((begun.get(c.id) || 0) - since) > 1000)
		begun.set(c.id, since);
	return el('time', { 'data-since': begun.get(c.id) }, age(begun.get(c.id)));
}

function tick() {
	now = Date.now();
	for (const e of document.querySelectorAll('[data-since]'))
		if (e.textContent !== age(+e.dataset.since))
			e.textContent = age(+e.dataset.since);
}

// whom: for those who hear the button alone.
const button = (key, label, does, letter, kind, whom) => el('button', { type: 'button', 'data-key': key, class: kind,
	'aria-label': whom && label + ' ' + whom, 'aria-keyshortcuts': letter, onclick: does },
	label, letter && ' ', letter && el('kbd', {}, letter));

// What is as it was stays where it is: under the mouse, the focus and the eye of a screen reader. Of what is drawn anew
// the focus comes back to the same button. If that is gone it stays at the list: on another button, or in the text, the
// next key would do what nobody meant.
function fill(id, items, none) {
	const box = $(id), old = box.contains(document.activeElement) ? document.activeElement.dataset.key : null;
	if (!items.length && none)
		items = [el(box.tagName === 'DIV' ? 'p' : 'li', { class: 'none' }, none)];
	const before = [...box.children], next = items.map(e => before.find(b => b.isEqualNode(e)) || e);
	before.filter(e => !next.includes(e)).forEach(e => e.remove());
	next.forEach((e, i) => e === box.children[i] || box.insertBefore(e, box.children[i] || null));
	if (!old || box.contains(document.activeElement))
		return;
	(box.querySelector('[data-key="' + CSS.escape(old) + '"]:enabled') || box).focus();
}

function waiting(c, i) {
	const there = may(c, 'redirect'), who = title(c.name, c.party);
	return el('li', { class: 'call' + (there ? '' : ' unseen') }, el('b', {}, who), ' ', timer(c),
		there ? el('span', { class: 'buttons' },
			button('take' + c.id, 'Take', () => act('take', c.id), i === 0 && 'T', 'good', who),
			button('send' + c.id, 'Redirect …', () => move(c, 'redirect'), '', '', who)) : el('span', { class: 'dim' }, c.text));
}

const ACTS = [['answer', 'Answer', 'A', 'good'], ['retrieve', 'Resume', 'H', 'good'], ['hold', 'Hold', 'H'],
	['transfer', 'Consult …'], ['redirect', 'Put through …'], ['park', 'Park', 'P'], ['hangup', 'Hang up', 'X', 'bad']];

// What can be done only there now, for a call that the console does not control.
const AT_THE_PHONE = { OFFERING: 'Answer on the phone.', ACCEPTED: 'Answer on the phone.', ONHOLD: 'Resume the call on the phone.' };

function own(c) {
	const consult = state.calls.find(o => o.consult === c.id), who = title(c.name, c.party), list = [];
	if (c === asked())
		list.push(button('connect' + c.id, 'Complete transfer', () => act('transfer', c.id), 'C', 'good'));
	for (const [verb, label, letter, kind] of ACTS) {
		if (!may(c, verb) || (verb === 'redirect' || verb === 'transfer' || verb === 'park') && (c.consult || consult))
			continue;
		list.push(button(verb + c.id, label, verb === 'transfer' || verb === 'redirect' ? () => move(c, verb) :
			() => act(verb, c.id), MEANT[verb] && MEANT[verb]() === c && letter, kind, who));
	}
	return el('article', { class: 'call ' + c.state.toLowerCase(), 'aria-label': who + ', ' + c.text },
		el('b', {}, who), ' ', el('span', { class: 'state' }, c.text), ' ', timer(c),
		list.length ? el('span', { class: 'buttons' }, ...list) : el('p', { class: 'hint' },
			AT_THE_PHONE[c.state] || 'You can keep talking. Hang up on the phone.'));
}

const LAMPS = { idle: 'free', rings: 'ringing', busy: 'busy', out: 'out of service', unknown: 'unknown' };

function somebody(key, name, number, lamp, words) {
	const what = purpose(number), call = !moving && !asked() && present();
	return el('li', { class: 'line ' + lamp }, el('button', { type: 'button', class: 'who', 'data-key': key, disabled: !what,
		onclick: () => choose(number) }, el('i', { class: 'lamp', 'aria-hidden': 'true' }),
		el('span', { class: 'name' }, el('b', {}, name || number), ' ', name ? number : '', ' ', el('span', { class: 'state' }, words)), ' ',
		what && el('span', { class: 'purpose' }, what)),
		call && what && el('button', { type: 'button', class: 'ask', 'data-key': 'ask' + key, 'aria-label': 'Consult ' + (name || number),
			onclick: () => askFirst(call, number) }, 'consult'));
}

function withWhom(l) {
	if (!l.party)
		return '';
	if (state.queue && l.party === state.queue.dn)
		return ', in your queue';
	const who = state.phone && l.party === state.phone.dn ? 'you' : l.with || l.party;
	return l.lamp === 'rings' ? ', from ' + who : ', with ' + who;
}

function colleague(l) {
	const words = LAMPS[l.lamp] + withWhom(l) + (l.forward ? ', forwarded to ' + l.forward : '');
	return somebody('line' + l.device + l.dn, l.name, l.dn, l.lamp, words);
}

function people() {
	const text = $('find').value.trim().toLowerCase();
	const lines = state.lines.filter(l => (l.name + ' ' + l.dn).toLowerCase().includes(text))
		.sort((a, b) => (a.name || a.dn).localeCompare(b.name || b.dn));
	const known = new Set([...state.lines, state.phone || {}].map(l => l.dn));
	const found = text ? state.found.filter(([name, number]) =>
		!known.has(number) && (name + ' ' + number).toLowerCase().includes(text)) : [];
	fill('lines', lines.map(colleague), state.lines.length ? 'No matches.' : 'No lines are watched.');
	fill('found', found.map(([name, number]) => somebody('found' + number, name, number, 'unknown', '')));
	$('found-title').hidden = !found.length;
	$('more').hidden = !found.length || !state.more;
	$('go').textContent = moving ? 'Send' : present() && !asked() ? 'Put through' : 'Call';
}

function service() {
	const cm = state.ctimanager, p = state.phone, q = state.queue;
	const item = (good, text) => el('li', { class: good ? 'r0' : 'r1' }, text);
	const at = (name, l) => !l ? item(false, name + ' is not open yet') : l.node ? item(true, name + ' at ' + l.node_name) :
		item(false, name + ' is out of service' + (l.cause ? ': ' + l.cause : ''));
	$('all').classList.toggle('before', !live);
	$('service').replaceChildren(item(live, live ? 'live' : 'not connected'));
	if (live)
		$('service').append(cm ? item(true, 'CTIManager of ' + state.ctimanager_name) : item(false, 'no CTIManager: reconnecting'),
			at('your phone', p), q === false ? '' : at('queue', q));
	$('who').textContent = p ? title(p.name, p.dn) : state.device;
	$('own').textContent = p ? p.dn : '';
}

const clock = m => String(Math.floor(m / 60)).padStart(2, '0') + ':' + String(m % 60).padStart(2, '0');

function draw() {
	if (!state)
		return;
	$('all').hidden = false;
	tick();
	if (moving && ![...state.waiting, ...state.calls].some(c => c.id === moving.call))
		moving = null;
	$('moving').hidden = !moving;
	if (moving)
		$('moving').firstElementChild.textContent = (moving.verb === 'redirect' ? 'Choose a destination for ' + moving.party + '.' :
			'Consult someone while ' + moving.party + ' is on hold.') + ' Click a colleague, or type a number.';
	service();
	fill('waiting', state.waiting.map(waiting), 'Nobody is waiting.');
	$('waiting-n').textContent = state.waiting.length || '';
	document.title = (state.waiting.length ? '(' + state.waiting.length + ') ' : '') + 'Attendant console';
	fill('calls', state.calls.map(own), 'No calls.');
	people();
	fill('past', state.past.map(([kind, name, number, minute], i) => el('li', {}, clock(minute), ' ', kind, ' ',
		button('past' + i, title(name, number), () => choose(number), '', 'link'))), 'None yet.');
	$('phones').textContent = state.phones;
}

function tellSaid(list, anew) {
	const box = $('said');
	if (anew)
		box.replaceChildren();
	for (const [time, text] of list)
		box.append(el('li', {}, el('time', {}, time), ' ', text));
	while (box.children.length > 30)
		box.firstChild.remove();
	box.scrollTop = 1e9;
}

// ---- hands -------------------------------------------------------------------------------------
let awaited = ''; // Enter came before the directory's answer

function search(text) {
	clearTimeout(search.timer);
	awaited = '';
	const sought = text.trim().toLowerCase();
	if (sought)
		search.timer = setTimeout(() => act('find', '', sought), 150);
}

function actMeant(...verbs) {
	const verb = verbs.find(v => MEANT[v]());
	if (verb)
		act(verb, MEANT[verb]().id);
}

const KEYS = {
	t: () => state.waiting.length && act('take'),
	a: () => actMeant('answer'),
	h: () => actMeant('hold', 'retrieve'),
	c: () => asked() && act('transfer', asked().id),
	p: () => actMeant('park'),
	x: () => actMeant('hangup'),
	'/': () => $('find').focus(),
};

function onKey(e) {
	if (!state)
		return;
	if (e.key === 'Escape') {
		settled();
		return;
	}
	if ( !$('keys').checked || e.ctrlKey || e.altKey || e.metaKey || e.repeat || /INPUT|TEXTAREA/.test(e.target.tagName) &&
		e.target.type !== 'checkbox')
		return;
	const does = KEYS[e.key.toLowerCase()];
	if (does) {
		e.preventDefault();
		does();
	} else if (/^[0-9*#+]$/.test(e.key)) {
		$('find').focus();
	}
}

const first = () => document.querySelector('#lines .who:enabled, #found .who:enabled');

// A number as it is; of a name the first one that is shown, or will be in a moment.
function onFind(e) {
	e.preventDefault();
	const text = $('find').value.trim();
	if (/^[0-9*#+]+$/.test(text)) {
		choose(text);
	} else if (text) {
		awaited = text;
		chooseAwaited();
	}
}

// As soon as he is shown, or the directory has nobody.
function chooseAwaited() {
	if (awaited && first()) {
		first().click();
	} else if (awaited && state.sought === awaited.toLowerCase()) {
		notice('No matches for "' + awaited + '".');
		awaited = '';
	}
}

// ---- the stream --------------------------------------------------------------------------------
const WHOLE = 'Open the full address, including the access key after #. `rehome attendant NAME page` prints it.';

function lost(refused) {
	live = false;
	notice(refused ? WHOLE : 'The console is not responding; reconnecting. Your phone still works. ' +
		'If the cluster was restarted, `rehome attendant NAME page` prints the new address.');
	if (state)
		service();
}

function listen() {
	const events = new EventSource('events?token=' + encodeURIComponent(token));
	const on = (name, does) => events.addEventListener(name, e => does(JSON.parse(e.data)));
	events.onerror = () => lost(events.readyState === EventSource.CLOSED); // else it tries again by itself
	on('state', s => {
		if (!live)
			notice('');
		live = true;
		state = s;
		draw();
		chooseAwaited();
	});
	on('said', list => tellSaid(list, true));
	on('shown', one => tellSaid([one], false));
}

// By the second click of a double-click something else may be there: the next caller, or a colleague to be called.
function onClick(e) {
	if (e.detail > 1) {
		e.preventDefault();
		e.stopPropagation();
	}
}

function start() {
	document.addEventListener('click', onClick, true);
	document.addEventListener('keydown', onKey);
	$('find-form').addEventListener('submit', onFind);
	$('find').addEventListener('input', () => { search($('find').value); if (state) people(); });
	$('stay').addEventListener('click', settled);
	setInterval(tick, 1000);
	if (token)
		listen();
	else
		notice(WHOLE);
}
start();
