// Finds the parts of the map that a text names, and draws those names as links to them.
/* global el, classes, film, player, keyOf, nodeTitle, programLabel, placeOf, isPhone */
/* exported mentionsIn, kindsIn, linkNames, colorNames */

// A text that names no part of a kind, but has the word for that kind, is about all of them.
const KIND_WORDS = [
	[/\bapplications?\b/i, thing => thing.role === 'application'],
	[/\bphones?\b/i, thing => thing.kind === 'device' && isPhone(thing)],
	[/\bports?\b/i, thing => thing.type === 'port'],
	[/\broute points?\b/i, thing => thing.type === 'route point'],
	[/\bgateways?\b/i, thing => thing.type === 'gateway'],
	[/\b(nodes?|servers?|CallManagers?|CTIManagers?)\b/i, thing => thing.kind === 'node'],
	[/\b(router|SRST)\b/, thing => thing.role === 'router'],
	[/\bWAN\b/, thing => thing.kind === 'site' && !!thing.last?.id],
];
const NAME_PATTERN = /[\p{L}\d_+*#](?:[\p{L}\d_+*#]|[.@-](?=[\p{L}\d]))*/gu, NAME_WORDS_MAX = 4;

// If two things share a name, the later kind has it. The name of a pool is often an ordinary word, so it needs "pool" before it.
function partsByName() {
	const { pool, site, program, device, node } = film.of;
	return new Map([
		...pool.map(thing => ['pool ' + thing.name, thing]),
		...site.filter(thing => thing.name !== 'main').map(thing => [thing.name, thing]),
		...program.filter(thing => thing.role === 'application').map(thing => [programLabel(thing), thing]),
		...device.flatMap(thing => [[thing.name, thing], [thing.number, thing]]),
		...node.flatMap(thing => [[thing.name, thing], [nodeTitle(film, thing.number), thing]]),
	]);
}

// Returns { from, to, part } for each name. The longest name wins.
function mentionsIn(text) {
	const parts = partsByName(), words = [...text.matchAll(NAME_PATTERN)], found = [];
	words.forEach(({ index: from }, i) => {
		const to = words.slice(i, i + NAME_WORDS_MAX).map(word => word.index + word[0].length).findLast(end => parts.has(text.slice(from, end)));
		if (to && !(from < found.at(-1)?.to))
			found.push({ from, to, part: parts.get(text.slice(from, to)) });
	});
	return found;
}

const kindsIn = (text, named) => KIND_WORDS.flatMap(([word, is]) => word.test(text) && !named.some(is) ? film.things.filter(is) : []);

// Within a button, a name cannot be a button itself.
function nameLink(part, name, inButton) {
	const drawn = () => player.map.parts.drawn.get(keyOf(part)), point = on => () => drawn()?.classList.toggle('named', on);
	const pointing = { class: 'name', onpointerenter: point(true), onpointerleave: point(false) };
	const select = () => drawn() && player.select(part, drawn());
	return Object.assign(el('span', inButton ? pointing : { ...pointing, onclick: select }, name), { thing: part });
}

// Turns the names in the text of an element into links. The parts themselves can be reached by keyboard on the map.
function linkNames(root) {
	const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), texts = [];
	while (walker.nextNode())
		texts.push(walker.currentNode);
	for (const text of texts)
		for (const { from, to, part } of text.parentNode.closest('.name, .eyebrow, .button, .r0, .r1') ? [] : mentionsIn(text.data).reverse()) {
			text.splitText(to);
			text.splitText(from).replaceWith(nameLink(part, text.nextSibling.data, text.parentNode.closest('button')));
		}
}

// A device has the color of its server, which changes as the film plays.
function colorNames(root) {
	for (const e of root.querySelectorAll('.name')) {
		const part = e.thing, place = part.kind === 'device' && part.value && placeOf(film, part);
		e.className = classes('name', player.map.hue(part.kind === 'node' ? part.number : place?.look === 'in' && place.node));
	}
}
