// Draws sites with their WAN links and gateways, and the tiles of the sites that are not open.
/* global el, svg, symbol, boxAt, middleOf, plural, capital, fillSlots, drawScoreboard, verdictMarks, drawServers, drawApplications, drawPools,
   drawStateBar, deviceAttributes, deviceLook, callsOf, callWords, programWord, isFaulty, nodeTitle */
/* exported drawSites, restPart, TEXT */
const TEXT = {
	title: { size: 15.5, bold: true }, name: { size: 14, bold: true }, strong: { size: 12.5, bold: true }, note: { size: 12 },
	small: { size: 11.5 }, smallStrong: { size: 11.5, bold: true },
};

const siteName = site => site.name === 'main' ? 'Main site' : capital(site.name);
const deviceCount = site => site.pools.reduce((n, pool) => n + pool.summary.size, 0);

// The part for the panel that lists what a slot only counts.
const restPart = (map, title, items) => ({
	kind: 'list',
	title,
	items: items.map(({ thing, name }) => ({ label: name, note: map.wording.lines(thing).slice(1).join(', '), onclick: () => map.open(thing) })),
});

// ---- WAN links ----

// Draws it lying, and turns it if it is upright.
function pipeShape({ w, h, upright }, torn) {
	const [length, width] = upright ? [h, w] : [w, h], tooth = width / 3;
	const half = (from, to) => ['M', from, 0, 'H', to + 2, 'l', -5, tooth, 6, tooth, -5, tooth, 'H', from].join(' ');
	const outline = torn ? half(0, length / 2 - 6) + half(length, length / 2 + 6) : ['M 0 0 H', length, 'M 0', width, 'H', length].join(' ');
	return svg('svg', { width: w, height: h }, svg('path', { d: outline, transform: upright && 'matrix(0 1 1 0 0 0)' }));
}

function drawPipe(map, site, pipe) {
	const look = site.cutOff ? ' down' : '', word = site.cutOff ? 'WAN failed' : 'WAN', { x, y } = middleOf(pipe);
	const label = map.wording.lines(site.thing).join(', ');
	map.parts.put('pipe ' + site.name, pipe, { class: 'pipe' + look + (pipe.upright ? ' upright' : '') }, pipeShape(pipe, site.cutOff));
	if (site.cutOff)
		map.tears.push(pipe.upright ? boxAt(pipe.x - 2, y - 12, pipe.w + 4, 24) : boxAt(x - 13, pipe.y, 26, pipe.h));
	const attributes = { class: 'wan' + look, part: site.thing, 'data-wan': site.name, 'aria-label': label, title: label };
	if (pipe.upright)
		map.parts.put('wan ' + site.name, boxAt(pipe.x ? pipe.x - 76 : pipe.w + 4, pipe.y + pipe.h - 16, 72, 16), { ...attributes, class: attributes.class + (pipe.x ? ' end' : ' start') },
			el('span', {}, word));
	else
		map.parts.put('wan ' + site.name, boxAt(pipe.x, pipe.y - 19, pipe.w, pipe.h + 38), attributes, el('span', {}, 'WAN'), site.cutOff && el('span', {}, 'failed'));
}

// ---- tiles ----

// What has failed at a site, in a few words.
function failureWords(map, site) {
	const program = [...site.servers.flatMap(server => server.programs || server.thing || []), ...site.apps.map(app => app.thing)].find(isFaulty);
	if (site.cutOff || !site.failed)
		return site.cutOff ? 'WAN failed' : '';
	if (!program)
		return site.gateways.some(gateway => gateway.failed) ? 'gateway unplugged' : 'phone unplugged';
	return (program.role === 'router' ? 'SRST' : program.value.title || nodeTitle(map.film, program.node)) + ' ' + programWord(map.film, program);
}

function drawTile(map, item, { box, pipe }, slot) {
	const { ruler } = map, sites = item.items || [item];
	const failed = sites.filter(site => site.failed).length;
	const cutOff = sites.some(site => site.cutOff);
	const title = item.items ? plural(sites.length, 'more site') : siteName(item), marks = verdictMarks(map, sites);
	const room = box.w - 34 - (marks ? marks.children.length * 22 : 56);
	const name = ruler.fit(title, failed ? room * 0.55 : room, TEXT.name);
	const note = !failed ? plural(sites.reduce((n, site) => n + deviceCount(site), 0), 'device') : item.items ? failed + ' failed' : failureWords(map, item);
	const choice = item.items ? { part: restPart(map, title, item.items) } : { action: () => map.open(item.thing), 'data-wan': item.name };
	if (pipe)
		map.parts.put('tile pipe ' + slot, pipe, { class: 'pipe' + (cutOff ? ' down' : '') }, pipeShape(pipe, cutOff));
	map.parts.put(item.items ? 'other sites' : 'tile ' + item.name, box,
		{ class: 'tile' + (cutOff ? ' down' : '') + (failed ? ' failed' : ''), 'aria-label': [title, note, marks?.title].filter(text => text).join(', '), ...choice },
		el('b', {}, name), el('small', {}, ruler.first([note, failed ? 'failed' : ''], room - ruler.width(name, TEXT.name), TEXT.smallStrong)),
		marks || drawStateBar(map, sites.flatMap(site => site.pools.flatMap(pool => pool.summary.places))));
}

// ---- gateways ----

const isTalking = legs => legs.some(leg => leg.state === 'CONNECTED' || leg.state === 'PRESERVED');

// Who is at the other end of a gateway's calls.
function drawOutsideParty(map, site, gateway, legs, box) {
	const { sea } = map.layout;
	const emergency = site.abilities.some(ability => ability.kind === 'emergency' && legs.some(leg => leg.line === ability.number));
	const text = legs.length > 1 ? plural(legs.length, 'call') : emergency ? legs[0].line : 'Outside';
	const talks = isTalking(legs), room = Math.min(box.w / 2 + 30, sea.w - box.x - box.w / 2) - 24;
	const name = map.ruler.first([text + ' call', text].slice(text === 'Outside' ? 0 : 1), room, TEXT.strong);
	map.parts.put('party ' + gateway.name, boxAt(middleOf(box).x - 13, middleOf(sea).y - 13, name ? room + 32 : 26, 26),
		{ class: 'party' + (talks ? ' talks' : ''), title: legs.map(leg => callWords(leg)).join(', ') },
		el('i', {}, symbol(emergency ? 'siren' : 'person')), name && el('b', {}, name));
}

function drawGateway(map, site, item, slot, index) {
	const { ruler, layout: { sea, trench } } = map, { thing: device, place } = item;
	const sole = site.gateways.length === 1 && !map.asked.includes(device);
	const title = item.items ? item.items.length + (index ? ' more' : ' gateways') : sole ? capital(device.type) : map.wording.short(device);
	const name = ruler.fit(title, slot.w - 42, TEXT.strong), width = Math.max(ruler.width(name, TEXT.strong), 52) + 44;
	const box = boxAt(middleOf(slot).x - Math.min(width, slot.w) / 2, slot.y, Math.min(width, slot.w), slot.h);
	const { x } = middleOf(box);
	const legs = device ? callsOf(map.film, device) : [];
	const trouble = item.items ? item.items.filter(other => other.urgency).length : place.look !== 'in';
	const below = site.main && trench ? [{ x, y: trench.y }, trench, { x: trench.x, y: sea.y }] : [{ x, y: sea.y }];
	const foot = below.at(-1).x;
	const broken = !item.items && ['off', 'out'].includes(place.look) && !legs.length;
	map.members.push({ stem: [{ x, y: box.y + box.h }, ...below], look: legs.length ? isTalking(legs) ? 'call talk' : 'call ring' : broken ? 'lost' : 'stem' });
	map.obstacles.push(box);
	if (item.items) {
		map.parts.put('gateways ' + site.name, box, { class: 'gateway', part: restPart(map, 'More gateways and trunks', item.items) }, el('b', {}, name));
	} else {
		const e = map.putThing(device, box, { class: 'gateway ' + deviceLook(map, device, place), ...deviceAttributes(map, device, place) },
			el('i', {}, symbol(place.look === 'off' ? 'cross' : device.type)), el('b', {}, name));
		map.anchors.set(device, { box, gateway: item });
		if (place.look === 'unaware')
			map.addRing(e, device);
	}
	const word = trouble && ruler.first(item.items ? [trouble + ' in trouble'] : [place.word, 'no service'], slot.w - 8, TEXT.smallStrong);
	if (word)
		map.parts.put(`gateway word ${site.name} ${index}`, boxAt(slot.x, box.y + box.h + 1, slot.w, 13), { class: 'tag ' + (place?.look || 'out') }, el('b', {}, word));
	if (legs.length && !(site.main && trench && map.parts.drawn.has('party at trench')))
		drawOutsideParty(map, site, site.main && trench ? { name: 'at trench' } : device, legs, boxAt(foot - slot.w / 2, 0, slot.w, 0));
}

// The name takes the first place that no outside party needs.
function drawSea(map) {
	const { sea } = map.layout, parties = [...map.parts.drawn.values()].filter(e => e.matches('.party')).map(e => e.box);
	const x = [12, ...parties.map(box => box.x + box.w)].find(left => parties.every(box => box.x > left + 118 || box.x + box.w <= left));
	map.parts.put('sea', sea, { class: 'sea' });
	if (x + 118 < sea.w)
		map.parts.put('sea name', boxAt(x, sea.y, 122, sea.h), { class: 'sea-name' }, symbol('globe'), el('b', {}, 'Public network'));
}

// ---- sites ----

function drawSite(map, site, boxes) {
	const { ruler } = map, name = ruler.fit(siteName(site), boxes.title.w - 4, TEXT.title);
	const nameWidth = ruler.width(name, TEXT.title) + 8;
	const kind = site.main ? 'main site' : 'branch';
	const note = ruler.first([name.toLowerCase() === kind ? '' : kind], boxes.title.w - nameWidth - 4, TEXT.note);
	const title = { ...boxes.title, w: Math.min(boxes.title.w, nameWidth + ruler.width(note, TEXT.note) + 4) };
	const contents = [el('b', {}, name), el('small', {}, note)];
	map.parts.put('frame ' + site.name, boxes.frame, { class: 'site' });
	if (site.main)
		map.parts.put('main title', title, { class: 'site-title' }, contents);
	else
		map.putThing(site.thing, title, { class: 'site-title' }, contents);
	map.obstacles.push(title);
	drawScoreboard(map, site, boxes);
	drawApplications(map, site, boxes.apps);
	drawServers(map, site, boxes);
	drawPools(map, site, boxes.pools);
	fillSlots(site.gateways, boxes.gateways.length).forEach((item, i) => drawGateway(map, site, item, boxes.gateways[i], i));
}

// Limits of the film, and faults that have no box.
function drawBanner(map) {
	const { film, layout } = map;
	const phones = film.present('program').find(program => program.role === 'phones' && isFaulty(program) && program.value.fault);
	const text = [
		...film.faults.filter(fault => !fault.target).map(({ value }) => ['The', value.on === 'database' ? 'database' : 'network', value.wording + '.'].join(' ')),
		phones && `The phone simulator is ${programWord(film, phones)}.`,
		film.time < film.lost && 'An event log overflowed, so this moment may be incomplete.',
		film.time >= film.lost && film.time < film.merged && 'Some changes of this early part were dropped to limit the size.',
	].filter(sentence => sentence).join(' ');
	const attributes = phones ? { part: phones, 'data-program': phones.name, 'data-state': phones.value.state } : {};
	if (text)
		map.parts.put('banner ' + !!phones, boxAt(0, layout.height, layout.width, 0), { class: 'banner', ...attributes }, el('span', {}, text));
}

function drawSites(map) {
	const { layout } = map;
	map.sites.forEach((site, i) => {
		drawSite(map, site, layout.sites[i]);
		if (i)
			drawPipe(map, site, layout.pipes[i - 1]);
	});
	fillSlots(map.folded, layout.tiles.length).forEach((item, i) => drawTile(map, item, layout.tiles[i], i));
	if (layout.sea)
		drawSea(map);
	drawBanner(map);
}
