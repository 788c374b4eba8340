// The map: sites with their scoreboards, applications, servers, device pools and gateways. Boxes stay where they are.
// Wires change, and devices slide to the block of their state.
/* global HEARTBEAT, beatPulses, el, boxAt, keyOf, Parts, TextRuler, Wording, Wires, castOf, layoutMap, tileSlots, wantedPoolWidth, drawSites,
   Focus, connectParts, partsNamed, markWords, drawCallouts, waitOf */
/* exported ClusterMap */
const OPEN_BRANCHES = 2, KEPT_IN_VIEW_MAX = 4, NODE_HUES = 8, MAP_MARGIN = 3, SCROLL_BAR_WIDTH = 10;

// What the functions that draw the boxes add to the map, mostly for the wires. Each drawing starts with none.
const emptyCollections = layout => ({
	anchors: new Map(), // where wires end: { box } for each thing that is drawn; see also connect_calls.js
	obstacles: [...layout.walls], // boxes that no wire crosses
	tears: [], // boxes in which a failed WAN link stops a wire
	chips: [], // { owner, member, look, box, role }: where a wire to a server can begin
	stems: [], // { way, look }: the finished wires from gateways to the public network
	rings: [], // { e, wait }: the countdowns that tick() updates
});

class ClusterMap {
	// onPick(part, element) is called for a click on a part; see explainPart(). options.onScores() asks for the scoreboard.
	// While options.editor is set, the map can be edited; see sim/browser/page/design_slots.js.
	constructor(box, onPick, options = {}) {
		const layer = el('div');
		Object.assign(this, { box, options, parts: new Parts(layer, onPick), ruler: new TextRuler(box), wires: new Wires() });
		Object.assign(this, { callouts: el('div'), highlights: [], mentioned: [], selected: null, rings: [], focus: new Focus(this) });
		this.inner = el('div', { class: 'map-inner' }, layer, ...this.wires.layers, this.callouts);
		this.sheet = el('div', { class: 'map-sheet' }, this.inner);
		box.classList.add('map');
		box.append(this.sheet);
		this.heart = setInterval(() => beatPulses(this), HEARTBEAT.everyMs);
		new ResizeObserver(() => this.redraw()).observe(box, { box: 'border-box' });
	}

	// ---- for the functions that draw ----

	get editor() { return this.options.editor; }

	// The class that has the color of a node. All SRST routers share one.
	hue(node) {
		const number = this.film.program(node)?.role === 'router' ? 0 : (node - 1) % NODE_HUES + 1;
		return node ? 'm' + number : '';
	}

	// Draws a thing as a button that has its description.
	putThing(thing, box, attributes, ...contents) {
		const lines = this.wording.lines(thing), key = keyOf(thing);
		const e = this.parts.put(key, box, { part: thing, title: lines.join('\n'), ...attributes }, ...contents);
		e.classList.toggle('selected', !!this.selected && keyOf(this.selected) === key);
		return e;
	}

	// Wires may end at the thing's box, but not cross it.
	addSolid(thing, box, more) {
		this.anchors.set(thing, { box, ...more });
		this.obstacles.push(box);
	}

	// The element shows how much of the device's timer is left.
	addRing(e, device) {
		const wait = waitOf(this.film, device.name);
		this.rings.push({ e, wait: wait?.until ? wait : null });
	}

	// Keeps a thing in view that would otherwise be counted with the rest. A site can be given its `side`.
	open(thing, side) {
		if (side !== undefined) {
			this.opened = this.opened.filter(other => other.name !== this.branches[side]);
			this.branches[side] = thing.name;
		}
		this.opened = [thing, ...this.opened.filter(other => other !== thing)].slice(0, KEPT_IN_VIEW_MAX);
		this.redraw();
	}

	// All that a callout may use, in the coordinates of the layout.
	room() {
		const { scale, width, height } = this.layout, w = Math.max(this.box.clientWidth / scale - 2 * MAP_MARGIN, width);
		return this.focus.view ?? boxAt((width - w) / 2, 0, w, Math.max(height, this.box.clientHeight / scale - 2 * MAP_MARGIN));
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
		const described = part => ({ part, lines: this.wording.lines(part, true) });
		const candidates = on === 'caption' ? [{ lines: captionLines }] : partsNamed(this.film, on).map(described);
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
		// After an edit, the next film shows the same places.
		const isNewCluster = film !== this.film && !(this.editor && this.edited);
		if (film !== this.film) {
			const opened = isNewCluster ? [] : this.opened.flatMap(({ kind, name }) => film.named[kind].get(name) ?? []);
			Object.assign(this, { film, opened, branches: isNewCluster ? [] : this.branches, selected: null, edited: !!this.editor });
		}
		this.wording = new Wording(film);
		this.box.classList.toggle('edited', this.edited);
		if (!this.box.offsetWidth || !this.box.offsetHeight || !this.chooseSites())
			return; // it is hidden or empty
		const moved = this.arrange();
		Object.assign(this, emptyCollections(this.layout), { calloutText: null });
		this.inner.classList.toggle('still', moved || isNewCluster);
		this.parts.begin(!isNewCluster);
		drawSites(this);
		this.editor?.draw(this);
		this.wires.draw(this, connectParts(this));
		this.focus.draw();
		this.parts.end();
		this.tick();
		this.drawHighlights();
		this.scrollToFailure();
	}

	// A map that has to be scrolled shows the site at which something has just failed.
	scrollToFailure() {
		const failed = this.sites.filter(site => site.failed).map(site => site.name), { box, layout } = this;
		const index = this.sites.findLastIndex(site => site.failed && !this.failedSites?.includes(site.name));
		if (index >= 0 && !this.focus.view)
			box.scrollTop = index && (layout.sea?.y + layout.sea?.h || layout.height) * layout.scale + 2 * MAP_MARGIN - box.clientHeight;
		this.failedSites = failed;
	}

	// Sets the things that must be in view (`asked`) or show their numbers (`named`), and the `sites` that are open or
	// `folded` into tiles. Returns whether there is a site.
	chooseSites() {
		const { film } = this;
		const siteOf = thing => thing.kind === 'site' ? thing : film.named.site.get((thing.pool || thing).value?.site);
		const asked = [...this.highlights.flatMap(({ on }) => partsNamed(film, on)), ...[...this.opened, ...this.focus.named].filter(thing => thing.value)];
		const [main, ...others] = castOf(film, new Set([...asked, ...asked.map(thing => thing.pool)]), !!this.editor);
		if (!main)
			return false;
		const sites = [main, ...this.chooseBranches(others, asked.map(siteOf))];
		Object.assign(this, { asked, named: new Set([...asked, ...this.mentioned]) });
		Object.assign(this, { sites, folded: others.filter(site => !sites.includes(site)) });
		return true;
	}

	// An open branch stays on its side until another is asked for. The first choice prefers those with servers or applications,
	// and then those that the film has a fault for.
	chooseBranches(others, asked) {
		const wanted = asked.map(thing => others.find(site => site.thing === thing));
		const hasPrograms = site => site.apps.length > 0 || site.servers.some(server => server.kind === 'node');
		const interest = site => 2 * hasPrograms(site) + this.film.of.fault.some(fault => fault.target === site.thing.value.id);
		const before = this.branches.map(name => others.find(site => site.name === name));
		const ranked = [...wanted, ...before, ...[...others].sort((a, b) => interest(b) - interest(a))];
		const chosen = [...new Set(ranked)].filter(site => site).slice(0, OPEN_BRANCHES);
		const newcomers = others.filter(site => chosen.includes(site) && !before.includes(site));
		const sides = chosen.map((_, side) => chosen.includes(before[side]) ? before[side] : newcomers.shift() || before[1]);
		this.branches = sides.map(site => site.name);
		return sides;
	}

	// All that the layout may know of a site.
	countsOf({ main, apps, servers, pools, gateways, abilities }) {
		const nodes = servers.filter(server => server.kind === 'node');
		return {
			main, apps: apps.length, gateways: gateways.length, abilities: abilities.length,
			nodes: nodes.length, minor: servers.length - nodes.length, router: servers.some(server => server.kind === 'router'),
			services: Math.max(0, ...nodes.map(node => node.programs.filter(program => program.role === 'service').length)),
			pools: pools.map(pool => wantedPoolWidth(this, pool.summary)),
		};
	}

	// Computes the layout, if what it depends on has changed. Returns whether it has.
	arrange() {
		const width = this.box.offsetWidth - 2 * MAP_MARGIN, height = this.box.offsetHeight - 2 * MAP_MARGIN;
		const counts = { sites: this.sites.map(site => this.countsOf(site)), tiles: tileSlots(this.folded.length) };
		const task = { ...this.editor?.addRoom(counts) ?? counts, width, height };
		const signature = JSON.stringify(task);
		if (signature === this.layout?.signature)
			return false;
		let layout = layoutMap(task);
		if (layout.height * layout.scale > height + 1)
			layout = layoutMap({ ...task, width: width - SCROLL_BAR_WIDTH });
		const sizeAt = scale => ({ width: layout.width * scale + 'px', height: layout.height * scale + 'px' });
		this.layout = Object.assign(layout, { signature });
		Object.assign(this.sheet.style, sizeAt(layout.scale));
		Object.assign(this.inner.style, sizeAt(1), { scale: layout.scale });
		return true;
	}

	drawHighlights() {
		const { callout } = this.focus;
		if (!this.layout || !this.highlights.length && !callout && this.calloutText === '')
			return;
		const found = [...this.highlights.map(highlight => this.find(highlight, this.captionLines || [])), callout].filter(result => result);
		const text = found.map(({ part, lines }) => JSON.stringify([part?.name, lines])).join('');
		const wordless = this.highlights.flatMap(({ on, shows }) => shows === undefined ? partsNamed(this.film, on) : []);
		const outlined = new Set([...wordless, ...found.flatMap(({ part }) => part || [])].map(keyOf));
		for (const [key, e] of this.parts.drawn)
			e.classList.toggle('pointed', outlined.has(key));
		if (text !== this.calloutText)
			drawCallouts(this, found.filter(({ lines }) => lines.some(line => line.marks.length)));
		this.calloutText = text;
	}
}
