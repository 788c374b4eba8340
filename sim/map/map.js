// The map: sites with their scoreboards, applications, servers, device pools and gateways. Boxes stay where they are.
// Wires change, and devices slide to the block of their state.
/* global el, boxAt, keyOf, Parts, TextRuler, Wording, Wires, castOf, layoutMap, tileSlots, wantedPoolWidth, drawSites, connectParts,
   partsNamed, markWords, drawCallouts, waitOf */
/* exported ClusterMap */
const OPEN_BRANCHES = 2, MAP_MARGIN = 3;

class ClusterMap {
	// onPick(part, element) is called for a click on a part; see explainPart(). options.onScores() asks for the scoreboard.
	constructor(box, onPick, options = {}) {
		const layer = el('div');
		Object.assign(this, { box, options, parts: new Parts(layer, onPick), ruler: new TextRuler(box), wires: new Wires(), callouts: el('div') });
		Object.assign(this, { highlights: [], mentioned: [], selected: null, rings: [] });
		this.inner = el('div', { class: 'map-inner' }, layer, ...this.wires.layers, this.callouts);
		this.sheet = el('div', { class: 'map-sheet' }, this.inner);
		box.classList.add('map');
		box.append(this.sheet);
		new ResizeObserver(() => this.redraw()).observe(box, { box: 'border-box' });
	}

	// ---- for the functions that draw ----

	hue(node) { return !node ? '' : this.film.program(node)?.role === 'router' ? 'm0' : 'm' + ((node - 1) % 8 + 1); }

	// Draws a thing as a button that has its description.
	putThing(thing, box, attributes, ...contents) {
		const lines = this.wording.lines(thing), key = keyOf(thing);
		const e = this.parts.put(key, box, { part: thing, 'aria-label': lines.join(', '), title: lines.join('\n'), ...attributes }, ...contents);
		e.classList.toggle('selected', !!this.selected && keyOf(this.selected) === key);
		return e;
	}

	// The element shows how much of the device's timer is left.
	addRing(e, device) {
		const wait = waitOf(this.film, device.name);
		this.rings.push({ e, wait: wait?.until ? wait : null });
	}

	// Keeps a thing in view that would otherwise be counted with the rest.
	open(thing) {
		this.opened = [thing, ...this.opened.filter(other => other !== thing)].slice(0, 4);
		this.redraw();
	}

	// All that a callout may use, in the coordinates of the layout.
	room() {
		const { scale, width, height } = this.layout, w = Math.max(this.box.clientWidth / scale - 2 * MAP_MARGIN, width);
		return boxAt((width - w) / 2, 0, w, Math.max(height, this.box.clientHeight / scale - 2 * MAP_MARGIN));
	}

	// ---- for the player ----

	select(part) {
		const thing = part?.name ? part : null;
		if (thing !== this.selected) {
			this.selected = thing;
			this.redraw();
		}
	}

	// Shows the numbers of these devices.
	mention(devices) {
		if (devices.length !== this.mentioned.length || devices.some((device, i) => device !== this.mentioned[i])) {
			this.mentioned = devices;
			this.redraw();
		}
	}

	// Returns { part, lines } if the map has the highlight's words at the film's position. See highlight.js.
	find({ on, shows }, captionLines) {
		const candidates = on === 'caption' ? [{ lines: captionLines }] : partsNamed(this.film, on).map(part => ({ part, lines: this.wording.lines(part, true) }));
		return candidates.map(({ part, lines }) => ({ part, lines: markWords(lines, shows ?? []) })).find(found => found.lines);
	}

	shows(highlight, captionLines) { return !!this.find(highlight, captionLines); }

	point(highlights, captionLines) {
		if (highlights !== this.highlights) {
			this.highlights = highlights;
			this.redraw();
		}
		this.captionLines = captionLines;
		this.drawHighlights();
	}

	// Updates the countdown rings.
	tick() {
		for (const { e, wait } of this.rings) {
			const left = (wait ? Math.max(wait.until - this.film.time, 0) / (wait.until - wait.from) : 1).toFixed(2);
			if (e.style.getPropertyValue('--left') !== left)
				e.style.setProperty('--left', left);
		}
	}

	// ---- drawing ----

	redraw() {
		if (this.film)
			this.draw(this.film);
	}

	// Draws the film's position.
	draw(film) {
		const other = film !== this.film;
		if (other)
			Object.assign(this, { film, opened: [], branches: [], selected: null });
		this.wording = new Wording(film);
		const pointed = this.highlights.flatMap(({ on }) => partsNamed(film, on));
		const opened = this.opened.filter(thing => thing.value);
		const asked = [...pointed, ...opened];
		const siteOf = thing => thing.kind === 'site' ? thing : film.named.site.get((thing.pool || thing).value?.site);
		Object.assign(this, { asked, named: new Set([...asked, ...this.mentioned]) });
		const [main, ...others] = castOf(film, new Set([...asked, ...asked.map(thing => thing.pool)]));
		if (!main || !this.box.offsetWidth || !this.box.offsetHeight)
			return; // it is empty or hidden
		this.sites = [main, ...this.chooseBranches(others, asked.map(siteOf))];
		this.folded = others.filter(site => !this.sites.includes(site));
		const moved = this.arrange();
		Object.assign(this, { rings: [], anchors: new Map(), members: [], obstacles: [...this.layout.walls], tears: [] });
		this.inner.classList.toggle('still', moved || other);
		this.parts.begin(!other);
		drawSites(this);
		this.wires.draw(this, connectParts(this));
		this.parts.end();
		this.tick();
		this.calloutText = null;
		this.drawHighlights();
	}

	// An open branch stays on its side until another is asked for. The first choice prefers those with servers or applications,
	// and then those that the film has a fault for.
	chooseBranches(others, asked) {
		const wanted = others.filter(site => asked.includes(site.thing)).sort((a, b) => asked.indexOf(a.thing) - asked.indexOf(b.thing));
		const interest = site => 2 * (site.apps.length > 0 || site.servers.some(server => server.kind === 'node')) +
			this.film.of.fault.some(fault => fault.target === site.thing.value.id);
		const before = this.branches.map(name => others.find(site => site.name === name));
		const ranked = [...wanted, ...before, ...[...others].sort((a, b) => interest(b) - interest(a))];
		const chosen = [...new Set(ranked)].filter(site => site).slice(0, OPEN_BRANCHES);
		const newcomers = others.filter(site => chosen.includes(site) && !before.includes(site));
		const sides = chosen.map((_, side) => chosen.includes(before[side]) ? before[side] : newcomers.shift() || before[1]);
		this.branches = sides.map(site => site.name);
		return sides;
	}

	// Computes the layout, if what it depends on has changed. Returns whether it has.
	arrange() {
		const counts = this.sites.map(site => {
			const nodes = site.servers.filter(server => server.kind === 'node');
			return {
				main: site.main, apps: site.apps.length, nodes: nodes.length, minor: site.servers.length - nodes.length,
				router: site.servers.some(server => server.kind === 'router'),
				services: Math.max(0, ...nodes.map(node => node.programs.filter(program => program.role === 'service').length)),
				pools: site.pools.map(pool => wantedPoolWidth(this, pool.summary)), gateways: site.gateways.length, abilities: site.abilities.length,
			};
		});
		const given = [counts, tileSlots(this.folded.length), this.box.offsetWidth - 2 * MAP_MARGIN, this.box.offsetHeight - 2 * MAP_MARGIN];
		const signature = JSON.stringify(given);
		if (signature === this.layout?.signature)
			return false;
		let layout = layoutMap(...given);
		if (layout.height * layout.scale > given[3] + 1)
			layout = layoutMap(counts, given[1], given[2] - 10, given[3]); // for the scroll bar
		this.layout = Object.assign(layout, { signature });
		Object.assign(this.sheet.style, { width: layout.width * layout.scale + 'px', height: layout.height * layout.scale + 'px' });
		Object.assign(this.inner.style, { width: layout.width + 'px', height: layout.height + 'px', scale: layout.scale });
		return true;
	}

	drawHighlights() {
		if (!this.layout || !this.highlights.length && this.calloutText === '')
			return;
		const found = this.highlights.map(highlight => this.find(highlight, this.captionLines || [])).filter(result => result);
		const text = found.map(({ part, lines }) => JSON.stringify([part?.name, lines])).join('');
		const outlined = new Set(this.highlights.filter(({ shows }) => shows === undefined).flatMap(({ on }) => partsNamed(this.film, on))
			.concat(found.flatMap(({ part }) => part || [])).map(keyOf));
		for (const [key, e] of this.parts.drawn)
			e.classList.toggle('pointed', outlined.has(key));
		if (text !== this.calloutText)
			drawCallouts(this, found.filter(({ lines }) => lines.flat().some(piece => piece.marked)));
		this.calloutText = text;
	}
}
