// The board beside a lesson's map. It has the order of an application's events, a user's rights, or a list.
// Each of the three functions returns { title, contents, pins }; see focus.js for the pins.
/* global el, symbol, classes, film, plural, programLabel, deviceLabel, eventsOf, eventWords, sessionsOf */
/* exported eventBoard, userBoard, listBoard */
const BOARD_EVENTS_MAX = 8, BOARD_DEVICES_MAX = 8;
// What each event is about, and whether the application then has it. The lanes stand in this order.
const EVENT_LANES = [
	{ key: () => 'session', gains: ['ProviderInService'], loses: ['ProviderOutOfService', 'ProviderClosed'] },
	{ key: event => 'device ' + event.device, gains: ['DeviceInService'], loses: ['DeviceOutOfService', 'DeviceClosed'] },
	{ key: event => 'line ' + event.dn, gains: ['LineInService'], loses: ['LineOutOfService'] },
	{ key: event => 'call ' + event.dn, gains: ['NewCall', 'ExistingCall'], loses: ['CallObservationEnded'], ends: ['CallClosed'] },
];
const GROUP_RIGHTS = { 'Standard CTI Enabled': 'may log in', 'Standard CTI Allow Control of All Devices': 'may open any device' };
const ITEM_SYMBOLS = { done: 'check', failed: 'cross' };

const boardItem = (state, ...text) => el('li', { class: state }, state && el('i', { role: 'img', 'aria-label': state }, ITEM_SYMBOLS[state] ? symbol(ITEM_SYMBOLS[state]) : '?'), el('span', {}, ...text));

function laneOf({ event }) {
	const rank = EVENT_LANES.findIndex(({ gains, loses, ends = [] }) => [...gains, ...loses, ...ends].includes(event.event)), lane = EVENT_LANES[rank];
	const look = lane?.gains.includes(event.event) ? 'good' : lane?.loses.includes(event.event) || event.event === 'Response' ? 'bad' : '';
	return { rank, key: lane?.key(event) ?? '', look };
}

// Time runs down. The session, each device, each line and each call has a lane, which is broken while it is out of service.
// The numbers also stand on the map. An event of the session belongs to the CTIManager that it had or gets.
function eventBoard(app) {
	const rows = eventsOf(film, app, BOARD_EVENTS_MAX).map(told => ({ ...told, ...laneOf(told) }));
	const lanes = [...new Set([...rows].sort((a, b) => a.rank - b.rank).map(row => row.key))], { values, index } = film.named.event.get(app.name) ?? {};
	const before = (key, i) => rows.slice(0, i).findLast(row => row.key === key)?.look ?? (rows.find(row => row.key === key).look === 'good' ? '' : 'good');
	const cell = (key, row, i) => el('i', { class: key && `from-${before(key, i)} to-${before(key, i + 1)}` }, key === row.key && el('b', { class: row.look }, row.number));
	const serverAt = i => film.program(values.slice(0, index - rows.length + i + 2).findLast(event => event.event === 'ProviderInService')?.node, 'ctimanager');
	return {
		title: `What ${programLabel(app)} is told, in order`,
		contents: el('ol', { class: 'events' }, rows.map((row, i) => el('li', {}, lanes.map(key => cell(key, row, i)), el('span', {}, eventWords(film, row.event))))),
		pins: rows.map(({ event, number, look }, i) => ({ part: film.named.device.get(event.device) ?? serverAt(i) ?? app, text: number, look })),
	};
}

// On the map, each device that the user's application has opened gets a pin.
function userBoard(name) {
	const { groups, devices, limit } = film.named.user.get(name)?.value ?? {}, app = film.present('program').find(other => programLabel(other) === name);
	if (!groups)
		return { title: 'User ' + name, contents: el('p', {}, 'The map does not have this user.'), pins: [] };
	const open = app ? sessionsOf(film, app).open.map(seen => seen.device) : [], label = device => device.type + ' ' + deviceLabel(device);
	const section = (title, items) => [el('h4', {}, title), el('ul', {}, items.length ? items : boardItem('failed', 'none'))];
	const controlled = devices.slice(0, BOARD_DEVICES_MAX).flatMap(device => film.named.device.get(device) ?? []), more = devices.length - controlled.length;
	const slots = Math.min(Math.max(limit, open.length), 2 * BOARD_DEVICES_MAX);
	return {
		title: 'User ' + name,
		contents: [section('Groups', groups.map(group => boardItem('done', group, el('small', {}, GROUP_RIGHTS[group])))),
			section('Controlled Devices', [...controlled.map(device => boardItem('done', label(device))), ...more ? [boardItem('', `and ${more} more`)] : []]),
			el('h4', {}, 'Open now'), el('p', { class: classes('meter', open.length > limit && 'over') },
				limit <= slots && Array.from({ length: slots }, (_, i) => el('i', { class: classes(i < open.length && 'used', i >= limit && 'extra') })),
				`${plural(open.length, 'device')}, ${open.length > limit ? 'over the' : 'with a'} limit of ${limit.toLocaleString('en')}`)].flat(),
		pins: open.map(part => ({ part, text: 'open', look: 'good' })),
	};
}

const listBoard = ({ title, items }) => ({ title, contents: el('ul', {}, items.map(({ text, state }) => boardItem(state, text))), pins: [] });
