// The ledger of each traffic: its callers over time, and a table that leads to the story of each call.
/* global $, data, drawChart, el, seconds, timeButton */
/* exported drawCallerCharts */
const CALLER_OUTCOMES = ['served', 'forwarded', 'lost', 'abandoned', 'refused', 'dropped', 'stranded', 'waiting'];
const CALLER_ROWS = 200; // that are added at a time
const CALLER_SAMPLES = 2000;
const CALLER_LEFT = 44; // pixels for the scale
const callerCharts = [];

/** @typedef {{number: string, outcome: string, dialed: number, lasted: number, offered_twice: boolean,
 *   call: ?string, says: string, story?: string[]}} Caller */
/** @typedef {{to: string, began_ns: number, unplaced: number, idle_agents: string[], callers: Caller[]}} Traffic */

/** Milliseconds on the page's clock. @param {Traffic} traffic @param {number} s since its start */
const callerTime = (traffic, s) => traffic.began_ns / 1e6 - data.zero / 1e3 + s * 1e3;

/** How many callers were on the line, by what became of them. One who is refused listens for a second.
 * @param {Traffic} traffic @param {string[]} outcomes @param {number} toMs */
function callerSamples(traffic, outcomes, toMs) {
	const step = toMs / CALLER_SAMPLES;
	const samples = Array.from({ length: CALLER_SAMPLES + 1 }, (_, i) => [i * step, ...outcomes.map(() => 0)]);
	for (const caller of traffic.callers) {
		const column = 1 + outcomes.indexOf(caller.outcome);
		const first = Math.floor(callerTime(traffic, caller.dialed) / step);
		const last = Math.floor(callerTime(traffic, caller.dialed + Math.max(caller.lasted, 1)) / step);
		for (let i = Math.max(first, 0); i <= Math.min(last, CALLER_SAMPLES); i++)
			samples[i][column]++;
	}
	return samples;
}

/** @param {HTMLElement} box @param {Traffic} traffic @param {string[]} outcomes */
function drawCallerChart(box, traffic, outcomes) {
	const to = Math.max(data.to / 1e6, 1);
	const tick = [1, 2, 5].map(k => k * 10 ** Math.floor(Math.log10(to / 4))).findLast(ms => ms <= to / 4);
	const ticks = Array.from({ length: Math.floor(to / tick) + 1 }, (_, i) => [i * tick, i * tick / 1e3 + ' s']);
	const chart = {
		nodes: outcomes.map(outcome => [outcome, outcome]),
		samples: callerSamples(traffic, outcomes, to),
		faults: data.chart.faults,
		faults_omitted: data.chart.faults_omitted,
		complete: true,
	};
	drawChart(box, chart, { from: 0, to, left: CALLER_LEFT, ticks, time: ms => seconds(ms * 1e6) + ' s',
		series: { label: 'Callers over time, by what became of them', total: 'On the line', color: outcome => 'caller-' + outcome } });
}

/** @param {Traffic} traffic @param {Caller} caller */
function callerRow(traffic, caller) {
	const says = [caller.number, ' ', caller.says, caller.offered_twice ? ' It was offered to a second agent.' : ''];
	const story = caller.story?.length ? el('details', {}, el('summary', {}, says),
		el('p', {}, 'Call ', el('code', {}, caller.call)), el('ol', {}, caller.story.map(line => el('li', {}, line)))) : says;
	return el('tr', {},
		el('td', { class: 'time' }, timeButton(callerTime(traffic, caller.dialed) * 1e6)),
		el('td', {}, el('i', { class: 'swatch caller-' + caller.outcome }), caller.outcome),
		el('td', { class: 'what' }, story));
}

/** @param {Traffic} traffic @param {string[]} outcomes */
function callerSummary(traffic, outcomes) {
	const counts = outcomes.map(outcome => traffic[outcome].toLocaleString('en') + ' ' + outcome);
	const twice = traffic.callers.filter(caller => caller.offered_twice).length;
	const untold = traffic.callers.filter(caller => caller.call && !caller.story).length;
	return [`Calls to ${traffic.to}: ${counts.join(', ')}.`,
		twice && `${twice} were offered to a second agent.`,
		traffic.unplaced && `${traffic.unplaced} more found no free phone.`,
		traffic.idle_agents.length && `These agents get no more calls: ${traffic.idle_agents.join(', ')}.`,
		untold && `The stories of ${untold.toLocaleString('en')} later calls were not kept.`].filter(Boolean).join(' ');
}

/** @param {Traffic} traffic */
function showTraffic(traffic) {
	const outcomes = CALLER_OUTCOMES.filter(outcome => traffic[outcome]);
	const notable = caller => caller.outcome !== 'served' || caller.offered_twice;
	const box = el('div', { class: 'chart' }), body = el('tbody', {});
	const more = el('button', { type: 'button' }, 'Show more');
	const all = el('input', { type: 'checkbox' });
	const addRows = () => {
		const callers = all.checked ? traffic.callers : traffic.callers.filter(notable);
		const shown = body.children.length;
		body.append(...callers.slice(shown, shown + CALLER_ROWS).map(caller => callerRow(traffic, caller)));
		more.hidden = body.children.length === callers.length;
	};
	all.checked = !traffic.callers.some(notable);
	all.addEventListener('change', () => {
		body.replaceChildren();
		addRows();
	});
	more.addEventListener('click', addRows);
	$('callers').append(el('p', {}, callerSummary(traffic, outcomes)), box,
		el('div', { class: 'tools' }, el('label', {}, all, ' also callers who were served')),
		el('div', { class: 'wide callers' }, el('table', {}, body), more));
	addRows();
	callerCharts.push(() => drawCallerChart(box, traffic, outcomes));
}

function drawCallerCharts() {
	callerCharts.forEach(draw => draw());
}

if (data.traffic?.length) {
	$('callers').hidden = $('to-callers').hidden = false;
	data.traffic.forEach(showTraffic);
	drawCallerCharts();
}
