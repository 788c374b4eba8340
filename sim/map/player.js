// Plays a film on the map, with its caption, controls and timeline. It dwells on each beat long enough for its caption to be
// read, and shortens long waits.
/* global el, setText, setAttributes, lastAtMost, openMenu, ClusterMap, Track, scaleOf, alongScale, explainPart, caption, clockOf, sendMessages,
   findHighlight, applyHighlights, presentButton */
/* exported Player */
const BEAT_MS = 1700, LIVE_BEAT_MS = 700, LIVE_BACKLOG = 4, LIVE_LAG_MS = 5000;
const STEP_MIN_MS = 2000, STEP_MAX_MS = 15000;
const LONG_BEAT_MS = 400; // its caption is shown from its start
const SILENT_BEATS_MAX = 4;
const SLIDER_KEYS = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };
const KEY = {
	use: 'in use', standby: 'standby', belief: 'not noticed yet', away: 'on a backup', talk: 'call with audio', held: 'silent or held', path: 'passed on', timer: 'timer',
};

class Player {
	// All options are optional. actions(part) gives more items for a menu, and onMove() follows the position. onPlay(),
	// onSkip() and onStep(way) replace the player's own action if they return true. isLive() tells whether the film goes
	// on, and isPaused() whether it is stopped.
	constructor(box, options) {
		const stage = el('div', { id: 'map', role: 'group', 'aria-label': 'Map of the cluster', tabindex: 0 });
		Object.assign(this, { options, box, film: null, t: 0, zero: 0, from: 0, to: 0, failure: null, highlights: [] });
		Object.assign(this, { live: false, rate: 0, frame: 0 });
		this.map = new ClusterMap(stage, (part, e) => openMenu(e, ...explainPart(this.film, part, this.zero), options.actions?.(part)));
		this.track = new Track(t => this.goTo(t), e => this.onKey(e));
		this.caption = el('p', { id: 'caption', 'aria-live': 'polite' }, el('b', { class: 'cause' }), el('span'), el('b'));
		this.controls = this.makeControls();
		const key = el('p', { class: 'key', 'aria-hidden': 'true' },
			Object.entries(KEY).map(([look, text]) => el('span', {}, el('i', { class: look }), text)), el('b', {}, 'Click anything to see why.'));
		box.classList.add('player');
		box.append(stage, key, el('div', { class: 'caption' }, this.caption), el('div', { class: 'timeline' }, this.controls, this.track.box));
		new ResizeObserver(() => this.fitCaption()).observe(this.caption.parentNode);
	}

	makeControls() {
		const button = (id, label, text, onclick) => el('button', { type: 'button', id, 'aria-label': label, title: label, onclick }, text);
		this.toggle = button('play', 'Play', '\u25b6', () => this.options.onPlay?.() || this.playOrPause());
		this.clock = el('span', { id: 'position' });
		this.speed = el('span', { id: 'fast' });
		this.awaited = el('span', { id: 'awaited' });
		return el('div', { class: 'controls' }, this.toggle,
			button('previous', 'Previous change', '|\u25c0', () => this.skip(-1)),
			button('skip', 'Next change', '\u25b6|', () => this.skip(1)),
			this.clock, this.speed, this.awaited,
			presentButton(way => this.options.onStep?.(way) || this.skip(way)));
	}

	// Sets the film, or the part of it that the timeline has.
	load(film, from, to) {
		this.pace = scaleOf(film.beats, from, to, BEAT_MS);
		Object.assign(this, { film, from, to, length: Math.max(this.pace.at(-1).x, 1) });
		this.track.load({ film, from, to, zero: this.zero, failure: this.failure });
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
		this.x = alongScale(this.pace, 't', this.t);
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
		if (e.key in SLIDER_KEYS) {
			e.preventDefault();
			this.skip(SLIDER_KEYS[e.key]);
		}
	}

	run() {
		if (this.frame)
			return;
		const begun = performance.now();
		this.frame = requestAnimationFrame(() => {
			this.frame = 0;
			if (this.live)
				this.follow();
			else if (this.rate)
				this.advance(performance.now() - begun);
		});
	}

	advance(ms) {
		this.x += ms * this.rate;
		if (this.x < this.length) {
			this.run();
			this.show(alongScale(this.pace, 'x', this.x));
		} else {
			this.goTo(this.to);
		}
	}

	// A failover takes milliseconds, so a live map dwells on each of its beats, unless it would fall far behind.
	follow() {
		const { beats } = this.film, next = lastAtMost(beats, this.t, b => b.end) + 1, left = beats.length - next, now = performance.now();
		if (now < this.dwell)
			return this.run();
		if (left < 2 || left > LIVE_BACKLOG || this.film !== this.map.film || this.to - beats[next].end >= LIVE_LAG_MS)
			return this.show(this.to);
		this.dwell = now + LIVE_BEAT_MS;
		this.run();
		this.show(beats[next].end);
	}

	// ---- highlights ----

	// Takes names of parts, or highlights (see highlight.js).
	highlight(list) {
		const highlights = list.map(item => typeof item === 'string' ? { on: item } : { on: item.on, shows: item.shows });
		if (JSON.stringify(highlights) === JSON.stringify(this.highlights))
			return;
		this.highlights = highlights;
		this.map.pointed = highlights.map(highlight => highlight.on);
		if (this.map.film)
			this.map.draw(this.map.film);
		this.drawHighlights();
	}

	namedParts() { return new Map([...this.map.parts.named, ['caption', [this.caption]]]); }

	drawHighlights() {
		if (this.highlights.length || this.highlighted)
			applyHighlights(this.box, this.namedParts(), this.highlights);
		this.highlighted = this.highlights.length > 0;
	}

	// Goes to the last moment in that range at which the map shows the highlight. Returns whether there is one.
	goToHighlight(highlight, from, to) {
		const moments = [to, ...this.film.beats.map(beat => beat.end).filter(t => t >= from && t < to).reverse()];
		const found = moments.some(t => {
			this.goTo(t);
			return findHighlight(this.namedParts(), highlight).length > 0;
		});
		if (!found)
			this.goTo(to);
		return found;
	}

	// ---- drawing ----

	show(t) {
		const { film, map } = this, before = this.t, told = this.told, forward = t > before && map.film === film;
		const expired = forward ? map.timers.filter(({ wait }) => wait.until > before && wait.until <= t) : [];
		this.t = t;
		if (film.seek(t) || map.film !== film)
			map.draw(film);
		setText(this.awaited, map.tick());
		this.drawCaption();
		this.drawControls();
		this.drawHighlights();
		if (forward)
			sendMessages(map, this.told !== told ? this.told : null, expired);
		this.options.onMove?.();
	}

	drawControls() {
		const { t, pace } = this, { beats } = this.film, moving = this.rate || this.live && !this.options.isPaused?.();
		const i = lastAtMost(pace, this.x, knot => knot.x), [a, b] = pace.slice(i, i + 2), speed = this.rate && b ? (b.t - a.t) / (b.x - a.x) * this.rate : 1;
		const near = lastAtMost(beats, t, beat => beat.end), close = !this.live && [beats[near - 1], beats[near + 1]].some(beat => Math.abs(beat?.end - t) < 100);
		const clock = clockOf(t - this.zero, close ? 3 : 1), label = moving ? 'Pause' : 'Play';
		setText(this.clock, clock);
		setText(this.speed, speed > 1.9 ? `\u00bb ${Math.round(speed)}\u00d7 faster` : speed ? '' : 'clock stopped');
		setAttributes(setText(this.toggle, moving ? '\u275a\u275a' : '\u25b6'), { 'aria-label': label, title: label });
		setAttributes(this.track.slider, { 'aria-valuetext': clock }).value = this.track.position(t);
	}

	// The newest beat that has something to tell.
	drawCaption() {
		const { film, t } = this, i = lastAtMost(film.beats, t, b => b.end - b.start < LONG_BEAT_MS ? b.end : b.start);
		const beat = film.beats[i]?.end >= this.from ? film.beats[i] : null, signature = [beat?.end, beat?.events.length, this.from].join();
		if (beat === this.told && signature === this.toldSignature)
			return;
		Object.assign(this, { told: beat, toldSignature: signature });
		let words = {};
		for (let k = i; film.beats[k]?.end >= this.from && k > i - SILENT_BEATS_MAX; k--) {
			words = caption(film, film.beats[k], this.from);
			if (words.effect || film.beats[k].fault)
				break;
		}
		const { cause = '', delay = '', effect = '', repair } = words;
		[cause && cause + ' ', delay && delay + ' ', effect].forEach((text, k) => setText(this.caption.children[k], text));
		this.caption.firstChild.classList.toggle('repair', !!repair);
		this.fitCaption();
	}

	// A long caption gets smaller, so that the map keeps its size.
	fitCaption() {
		const { style, parentNode } = this.caption;
		style.fontSize = '';
		for (let percent = 90; percent >= 60 && this.caption.offsetHeight > parentNode.clientHeight; percent -= 10)
			style.fontSize = percent + '%';
	}
}
