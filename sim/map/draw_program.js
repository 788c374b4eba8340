// Draws servers with their programs, applications, and the chips that list a pool's or an application's servers.
/* global el, symbol, boxAt, plural, nodeTitle, programLabel, programWord, sessionsOf, directoryDown, fillSlots, restPart, TEXT */
/* exported drawServers, drawApplications, drawChips, chipsWidth */
const CHIP = { height: 21, gap: 4, ranked: 27, plain: 16 }, SERVER_NAME = { size: 16, bold: true };
const STATE_SYMBOLS = { down: 'cross', frozen: 'frozen', starting: 'clock', strained: 'clock' };

// Returns { look, word }.
function programState(film, program) {
	const { state, stop } = program.value, word = programWord(film, program);
	const killed = state === 'down' && stop && !stop.label && stop.wording.replace(/^was /, '').split(' ')[0];
	return { look: state === 'ready' && word ? 'strained' : state, word: killed || word };
}

const stateMark = look => STATE_SYMBOLS[look] && el('i', { class: 'mark ' + look }, symbol(STATE_SYMBOLS[look]));
const programAttributes = program => ({ 'data-program': program.name, 'data-state': program.value.state });

// ---- chips ----

const chipName = (film, { node }, role) => film.program(node, role)?.role === 'router' ? 'SRST' : nodeTitle(film, node);
const chipPadding = name => name === 'SRST' ? CHIP.plain : CHIP.ranked;
const chipsWidth = (map, members) =>
	members.map(member => chipName(map.film, member)).reduce((sum, name) => sum + map.ruler.width(name, TEXT.smallStrong) + chipPadding(name) + CHIP.gap, 0);

// The members of a group in order, on the top edge of a pool or the bottom edge of an application. Their wires begin there.
// In a narrow box, the members that are not in use lose their names first.
function drawChips(map, thing, box, members, role) {
	const { film, ruler } = map, names = members.map(member => chipName(film, member, role));
	const widthOf = (name, i) => ruler.width(name, TEXT.smallStrong) + (name ? chipPadding(names[i]) : CHIP.height);
	const totalOf = list => list.reduce((sum, name, i) => sum + widthOf(name, i) + CHIP.gap, -CHIP.gap);
	const busy = i => ['use', 'belief'].includes(members[i].look);
	const attempts = [[999, 999], [70, 70], [46, 46], [70, 0], [40, 0], [0, 0]]
		.map(([used, spare]) => names.map((name, i) => ruler.fit(name, busy(i) ? used : spare, TEXT.smallStrong)));
	const shown = attempts.find(list => totalOf(list) <= box.w - 6) || attempts.at(-1).slice(0, Math.floor(box.w / (CHIP.height + CHIP.gap)));
	let x = box.x + (box.w - totalOf(shown)) / 2;
	shown.forEach((name, i) => {
		const member = members[i];
		const chip = boxAt(x, (role ? box.y + box.h : box.y) - CHIP.height / 2, widthOf(name, i), CHIP.height);
		const gone = member.look === 'dead' && member.word !== 'unused' || member.stale;
		const look = gone ? 'gone' : member.look === 'dead' ? 'standby' : member.look;
		const rank = names[i] === 'SRST' ? name ? '' : 'S' : String(member.rank || '');
		map.parts.put(`chip ${thing.kind} ${thing.name} ${member.node}`, chip,
			{ class: `chip ${look} ${map.hue(member.node)}`, 'aria-hidden': true, 'data-of': thing.name },
			gone ? symbol('cross') : rank && el('span', {}, rank), name && el('b', {}, name));
		map.obstacles.push(chip);
		map.members.push({ owner: thing, member, look, chip, role, server: film.program(member.node, role) });
		x += chip.w + CHIP.gap;
	});
}

// ---- servers ----

// `quiet` is set if the node's name says the same.
function drawStrip(map, program, box, edge, quiet) {
	const { ruler } = map, { look, word } = programState(map.film, program);
	const label = programLabel(program), tells = word && !quiet;
	const room = box.w - (tells ? 22 : 6), style = tells ? TEXT.smallStrong : TEXT.small;
	const text = ruler.first(tells ? [label + ' ' + word, word] : [label], room, style) || ruler.fit(tells ? word : label, room, style);
	map.putThing(program, box, { class: `strip ${edge} ${look} ${quiet ? 'quiet' : ''}`, ...programAttributes(program) },
		tells && stateMark(look), el(tells ? 'b' : 'span', {}, text));
}

// The CTIManager is on top and the CallManager below, where their wires end.
function drawNode(map, { thing: node, programs }, box, strip) {
	const { film, ruler } = map, own = programs.filter(program => program.value);
	const states = own.map(program => programState(film, program));
	const whole = states.length && states.every(state => state.look === states[0].look) && states[0].look !== 'ready' ? states[0] : { look: 'ready', word: '' };
	const services = programs.filter(program => program.role === 'service');
	const listsServices = box.h >= 2 * strip + 26 + services.length * 18;
	const top = strip + (listsServices ? services.length * 18 : 0);
	const band = boxAt(box.x + 4, box.y + top, box.w - 8, box.h - top - strip);
	map.parts.put('server ' + node.name, box, { class: `server ${whole.look} ${map.hue(node.number)}` });
	map.anchors.set(node, { box });
	map.obstacles.push(box);
	for (const program of own) {
		const edge = { ctimanager: 'top', callmanager: 'bottom' }[program.role] || '';
		const y = { top: 0, bottom: box.h - strip }[edge] ?? strip + services.indexOf(program) * 18;
		if (edge || listsServices)
			drawStrip(map, program, boxAt(box.x, box.y + y, box.w, edge ? strip : 18), edge, whole.look !== 'ready');
		map.anchors.set(program, { box });
	}
	const faultyService = !listsServices && services.find(program => program.value && programWord(film, program));
	const [trouble] = whole.word ? [whole.word] : faultyService ? ['service ' + programWord(film, faultyService)] : map.wording.nodeNotes(node);
	const style = box.w < 120 || band.h < 30 ? TEXT.name : SERVER_NAME, room = band.w - (whole.word ? 26 : 6);
	const name = ruler.fit(nodeTitle(film, node.number), room, style);
	const note = trouble || (node === film.present('node')[0] ? 'publisher' : '');
	const inline = ruler.first([note], room - ruler.width(name, style) - 8, TEXT.smallStrong);
	const below = !inline && trouble && (ruler.first([trouble, trouble.split(' ').slice(0, 2).join(' ')], band.w - 4, { size: 10.5, bold: true }) || '!');
	const looks = ['node', whole.look, map.hue(node.number), style === SERVER_NAME && !below && 'large', below && 'two-lines', trouble && 'troubled'];
	map.putThing(node, band, { class: looks.filter(look => look).join(' '), 'data-server': node.name },
		el('span', {}, stateMark(whole.look), el('b', {}, name)), (inline || below) && el('small', {}, inline || below));
}

// An SRST router or a directory server, on the floor of its slot.
function drawMinorServer(map, site, item, slot) {
	const { film, ruler } = map, height = Math.min(slot.h, map.layout.sizes.minor);
	const box = boxAt(slot.x, slot.y + slot.h - height, slot.w, height);
	const router = item.kind === 'router' && item.thing, down = !router && directoryDown(film, item.name);
	const { look, word } = router ? programState(film, router) : { look: down ? 'down' : 'ready', word: down ? 'down' : '' };
	const serves = router && site.pools.some(pool => pool.summary.members.some(member => member.node === router.node && member.using));
	const names = (router ? ['SRST router', 'SRST'] : [item.name]).map(name => (name + ' ' + word).trim());
	const small = height < 24, style = small ? TEXT.smallStrong : TEXT.name, room = box.w - (small ? 26 : 40);
	const name = ruler.first([...names, word || names.at(-1)], room, style) || ruler.fit(names.at(-1), room, style);
	map.putThing(router || { kind: 'directory', name: item.name, last: true }, box,
		{ class: `minor m0 ${look} ${serves ? 'serves' : ''} ${small ? 'small' : ''}`, ...router ? programAttributes(router) : { 'data-directory': item.name } },
		stateMark(look) || symbol(item.kind), el('b', {}, name));
	if (!small)
		map.anchors.set(router || item, { box });
	map.obstacles.push(box);
}

function drawServers(map, site, { servers, strip }) {
	site.servers.forEach((item, i) => item.kind === 'node' ? drawNode(map, item, servers[i], strip) : drawMinorServer(map, site, item, servers[i]));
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
	const inline = ruler.first([word || 'application'], room, TEXT.strong);
	const below = word && !inline && ruler.fit(word, box.w - 52, TEXT.smallStrong);
	map.putThing(app, box, { class: `application ${look} ${word ? 'troubled' : ''} ${below ? 'two-lines' : ''}`, ...programAttributes(app) },
		look !== 'strained' && stateMark(look) || symbol('application'), el('span', {}, el('b', {}, name), el('small', {}, inline || below || '')));
	map.anchors.set(app, { box, open: sessions.open });
	map.obstacles.push(box);
	drawChips(map, app, box, sessions.members, 'ctimanager');
}

function drawApplications(map, site, boxes) {
	fillSlots(site.apps, boxes.length).forEach((item, i) => {
		if (!item.items)
			return drawApplication(map, item.thing, boxes[i]);
		const title = item.items.length + ' more', troubled = item.items.filter(other => other.urgency).length;
		map.obstacles.push(boxes[i]);
		map.parts.put('applications ' + site.name, boxes[i], { class: 'application two-lines troubled', part: restPart(map, 'More applications', item.items) },
			symbol('application'), el('span', {}, el('b', {}, title), el('small', {}, troubled ? troubled + ' in trouble' : '')));
	});
}
