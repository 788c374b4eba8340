// The line of the timeline, with a dot for each change and a badge for each fault. It shortens long waits, and stretches nothing.
/* global el, symbol, lastAtMost, faultIs, faultLabel, toneOf */
/* exported Track, scaleOf, alongScale */
const WAIT_MS = 1500, WAIT_MAX_MS = 4500;
const TRACK = { margin: 10, dot: 8, gap: 12 }; // pixels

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
	constructor(onSeek) {
		const oninput = () => onSeek(alongScale(this.knots, 'x', this.slider.value / 1000 * this.length));
		this.chart = el('div', { class: 'marks', 'aria-hidden': 'true' });
		this.slider = el('input', { type: 'range', id: 'slider', min: 0, max: 1000, step: 'any', 'aria-label': 'Time', oninput });
		this.box = el('div', { class: 'track' }, this.chart, this.slider);
		new ResizeObserver(() => this.shown && this.draw()).observe(this.slider);
	}

	// `shown` is { film, from, to, failure }.
	load(shown) {
		this.knots = scaleOf(shown.film.beats, shown.from, shown.to, 0);
		this.length = Math.max(this.knots.at(-1).x, 1e-3);
		const signature = [shown.film.beats.length, shown.film.beats.at(-1)?.end, shown.from, Math.round(this.length / 100)].join();
		const same = shown.film === this.shown?.film && signature === this.signature;
		Object.assign(this, { shown, signature });
		if (!same)
			this.draw();
	}

	// From 0 to 1000.
	position(t) { return t >= this.shown.to ? 1000 : alongScale(this.knots, 't', t) / this.length * 1000; }

	pixel(t) { return Math.round(TRACK.margin + this.position(t) / 1000 * (this.width - 2 * TRACK.margin)); }

	moveTo(t) {
		this.slider.value = Math.round(this.position(t));
		this.box.style.setProperty('--at', this.slider.value / 1000);
	}

	// [{ x, look, icon, label }] in order, without those that another would hide.
	marks() {
		const { film, from, to, failure } = this.shown, marks = new Map();
		for (const beat of film.beats.filter(({ end }) => end >= from && end <= to)) {
			const x = this.pixel(beat.end), look = beat.fault ? toneOf(beat.marks) : 'change';
			const icon = { note: 'dash', repair: 'check', fault: beat.marks.some(mark => faultIs(mark, 'program', 'suspends')) ? 'frozen' : 'bolt' }[look];
			marks.set(beat.fault + ' ' + Math.round(x / TRACK.dot), { x, look, icon, label: () => faultLabel(film, beat) });
		}
		const failed = failure === null ? [] : [{ x: this.pixel(failure), look: 'failure', icon: 'cross', label: () => 'check failed' }];
		return [...marks.values(), ...failed].sort((a, b) => a.x - b.x);
	}

	// Labels are placed from the newest to the oldest, and keep clear of the badge before theirs if they can. One that no
	// longer fits above its badge is left out.
	draw() {
		let room = this.width = this.slider.clientWidth;
		const marks = this.marks().reverse();
		this.chart.replaceChildren();
		marks.forEach(({ x, look, icon, label }, i) => {
			const text = icon && x < room ? el('span', {}, label()) : null, dot = el('b', {}, icon && symbol(icon));
			dot.style.left = x + 'px';
			this.chart.prepend(el('div', { class: look }, dot, text));
			const clear = text && Math.min((marks.find((mark, k) => k > i && mark.icon)?.x ?? -Infinity) + 3 * TRACK.gap, x - TRACK.margin);
			const left = text ? Math.min(Math.max(x - text.offsetWidth / 2, clear, 0), room - text.offsetWidth) : -1;
			if (left < 0)
				return text?.remove();
			text.style.left = left + 'px';
			room = left - TRACK.gap;
		});
	}
}
