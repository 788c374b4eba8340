// The chart of devices in service, for the report and the console; chart.h describes its data. Names and
// faults only ever become text nodes.
/* global el, svg */
/* exported drawChart */
const CHART = { height: 250, top: 50, bottom: 22, lanes: 3, lane: 15, letter: 6.2 };

const chartColor = node => 'n' + ((node - 1) % 8 + 1);
const chartNumber = n => n.toLocaleString('en');
const CHART_NODES = { label: 'Devices in service over time, by node', total: 'In service', color: chartColor };
// The devices on the first n nodes of a sample.
const chartSum = (sample, n = sample.length) => sample.slice(1, n + 1).reduce((a, b) => a + b, 0);

// The smallest of 1, 2, 5, 10, 20 ... that is at least `least`.
function chartStep(least) {
	const power = 10 ** Math.max(Math.floor(Math.log10(least)), 0);
	return [1, 2, 5, 10].map(k => k * power).find(step => step >= least);
}

// Faults that would overlap share a mark. A mark has a label if one of the lanes has room for it.
function chartFaults(faults, view, x, bottom) {
	const marks = [], ends = Array(CHART.lanes).fill(0);
	for (const fault of faults.filter(([ms]) => ms >= view.from && ms <= view.to)) {
		const mark = marks.findLast(m => m[0][2] === fault[2]);
		if (mark && x(fault[0]) - x(mark[0][0]) < 6)
			mark.push(fault);
		else
			marks.push([fault]);
	}
	return marks.map(all => {
		const [ms, text, restores] = all[0], at = x(ms), kind = restores ? ' mends' : '';
		const sign = restores ? '\u21ba' : '\u26a1';
		const words = sign + ' ' + (text.length > 34 ? text.slice(0, 33) + '\u2026' : text) +
			(all.length > 1 ? ' +' + (all.length - 1) : '');
		const width = (words.length + 1) * CHART.letter, flip = at + width > view.width;
		const lane = ends.findIndex(end => end < (flip ? at - width : at));
		const y = (lane < 0 ? CHART.lanes : lane) * CHART.lane + 2;
		if (lane >= 0)
			ends[lane] = flip ? at : at + width;
		const mark = svg('g', { class: 'chart-fault' + kind },
			svg('title', {}, all.slice(0, 20).map(f => view.time(f[0]) + ': ' + f[1]).join('\n')),
			svg('line', { class: 'grip', x1: at, x2: at, y1: y, y2: bottom }),
			svg('line', { x1: at, x2: at, y1: y, y2: bottom }),
			lane < 0 ? null : svg('text', { x: at + (flip ? -3 : 3), y: y + 10, 'text-anchor': flip ? 'end' : null }, words));
		mark.addEventListener('click', () => view.onFault?.(ms));
		return mark;
	});
}

// The counts at one time, which also serve as the legend.
function chartLegend(chart, view, ms) {
	const sample = chart.samples.findLast(s => s[0] <= ms) || [ms];
	const item = (swatch, name, n) => el('span', {}, swatch, name + ' ', el('b', {}, chartNumber(n || 0)));
	return [item(null, view.series.total + ' at ' + view.time(ms) + ':', chartSum(sample)),
		...chart.nodes.map(([node, name], i) => item(el('i', { class: 'swatch ' + view.series.color(node) }), name, sample[i + 1]))];
}

// view: { from, to, left: room for the scale, ticks: [[ms, label]], time(ms): a label, onFault(ms),
//   series: like CHART_NODES, for a chart of something else }
function drawChart(box, chart, view) {
	view.series = view.series ?? CHART_NODES;
	const width = view.width = view.width || box.clientWidth, bottom = CHART.height - CHART.bottom;
	const first = Math.max(chart.samples.findLastIndex(s => s[0] <= view.from), 0);
	const shown = chart.samples.slice(first).filter(s => s[0] <= view.to);
	const most = Math.max(1, ...chart.samples.map(s => chartSum(s))), step = chartStep(most / 5);
	const x = ms => +(view.left + Math.max(ms - view.from, 0) / (view.to - view.from) * (width - view.left)).toFixed(2);
	const y = n => +(bottom - n / most * (bottom - CHART.top - 6)).toFixed(1);
	const outline = n => shown.map((s, i) => (i ? 'H' + x(s[0]) + 'V' : 'M' + x(s[0]) + ' ') + y(chartSum(s, n))).join('') + 'H' + width;
	const picture = svg('svg', { width, height: CHART.height, role: 'img', 'aria-label': view.series.label });

	for (let n = 0; n <= most; n += step)
		picture.append(svg('line', { class: 'tick', x1: view.left, x2: width, y1: y(n), y2: y(n) }),
			svg('text', { x: view.left - 6, y: y(n) + 4, 'text-anchor': 'end' }, chartNumber(n)));
	for (const [ms, label] of view.ticks)
		picture.append(svg('line', { class: 'tick', x1: x(ms), x2: x(ms), y1: bottom, y2: CHART.height - 4 }),
			x(ms) + label.length * CHART.letter < width ? svg('text', { x: x(ms) + 3, y: CHART.height - 7 }, label) : '');
	if (shown.length) {
		// Each band reaches down to zero, and is covered by those below it.
		picture.append(...chart.nodes.map(([node], i) => svg('path', { class: 'band ' + view.series.color(node),
			d: outline(i + 1) + 'V' + bottom + 'H' + x(shown[0][0]) + 'Z' })).reverse());
		// The line shows an outage that is narrower than a pixel.
		picture.append(svg('path', { class: 'total', d: outline(chart.nodes.length) }));
	}
	const cursor = svg('line', { class: 'cursor', y1: CHART.top, y2: bottom });
	const legend = el('p', { class: 'legend' });
	const point = at => {
		const inside = at >= view.left && at <= width;
		box.pointed = at;
		cursor.setAttribute('transform', 'translate(' + (inside ? at : -9) + ')');
		legend.replaceChildren(...chartLegend(chart, view,
			inside ? view.from + (at - view.left) / (width - view.left) * (view.to - view.from) : view.to));
	};
	picture.append(cursor, ...chartFaults(chart.faults, view, x, bottom));
	box.onpointermove = box.onpointerdown = e => point(e.clientX - picture.getBoundingClientRect().left);
	box.onpointerleave = e => e.pointerType === 'touch' || point(-1);
	point(box.pointed);
	box.replaceChildren(picture, legend, chart.complete ? '' : el('p', { class: 'r2', role: 'note' },
		'Part of the event log was overwritten before it was read, so these counts may be wrong.'),
	chart.faults_omitted ? el('p', { class: 'r2', role: 'note' }, 'Older faults are not marked.') : '');
}
