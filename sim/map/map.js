// The map: sites, with applications above their nodes and pools below. Things stay where they are; connections change.
/* global el, svg, plural, setChildren, setText, setAttributes, Wires, ROLE_NAMES, deviceLabel, programTitle, serverTitle, countdown, viewOf, placeOf,
   waitOf, waitWords, poolSummary, programWord, sessionsOf, nodePairs, callsOf, callWords, listCalls, wanFault, capital, DEVICE_ENDINGS */
/* exported ClusterMap */
const POOL_DEVICES_MAX = 36, MAP_DEVICES_MAX = 120; // above these, a pool is a bar
const SITES_BESIDE = 2, SITES_UNFOLDED = 12, WIRED_POOLS_MAX = 8, LINKED_NODES_MAX = 4, OPEN_STEP = 60;
const MAP_SCALES = [1.15, 1.07, 1, 0.93, 0.86, 0.79];
const ICONS = {
	phone: ['M12 1a11 11 0 1 0 0 22a11 11 0 1 0 0-22', 'M6.5 10.5q5.5-5.5 11 0M9.5 13.5h5v3.5h-5z'],
	port: ['M6 2h12q4 0 4 4v12q0 4-4 4H6q-4 0-4-4V6q0-4 4-4', 'M8 9h8M8 12h8M8 15h5'],
	'route point': ['M12 .5L23.5 12L12 23.5L.5 12z', 'M12 17v-5l-3-3M12 12l3-3'],
	trunk: ['M6.5 2h11L23 12l-5.5 10h-11L1 12z', 'M7 10h10l-3-3M17 14H7l3 3'],
	gateway: ['M12 1L23 9v13H1V9z', 'M7 13h10l-3-3M17 17H7'],
};

const nameOrder = new Intl.Collator('en', { numeric: true });
const byName = (a, b) => nameOrder.compare(a.name, b.name);
// Few wires cross in this order. It uses a pool's first group, so that the pool stays in its place.
const byPrimary = (a, b) => (a.values[0].group[0] || 0) - (b.values[0].group[0] || 0) || byName(a, b);

class ClusterMap {
	// onPick(part, element) is called for a click on a part; see explainPart().
	constructor(box, onPick) {
		Object.assign(this, { box, onPick, parts: new Map(), opened: new Map(), below: new Wires('below'), above: new Wires('above'),
			inner: el('div', { class: 'map-inner' }), calm: matchMedia('(prefers-reduced-motion: reduce)'), timers: [] });
		box.classList.add('map');
		box.append(this.inner);
		new ResizeObserver(() => this.film && this.fit(true)).observe(box);
	}

	// The same key gives the same element for as long as it is drawn.
	part(key, make) {
		const e = this.old.get(key) || this.parts.get(key) || make();
		this.parts.set(key, e);
		return e;
	}

	div(key, className, children) { return setChildren(setAttributes(this.part(key, () => el('div')), { class: className }), children); }

	text(key, tag, text, className = '') { return setText(setAttributes(this.part(key, () => el(tag)), { class: className }), text); }

	// A button flashes when `state` changes.
	button(key, part, attributes, children, state) {
		const e = this.part(key, () => el('button', { type: 'button', 'aria-haspopup': 'dialog', onclick: () => this.onPick(e.picks, e) }));
		if (e.state !== undefined && e.state !== state && !this.calm.matches && this.parts.size < 600)
			e.animate([{ transform: 'scale(1.18)' }, { transform: 'none' }], { duration: 600, easing: 'ease-out' });
		Object.assign(e, { picks: part, state });
		return setChildren(setAttributes(e, attributes), children);
	}

	color(node) { return !node ? '' : this.film.program(node)?.b === 'router' ? ' m0' : ' m' + ((node - 1) % 8 + 1); }

	// Text that tick() keeps current. `ring` also shows the part of the time that is left. With `brief`, only the timeline tells it.
	timer(key, who, wait, ring, brief) {
		const e = this.part(key, () => el('span', { class: 'wait' }));
		if (wait)
			this.timers.push({ e, who, wait, ring });
		return wait && !brief ? e : null;
	}

	// ---- devices and pools ----

	device(device) {
		const { film } = this, key = 'd ' + device.name, place = placeOf(film, device), [call] = callsOf(film, device);
		const [outline, symbol] = ICONS[device.type] || ICONS.phone, wait = waitOf(film, device.name, device, DEVICE_ENDINGS[place.look]);
		const icon = this.part(key + ' icon ' + device.type, () => el('span', { class: 'icon' },
			svg('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: outline }), svg('path', { d: symbol }))));
		const kind = device.type === 'phone' ? '' : device.type.replace('outside', 'SIP');
		const names = device.value.group ? { 'data-trunk': device.name } :
			{ 'data-device': device.name, 'data-site': device.pool.value.site, 'data-node': place.node ? film.nodeName(place.node) : '' };
		this.icons.set(device, icon);
		icon.classList.toggle('timed', !!wait?.until);
		return this.button(key, device, { class: 'unit ' + place.look + this.color(place.node), title: device.name, ...names }, [icon,
			this.div(key + ' name', 'name', [kind && this.text(key + ' kind', 'small', kind + ' '), this.text(key + ' label', 'b', deviceLabel(device))]),
			this.div(key + ' state', 'state', [this.text(key + ' place', 'span', place.word + ' ', 'place'),
				call && this.text(key + ' call', 'span', callWords(call) + ' ', 'call ' + call.state.toLowerCase()),
				this.timer(key + ' wait', deviceLabel(device), wait, icon, !wait?.until && (call || place.look === 'unaware'))])], place.look + place.node);
	}

	bar(key, places) {
		return this.div(key + ' bar', 'bar', places.map(place => {
			const e = this.text(`${key} bar ${place.look} ${place.word}`, 'i', '', place.look + this.color(place.node));
			e.style.flexGrow = place.n;
			return e;
		}));
	}

	// A group in order. Each member says how it is used, and its wire begins there.
	group(key, part, members, site, role, wired) {
		const { film } = this;
		return this.div(key + ' group', 'group', members.map((m, lane) => {
			const id = key + ' member ' + m.node, server = film.program(m.node, role), router = server?.b === 'router';
			const chip = this.button(id, part, { class: 'member ' + m.look + this.color(m.node) }, [
				this.text(id + ' name', 'b', (m.rank ? m.rank + '.\u00a0' : '') + (router ? 'SRST' : film.nodeName(m.node))),
				this.text(id + ' word', 'span', ': ' + m.word)], m.look);
			const far = !router && server?.value && server.value.site !== site;
			if (server?.value && m.look !== 'dead' && !m.spare && (wired || m.look === 'belief') && (this.beside || !far && !router))
				this.wires.push({ key: id, shape: 'member', from: chip, to: router ? 'router ' + site : 'node ' + m.node, lane, look: m.look + this.color(m.node),
					via: far && 'wan ' + (site === this.main ? server.value.site : site), width: m.using ? Math.min(2 + Math.log2(m.using), 6) : 0 });
			return chip;
		}));
	}

	pool(pool, summary) {
		const { film } = this, key = 'pool ' + pool.name, large = summary.size > POOL_DEVICES_MAX || this.crowded;
		const shown = large ? this.opened.get(key) || 0 : summary.size;
		const devices = shown ? pool.devices.filter(d => d.value).slice(0, shown) : [];
		const toggle = (id, text, n) => Object.assign(setText(this.part(id, () => el('button', { type: 'button', class: 'more' })), text),
			{ onclick: () => this.open(key, n) });
		const example = large && pool.devices.find(d => d.value && film.named.wait.get(d.name)?.value?.until > film.time);
		this.part(key, () => el('div')).style.setProperty('--size', summary.size);
		return this.div(key, 'pool' + (large ? ' large' : '') + (shown ? ' open' : ''), [
			this.div(key + ' head', 'head', [this.button(key + ' name', pool, { class: 'title' }, [this.text(key + ' title', 'span', 'Pool ' + pool.name)]),
				this.group(key, pool, summary.members, pool.value.site, '', this.wirePools)]),
			large && Object.assign(this.bar(key, summary.places), { onclick: () => this.open(key, shown ? 0 : OPEN_STEP) }),
			large && this.div(key + ' counts', 'counts', [...summary.places.filter(place => place.look !== 'in').map(place => this.text(`${key} count ${place.look} ${place.word}`, 'span',
				place.n.toLocaleString('en') + ' ' + (place.n > 1 ? place.word.replace('has ', 'have ') : place.word), place.look + this.color(place.node))),
			example && this.div(key + ' example', 'example', [this.text(key + ' who', 'span', example.type + ' ' + deviceLabel(example) + ' '),
				this.timer(key + ' wait', example.type + ' ' + deviceLabel(example), waitOf(film, example.name))]),
			toggle(key + ' open', shown ? 'Hide devices' : plural(summary.size, 'device'), shown ? 0 : OPEN_STEP)]),
			shown && this.div(key + ' devices', 'units', [...devices.map(d => this.device(d)),
				summary.size > shown && toggle(key + ' more', 'Show more of ' + summary.size.toLocaleString('en'), shown + 4 * OPEN_STEP)])]);
	}

	open(key, n) {
		this.opened.set(key, n);
		this.draw(this.film);
	}

	// ---- programs ----

	program(program, label, key = 'p ' + program.name) {
		const word = programWord(this.film, program), { state } = program.value;
		const wait = state === 'starting' && waitOf(this.film, program.name, program, 'ready');
		return this.button(key, program, { class: 'program ' + (state === 'ready' && word ? 'strained' : state), 'data-program': program.name,
			'data-state': state, title: capital(programTitle(this.film, program)) }, [this.text(key + ' name', 'span', label + ' ', 'name'),
			program.b === 'application' && this.text(key + ' kind', 'small', 'application '), this.text(key + ' word', 'b', word && word + ' '), wait?.until && this.timer(key + ' wait', programTitle(this.film, program), wait)], state + word);
	}

	// A note is [words, whom they are about]. Those with the same words are joined.
	notes(key, names, more = []) {
		const faults = this.film.faults.filter(f => names.includes(f.a) && !f.value.label).map(f =>
			[f.value.wording.replace(/^(was|got a) /, ''), f.b.replace(/^app:/, '').split(':')[0] + (f.value.detail ? ` (${f.value.detail})` : '')]);
		const all = new Map();
		for (const [words, whom] of [...faults, ...more])
			all.set(words, (all.get(words) || new Set()).add(whom));
		return this.text(key + ' notes', 'p', [...all].map(([words, whom]) =>
			words + ' ' + (whom.size > 2 ? whom.size + ' others' : [...whom].sort().join(', '))).join('; '), 'notes');
	}

	node(node, pairs) {
		const key = 'node ' + node.a, order = ['ctimanager', 'service', 'callmanager'];
		const own = this.programs.filter(p => p.a === node.a).sort((a, b) => order.indexOf(a.b) - order.indexOf(b.b));
		const dead = own.length && own.every(p => p.value.state === 'down');
		return this.div(key, 'server' + this.color(node.a) + (dead ? ' dead' : ''), [
			this.button(key + ' name', node, { class: 'title', 'data-server': node.name }, [this.text(key + ' title', 'b', node.name),
				node === this.nodes[0] && this.text(key + ' role', 'small', ' publisher')]),
			...own.map(p => this.program(p, ROLE_NAMES[p.b] || p.name.split(':')[1])),
			this.notes(key, [node.name, ...own.map(p => p.name)], pairs.map(pair => pair.notes.get(node.a)).filter(note => note)),
			this.timer(key + ' wait', node.name, own.map(p => p.value.state === 'ready' && waitOf(this.film, p.name)).find(wait => wait?.until))]);
	}

	application(app) {
		const { film } = this, key = 'app ' + app.name, { provider, members, open, at, summary } = sessionsOf(film, app);
		const ready = app.value.state === 'ready', out = open.filter(([, where]) => !where).length, name = app.name.slice(4);
		const unaware = members.some(m => m.look === 'belief');
		const sees = !ready ? '' : !at ? 'no CTIManager' : !open.length ? '' : open.length > 2 ? summary + (out ? `, ${out.toLocaleString('en')} out of service` : '') :
			'sees ' + open.map(([d, where]) => deviceLabel(d) + (where ? ' on ' + serverTitle(film, where) : ' out of service')).join(', ');
		const wait = provider?.value && waitOf(film, app.name, provider, ready && (unaware ? 'notices' : !at && 'connects'));
		return this.div(key, 'application', [this.div(key + ' head', 'head', [this.program(app, name),
			this.div(key + ' status', 'status', [this.text(key + ' sees', 'span', sees + (sees && wait?.until ? '; ' : ''), out || !at ? 'sees bad' : 'sees'),
				wait?.until && this.timer(key + ' wait', name, wait)])]),
		this.film.faults.some(f => f.a === app.name) && this.notes(key, [app.name]), this.group(key, app, members, app.value.site, 'ctimanager', true)]);
	}

	// ---- sites ----

	wan(site) {
		const key = 'wan ' + site.name, fault = wanFault(viewOf(this.film), site.name);
		const age = fault && this.part(key + ' age', () => el('span'));
		if (fault)
			this.ages.push([age, fault.times[fault.index]]);
		return this.button(key, site, { class: 'wan' + (fault ? ' down' : ''), 'data-wan': site.name },
			[this.text(key + ' name', 'b', fault ? 'WAN failed ' : 'WAN'), age, this.timer(key + ' wait', 'the WAN', waitOf(this.film, site.name))], !!fault);
	}

	servers(site, pools, pairs) {
		const nodes = this.nodes.filter(node => node.value.site === site.name), row = [];
		const router = pools.map(([pool]) => pool.value.router && this.film.program(pool.value.router)).find(program => program?.value);
		nodes.forEach((node, i) => {
			const pair = i && pairs.find(p => p.a === nodes[i - 1].a && p.b === node.a);
			if (pair) {
				pair.near = true;
				row.push(this.button(`pair ${pair.a} ${pair.b}`, { ...pair, kind: 'pair' }, { class: 'pair ' + pair.look + (pair.cut ? ' cut' : ''),
					'aria-label': `${pair.cut ? 'cut ' : ''}link between ${nodes[i - 1].name} and ${node.name}` },
				[this.text(`pair ${pair.a} ${pair.b} name`, 'span', pair.cut ? '\u2715 cut' : 'link')], pair.cut));
			}
			row.push(this.node(node, pairs));
		});
		if (router)
			row.push(this.div('router ' + site.name, 'server router m0', [this.program(router, 'SRST router', 'p router ' + site.name)]));
		return this.div('servers ' + site.name, 'servers', row);
	}

	// Among many sites, each has a tile that stays in its place.
	tile(site, pools, unfolded) {
		const key = 'tile ' + site.name, places = new Map(), down = wanFault(viewOf(this.film), site.name);
		for (const place of pools.flatMap(([, summary]) => summary.places))
			places.set(place.look + place.word, { ...place, n: place.n + (places.get(place.look + place.word)?.n || 0) });
		const e = Object.assign(this.part(key, () => el('button', { type: 'button' })), { onclick: () => this.open('site ' + site.name, !this.opened.get('site ' + site.name)) });
		return setChildren(setAttributes(e, { class: 'folded' + (down ? ' down' : ''), 'aria-expanded': unfolded,
			title: [...places.values()].map(place => plural(place.n, 'device') + ' ' + place.word).join(', ') }),
		[this.text(key + ' name', 'b', (down ? '\u2715 ' : '') + site.name), this.bar(key, [...places.values()])]);
	}

	site(site, pools, pairs) {
		const key = 'site ' + site.name, remote = site.name !== this.main;
		const apps = this.programs.filter(p => p.b === 'application' && p.value.site === site.name);
		return this.div(key, 'site' + (remote ? ' remote' : '') + (wanFault(viewOf(this.film), site.name) ? ' isolated' : ''), [
			this.div(key + ' head', 'head', [this.sites.length > 1 && this.text(key + ' name', 'b', remote ? site.name : 'main site'),
				remote && !this.beside && this.wan(site)]),
			this.div(key + ' apps', 'applications', apps.map(app => this.application(app))), this.servers(site, pools, pairs),
			this.div(key + ' pools', 'pools', pools.map(([pool, summary]) => this.pool(pool, summary)))]);
	}

	drawSites(pairs) {
		const pools = new Map(this.sites.map(site => [site.name, []]));
		for (const pool of this.film.present('pool').sort(byPrimary))
			pools.get(pool.value.site)?.push([pool, poolSummary(this.film, pool)]);
		this.crowded = [...pools.values()].flat().reduce((n, [, summary]) => n + summary.size, 0) > MAP_DEVICES_MAX;
		this.wirePools = (this.beside ? [...pools.values()].flat() : pools.get(this.main)).length <= WIRED_POOLS_MAX;
		const folds = this.sites.length > SITES_UNFOLDED + 1;
		let room = SITES_UNFOLDED;
		const shown = this.sites.filter((site, i) => !i || !folds || this.opened.get('site ' + site.name) || this.nodes.some(node => node.value.site === site.name) ||
			(wanFault(viewOf(this.film), site.name) || pools.get(site.name).some(([, summary]) => summary.troubled)) && room-- > 0);
		const [main, ...others] = shown.map(site => this.site(site, pools.get(site.name), pairs));
		if (!this.beside)
			return [main, this.div('remote', 'remote-sites', [folds && this.div('tiles', 'tiles',
				this.sites.slice(1).map(site => this.tile(site, pools.get(site.name), shown.includes(site)))), ...others])];
		const gates = this.sites.slice(1).map(site => this.div('gate ' + site.name, 'gate', [this.wan(site)]));
		return [others[1], gates[1], main, gates[0], others[0]];
	}

	// ---- the whole ----

	addLinks(pairs) {
		const site = node => this.nodes.find(n => n.a === node)?.value.site;
		for (const pair of pairs) {
			const far = site(pair.a) !== site(pair.b), part = { ...pair, kind: 'pair' };
			if (pair.near || pair.cut || (this.nodes.length <= LINKED_NODES_MAX && (!far || this.beside)))
				this.wires.push({ key: `link ${pair.a} ${pair.b}`, shape: 'link', from: this.parts.get('node ' + pair.a), to: 'node ' + pair.b, near: pair.near,
					via: far && this.beside && 'wan ' + (site(pair.a) === this.main ? site(pair.b) : site(pair.a)), look: pair.look + (pair.cut ? ' cut' : ''),
					onclick: e => this.onPick(part, e.target) });
		}
	}

	// A party that no CallManager knows any more is found by its number.
	addCalls() {
		this.calls = this.icons.size ? listCalls(this.film).flatMap(({ gci, legs, look }, lane) => {
			const ends = legs.map(([device]) => device), { party, state } = legs[0][1];
			if (legs.length === 1 && (state === 'PRESERVED' || state === 'CONNECTED'))
				ends.push([...this.icons.keys()].find(device => device.a === party));
			return ends.slice(1).map((end, i) => ({ key: gci + ' ' + i, shape: 'call', from: this.icons.get(ends[0]), to: this.icons.get(end), look, lane }));
		}) : [];
	}

	fitsBeside() {
		const width = this.box.clientWidth, others = this.sites.length - 1;
		return !others || width > 560 && others <= (width < 900 ? 1 : SITES_BESIDE) && this.nodes.length <= (width < 900 ? 3 : LINKED_NODES_MAX);
	}

	// Draws the film's position.
	draw(film) {
		const [main, ...others] = film.present('site'), sites = main ? [main, ...others.sort(byName)] : [];
		Object.assign(this, { film, old: this.film === film ? this.parts : new Map(), parts: new Map(), wires: [], timers: [], ages: [], icons: new Map(),
			sites, main: sites[0]?.name, nodes: film.present('node'), programs: film.present('program') });
		this.beside = this.fitsBeside();
		const pairs = nodePairs(film), phones = this.programs.find(p => p.b === 'phones' && p.value.state !== 'ready' && p.value.fault);
		const everywhere = film.faults.filter(f => !f.a).map(f => `The ${f.value.on === 'database' ? 'database' : 'network'} ${f.value.wording}. `);
		const omitted = film.time < film.lost ? 'An event log overflowed, so this moment may be incomplete. ' :
			film.time < film.merged ? 'Some changes of this early part were dropped to limit the size. ' : '';
		const banner = [...everywhere, omitted].join('');
		setChildren(this.inner, [this.below.svg, (banner || phones) && this.div('banner', 'banner', [this.text('banner text', 'span', banner),
			phones && this.program(phones, 'Phone simulator')]),
		sites.length && this.div('sites', 'sites' + (this.beside ? ' beside' : '') + (this.nodes.length > LINKED_NODES_MAX ? ' dense' : ''), this.drawSites(pairs)), this.above.svg]);
		this.addLinks(pairs);
		this.addCalls();
		this.old = new Map();
		this.tick();
		this.fit();
	}

	// Picks the largest text size at which all fits, if possible in single rows.
	// It only grows when there are other things, so that none moves needlessly.
	fit(resized) {
		const { box } = this, cast = [this.sites.length, this.programs.length, this.icons.size].join();
		if (resized && this.beside !== this.fitsBeside())
			return this.draw(this.film);
		this.scale = resized || cast !== this.cast ? this.crowded ? 2 : 0 : this.scale;
		this.cast = cast;
		box.querySelectorAll('.gate').forEach(gate => { gate.style.paddingTop = ''; });
		for (; ; this.scale++) {
			this.inner.style.fontSize = 14 * MAP_SCALES[this.scale] + 'px';
			const wraps = this.scale < MAP_SCALES.length - 2 && [...box.querySelectorAll('.beside .units, .beside .pools')]
				.some(row => row.firstChild && row.firstChild.offsetTop !== row.lastChild.offsetTop);
			if (this.scale === MAP_SCALES.length - 1 || !wraps && box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth)
				break;
		}
		// A WAN link is drawn between the nodes and the pools, where the wires run.
		const edge = (selector, side) => [...box.querySelectorAll(selector)].map(e => e.getBoundingClientRect()[side]);
		const level = Math.max(...edge('.beside .site:not(.remote) .server', 'bottom').map(y => y + 14),
			Math.min(...edge('.beside .pool', 'top'), box.getBoundingClientRect().bottom) - 32);
		for (const gate of box.querySelectorAll('.gate'))
			gate.style.paddingTop = Math.max(level - gate.getBoundingClientRect().top - gate.firstChild.offsetHeight / 2, 0) + 'px';
		// A wire that passes behind another node or pool would seem to end there.
		this.below.draw(this.wires.map(wire => ({ ...wire, to: this.parts.get(wire.to), via: this.parts.get(wire.via) })),
			this.nodes.length > LINKED_NODES_MAX || this.crowded ? [...box.querySelectorAll('.server, .pool')] : []);
		this.above.draw(this.calls);
	}

	// Updates the countdowns, and returns the one that ends first, as a sentence.
	tick() {
		const { film } = this;
		let first = null;
		for (const timer of this.timers) {
			const { e, wait, ring } = timer;
			setText(e, wait.until <= film.time ? '' : waitWords(film, wait));
			ring?.style.setProperty('--left', wait.until ? (wait.until - film.time) / (wait.until - wait.from) : 0);
			if (!(wait.until <= film.time) && (!first || (wait.until || Infinity) < (first.wait.until || Infinity)))
				first = timer;
		}
		for (const [e, since] of this.ages)
			setText(e, countdown(film.time - since - 999) + ' ago');
		const alike = this.timers.filter(timer => timer.wait.words === first?.wait.words).length - 1;
		return first ? (first.wait.until ? 'Next: ' : '') + first.who + ' ' + waitWords(film, first.wait, true) + (alike && !first.wait.until ? ` (and ${alike} more)` : '') : '';
	}
}
