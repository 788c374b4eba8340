// The Calls pane. A device holds call legs; all legs with the same global call ID (GCI) form one call.
/* global film, el, $, plural, listCalls */
/* exported drawCalls */
const CALLS_MAX = 50;

function callRows({ gci, legs }) {
	return el('tbody', {}, ...legs.map(({ device, leg }, i) => el('tr', {},
		i ? null : el('th', { scope: 'rowgroup', rowspan: legs.length }, gci || 'unknown'),
		...[leg.line, device.name, leg.state.toLowerCase().replace('onhold', 'on hold'), leg.party, film.nodeName(device.value.at)]
			.map(text => el('td', {}, text)))));
}

function drawCalls() {
	const calls = listCalls(film), more = calls.length - CALLS_MAX;
	const hint = text => el('p', { class: 'hint' }, text);
	const headings = ['call', 'line', 'device', 'state', 'other party', 'node'].map(text => el('th', {}, text));
	$('pane-calls').replaceChildren(
		calls.length ? el('table', {}, el('thead', {}, el('tr', {}, ...headings)), ...calls.slice(0, CALLS_MAX).map(callRows)) :
			hint('No active calls. Click a phone to place one.'),
		more > 0 ? hint(plural(more, 'more call') + ' not shown. Search the Devices pane by name or number.') : '');
}
