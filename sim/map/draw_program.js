// Draws servers with their programs, and applications.
/* global el, symbol, boxAt, classes, plural, nodeTitle, programLabel, programWord, sessionsOf, directoryDown, fillSlots,
   restPart, drawChips, SERVICE_HEIGHT, TEXT */
/* exported drawServers, drawApplications */
const STATE_SYMBOLS = { down: 'cross', frozen: 'frozen', starting: 'clock', strained: 'clock' };
const READY_STATE = { look: 'ready', word: '' }, NODE_NAME_HEIGHT = 26;

// Returns { look, word }.
function programState(film, program) {
	const { state, stop } = program.value, word = programWord(film, program);
	const killed = state === 'down' && stop && !stop.label && stop.wording.replace(/^was /, '').split(' ')[0];
	return { look: state === 'ready' && word ? 'strained' : state, word: killed || word };
}

const stateMark = look => STATE_SYMBOLS[look] && el('i', { class: 'mark ' + look }, symbol(STATE_SYMBOLS[look]));
const programAttributes = program => ({ 'data-program': program.name, 'data-state': program.value.state });

// ---- servers ----

// `quiet` is set if the node's name says the same.
function drawStrip(map, program, box, edge, quiet) {
	const { look, word } = programState(map.film, program), label = programLabel(program), { ruler } = map;
	const contents = word && !quiet ?
		[stateMark(look), el('b', {}, ruler.firstOrFit([label + ' ' + word, word], box.w - 22, TEXT.smallStrong))] :
		el('span', {}, ruler.fit(label, box.w - 6, TEXT.small));
	const looks = classes('strip', edge, look, quiet && 'quiet');
	const spoken = [contents].flat().at(-1).textContent + ' on ' + nodeTitle(map.film, program.node);
	map.putThing(program, box, { class: looks, 'aria-label': spoken, ...programAttributes(program) }, contents);
}

// The state that all programs of a node share. If they differ, the node counts as ready.
function nodeState(film, programs) {
	const [first = READY_STATE, ...others] = programs.map(program => programState(film, program));
	return others.every(state => state.look === first.look) ? first : READY_STATE;
}

// A note stands beside the name. If it tells of trouble and does not fit there, it goes below.
function drawNodeName(map, node, box, { look, word }, hiddenServices) {
	const { film, ruler } = map, faulty = hiddenServices.find(program => program.value && programWord(film, program));
	const trouble = word || (faulty ? 'service ' + programWord(film, faulty) : map.wording.nodeNotes(node)[0]);
	const large = box.w >= 112 && box.h >= 30, style = large ? TEXT.large : TEXT.name, room = box.w - (word ? 26 : 6);
	const name = ruler.fit(nodeTitle(film, node.number), room, style), role = node === film.present('node')[0] ? 'publisher' : '';
	const inline = ruler.first([trouble || role], room - ruler.width(name, style) - 8, TEXT.smallStrong);
	const below = !inline && trouble && (ruler.first([trouble, trouble.replace(/ (from|to) .*/, ''), 'has a fault'], box.w - 4, TEXT.tiny) || '!');
	const looks = classes('node', look, map.hue(node.number), below ? 'two-lines' : large && 'large', trouble && 'troubled');
	map.putThing(node, box, { class: looks, 'data-server': node.name },
		el('span', {}, stateMark(look), el('b', {}, name)), (inline || below) && el('small', {}, inline || below));
}

// The CTIManager is on top and the CallManager below, where their wires end. Services follow the CTIManager if they fit.
function drawNode(map, { thing: node, programs }, box, strip) {
	const present = programs.filter(program => program.value), state = nodeState(map.film, present);
	const services = programs.filter(program => program.role === 'service'), quiet = state.look !== 'ready';
	const listsServices = box.h >= 2 * strip + NODE_NAME_HEIGHT + services.length * SERVICE_HEIGHT;
	const row = (y, h) => boxAt(box.x, box.y + y, box.w, h), serviceTop = i => strip + i * SERVICE_HEIGHT;
	map.parts.put('server ' + node.name, box, { class: classes('server', state.look, map.hue(node.number)) });
	map.addSolid(node, box);
	for (const program of present) {
		const edge = { ctimanager: 'top', callmanager: 'bottom' }[program.role];
		if (edge)
			drawStrip(map, program, row(edge === 'top' ? 0 : box.h - strip, strip), edge, quiet);
		else if (listsServices)
			drawStrip(map, program, row(serviceTop(services.indexOf(program)), SERVICE_HEIGHT), '', quiet);
		map.anchors.set(program, { box });
	}
	const top = listsServices ? serviceTop(services.length) : strip;
	drawNodeName(map, node, boxAt(box.x + 4, box.y + top, box.w - 8, box.h - top - strip), state, listsServices ? [] : services);
}

// Returns { part, names, look, word, serves, attributes } for an SRST router or a directory server.
function minorServerOf(film, site, { kind, name, thing: router }) {
	if (kind === 'directory') {
		const state = directoryDown(film, name) ? { look: 'down', word: 'down' } : READY_STATE;
		return { part: { kind, name, last: true }, names: [name], ...state, attributes: { 'data-directory': name } };
	}
	const serves = site.pools.some(pool => pool.summary.members.some(member => member.node === router.node && member.using));
	const attributes = programAttributes(router);
	return { part: router, names: ['SRST router', 'SRST'], ...programState(film, router), serves, attributes };
}

// It stands on the floor of its slot. A small one, beside the title, gets no wires.
function drawMinorServer(map, site, item, slot) {
	const { ruler } = map, { part, names, look, word, serves, attributes } = minorServerOf(map.film, site, item);
	const height = Math.min(slot.h, map.layout.sizes.minor), box = boxAt(slot.x, slot.y + slot.h - height, slot.w, height);
	const small = height < 24, style = small ? TEXT.smallStrong : TEXT.name, room = box.w - (small ? 26 : 40);
	const texts = names.map(name => (name + ' ' + word).trim());
	const text = ruler.first([...texts, word], room, style) || ruler.fit(texts.at(-1), room, style);
	map.putThing(part, box, { class: classes('minor m0', look, serves && 'serves', small && 'small'), ...attributes },
		stateMark(look) || symbol(item.kind), el('b', {}, text));
	if (!small)
		map.anchors.set(part, { box });
	map.obstacles.push(box);
}

function drawServers(map, site, { servers, strip }) {
	for (const [i, item] of site.servers.entries())
		if (item.kind === 'node')
			drawNode(map, item, servers[i], strip);
		else
			drawMinorServer(map, site, item, servers[i]);
}

// ---- applications ----

function applicationState(film, app, { members, at, open }) {
	const own = programState(film, app), out = open.filter(seen => !seen.at).length;
	if (own.word)
		return own;
	if (!at)
		return { look: 'strained', word: 'offline' };
	if (members.some(member => member.node === at && member.look === 'belief'))
		return { look: 'strained', word: 'has not noticed' };
	return { look: 'ready', word: out ? plural(out, 'device') + ' out' : '' };
}

function drawApplication(map, app, box) {
	const { film, ruler } = map, sessions = sessionsOf(film, app), { look, word } = applicationState(film, app, sessions);
	const name = ruler.fit(programLabel(app), box.w - 52, TEXT.name), room = box.w - 58 - ruler.width(name, TEXT.name);
	const api = film.present('program').some(({ value }) => value.api && value.api !== 'JTAPI') && app.value.api; // JTAPI is the default
	const inline = ruler.first(word ? [word] : api ? [api + ' application', api] : ['application'], room, TEXT.strong);
	const below = word && !inline && ruler.fit(word, box.w - 52, TEXT.smallStrong);
	const looks = classes('application', look, word && 'troubled', below && 'two-lines', api && 'api');
	const icon = look !== 'strained' && stateMark(look) || symbol('application');
	map.putThing(app, box, { class: looks, ...programAttributes(app) },
		icon, el('span', {}, el('b', {}, name), el('small', {}, inline || below)));
	map.addSolid(app, box, { open: sessions.open });
	drawChips(map, app, box, sessions.members, 'ctimanager');
}

function drawApplications(map, site, boxes) {
	fillSlots(site.apps, boxes.length).forEach((item, i) => {
		if (!item.items)
			return drawApplication(map, item.thing, boxes[i]);
		const title = item.items.length + ' more', troubled = item.items.filter(other => other.urgency).length;
		const attributes = { class: 'application two-lines troubled', part: restPart(map, 'More applications', item.items) };
		map.obstacles.push(boxes[i]);
		map.parts.put('applications ' + site.name, boxes[i], attributes,
			symbol('application'), el('span', {}, el('b', {}, title), el('small', {}, troubled ? troubled + ' in trouble' : '')));
	});
}
