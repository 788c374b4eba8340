// What can be done to each part of the map. The actions apply to the present, so they read the film's last values.
/* global film, model, player, el, $, symbol, button, plural, post, say, act, choose, openMenu, closeMenu, latestCalls, repairable, rings,
   talks, holds, takeInHand, HANDS, story, storyPlays, withButtons */
/* exported startApplication, unopenedDevices, action, actionsFor, mainActions, applicationMenu */
const OPENED_MAX = 20; // devices that an application from the page opens

// An action with a symbol is a main one. The others are behind "More".
const ACTION_SYMBOLS = {
	Start: 'play', Kill: 'bolt', Freeze: 'frozen', Thaw: 'play', 'Cut off': 'cut', 'Fail WAN': 'cut', 'Restore WAN': 'restart', Fail: 'bolt',
	Restore: 'restart', Unplug: 'power', 'Plug in': 'power', Answer: 'phone', 'Hang up': 'cross', Keypad: 'keypad',
	'Start an application': 'application', 'Cut the link': 'cut', 'Heal the link': 'restart',
};

function action(label, help, does, kind = '', icon = ACTION_SYMBOLS[label]) {
	return icon ? button([symbol(icon), el('b', {}, label)], does, { class: 'button action main ' + kind, title: help || null }) :
		button([el('b', {}, label), ' ', el('span', {}, help)], does, { class: 'action ' + kind });
}

const keypadAction = (who, device, title) => action('Keypad', '', () => takeInHand(who, device, title));

function stopActions(target, programs) {
	const states = programs.map(p => p.last.state), runs = states.some(s => s === 'ready' || s === 'starting');
	return [
		states.includes('down') && action('Start', 'run it again', () => act('start', { target }), 'good'),
		runs && action('Kill', 'crash at once', () => act('kill', { target }), 'bad'),
		runs && action('Freeze', 'hang, with connections open', () => act('freeze', { target }), 'cold'),
		states.includes('frozen') && action('Thaw', 'resume', () => act('thaw', { target }), 'good'),
		runs && action('Shut down', 'stop gracefully', () => act('term', { target })),
	];
}

function overloadAction(program) {
	if (program?.role !== 'callmanager' || program.last.state !== 'ready')
		return false;
	const node = film.nodeName(program.node);
	return repairable('relieve', program.name) ? action('Relieve', 'end the overload', () => act('relieve', { node }), 'good') :
		action('Overload', 'refuse new calls (Code Yellow)', () => act('overload', { node }), 'cold');
}

const cutAction = (a, b, cut) => action(cut ? 'Heal' : 'Cut', 'link to ' + b, () => act(cut ? 'heal' : 'cut', { a, b }), cut ? 'good' : '');

// Cuts the target off from all its peers.
function isolateAction(target, peers) {
	const connected = peers.filter(peer => !nodesAreCut(target, peer));
	return connected.length > 0 && action('Cut off', 'from ' + connected.join(', '), async () => {
		await Promise.all(connected.map(peer => act('cut', { a: target, b: peer })));
	}, 'bad');
}

const bootAction = target => action('Start', 'power ' + target + ' on', () => act('start', { target }), 'good');
const nodeOf = name => name.startsWith('app:') ? name : name.split(':')[0];
const nodesAreCut = (a, b) => [...film.lasting].some(fault => fault.last.end === 'heal' &&
	[fault.target, fault.peer].map(nodeOf).sort().join() === [a, b].sort().join());
const folded = (title, actions) => actions.length > 0 && el('details', {}, el('summary', {}, title), actions);

function nodeActions({ name, number }) {
	const own = film.of.program.filter(p => p.node === number && p.last && p.last.stop?.on !== 'service'), broken = repairable('repair_replication', name);
	const others = film.of.node.filter(node => node.last && node.number !== number);
	if (own.some(p => p.last.stop?.on === 'node'))
		return [bootAction(name)];
	return [...stopActions(name, own), own.some(p => p.last.state !== 'down') && isolateAction(name, others.map(node => node.name)),
		action('Power off', 'peers hear only silence', () => act('power_off', { node: name }), 'bad'),
		overloadAction(film.program(number)), others.some(node => node.number < number) && (broken ?
			action('Repair replication', '', () => act('repair_replication', { node: name }), 'good') :
			action('Break replication', 'miss configuration changes', () => act('break_replication', { node: name }), 'cold')),
		folded('Cut or heal a link', others.map(node => cutAction(name, node.name, nodesAreCut(name, node.name))))];
}

function programActions(program) {
	const { name, last } = program, user = name.slice(4), provider = film.named.provider.get(name)?.last?.at;
	const peers = program.role === 'application' ? film.of.program.filter(p => p.role === 'ctimanager' && p.last).map(p => p.name) :
		[...new Set(film.of.link.filter(l => l.last && (l.name === name || l.peer === name)).map(l => l.name === name ? l.peer : l.name))];
	if (last.stop?.on === 'node')
		return [bootAction(film.nodeName(program.node))];
	return [HANDS[last.kind] && last.state === 'ready' && keypadAction({ subject: last.kind, name: user }, last.device, user),
		...stopActions(name, [program]), !!provider && isolateAction(name, [film.nodeName(provider)]), overloadAction(program),
		folded('Cut or heal a link', peers.map(peer => cutAction(name, peer, repairable('heal', name, peer))))];
}

function siteActions({ name, last }) {
	const down = repairable('restore_wan', last.id), flapping = model.sites.find(s => s.name === name)?.flapping, site = { site: name };
	return [(!down || flapping) && action('Fail WAN', 'isolate the site', () => act('fail_wan', site), 'bad'),
		!flapping && action('Flap WAN', 'down for 60 s and up for 30 s, until restored', () => act('flap_wan', { ...site, down: '60s', up: '30s' }), 'cold'),
		(down || flapping) && action('Restore WAN', '', () => act('restore_wan', site), 'good')];
}

function callForm(who, label, proposed) {
	const number = el('input', { id: 'call-number', size: 6, value: proposed, inputmode: 'tel', autocomplete: 'off', 'aria-label': 'Number' });
	return el('form', { class: 'action main', onsubmit: e => {
		e.preventDefault();
		act('call', { number: number.value }, who);
	} }, number, el('button', { type: 'submit', class: 'button' }, symbol('phone'), label));
}

const idleNumber = device => film.of.device.find(d => d.type.endsWith('phone') && d.last?.at && d.number !== device.number &&
	!latestCalls(d.name).length)?.number || '';
const plugAction = ({ name }) => repairable('plug', name) ? action('Plug in', 'boot and register', () => act('plug', { phone: name }), 'good') :
	action('Unplug', 'remove power and network', () => act('unplug', { phone: name }), 'bad');
const callManagerNodes = () => film.of.program.filter(p => p.role === 'callmanager' && p.last).map(p => film.nodeName(p.node));
const nodeLinkActions = name => folded('Cut or heal a link', callManagerNodes().map(node => cutAction(name, node, nodesAreCut(name, node))));

// The calls are those of the parties in the public network.
function gatewayActions(device) {
	const calls = latestCalls(device.name), who = { subject: 'phone', name: device.name }, press = verb => () => act(verb, {}, who);
	if (repairable('plug', device.name))
		return [plugAction(device)];
	return [plugAction(device), callForm(who, 'Call in', idleNumber(device)), rings(calls) && action('Answer', '', press('answer'), 'good'),
		calls.length > 0 && action('Hang up', 'its newest call', press('hangup')), nodeLinkActions(device.name)];
}

const trunkActions = ({ name }) => [isolateAction(name, callManagerNodes()),
	action('Reset', 'drop its calls and restart it', () => act('reset', { trunk: name }), '', 'restart'), nodeLinkActions(name)];

function phoneActions(device) {
	const calls = latestCalls(device.name), who = { subject: 'phone', name: device.name }, press = verb => () => act(verb, {}, who);
	const user = el('input', { size: 8, autocomplete: 'off' });
	const logins = folded('Log in or out', [el('form', { class: 'action', onsubmit: e => {
		e.preventDefault();
		act('login', { user: user.value }, who);
	} }, el('label', {}, 'User ', user), ' ', el('button', { type: 'submit' }, 'Log in')), action('Log out', '', press('logout')),
	action('Join hunt groups', '', press('hunt_login')), action('Leave hunt groups', '', press('hunt_logout'))]);
	if (device.last.phase === 'off')
		return [plugAction(device)];
	return [rings(calls) && action('Answer', '', press('answer'), 'good'), calls.length > 0 && action('Hang up', '', press('hangup'), 'bad'),
		talks(calls) && action('Hold', '', press('hold')), holds(calls) && action('Resume', '', press('resume')),
		!calls.length && callForm(who, 'Call', idleNumber(device)), keypadAction(who, device.name, 'Phone ' + device.number),
		plugAction(device), logins];
}

// The application that the page starts does nothing by itself.
function portActions(device) {
	const app = device.last.seen.map(seen => film.program(seen.app, 'application')).find(p => p.last?.state === 'ready' && !p.last.kind);
	const calls = app ? latestCalls(device.name) : [], command = verb => () => act(verb, { device: device.name }, { subject: 'app', name: app.name.slice(4) });
	if (device.last.phase === 'closed')
		return [action('Start an application', 'which opens it', () => applicationMenu($('inspect'), device), 'good')];
	return [rings(calls) && action('Answer', 'as ' + app.name.slice(4), command('answer'), 'good'), calls.length > 0 && action('Hang up', '', command('drop'), 'bad')];
}

const DEVICE_ACTIONS = { phone: phoneActions, gateway: gatewayActions, trunk: trunkActions, port: portActions, 'route point': portActions,
	'media resource': device => [plugAction(device)] };
const ACTIONS = {
	node: nodeActions,
	program: programActions,
	site: siteActions,
	directory: ({ name }) => [repairable('restore_directory', name) ? action('Restore', '', () => act('restore_directory', { server: name }), 'good') :
		action('Fail', 'stop checking passwords', () => act('fail_directory', { server: name }), 'bad')],
	pair({ first, second }) {
		const a = film.nodeName(first), b = film.nodeName(second);
		return [nodesAreCut(a, b) ? action('Heal the link', '', () => act('heal', { a, b }), 'good') :
			action('Cut the link', '', () => act('cut', { a, b }), 'bad')];
	},
	device: device => DEVICE_ACTIONS[device.type]?.(device) || [],
};

const partActions = part => part.kind === 'pair' || part.last ? (ACTIONS[part.kind]?.(part) || []).filter(item => item) : [];
const mainActions = part => partActions(part).filter(item => item.matches('.main'));

function actionsFor(part) {
	const named = ['device', 'program', 'node', 'site'].includes(part.kind), why = el('pre', { hidden: true });
	const mayAct = !storyPlays() || story.over, own = mayAct ? partActions(part) : [];
	const signals = named && part.kind !== 'site' && action('Signals', 'show its messages', () => {
		closeMenu();
		$('find').value = part.name;
		choose('signals');
	});
	const details = named && mayAct && part.last && action('Details', 'ask the programs now', async () => {
		const answer = await post('do', { verb: 'why', args: { name: part.name } });
		why.replaceChildren(...withButtons(answer.output || answer.error));
		why.hidden = false;
	});
	const rest = [...own.filter(item => !item.matches('.main')), signals, details].filter(item => item);
	const more = el('div', { class: 'more-actions', hidden: true }, rest, why);
	const toggle = rest.length > 0 && button(['More', symbol('right')], () => {
		more.hidden = !more.hidden;
		toggle.setAttribute('aria-expanded', !more.hidden);
	}, { id: 'more', class: 'button flat', 'aria-expanded': 'false' });
	return !own.length && !toggle ? [] : [own.length > 0 && !player.live && el('p', { class: 'hint' }, 'An action returns to the present.'),
		el('div', { class: 'actions' }, own.filter(item => item.matches('.main')), toggle), more];
}

// `fields` has the user, the CTIManagers and optionally the password.
async function startApplication(fields, devices) {
	let name = fields.user;
	for (let i = 2; film.named.program.has('app:' + name); i++)
		name = fields.user + i;
	if (!await act('start-app', { name, ...fields }))
		return;
	for (const device of devices) {
		const answer = await post('do', { verb: 'open', args: { device: device.name, auto_accept: 'true' }, subject: 'app', name });
		if (answer.status)
			say(answer.error);
	}
}

const unopenedDevices = () => film.of.device.filter(device => device.last?.phase === 'closed');

// Starts an application, which opens the ports and route points that no other has open.
function applicationMenu(from, wanted) {
	const nodes = film.of.program.filter(p => p.role === 'ctimanager' && p.last).map(p => film.nodeName(p.node));
	const devices = [...new Set([wanted, ...unopenedDevices()])].filter(device => device).slice(0, OPENED_MAX);
	const choice = (names, first) => el('select', {}, names.map(name => el('option', { selected: name === first }, name)));
	const user = choice(model.users), active = choice(nodes), backup = choice([...nodes, 'none'], nodes[1] || 'none');
	const password = el('input', { type: 'password', size: 12, autocomplete: 'off', placeholder: 'optional' });
	const start = e => {
		e.preventDefault();
		const ctimanagers = [...new Set([active.value, backup.value])].filter(node => nodes.includes(node)).join();
		startApplication({ user: user.value, ctimanagers, password: password.value || undefined }, devices);
	};
	openMenu(from, 'Start an application', !model.users.length ? el('p', {}, 'This cluster has no user who may use CTI.') : [
		el('p', {}, devices.length ? `It logs in and opens ${plural(devices.length, 'port or route point', 'ports and route points')}.` : 'It logs in.'),
		el('form', { class: 'fields', onsubmit: start }, [['User', user], ['Password', password], ['CTIManager', active], ['Backup', backup]]
			.map(([label, field]) => el('label', {}, el('span', {}, label), field)), el('button', { type: 'submit', class: 'button primary' }, 'Start'))]);
}
