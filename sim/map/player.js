// Plays a film on the map, with its caption, controls and timeline. It dwells on each beat long enough for its caption to be
// read, and shortens long waits.
/* global el, classes, symbol, setText, setAttributes, lastAtMost, openMenu, closeMenu, popup, ClusterMap, Track, scaleOf, alongScale, explainPart,
   listPart, caption, situationOf, headlineOf, nextOf, nextWords, clockOf, timelineButton,
   presentButton, showHelp, listenToKeys */
/* exported Player */
const BEAT_MS = 1700, LIVE_BEAT_MS = 700, LIVE_BACKLOG = 4, LIVE_LAG_MS = 5000;
const STEP_MIN_MS = 2000, STEP_MAX_MS = 15000;
const LONG_BEAT_MS = 400; // its caption is shown from its start
const SILENT_BEATS_MAX = 4;

class Player {
	// All options are optional. actions(part) gives more items for a menu, and onMove() follows the position. onPlay(),
	// onSkip() and onStep(way) replace the player's own action if they return true. isLive() tells whether the film goes
	// on, and isPaused() whether it is stopped.
	constructor(box, options) {
		const stage = el('div', { id: 'map', role: 'group', 'aria-label': 'Map of the cluster', tabindex: 0 });
		Object.assign(this, { options, box, film: null, t: 0, zero: 0, from: 0, to: 0, failure: null, highlights: [] });
		Object.assign(this, { live: false, rate: 0, frame: 0 });
		this.map = new ClusterMap(stage, (part, e) => this.select(part, e), options);
		this.track = new Track(t => this.goTo(t));
		this.caption = el('div', { id: 'caption', 'aria-live': 'polite' }, el('b', { class: 'cause' }), el('span'), el('small'));
		box.classList.add('player');
		box.append(stage, el('div', { class: 'caption' }, this.caption), this.makeTimeline());
		listenToKeys(box);
		popup.onClose = () => this.selected && this.map.select(this.selected = null);
		new ResizeObserver(() => this.fitCaption()).observe(this.caption.parentNode);
	}

	makeTimeline() {
		this.toggle = timelineButton('play', 'Play', [symbol('play'), symbol('pause')], () => this.options.onPlay?.() || this.playOrPause());
		this.clock = el('span', { id: 'position' });
		this.awaited = el('span', { id: 'awaited' });
		this.controls = el('div', { class: 'controls' }, timelineButton('help', 'Help', '?', showHelp),
			presentButton(way => this.options.onStep?.(way) || this.skip(way)));
		return el('div', { class: 'timeline' }, this.toggle, timelineButton('previous', 'Previous change', symbol('previous'), () => this.skip(-1)),
			timelineButton('skip', 'Next change', symbol('next'), () => this.skip(1)), this.clock, this.track.box, this.awaited, this.controls);
	}

	// Sets the film, or the part of it that the timeline has.
	load(film, from, to) {
		if (film !== this.film && this.selected)
			closeMenu();
		this.pace = scaleOf(film.beats, from, to, BEAT_MS);
		Object.assign(this, { film, from, to, length: Math.max(this.pace.at(-1).x, 1) });
		this.track.load({ film, from, to, failure: this.failure });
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

	// While there is an aside, it is the caption's smaller line.
	setAside(aside) {
		if (aside !== this.aside && this.film) {
			this.aside = aside;
			this.retell();
		}
	}

	// Takes names of parts, or highlights (see highlight.js).
	highlight(list) {
		const highlights = list.map(item => typeof item === 'string' ? { on: item } : { on: item.on, shows: item.shows });
		if (JSON.stringify(highlights) === JSON.stringify(this.highlights))
			return;
		this.highlights = highlights;
		this.map.point(highlights, this.captionLines());
	}

	// Goes to the last moment in that range at which the map shows the highlight. Returns whether there is one.
	goToHighlight(highlight, from, to) {
		const moments = [to, ...this.film.beats.map(beat => beat.end).filter(t => t >= from && t < to).reverse()];
		const found = moments.some(t => {
			this.goTo(t);
			return this.map.shows(highlight, this.captionLines());
		});
		if (!found)
			this.goTo(to);
		return found;
	}

	// ---- drawing ----

	select(part, element) {
		if (part.kind === 'list')
			return openMenu(element, ...listPart(part));
		if (this.options.editor?.pick(part, element))
			return;
		const [title, why, details] = explainPart(this.film, part, this.zero);
		openMenu(element, title, why, this.options.actions?.(part), details);
		this.selected = { part, why, details };
		this.map.select(part);
		element.scrollIntoView({ block: 'nearest' });
	}

	// Only the explanation changes, so the actions keep their focus and input.
	drawPanel() {
		const { film, selected } = this, moment = film.version + ' ' + Math.floor(film.time / 250);
		if (!selected?.why || selected.moment === moment)
			return;
		const [, why, details] = explainPart(film, selected.part, this.zero);
		selected.moment = moment;
		for (const [shown, now] of [[selected.why, why], [selected.details.lastChild, details.lastChild]])
			if (shown.textContent !== now.textContent)
				shown.replaceChildren(...now.childNodes);
	}

	// Writes the caption again, after a change that is not in the film.
	retell() {
		this.told = null;
		this.drawCaption();
	}

	show(t) {
		const { film, map } = this;
		this.t = t;
		if (film.seek(t) || map.film !== film)
			map.draw(film);
		map.tick();
		this.drawCaption();
		this.drawControls();
		this.drawPanel();
		map.point(this.highlights, this.captionLines());
		this.options.onMove?.();
	}

	drawControls() {
		const { t } = this, { beats } = this.film, moving = this.rate || this.live && !this.options.isPaused?.();
		const near = lastAtMost(beats, t, beat => beat.end), close = !this.live && [beats[near - 1], beats[near + 1]].some(beat => Math.abs(beat?.end - t) < 100);
		const clock = clockOf(t - this.zero, close ? 3 : 0), label = moving ? 'Pause' : 'Play';
		setText(this.clock, clock);
		setAttributes(this.toggle, { 'aria-label': label, title: label });
		setAttributes(this.track.slider, { 'aria-valuetext': clock });
		this.track.moveTo(t);
	}

	// The result of caption() for the newest beat that has something to tell.
	newestChange() {
		const { film } = this, i = lastAtMost(film.beats, this.t, b => b.end - b.start < LONG_BEAT_MS ? b.end : b.start);
		let words = { marks: [] };
		for (let k = i; film.beats[k]?.end >= this.from && k > i - SILENT_BEATS_MAX; k--) {
			words = caption(film, film.beats[k], this.from);
			if (words.effect || film.beats[k].fault)
				break;
		}
		return words;
	}

	// The newest change in the words that the highlights of lessons refer to.
	captionLines() { return ['cause', 'delay', 'effect'].flatMap(key => this.change?.[key] || []); }

	drawCaption() {
		const { film, told } = this, moment = [film.version, this.from].join();
		if (film !== told?.film || moment !== told.moment || film.time >= told.next.from) {
			const change = this.change = this.newestChange(), situation = situationOf(film, change.marks);
			const headline = headlineOf(film, situation, change), before = this.caption.textContent;
			const { cause, effect, more, repair, note, named } = this.options.editor?.headline(headline) ?? headline;
			this.told = { film, moment, next: nextOf(film, situation) };
			[cause && cause + ' ', effect + ' ', this.aside || more].forEach((text, k) => setText(this.caption.children[k], text));
			setAttributes(this.caption.firstChild, { class: classes('cause', repair && 'repair', note && 'note') });
			this.map.mention(named);
			if (this.caption.textContent !== before)
				this.fitCaption();
		}
		setText(this.awaited, nextWords(film, this.told.next));
	}

	// A long caption gets smaller, so that the map keeps its size.
	fitCaption() {
		const { style, parentNode } = this.caption;
		style.fontSize = '';
		for (let percent = 95; percent >= 40 && this.caption.offsetHeight > parentNode.clientHeight; percent -= 5)
			style.fontSize = percent + '%';
	}
}
