// Draws nodes, their programs, and applications.
/* global el, capital, duration, nodeTitle, serverTitle, programTitle, programLabel, programWord, waitOf, sessionsOf, eventsOf, eventWords,
   drawGroup, isTold, faultIs, lacksDirectory, DETAIL */
/* exported drawProgram, drawNode, drawApplication */
const PROGRAM_ORDER = ['ctimanager', 'service', 'callmanager'];
const EVENTS_SHOWN = 8; // of all applications

function drawProgram(map, program, label, key = 'program ' + program.name) {
	const { film, parts } = map, word = programWord(film, program), { state } = program.value, title = programTitle(film, program);
	const wait = state === 'starting' && waitOf(film, program.name);
	const attributes = { class: 'program ' + (state === 'ready' && word ? 'strained' : state), 'data-program': program.name, 'data-state': state, title: capital(title) };
	return parts.name(parts.button(key, program, attributes, [
		parts.text(key + ' name', 'span', label + ' ', 'name'),
		program.role === 'application' && parts.text(key + ' kind', 'small', 'application '),
		parts.text(key + ' word', 'b', word && word + ' '),
		wait?.until && map.timer(key, title, wait),
	], state + word), program.name);
}

// The lasting faults of those names, and more notes: [{ words, whom }]. Those with the same words are joined.
function drawNotes(map, key, names, more = []) {
	const { film } = map, all = new Map();
	const whom = name => {
		const peer = film.named.program.get(name);
		return !peer ? name : film.node(peer.node) ? nodeTitle(film, peer.node) : programLabel(peer);
	};
	const faults = film.faults.filter(fault => names.includes(fault.target) && !fault.value.label).map(({ value, peer }) =>
		({ words: value.wording.replace(/^(was|got a) /, ''), whom: whom(peer) + (value.detail ? ` (${value.detail})` : '') }));
	const incoming = film.faults.filter(fault => faultIs(fault.value, 'pair', 'divides') && names.includes(fault.peer) &&
		!film.faults.some(back => back.target === fault.peer && back.peer === fault.target));
	for (const note of [...faults, ...incoming.map(fault => ({ words: 'hears nothing from', whom: whom(fault.target) })), ...more])
		all.set(note.words, (all.get(note.words) || new Set()).add(note.whom));
	const texts = [...all].map(([words, set]) => words + ' ' + (set.size > 2 ? set.size + ' others' : [...set].sort().join(', ')));
	return map.parts.text(key + ' notes', 'p', texts.join('; '), 'notes');
}

function drawNode(map, node) {
	const { film, parts } = map, key = 'node ' + node.number, title = nodeTitle(film, node.number), publisher = node === map.nodes[0];
	const own = map.programs.filter(program => program.node === node.number).sort((a, b) => PROGRAM_ORDER.indexOf(a.role) - PROGRAM_ORDER.indexOf(b.role));
	const shown = own.filter(program => map.detail < DETAIL.tiles || programWord(film, program) || map.points(program.name));
	const dead = own.length && own.every(program => program.value.state === 'down');
	const notes = map.pairs.map(pair => pair.notes.get(node.number)).filter(note => note);
	if (!publisher && !dead && map.programs.some(program => program.node === map.nodes[0].number && program.value.state === 'down' && program.value.stop?.on === 'node'))
		notes.push({ words: 'uses its own copy of', whom: 'the database' });
	if (!dead && lacksDirectory(film, node.value.site))
		notes.push({ words: 'reaches no', whom: 'directory server' });
	const refused = publisher && film.lastMark(film.time, mark => mark.refused || mark.step || isTold(mark))?.refused;
	const wait = own.map(program => program.value.state === 'ready' && waitOf(film, program.name)).find(w => w?.until);
	return parts.name(parts.div(key, 'server' + map.color(node.number) + (dead ? ' dead' : ''), [
		parts.button(key + ' name', node, { class: 'title', 'data-server': node.name, title: node.name }, [
			parts.text(key + ' title', 'b', title + ' '),
			publisher && parts.text(key + ' role', 'small', 'publisher '),
		]),
		...shown.map(program => drawProgram(map, program, programLabel(program))),
		refused && parts.text(key + ' refusal', 'p', 'change refused ', 'refusal'),
		drawNotes(map, key, [node.name, ...own.map(program => program.name)], notes),
		map.timer(key, title, wait),
	]), node.name, title);
}

// ---- applications ----

function seesWords(map, app, { open, at, summary }) {
	const out = open.filter(seen => !seen.at).length;
	if (app.value.state !== 'ready' || at && !open.length)
		return '';
	if (!at)
		return 'no session';
	if (open.length > 2)
		return summary + (out ? `, ${out.toLocaleString('en')} out of service` : '');
	return 'sees ' + open.map(seen => map.short(seen.device) + (seen.at ? ' on ' + serverTitle(map.film, seen.at) : ' out of service')).join(', ');
}

// Its events since the last fault, in order. The time is given where it changes.
function drawEvents(map, key, app, most) {
	const { film, parts } = map, events = eventsOf(film, app, most), time = told => told?.after >= 100 ? duration(told.after) : '';
	const items = events.map((told, i) => {
		const id = `${key} event ${told.number}`, words = eventWords(film, told.event), after = time(told) !== time(events[i - 1]) && time(told);
		return Object.assign(parts.div(id, told.event.error ? 'refusal' : '', [
			parts.text(id + ' number', 'b', told.number + '.\u00a0'),
			after && parts.text(id + ' time', 'time', `after ${after}: `),
			parts.text(id + ' words', 'span', words + ' '),
		]), { title: told.event.error || told.event.event });
	});
	parts.get(key + ' events', () => el('div', { role: 'group', 'aria-label': 'Events' }));
	return parts.div(key + ' events', 'events' + (most > EVENTS_SHOWN / 2 ? ' wide' : ''),
		[app.value.state === 'ready' && parts.text(key + ' told', 'i', items.length ? 'It is told: ' : 'It is told nothing new. '), ...items]);
}

function drawApplication(map, app) {
	const { film, parts } = map, key = 'app ' + app.name, sessions = sessionsOf(film, app), label = programLabel(app);
	const sees = seesWords(map, app, sessions), wait = waitOf(film, app.name), troubled = !sessions.at || sessions.open.some(seen => !seen.at);
	const stays = sessions.members[0]?.look === 'standby' && sessions.members.some(member => member.look === 'use');
	const lists = map.detail === DETAIL.all && film.named.event.has(app.name);
	const all = map.programs.filter(program => program.role === 'application'), apps = all.length;
	// The list is on the side that keeps the application near its CTIManager.
	const mirrored = apps > 1 ? app === all[0] : sessions.members[0]?.node > (map.nodes.length + 1) / 2;
	return parts.name(parts.div(key + ' row', 'client' + (apps > 2 ? ' stacked' : mirrored ? ' mirrored' : ''), [
		parts.div(key, 'application', [
			parts.div(key + ' head', 'head', [
				drawProgram(map, app, label),
				parts.div(key + ' status', 'status', [
					parts.text(key + ' sees', 'span', sees + (sees && wait?.until ? '; ' : ' '), troubled ? 'sees bad' : 'sees'),
					wait?.until && map.timer(key, label, wait),
				]),
			]),
			(stays || film.faults.some(fault => fault.target === app.name)) &&
				drawNotes(map, key, [app.name], stays ? [{ words: 'moves only if it loses', whom: nodeTitle(film, sessions.at) }] : []),
			drawGroup(map, key, app, sessions.members, 'ctimanager'),
		]),
		lists && drawEvents(map, key, app, apps > 2 ? 2 : EVENTS_SHOWN / apps),
	]), label, app.name);
}
