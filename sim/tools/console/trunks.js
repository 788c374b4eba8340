// The Trunks tab. It reads the state again whenever a trunk raises an alarm or a program changes its state.
/* global model, el, $, post, changed, draw, openMenu, withButtons */
/* exported drawTrunks, refreshTrunks, trunksTally */
let trunksAsked = false;

function onTrunks(answer) {
	trunksAsked = false;
	if (!answer.status) {
		const state = JSON.parse(answer.output);
		model.trunks = state.trunks || [];
		model.routeLists = state.route_lists || [];
	}
	changed.add('trunks');
	draw();
}

function refreshTrunks() {
	if (trunksAsked || !model.trunksStale)
		return;
	trunksAsked = true;
	model.trunksStale = false;
	post('do', { verb: 'status', args: { json: 'true' } }).then(onTrunks);
}

function trunksTally() {
	const impaired = model.trunks.filter(t => /^(No|Partial) Service$/.test(t.service)).length +
		model.routeLists.filter(l => !l.in_service).length;
	return impaired ? impaired + ' impaired' : '';
}

function whyButton(name) {
	return el('button', { type: 'button', 'aria-haspopup': 'dialog', title: 'Explain its state', onclick: async e => {
		const text = el('pre');
		openMenu(e.currentTarget, name, text);
		const answer = await post('do', { verb: 'why', args: { name } });
		text.append(...withButtons(answer.output || answer.error));
	} }, name);
}

const trunkTable = (headings, bodies) => bodies.length ?
	el('table', {}, el('thead', {}, el('tr', {}, ...headings.map(text => el('th', {}, text)))), ...bodies) : '';

function trunkRows(trunk) {
	const service = trunk.service + (trunk.service === 'Unknown' && !trunk.ping ? ' (no ping)' : '');
	const destination = d => d.address + (d.state === 'unknown' ? '' : ' ' + d.state) + (d.reason ? ' (' + d.reason + ')' : '');
	const nodes = trunk.nodes.length ? trunk.nodes : [{ node: '-', reason: '', destinations: [] }];
	return el('tbody', {}, ...nodes.map((node, i) => el('tr', { class: !i && /^(No|Partial) /.test(service) && 'grave' },
		i ? null : el('th', { scope: 'rowgroup', rowspan: nodes.length }, whyButton(trunk.name)),
		i ? null : el('td', { rowspan: nodes.length }, service),
		el('td', {}, node.node), el('td', {}, node.reason || node.destinations.map(destination).join(', ')))));
}

const routeListRow = list => el('tbody', {}, el('tr', { class: !list.in_service && 'grave' },
	el('th', { scope: 'row' }, whyButton(list.name)),
	el('td', {}, list.in_service ? 'in service' : 'out of service: ' + list.reason),
	el('td', {}, list.nodes.join(', ')), el('td', {}, list.choices.join(', '))));

function drawTrunks() {
	$('pane-trunks').replaceChildren(
		trunkTable(['trunk', 'service', 'node', 'destinations'], model.trunks.map(trunkRows)),
		trunkTable(['route list', 'state', 'runs on', 'trunks'], model.routeLists.map(routeListRow)));
}
