// Plays a film on the map: the caption, the controls and the timeline. The timeline is in screen time, in which each beat
// lasts long enough to be read and long waits are compressed.
/* global el, svg, setText, setAttributes, lastAtMost, openMenu, ClusterMap, explainPart, caption, faultLabel, clockOf, countdown */
/* exported Player */
const BEAT_MS = 1700, LIVE_BEAT_MS = 700, LIVE_BACKLOG = 4, WAIT_MS = 1500, WAIT_MAX_MS = 4500;
const STEP_MIN_MS = 2000, STEP_MAX_MS = 15000;
const TRACK = { height: 46, top: 15, letter: 6 };

const screenTime = ms => ms <= WAIT_MS ? ms : Math.min(WAIT_MS + 700 * Math.log2(ms / WAIT_MS), WAIT_MAX_MS);

// The knots [time, screen time] of a function that is linear between them.
function paceOf(beats, from, to) {
	const knots = [[from, 0]], add = (t, ms) => knots.push([t, knots.at(-1)[1] + ms]);
	for (const beat of beats.slice(lastAtMost(beats, from, b => b.end) + 1, lastAtMost(beats, to, b => b.end) + 1)) {
		const start = Math.max(beat.start, knots.at(-1)[0]);
		add(start, screenTime(start - knots.at(-1)[0]));
		if (beat.end - start < 400)
			add(beat.end, 1);
		add(beat.end, BEAT_MS);
	}
	add(to, screenTime(to - knots.at(-1)[0]));
	return knots;
}

// Maps a time to screen time (given = 0), or back (given = 1).
function alongPace(knots, given, value) {
	const i = Math.max(Math.min(lastAtMost(knots, value - (given ? 0 : 1e-7), knot => knot[given]), knots.length - 2), 0);
	const [a, b] = [knots[i], knots[i + 1]], part = Math.max(0, Math.min((value - a[given]) / (b[given] - a[given]) || 0, 1));
	return part === 1 ? b[1 - given] : a[1 - given] + part * (b[1 - given] - a[1 - given]);
}

class Player {
	// Options: actions(part) gives more items for a menu; onMove() follows the position; onSkip() goes past the film's end.
	constructor(box, options) {
		const button = (id, label, text, onclick) => el('button', { type: 'button', id, 'aria-label': label, title: label, onclick }, text);
		const stage = el('div', { id: 'map', role: 'group', 'aria-label': 'Map of the cluster', tabindex: 0 });
		Object.assign(this, { options, film: null, t: 0, zero: 0, from: 0, to: 0, live: false, rate: 0, frame: 0, failure: null,
			said: el('b'), before: el('span'), next: el('span', { id: 'awaited' }), clock: el('span', { id: 'position' }), fast: el('span', { id: 'fast' }),
			toggle: button('play', 'Play', '\u25b6', () => options.onPlay?.() || this.playOrPause()), chart: svg('svg', { height: TRACK.height, 'aria-hidden': 'true' }),
			slider: el('input', { type: 'range', id: 'slider', min: 0, max: 1000, step: 'any', 'aria-label': 'Time',
				oninput: () => this.goTo(alongPace(this.knots, 1, this.slider.value / 1000 * this.length)), onkeydown: e => this.onKey(e) }) });
		this.map = new ClusterMap(stage, (part, e) => openMenu(e, ...explainPart(this.film, part, this.zero), options.actions?.(part)));
		this.controls = el('div', { class: 'controls' }, this.toggle, button('previous', 'Previous change', '|\u25c0', () => this.skip(-1)),
			button('skip', 'Next change', '\u25b6|', () => this.skip(1)), this.clock, this.fast, this.next);
		box.classList.add('player');
		box.append(stage, el('div', { class: 'timeline' },
			el('p', { id: 'caption', 'aria-live': 'polite' }, this.said, ' ', this.before), this.controls, el('div', { class: 'track' }, this.chart, this.slider)));
		stage.after(el('p', { class: 'key', 'aria-hidden': 'true' }, [['use', 'in use'], ['standby', 'standby'], ['belief', 'not noticed yet'], ['talk', 'call'],
			['timer', 'timer']].map(([look, text]) => el('span', {}, el('i', { class: look }), text)), el('b', {}, 'Click anything to see why.'),
		el('span', { class: 'chart-key' }, 'Timeline: devices at each server (red: no service); \u00bb a shortened wait')));
		new ResizeObserver(() => this.film && this.drawTrack()).observe(this.slider);
	}

	// Sets the film, or the part of it that the timeline has.
	load(film, from, to) {
		const signature = [film.next, from, Math.round(alongPace(this.knots = paceOf(film.beats, from, to), 0, to) / 100)].join();
		const other = film !== this.film;
		Object.assign(this, { film, from, to, length: Math.max(this.knots.at(-1)[1], 1) });
		if (other || signature !== this.signature)
			this.drawTrack();
		this.signature = signature;
		if (this.live)
			this.run();
		else
			this.show(Math.max(from, Math.min(this.t, to)));
	}

	// ---- moving ----

	// Stops at a time. At the end of a film that goes on, it follows the film again.
	goTo(t) {
		this.rate = 0;
		this.live = !!this.options.isLive?.() && t >= this.to;
		this.show(Math.max(this.from, Math.min(t, this.to)));
	}

	// With `fitted`, the rest lasts as long as a step of a lesson may.
	play(from, fitted) {
		this.goTo(from);
		this.x = alongPace(this.knots, 0, this.t);
		const rest = this.length - this.x;
		this.rate = fitted && rest > 0 ? rest / Math.max(STEP_MIN_MS, Math.min(rest, STEP_MAX_MS)) : 1;
		this.run();
		this.show(this.t);
	}

	playOrPause() {
		if (this.rate || this.live) {
			this.live = false;
			this.rate = 0;
			this.show(this.t);
		} else {
			this.play(this.t >= this.to && !this.options.isLive?.() ? this.from : this.t);
		}
	}

	skip(way) {
		const { beats } = this.film, beat = beats[way > 0 ? lastAtMost(beats, this.t, b => b.end) + 1 : lastAtMost(beats, this.t - 1e-4, b => b.end)];
		if (way < 0 || beat || !this.options.onSkip?.())
			this.goTo(beat ? beat.end : way > 0 ? this.to : this.from);
	}

	onKey(e) {
		const way = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[e.key];
		if (way) {
			e.preventDefault();
			this.skip(way);
		}
	}

	run() {
		if (this.frame)
			return;
		const begun = performance.now();
		this.frame = requestAnimationFrame(() => {
			const passed = performance.now() - begun;
			this.frame = 0;
			if (this.live)
				this.follow();
			else if (this.rate)
				this.advance(passed);
		});
	}

	advance(ms) {
		this.x += ms * this.rate;
		if (this.x < this.length) {
			this.run();
			this.show(alongPace(this.knots, 1, this.x));
		} else {
			this.goTo(this.to);
		}
	}

	// A failover takes milliseconds, so a live map dwells on each of its beats, unless it would fall far behind.
	follow() {
		const { beats } = this.film, next = lastAtMost(beats, this.t, b => b.end) + 1, now = performance.now();
		if (now < this.dwell)
			return this.run();
		if (next < beats.length - 1 && beats.length - next <= LIVE_BACKLOG && this.film === this.map.film && this.to - beats[next].end < 5000) {
			this.dwell = now + LIVE_BEAT_MS;
			this.run();
			return this.show(beats[next].end);
		}
		this.show(this.to);
	}

	// ---- drawing ----

	show(t) {
		const { film, map } = this, x = alongPace(this.knots, 0, t), moving = this.rate || this.live && !this.options.isPaused?.();
		this.t = t;
		if (film.seek(t) || map.film !== film)
			map.draw(film);
		const awaited = map.tick(), i = lastAtMost(this.knots, this.x, knot => knot[1]), [a, b] = this.knots.slice(i, i + 2);
		const speed = this.rate && b ? (b[0] - a[0]) / (b[1] - a[1]) * this.rate : 0;
		this.drawCaption();
		setText(this.next, awaited);
		setText(this.clock, clockOf(t - this.zero, true));
		setText(this.fast, speed > 1.9 ? `\u00bb ${Math.round(speed)}\u00d7 faster` : '');
		setAttributes(setText(this.toggle, moving ? '\u275a\u275a' : '\u25b6'), { 'aria-label': moving ? 'Pause' : 'Play', title: moving ? 'Pause' : 'Play' });
		setAttributes(this.slider, { 'aria-valuetext': clockOf(t - this.zero, true) }).value = (this.rate ? this.x : t >= this.to ? this.length : x) / this.length * 1000;
		this.options.onMove?.();
	}

	// The newest beat, and the last fault before it.
	drawCaption() {
		const { film, t } = this, i = lastAtMost(film.beats, t, b => b.end - b.start < 400 ? b.end : b.start), beat = film.beats[i];
		const told = beat && beat.end >= this.from ? beat : null;
		if (told !== this.told || told?.end !== this.toldEnd || film !== this.toldFilm) {
			this.cause = told && !told.fault && film.beats.slice(0, i).findLast(b => b.fault && b.end >= this.from);
			if (this.cause && !this.cause.events.get(0).some(mark => mark.role === 'begins') && film.marks.some(m => m.step && m.t > this.cause.end && m.t < told.start))
				this.cause = null; // a repair explains only its own step
			this.causeText = this.cause && caption(film, { ...this.cause, events: new Map([[0, this.cause.events.get(0)]]) });
			// One failure can reach devices in several beats.
			const last = film.beats[i - 1], recent = this.cause && last !== this.cause && told.start - last.end < 5000 && !last.closed;
			this.lastText = recent && caption(film, told).length < 90 ? caption(film, last).replace(/\. .*/, '.') : '';
			Object.assign(this, { told, toldEnd: told?.end, toldFilm: film });
			setText(this.said, told ? caption(film, told) : '');
		}
		setText(this.before, this.cause ? `${this.lastText} ${t - this.cause.end < 1000 ? 'Just before' : countdown(t - this.cause.end - 999) + ' ago'}: ${this.causeText}` : '');
	}

	// The devices in service at each node, the faults, and the waits that are compressed.
	drawTrack() {
		const { film, knots } = this, width = this.slider.clientWidth - 12, bottom = TRACK.height - 4;
		const px = ms => +(6 + ms / this.length * width).toFixed(1), x = t => px(alongPace(knots, 0, t));
		const beats = film.beats.slice(Math.max(lastAtMost(film.beats, this.from, b => b.end), 0), lastAtMost(film.beats, this.to, b => b.end) + 1);
		const nodes = [...new Set(beats.flatMap(beat => [...beat.counts.keys()]))].sort((a, b) => a - b);
		const sum = (beat, n) => nodes.slice(0, n).reduce((total, node) => total + (beat.counts.get(node) || 0), 0);
		const most = beats.reduce((n, beat) => Math.max(n, beat.wanted), 1);
		const columns = beats.map(beat => [x(beat.end), beat]).filter(([at], i, all) => i === all.length - 1 || all[i + 1][0] >> 0 !== at >> 0);
		const band = (look, count) => svg('path', { class: look, d: `M6 ${bottom}` +
			columns.map(([at, beat]) => `H${at}V${(bottom - count(beat) / most * (bottom - TRACK.top - 2)).toFixed(1)}`).join('') + `H${width + 6}V${bottom}Z` });
		const bands = nodes.map((node, n) => band('band ' + (film.program(node)?.b === 'router' ? 'm0' : 'm' + ((node - 1) % 8 + 1)), beat => sum(beat, n + 1)));
		const waits = knots.slice(1).map((b, i) => [knots[i], b]).filter(([a, b]) => b[0] - a[0] > 5000 && px(b[1]) - px(a[1]) > 56)
			.map(([a, b]) => svg('text', { class: 'gap', x: (px(a[1]) + px(b[1])) / 2, y: bottom - 6 }, '\u00bb ' + countdown(b[0] - a[0] - 500)));
		const marks = beats.filter(beat => beat.fault && beat.end >= this.from).map(beat => {
			const repair = beat.events.get(0).every(mark => mark.role !== 'begins');
			return { at: x(beat.end), look: repair ? 'repair' : 'fault', text: () => (repair ? '\u21ba ' : '\u26a1') + faultLabel(film, beat) };
		});
		if (this.failure !== null)
			marks.push({ at: x(this.failure), look: 'failure', text: () => '\u2718 check failed' });
		this.chart.replaceChildren(band('missing', beat => beat.wanted), ...bands.reverse(), ...waits, ...this.trackMarks(marks.sort((a, b) => a.at - b.at), width + 12));
	}

	// Each label has the room up to the next mark. The last one may stand to the left of its line.
	trackMarks(marks, width) {
		const last = marks.at(-1), flipped = last && width - last.at < 110 && last.at - (marks.at(-2)?.at ?? 0) > 110;
		return marks.filter((mark, i) => !(mark.at - marks[i - 1]?.at < 1) || mark.look === 'failure').map((mark, i, all) => {
			const flip = flipped && mark === last, end = all[i + 1] ? all[i + 1].at - (flipped && all[i + 1] === last ? 110 : 0) : width;
			const letters = Math.floor((flip ? 110 : end - mark.at - 10) / TRACK.letter), text = letters > 5 ? mark.text() : '';
			return svg('g', { class: mark.look }, svg('line', { x1: mark.at, x2: mark.at, y1: 2, y2: TRACK.height - 4 }),
				svg('text', { x: mark.at + (flip ? -3 : 3), y: 11, 'text-anchor': flip ? 'end' : null }, text.length > letters ? text.slice(0, letters - 2) + '\u2026' : text));
		});
	}
}
