// The panels of Design: what can be changed about each part of the map, and the questions that an edit raises.
/* global $, el, symbol, button, capital, player, openMenu, closeMenu, popup, isGateway, siteName, design, editDesign, serversOf,
   nameInEdits, hasRouter, orderServers */
/* exported pickInDesign, addMenu, showRefusal, confirmRewrite */
const SITE_ADDITIONS = { server: 'Server', pool: 'Pool of phones', application: 'Application', gateway: 'Gateway', router: 'SRST router' };

// Makes the edit from a panel, which it closes.
function submitEdit(edit) {
	const { from } = popup;
	closeMenu();
	editDesign(edit, from);
}

const editButton = (content, edit, attributes) => button(content, () => submitEdit(edit), attributes);
const panelSection = (title, ...items) => [el('h3', { class: 'eyebrow' }, title), el('div', { class: 'actions' }, ...items)];

// A field with a button that makes editOf(value).
function editForm(input, label, editOf) {
	return el('form', { class: 'actions', onsubmit(e) {
		e.preventDefault();
		submitEdit(editOf(input.value.trim()));
	} }, input, el('button', { type: 'submit', class: 'button' }, label));
}

function additions(site) {
	const routed = hasRouter(player.film, site), kinds = Object.keys(SITE_ADDITIONS).filter(kind => kind !== 'router' || site.value.id && !routed);
	return [...kinds.map(kind => editButton([symbol('plus'), SITE_ADDITIONS[kind]], { op: 'add', kind, site: site.name })),
		routed && editButton([symbol('dash'), 'Remove its SRST router'], { op: 'remove', kind: 'router', name: site.name })];
}

const addMenu = (site, from) => openMenu(from, 'Add at ' + siteName(site), el('div', { class: 'actions' }, additions(site)));

function serverList(owner) {
	const { film } = player, servers = serversOf(film, owner), role = owner.kind === 'pool' ? '' : 'ctimanager';
	const ordering = (content, list, attributes) => button(content, () => {
		const { from } = popup;
		closeMenu();
		orderServers(owner, list, from);
	}, attributes);
	const row = (name, i) => {
		const others = servers.filter(other => other !== name), earlier = [...others.slice(0, i - 1), name, ...others.slice(i - 1)];
		return el('li', {}, el('b', {}, name), el('small', {}, i ? 'backup' : 'primary'),
			i > 0 && ordering('Move up', earlier, { class: 'button flat', 'aria-label': `Move up ${name}` }),
			others.length > 0 && ordering(symbol('cross'), others, { class: 'button flat', 'aria-label': `Take ${name} off the list` }));
	};
	const unused = film.present('node').filter(node => !servers.includes(node.name) && film.program(node.number, role)?.value);
	return [el('h3', { class: 'eyebrow' }, 'Servers, in order'), el('ol', { class: 'servers' }, servers.map(row)), el('div', { class: 'actions' },
		unused.map(({ name }) => ordering([symbol('plus'), name], [...servers, name])),
		!unused.length && servers.length === 1 && el('span', { class: 'hint' }, 'For a backup, first add a server to a site.'))];
}

function deviceForms(pool) {
	const count = (kind, value) => el('input', { type: 'number', min: 1, max: 1000, value, required: true, 'aria-label': 'Number of ' + kind });
	return panelSection('Devices', ['phones', 'ports'].map(kind =>
		editForm(count(kind, 4), 'Add ' + kind, text => ({ op: 'add', kind, pool: pool.name, count: Number(text) }))));
}

function moveButtons({ kind, name }, thing) {
	const others = player.film.present('site').filter(site => site.name !== thing.value.site);
	const choice = el('select', { class: 'button', 'aria-label': 'Site' }, others.map(site => el('option', { value: site.name }, siteName(site))));
	return others.length ? [el('h3', { class: 'eyebrow' }, 'Move it to'), editForm(choice, 'Move', site => ({ op: 'move', kind, name, site }))] : [];
}

// Returns the { kind, name } that edits take for a thing of the map, or null.
function objectOf(thing) {
	const kind = thing.kind === 'device' && isGateway(thing) ? 'gateway' :
		{ node: 'server', site: 'site', pool: 'pool', device: 'device', application: 'application', router: 'router' }[thing.role ?? thing.kind];
	return kind && thing.type !== 'media resource' ? { kind, name: kind === 'router' ? thing.value.site : nameInEdits(thing) } : null;
}

function nameAndRemoval(object, thing) {
	const hint = text => el('p', { class: 'hint' }, text);
	const field = el('input', { id: 'object-name', value: object.name, required: true, autocomplete: 'off', 'aria-label': 'Name' });
	const removal = editButton('Remove', { op: 'remove', ...object }, { id: 'remove-object', class: 'button danger' });
	if (object.kind === 'site' && !thing.value.id)
		return hint('The main site has all that is at no branch. It cannot be renamed or removed.');
	if (object.kind === 'router')
		return [hint('It has the name of its site.'), removal];
	return [el('h3', { class: 'eyebrow' }, 'Name'), editForm(field, 'Rename', to => ({ op: 'rename', ...object, to })), removal,
		hint('Its other settings are under Lua.')];
}

// Opens the panel for a part. Returns true, or undefined if Design has none for it.
function pickInDesign(part, from) {
	const thing = ['callmanager', 'ctimanager'].includes(part.role) ? player.film.node(part.node) : part, object = thing.value && objectOf(thing);
	if (!object)
		return undefined;
	const { kind, name } = object, hasList = kind === 'pool' || kind === 'application';
	const place = thing.value.site ? ' at ' + siteName({ name: thing.value.site }) : '';
	const note = thing.kind === 'device' ? `${thing.type} ${thing.number}` : kind + place;
	openMenu(from, kind === 'router' ? 'SRST router' + place : [name + ' ', el('small', {}, note)],
		hasList && serverList(thing), kind === 'pool' && deviceForms(thing), kind === 'site' && panelSection('Add', additions(thing)),
		(hasList || kind === 'server') && moveButtons(object, thing), nameAndRemoval(object, thing));
	if (document.activeElement.matches('input')) // it would open a phone's keyboard
		popup.box.focus();
	player.map.select(thing);
	player.selected = { part: thing };
	return true;
}

const anchorFor = from => from?.isConnected && from.checkVisibility({ visibilityProperty: true }) && from.focus ? from : $('undo');

function showRefusal(edit, { error, dependents, removable }, from) {
	if (!dependents?.length)
		openMenu(anchorFor(from), 'Nothing was changed', el('p', { role: 'alert' }, capital(error)));
	else
		openMenu(anchorFor(from), edit.name + ' is in use', el('p', {}, removable ? 'These depend on it. They go with it, except as noted:' : 'These depend on it:'), el('ul', { id: 'dependents' }, dependents.map(text => el('li', {}, text))),
			removable ? editButton('Remove it anyway', { ...edit, with_dependents: true }, { id: 'remove-anyway', class: 'button danger' }) :
				el('p', { role: 'alert' }, capital(error)));
}

// Resolves with whether the user agrees.
function confirmRewrite({ dropped = [] }, from) {
	const kept = design.original ? 'Download has your original.' : 'Your original is kept under Test, Your files, and under Download.';
	return new Promise(resolve => {
		const answer = agrees => () => {
			resolve(agrees);
			closeMenu();
		};
		openMenu(anchorFor(from), 'This rewrites your text', el('p', {}, 'An edit on the map writes the topology again, without comments and loops. ' + kept),
			dropped.length > 0 && el('ul', {}, dropped.map(text => el('li', {}, text))),
			el('div', { class: 'actions' }, button('Rewrite it', answer(true), { id: 'rewrite', class: 'button primary' }), button('Cancel', answer(false))));
		popup.onHidden = () => resolve(false);
	});
}
