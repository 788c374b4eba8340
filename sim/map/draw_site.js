// Draws sites with their WAN links, and the tiles of the sites that are not open.
/* global el, svg, boxAt, middleOf, classes, sumOf, plural, capital, fillSlots, tileSlots, drawScoreboard, verdictMarks, drawServers,
   drawApplications, drawPools, drawStateBar, drawGateways, drawSea, programWord, isFaulty, nodeTitle, popup, TEXT */
/* exported siteName, drawSites, restPart */
const siteName = site => site.name === 'main' ? 'Main site' : capital(site.name);

// The part for the panel that lists what a slot only counts.
function restPart(map, title, items) {
	const noteOf = thing => map.wording.lines(thing).slice(1).join(', ');
	const choose = thing => thing.kind === 'device' && map.editor?.pick(thing, popup.from) || map.open(thing);
	const entryOf = ({ thing }) => ({ label: thing.name, note: noteOf(thing), onclick: () => choose(thing) });
	return { kind: 'list', title, items: items.map(entryOf) };
}

// ---- WAN links ----

// Draws it lying, and turns it if it is upright.
function drawPipe(map, key, pipe, torn) {
	const { w, h, upright } = pipe, [length, width] = upright ? [h, w] : [w, h], tooth = width / 3;
	const half = (from, to) => ['M', from, 0, 'H', to + 2, 'l', -5, tooth, 6, tooth, -5, tooth, 'H', from].join(' ');
	const outline = torn ? half(0, length / 2 - 6) + half(length, length / 2 + 6) : `M 0 0 H ${length} M 0 ${width} H ${length}`;
	const shape = svg('svg', { width: w, height: h }, svg('path', { d: outline, transform: upright && 'matrix(0 1 1 0 0 0)' }));
	map.parts.put(key, pipe, { class: classes('pipe', torn && 'down', upright && 'upright') }, shape);
}

// The words stand above and below a lying pipe, and on the inner side of an upright one.
function wanLabel({ x, y, w, h, upright }, torn) {
	if (!upright)
		return { box: boxAt(x, y - 19, w, h + 38), words: torn ? ['WAN', 'failed'] : ['WAN'] };
	const [left, align] = x ? [x - 76, 'end'] : [w + 4, 'start'];
	return { box: boxAt(left, y + h - 16, 72, 16), words: [torn ? 'WAN failed' : 'WAN'], align };
}

function drawWanLink(map, { name, thing: part, cutOff }, pipe) {
	const { x, y } = middleOf(pipe), { box, words, align } = wanLabel(pipe, cutOff), title = map.wording.lines(part).join(', ');
	const attributes = { class: classes('wan', cutOff && 'down', align), part, 'data-wan': name, title };
	drawPipe(map, 'pipe ' + name, pipe, cutOff);
	map.parts.put('wan ' + name, box, attributes, words.map(word => el('span', {}, word)));
	if (cutOff)
		map.tears.push(pipe.upright ? boxAt(pipe.x - 2, y - 12, pipe.w + 4, 24) : boxAt(x - 13, pipe.y, 26, pipe.h));
}

// ---- tiles ----

// What has failed at a site, in a few words.
function failureWords(film, { cutOff, servers, apps, gateways }) {
	const program = [...servers, ...apps].flatMap(item => item.programs || item.thing || []).find(isFaulty);
	if (cutOff)
		return 'WAN failed';
	if (!program && servers.some(server => server.failed))
		return 'directory down';
	if (!program)
		return gateways.some(gateway => gateway.failed) ? 'gateway unplugged' : 'phone unplugged';
	const name = program.role === 'router' ? 'SRST' : program.value.title || nodeTitle(film, program.node);
	return name + ' ' + programWord(film, program);
}

// Returns { key, title, failure, attributes } for one site, or for the rest.
function tileOf(map, item, slot) {
	const { items, name, thing } = item;
	if (!items) {
		const attributes = { action: () => map.open(thing, slot % 2), 'data-wan': name };
		return { key: 'tile ' + name, title: siteName(item), failure: item.failed && failureWords(map.film, item), attributes };
	}
	const title = plural(items.length, 'more site'), failed = items.filter(site => site.failed).length;
	const attributes = { part: restPart(map, title, items) };
	return { key: 'other sites', title, failure: failed && failed + ' failed', attributes };
}

function drawTile(map, item, { box, pipe }, slot) {
	const { ruler } = map, { key, title, failure, attributes } = tileOf(map, item, slot), sites = item.items || [item];
	const summaries = sites.flatMap(site => site.pools).map(pool => pool.summary), cutOff = sites.some(site => site.cutOff);
	const note = failure || plural(sumOf(summaries, summary => summary.size), 'device'), marks = verdictMarks(map, sites);
	const room = box.w - 34 - (marks ? marks.children.length * 22 : 56);
	const name = ruler.fit(title, failure ? room * 0.55 : room, TEXT.name);
	const shownNote = ruler.first(failure ? [note, 'failed'] : [note], room - ruler.width(name, TEXT.name), TEXT.smallStrong);
	const label = [title, note, marks?.title].filter(text => text).join(', ');
	if (pipe)
		drawPipe(map, 'tile pipe ' + slot, pipe, cutOff);
	map.parts.put(key, box, { class: classes('tile', cutOff && 'down', failure && 'failed'), title: label, ...attributes },
		el('b', {}, name), el('small', {}, shownNote), marks || drawStateBar(map, summaries.flatMap(summary => summary.places)));
}

// ---- sites ----

function drawSiteTitle(map, site, room) {
	const { ruler } = map, name = ruler.fit(siteName(site), room.w - 4, TEXT.title);
	const nameWidth = ruler.width(name, TEXT.title) + 8, kind = site.main ? 'main site' : 'branch';
	const note = ruler.first([name.toLowerCase() === kind ? '' : kind], room.w - nameWidth - (map.editor ? 26 : 4), TEXT.note);
	const title = { ...room, w: Math.min(room.w, nameWidth + ruler.width(note, TEXT.note) + 4) };
	const contents = [el('b', {}, name), el('small', {}, note)];
	if (site.main && !map.editor)
		map.parts.put('main title', title, { class: 'site-title' }, contents);
	else
		map.putThing(site.thing, title, { class: 'site-title' }, contents);
	map.obstacles.push(title);
}

function drawSite(map, site, boxes) {
	map.parts.put('frame ' + site.name, boxes.frame, { class: 'site' });
	drawSiteTitle(map, site, boxes.title);
	drawScoreboard(map, site, boxes);
	drawApplications(map, site, boxes.apps);
	drawServers(map, site, boxes);
	drawPools(map, site, boxes.pools);
	drawGateways(map, site, boxes.gateways);
}

// Limits of the film, and faults that have no box.
function drawBanner(map) {
	const { film, layout } = map, box = boxAt(0, layout.height, layout.width, 0);
	const sentenceOf = ({ value }) => ['The', value.on === 'database' ? 'database' : 'network', value.wording + '.'].join(' ');
	const phones = film.present('program').find(program => program.role === 'phones' && isFaulty(program) && program.value.fault);
	const text = [
		...film.faults.filter(fault => !fault.target).map(sentenceOf),
		phones && 'The phone simulator is ' + programWord(film, phones) + '.',
		film.time < film.lost && 'An event log overflowed, so this moment may be incomplete.',
		film.time >= film.lost && film.time < film.merged && 'Some changes of this early part were dropped to limit the size.',
	].filter(sentence => sentence).join(' ');
	const attributes = phones ? { part: phones, 'data-program': phones.name, 'data-state': phones.value.state } : {};
	if (text)
		map.parts.put(phones ? 'banner button' : 'banner', box, { class: 'banner', ...attributes }, el('span', {}, text));
}

function drawSites(map) {
	const { layout } = map;
	map.sites.forEach((site, i) => {
		drawSite(map, site, layout.sites[i]);
		if (i)
			drawWanLink(map, site, layout.pipes[i - 1]);
	});
	fillSlots(map.folded, tileSlots(map.folded.length)).forEach((item, i) => drawTile(map, item, layout.tiles[i], i));
	if (layout.sea)
		drawSea(map);
	drawBanner(map);
}
