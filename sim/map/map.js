// The map. Things stay where they are; connections change. It draws as much detail, as large, as fits its box.
/* global el, setChildren, setText, countdown, Parts, Wires, deviceLabel, shortLabels, poolSummary, nodePairs, listCalls, waitWords, drawSites, drawProgram,
   linkWires, callWires */
/* exported ClusterMap, DETAIL */

// Each level folds more than the one before.
const DETAIL = {
	all: 0,
	tight: 1, // devices keep no room for more words, and applications have no list of events
	smallPools: 2, // a larger pool is a bar, with its notable devices
	bars: 3, // every pool is a bar
	tiles: 4, // healthy sites and pools are tiles, and a node shows only its faulty programs
	allTiles: 5, // those in trouble are tiles too
	counts: 6, // healthy tiles are only counted
};
const MAP_DEVICES_MAX = 120, MAP_SITES_MAX = 13, WIRED_POOLS_MAX = 8;
const TEXT_PX = { least: 4, readable: 11, most: 40 };
// A larger box needs larger text. It has at most this many lines and columns of 1 em, and at least that many lines.
const LINES_MAX = 42, COLUMNS_MAX = 80, LINES_MIN = 27;
const SERVER_EM = 10, SITE_EM = 19;

const nameOrder = new Intl.Collator('en', { numeric: true });
const byName = (a, b) => nameOrder.compare(a.name, b.name);
// Few wires cross in this order. It uses a pool's first group, so that the pool stays in its place.
const byPrimary = (a, b) => (a.values[0].group[0] || 0) - (b.values[0].group[0] || 0) || byName(a, b);

class ClusterMap {
	// onPick(part, element) is called for a click on a part; see explainPart().
	constructor(box, onPick) {
		this.box = box;
		this.inner = el('div', { class: 'map-inner' });
		this.parts = new Parts(onPick);
		this.below = new Wires('below');
		this.above = new Wires('above');
		this.opened = new Map(); // what the user has unfolded
		this.pointed = []; // the names of what must not be folded
		this.timers = [];
		box.classList.add('map');
		box.append(this.inner);
		new ResizeObserver(() => this.film && this.draw(this.film)).observe(box, { box: 'border-box' });
	}

	// ---- for the functions that draw ----

	color(node) { return !node ? '' : this.film.program(node)?.role === 'router' ? ' m0' : ' m' + ((node - 1) % 8 + 1); }

	// Shortens a number or name as far as it stays unique at the device's site.
	short(device, label = deviceLabel(device)) { return this.shorteners.get(device.pool.value.site)(label); }

	points(name) { return this.pointed.includes(name); }

	// Text that tick() keeps current, or null without a wait. A `ring` also shows the part of the time that is left.
	timer(key, who, wait, more) {
		const e = wait && this.parts.get(key + ' wait', () => el('span', { class: 'wait' }));
		if (wait)
			this.timers.push({ e, who, wait, ...more });
		return e || null;
	}

	// A wire from an element at a site to a server. Sites that are not beside each other have none between them.
	wireTo(key, from, site, server, look, more) {
		const router = server.role === 'router', far = !router && server.value.site !== site;
		const via = far && 'wan ' + (site === this.sites[0].name ? server.value.site : site);
		if (this.beside || !far && !router)
			this.wires.push({ key, shape: 'member', from, to: router ? 'router ' + site : 'node ' + server.node, via, look: look + this.color(server.node), ...more });
	}

	open(key, value) {
		this.opened[value ? 'set' : 'delete'](key, value);
		this.draw(this.film);
	}

	// ---- drawing ----

	// Draws the film's position. While the same things are drawn in the same box, detail and size only shrink.
	draw(film) {
		const other = film !== this.film;
		if (other)
			this.opened.clear();
		this.read(film);
		const { offsetWidth, offsetHeight } = this.box;
		const cast = [offsetWidth, offsetHeight, this.sites.length, this.programs.length, this.devices, this.opened.size].join();
		if (other || cast !== this.cast && !this.opened.size)
			Object.assign(this, { detail: this.firstDetail(), size: 0 });
		this.cast = cast;
		this.box.classList.toggle('scrolls', this.opened.size > 0);
		for (let keep = !other; ; keep = true, this.detail++, this.size = 0) {
			this.render(keep);
			if (!offsetHeight || !offsetWidth)
				return; // it is hidden
			if (this.fit())
				break;
		}
		this.placeGates();
		this.drawWires();
	}

	// What does not depend on the level of detail.
	read(film) {
		const [main, ...others] = film.present('site');
		this.film = film;
		this.sites = main ? [main, ...others.sort(byName)] : [];
		this.nodes = film.present('node');
		this.programs = film.present('program');
		this.pairs = nodePairs(film);
		this.calls = listCalls(film);
		this.pools = new Map(this.sites.map(site => [site.name, []]));
		for (const pool of film.present('pool').sort(byPrimary))
			this.pools.get(pool.value.site)?.push(poolSummary(film, pool));
		this.devices = [...this.pools.values()].flat().reduce((n, summary) => n + summary.size, 0);
		const few = this.devices <= MAP_DEVICES_MAX ? film.present('device') : [];
		this.shorteners = new Map(this.sites.map(site => [site.name, shortLabels(few.filter(device => device.pool.value.site === site.name))]));
		this.showsMedia = few.some(device => device.type === 'port' && device.value.media === 'dynamic');
		this.pointedDevices = this.pointed.length ? film.of.device.filter(device => this.points(device.name) || this.points(device.number)) : [];
	}

	firstDetail() {
		if (this.sites.length > MAP_SITES_MAX || this.film.of.pool.length > 2 * MAP_SITES_MAX)
			return DETAIL.tiles;
		return this.devices > MAP_DEVICES_MAX ? DETAIL.smallPools : DETAIL.all;
	}

	drawBanner() {
		const { film, parts } = this, phones = this.programs.find(p => p.role === 'phones' && p.value.state !== 'ready' && p.value.fault);
		const text = [
			...film.faults.filter(fault => !fault.target).map(({ value }) => `The ${value.on === 'database' ? 'database' : 'network'} ${value.wording}. `),
			film.time < film.lost ? 'An event log overflowed, so this moment may be incomplete. ' :
				film.time < film.merged ? 'Some changes of this early part were dropped to limit the size. ' : '',
		].join('');
		return (text || phones) && parts.div('banner', 'banner', [parts.text('banner text', 'span', text), phones && drawProgram(this, phones, 'Phone simulator')]);
	}

	render(keep) {
		const remote = this.sites.length - 1, width = this.nodes.length * SERVER_EM + remote * SITE_EM * (this.nodes.length > 3 ? 0.7 : 1);
		this.beside = !remote || remote <= 2 && width * TEXT_PX.readable <= this.box.offsetWidth;
		this.wiresPools = (this.beside ? [...this.pools.values()].flat() : this.pools.get(this.sites[0]?.name) || []).length <= WIRED_POOLS_MAX;
		Object.assign(this, { wires: [], timers: [], ages: [], icons: new Map() });
		this.parts.begin(keep);
		this.inner.classList.toggle('tight', this.detail >= DETAIL.tight);
		setChildren(this.inner, [this.below.layer, this.drawBanner(), this.sites.length > 0 && drawSites(this), this.above.layer]);
		this.tick();
	}

	// ---- fitting ----

	// With `inRows`, the devices and pools of a site must not wrap.
	fitsAt(size, inRows) {
		const { box, inner } = this;
		inner.style.fontSize = size + 'px';
		if (inner.offsetHeight > box.clientHeight || inner.scrollWidth > inner.clientWidth)
			return false;
		return !inRows || [...box.querySelectorAll('.beside :is(.units, .pools, .applications)')]
			.every(row => !row.firstChild || row.firstChild.offsetTop === row.lastChild.offsetTop);
	}

	// The largest size in that range at which the map fits, in steps of half a pixel, or 0.
	largestSize(least, most, inRows) {
		if (!this.fitsAt(least, inRows))
			return 0;
		for (let size; most - least > 0.5;)
			if (this.fitsAt(size = Math.round(least + most) / 2, inRows))
				least = size;
			else
				most = size - 0.01;
		return least;
	}

	// Sets the text size. Returns false if there is too much detail for readable text.
	fit() {
		const height = this.box.offsetHeight, last = this.detail === DETAIL.counts;
		const readable = Math.max(TEXT_PX.readable, Math.floor(Math.min(height / LINES_MAX, this.box.offsetWidth / COLUMNS_MAX)));
		const most = this.size || Math.max(Math.min(height / LINES_MIN, TEXT_PX.most), 14);
		for (const gate of this.box.querySelectorAll('.gate'))
			gate.style.paddingTop = '';
		if (this.size && (this.opened.size || this.fitsAt(this.size)))
			return true;
		this.size = this.largestSize(readable, most, true) || this.largestSize(readable, most) || last && (this.largestSize(TEXT_PX.least, readable) || TEXT_PX.least);
		this.inner.style.fontSize = (this.size || readable) + 'px';
		return !!this.size;
	}

	// A WAN link is drawn between the nodes and the pools, where the wires run.
	placeGates() {
		const { box, size } = this, edges = (selector, side) => [...box.querySelectorAll(selector)].map(e => e.getBoundingClientRect()[side]);
		const level = Math.max(...edges('.beside .site:not(.remote) .server', 'bottom').map(y => y + size),
			Math.min(...edges('.beside .pool', 'top'), box.getBoundingClientRect().bottom - 2 * size) - 2.3 * size);
		for (const gate of box.querySelectorAll('.gate'))
			gate.style.paddingTop = Math.max(level - gate.getBoundingClientRect().top - gate.firstChild.offsetHeight / 2, 0) + 'px';
	}

	// A wire that passes behind another node or pool would seem to end there.
	drawWires() {
		const { drawn } = this.parts, crowded = !this.beside || this.devices > MAP_DEVICES_MAX;
		const wires = [...this.wires, ...linkWires(this)].map(wire => ({ ...wire, to: drawn.get(wire.to), via: drawn.get(wire.via) }));
		this.below.draw(wires, this.size, [...this.box.querySelectorAll(crowded ? '.server, .pool' : '.pool')]);
		this.above.draw(callWires(this), this.size);
	}

	// Updates the countdowns, and returns the one that ends first, as a sentence.
	tick() {
		const { film } = this, running = this.timers.filter(({ wait }) => !(wait.until <= film.time));
		for (const { e, wait, ring } of this.timers) {
			setText(e, wait.until <= film.time ? '' : waitWords(film, wait) + ' ');
			ring?.style.setProperty('--left', wait.until ? (wait.until - film.time) / (wait.until - wait.from) : 0);
		}
		for (const { e, since } of this.ages)
			setText(e, countdown(film.time - since - 999) + ' ago ');
		const first = running.reduce((a, b) => (b.wait.until || Infinity) < (a.wait.until || Infinity) ? b : a, running[0]);
		if (!first)
			return '';
		const { wait, who } = first, alike = running.filter(timer => timer.wait.words === wait.words).length - 1;
		if (wait.until)
			return `Next${wait.actor ? ' for ' + who : ''}: ${waitWords(film, wait, who)}`;
		return waitWords(film, wait, who) + (alike ? ` (and ${alike} more)` : '');
	}
}
