// The timeline: the devices in service at each node, the faults, and an axis. It shortens long waits, and stretches nothing.
/* global el, svg, lastAtMost, clockOf, countdown, faultLabel */
/* exported Track, scaleOf, alongScale */
const WAIT_MS = 1500, WAIT_MAX_MS = 4500;
const TRACK = { height: 58, top: 15, bottom: 42, margin: 6, letter: 6, label: 110, tick: 64 };

const shortened = ms => ms <= WAIT_MS ? ms : Math.min(WAIT_MS + 700 * Math.log2(ms / WAIT_MS), WAIT_MAX_MS);

// The knots { t, x } of a function from the film's time that is linear between them. Each beat adds `dwell` to x.
function scaleOf(beats, from, to, dwell) {
	const knots = [{ t: from, x: 0 }], add = (t, dx) => knots.push({ t, x: knots.at(-1).x + dx });
	for (const beat of beats.slice(lastAtMost(beats, from, b => b.end) + 1, lastAtMost(beats, to, b => b.end) + 1)) {
		const start = Math.max(beat.start, knots.at(-1).t);
		add(start, shortened(start - knots.at(-1).t));
		add(beat.end, shortened(beat.end - start));
		if (dwell)
			add(beat.end, dwell);
	}
	add(to, shortened(to - knots.at(-1).t));
	return knots;
}

// Maps a value of 't' to x, or one of 'x' to t.
function alongScale(knots, given, value) {
	const wanted = given === 't' ? 'x' : 't';
	const i = Math.max(Math.min(lastAtMost(knots, value - (given === 't' ? 1e-7 : 0), knot => knot[given]), knots.length - 2), 0);
	const [a, b] = [knots[i], knots[i + 1]], part = Math.max(0, Math.min((value - a[given]) / (b[given] - a[given]) || 0, 1));
	return part === 1 ? b[wanted] : a[wanted] + part * (b[wanted] - a[wanted]);
}

class Track {
	// onSeek(t) follows the slider.
	constructor(onSeek, onkeydown) {
		const oninput = () => onSeek(alongScale(this.knots, 'x', this.slider.value / 1000 * this.length));
		this.chart = svg('svg', { height: TRACK.height, 'aria-hidden': 'true' });
		this.slider = el('input', { type: 'range', id: 'slider', min: 0, max: 1000, step: 'any', 'aria-label': 'Time', oninput, onkeydown });
		this.box = el('div', { class: 'track' }, this.chart, this.slider);
		new ResizeObserver(() => this.shown && this.draw()).observe(this.slider);
	}

	// `shown` is { film, from, to, zero, failure }.
	load(shown) {
		this.knots = scaleOf(shown.film.beats, shown.from, shown.to, 0);
		this.length = Math.max(this.knots.at(-1).x, 1e-3);
		const signature = [shown.film.next, shown.from, shown.zero, Math.round(this.length / 100), Math.floor(shown.to / 1000)].join();
		const same = shown.film === this.shown?.film && signature === this.signature;
		Object.assign(this, { shown, signature });
		if (!same)
			this.draw();
	}

	// From 0 to 1000.
	position(t) { return t >= this.shown.to ? 1000 : alongScale(this.knots, 't', t) / this.length * 1000; }

	pixel(t) { return +(TRACK.margin + this.position(t) / 1000 * this.width).toFixed(1); }

	draw() {
		const { film, from, to } = this.shown;
		const beats = film.beats.slice(Math.max(lastAtMost(film.beats, from, b => b.end), 0), lastAtMost(film.beats, to, b => b.end) + 1);
		this.width = this.slider.clientWidth - 2 * TRACK.margin;
		this.chart.replaceChildren(...this.bands(beats), ...this.waits(), ...this.axis(), ...this.marks(beats));
	}

	bands(beats) {
		const { film } = this.shown, nodes = [...new Set(beats.flatMap(beat => [...beat.counts.keys()]))].sort((a, b) => a - b);
		const most = beats.reduce((n, beat) => Math.max(n, beat.wanted), 1), y = n => (TRACK.bottom - n / most * (TRACK.bottom - TRACK.top - 2)).toFixed(1);
		const columns = beats.map(beat => ({ x: this.pixel(beat.end), beat })).filter(({ x }, i, all) => Math.floor(all[i + 1]?.x) !== Math.floor(x));
		const band = (look, count) => svg('path', { class: look, d: `M${TRACK.margin} ${TRACK.bottom}` +
			columns.map(({ x, beat }) => `H${x}V${y(count(beat))}`).join('') + `H${this.width + TRACK.margin}V${TRACK.bottom}Z` });
		const stacked = nodes.map((node, n) => band('band ' + (film.program(node)?.role === 'router' ? 'm0' : 'm' + ((node - 1) % 8 + 1)),
			beat => nodes.slice(0, n + 1).reduce((sum, below) => sum + (beat.counts.get(below) || 0), 0)));
		return [band('missing', beat => beat.wanted), ...stacked.reverse()];
	}

	waits() {
		return this.knots.slice(1).map((b, i) => ({ ms: b.t - this.knots[i].t, left: this.pixel(this.knots[i].t), right: this.pixel(b.t) }))
			.filter(({ ms, left, right }) => ms > 2 * WAIT_MS && right - left > TRACK.tick)
			.map(({ ms, left, right }) => svg('text', { class: 'gap', x: (left + right) / 2, y: TRACK.bottom - 4 }, '\u00bb ' + countdown(ms - 500)));
	}

	// A tick at both ends, and at each change that has room for one.
	axis() {
		const { from, to, zero } = this.shown, decimals = to - from < 1000 ? 3 : to - from < 60000 ? 1 : 0, end = this.pixel(to), ticks = [from];
		for (const { t } of this.knots)
			if (this.pixel(t) - this.pixel(ticks.at(-1)) > TRACK.tick && end - this.pixel(t) > TRACK.tick)
				ticks.push(t);
		return [...to > from ? ticks : [], to].map(t => svg('g', { class: 'axis' },
			svg('line', { x1: this.pixel(t), x2: this.pixel(t), y1: TRACK.bottom, y2: TRACK.bottom + 4 }),
			svg('text', { x: this.pixel(t), y: TRACK.height - 3, 'text-anchor': t === to ? 'end' : t === from ? 'start' : 'middle' }, clockOf(t - zero, decimals))));
	}

	// Each label has the room up to the next mark. The last one may stand to the left of its line.
	marks(beats) {
		const { film, from, failure } = this.shown, width = this.width + 2 * TRACK.margin;
		const all = beats.filter(beat => beat.fault && beat.end >= from).map(beat => {
			const repair = beat.marks.every(mark => mark.role !== 'begins');
			return { x: this.pixel(beat.end), look: repair ? 'repair' : 'fault', text: () => (repair ? '\u21ba ' : '\u26a1') + faultLabel(film, beat) };
		});
		if (failure !== null)
			all.push({ x: this.pixel(failure), look: 'failure', text: () => '\u2718 check failed' });
		const marks = all.sort((a, b) => a.x - b.x).filter((mark, i) => !(mark.x - all[i - 1]?.x < 1) || mark.look === 'failure');
		const last = marks.at(-1), flipped = last && width - last.x < TRACK.label && last.x - (marks.at(-2)?.x ?? 0) > TRACK.label ? last : null;
		return marks.map((mark, i) => {
			const next = marks[i + 1], flip = mark === flipped, end = next ? next.x - (next === flipped ? TRACK.label : 0) : width;
			const letters = Math.floor((flip ? TRACK.label : end - mark.x - 10) / TRACK.letter), text = letters > 5 ? mark.text() : '';
			return svg('g', { class: mark.look }, svg('line', { x1: mark.x, x2: mark.x, y1: 2, y2: TRACK.bottom }),
				svg('text', { x: mark.x + (flip ? -3 : 3), y: 11, 'text-anchor': flip ? 'end' : null }, text.length > letters ? text.slice(0, letters - 2) + '\u2026' : text));
		});
	}
}
