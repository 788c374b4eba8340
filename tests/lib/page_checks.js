// Functions that tests run in the console and in reports. Those that end in "Problems" return '' if all is well.
/* global axe, player, closeMenu, serverTitle, callsOf, partsNamed, waitOf, placeOf */
/* exported selectAll, textBoxes, mapFacts, mapLook, wordsAt, wordProblems, layoutProblems, accessibilityProblems, withMarkup, markupProblems */
const selectAll = (selector, root = document) => [...root.querySelectorAll(selector)];
const linesOf = e => e.title.split('\n');
const chipsOf = (app, looks) => selectAll('.chip').filter(chip => chip.dataset.of === app.dataset.program && chip.matches(looks))
	.map(chip => chip.querySelector('b').textContent);

// What the map shows, as sorted lines. test_map_faults.c derives the same lines from the programs.
function mapFacts() {
	const CALLS = { 'talks to': 'connected', 'still talks to': 'preserved', 'call not cleared': 'preserved', 'call ended': 'disconnected' };
	const call = e => linesOf(e).map(line => CALLS[line.replace(/ \S*\d$/, '')] ||
		line.startsWith('in a call with') && callsOf(player.film, player.film.named.device.get(e.dataset.device))[0].state.toLowerCase())
		.filter(state => state).map(state => ' ' + state).join('');
	return [
		...selectAll('[data-device]').map(e => `device ${e.dataset.device} in ${e.dataset.site} at ${e.dataset.node || '-'}${call(e)}`),
		...selectAll('[data-program]').map(e => `program ${e.dataset.program} ${e.dataset.state}`),
		...selectAll('[data-wan]').map(e => `wan ${e.dataset.wan} ${e.classList.contains('down') ? 'down' : 'up'}`),
		...selectAll('.application').map(e => `provider ${e.dataset.program} at ${chipsOf(e, '.use, .belief').join() || '-'}`),
	].sort();
}

// What can be seen of the map, without its descriptions and countdowns.
function mapLook() {
	return selectAll('#map .map-inner > div > :not(.pulse)').map(e => e.className + ' ' + e.textContent).join();
}

// The description of the part with that name, as a lesson sees it.
const wordsAt = name => player.map.wording.lines(partsNamed(player.film, name)[0], true).join(' ');

// ---- words ----

// Each gets the text of a part, and its explanation: { name, standing, server, reasons }. It returns what is wrong.
function deviceWordProblem(e, text, { standing, server, reasons }) {
	const says = pattern => reasons.some(reason => pattern.test(reason.text)), serves = e.matches('.in, .idle, .twice');
	const { away } = placeOf(player.film, player.film.named.device.get(e.dataset.device || e.dataset.trunk));
	const place = !serves ? 'out' : away ? 'away' : 'home', title = serverTitle(player.film, server).replace('SRST ', '');
	// A port that has lost its application keeps its registration, but is of no use.
	if (place !== standing && !e.matches('.twice') && !(/no application|no CTIManager/.test(text) && standing === 'out'))
		return `is ${place}, not ${standing}`;
	if (serves && server && !linesOf(e)[1].includes(title))
		return 'is not on ' + title;
	return [
		[/has not noticed/, /believes|not noticed|gives .*up|cannot be asked|has not been|new calls fail/i],
		[/unplugged/, /is unplugged/],
		[/not open/, /No application|was closed|had it open/],
		[/call preserved/, /call/],
		[/no CTIManager/, /That CTIManager was last known|has yet to reopen it/],
		[/no application/, /has lost the CTIManager/],
		[/does not register|each tries/, /It does not register/],
		[/registered twice|old registration/, /still lists it/],
	].filter(([word, sentence]) => word.test(text) && !says(sentence)).join();
}

function programWordProblem(e, text, { standing, server, reasons }) {
	const client = e.matches('.application'), word = linesOf(e)[1] || '';
	const sentence = { down: /was killed|crashed|ended|not running/, 'no power': /powered off/, 'not activated': /deactivated/ }[word] || new RegExp(word);
	const active = client && chipsOf(e, '.use')[0];
	if (client && !!active !== (standing !== 'out'))
		return `${active ? 'has' : 'lacks'} a session`;
	if (active && active !== serverTitle(player.film, server))
		return 'has a session elsewhere';
	if (!client && e.matches('.down, .frozen, .starting') && standing !== 'out')
		return 'is not running';
	return standing === 'out' && !client && !reasons.some(reason => sentence.test(reason.text)) ? 'has another reason' : '';
}

// A countdown must be one that the part awaits, and must name another program that has the timer.
function timerProblem(e, { name, reasons }) {
	const wait = !e.matches('.strip.ready, .strip.strained') && waitOf(player.film, name);
	const same = reason => Math.abs(reason.until - wait.until) < 1500 && (reason.actor ?? name) === (wait.actor?.name ?? name);
	return wait?.until && !reasons.some(same) ? 'has a countdown that is not its own' : '';
}

// Compares the words on the map with what `rehome why` says of each device and program.
function wordProblems(explanations) {
	return explanations.flatMap(why => {
		const e = selectAll('[data-device], [data-trunk], [data-program]').find(({ dataset }) => (dataset.device || dataset.trunk || dataset.program) === why.name);
		if (!e)
			return [];
		const problem = (e.dataset.program ? programWordProblem : deviceWordProblem)(e, wordsAt(why.name), why) || timerProblem(e, why);
		return problem ? [`"${wordsAt(why.name)}" ${problem}; why says: ${why.reasons.map(reason => reason.text).join(' ')}`] : [];
	});
}

// ---- layout ----

// [text, left, top, right, bottom, node] of each line of text, without what is scrolled or clipped out of sight.
function textBoxes(root) {
	const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), range = new Range(), boxes = [], windows = new Map();
	const common = (a, b) => [Math.max(a[0], b[0]), Math.max(a[1], b[1]), Math.min(a[2], b[2]), Math.min(a[3], b[3])];
	const edges = r => [r.left, r.top, r.right, r.bottom];
	const windowOf = e => e === document.body ? [-1e6, -1e6, 1e6, 1e6] : windows.get(e) || windows.set(e, getComputedStyle(e).overflow === 'visible' ?
		windowOf(e.parentElement) : common(windowOf(e.parentElement), edges(e.getBoundingClientRect()))).get(e);
	while (walker.nextNode()) {
		const node = walker.currentNode;
		range.selectNodeContents(node);
		// The box of a line is higher than its letters.
		for (const r of node.data.trim() ? range.getClientRects() : [])
			boxes.push([node.data, ...common(windowOf(node.parentElement), [r.left, r.top + r.height / 6, r.right, r.bottom - r.height / 6]), node]);
	}
	return boxes;
}

// With `whole`, neither the page nor the map may scroll at all; otherwise they may scroll down.
async function layoutProblems(whole) {
	await new Promise(requestAnimationFrame);
	const page = document.documentElement, map = document.getElementById('map'), boxes = textBoxes(document.getElementById('player'));
	// A text with an ellipsis has two boxes.
	// A callout covers what is behind it, and so does the board.
	const layerOf = box => box[5].parentElement.closest('.callout, .banner, #board');
	const overlap = (a, b) => a[5] !== b[5] && layerOf(a) === layerOf(b) && Math.min(a[3], b[3]) - Math.max(a[1], b[1]) > 1 && Math.min(a[4], b[4]) - Math.max(a[2], b[2]) > 1;
	const isCut = e => {
		const r = e.getBoundingClientRect(), view = map.getBoundingClientRect();
		return r.left < view.left || r.right > view.right || r.top < view.top || r.bottom > view.bottom;
	};
	const uncovered = e => {
		const r = e.getBoundingClientRect();
		return [r.top + 3, r.bottom - 3].every(y => e.contains(document.elementFromPoint(r.left + r.width / 2, y)));
	};
	return [
		boxes.length < 8 && 'the map has no text',
		(page.scrollWidth > innerWidth || whole && page.scrollHeight > innerHeight) && 'the page scrolls',
		!map.matches('.zoomed') && (map.scrollWidth > map.clientWidth || whole && map.scrollHeight > map.clientHeight) && 'the map scrolls',
		...selectAll('.zoomed :is(.callout, .pin, :is([data-device], [data-program]):not(.dim))').filter(isCut).map(e => `the zoom cuts off "${e.title || e.textContent}"`),
		...boxes.flatMap((a, i) => boxes.slice(0, i).filter(b => overlap(a, b)).map(b => `"${a[0]}" overlaps "${b[0]}"`)),
		...selectAll(whole ? '.question :is(p, button), #story-back, .ways button, #slider' : ':not(*)').filter(e => !uncovered(e))
			.map(e => `"${e.textContent}" is cut off`),
	].filter(problem => problem).slice(0, 5).join('; ');
}

// ---- accessibility ----

async function accessibilityProblems(selector, rules) {
	const { violations, passes } = await axe.run(selector, { resultTypes: ['violations'], preload: false, ...rules && { runOnly: rules } });
	return !passes.length ? 'nothing was checked' : violations.filter(v => v.impact === 'serious' || v.impact === 'critical')
		.map(v => `${v.id}: ` + v.nodes.slice(0, 4).map(n => n.target + ' ' + (n.any[0]?.message ?? '').slice(0, 130)).join(', ')).join('\n');
}

// ---- names ----

const MARKUP = '<u>"\'</script>&amp;\u00e9\u4e2d';
const MARKUP_END = MARKUP.slice(-7); // the map shortens a long name

// The same film, with markup in the names of nodes, devices, pools and applications, and in numbers.
function withMarkup(part) {
	const marked = value => typeof value === 'string' ? value.replace(/ccm|SEP|CTIP|^devices$|ivr|^100/, name => name + MARKUP) : value;
	return JSON.parse(JSON.stringify(part), (key, value) => marked(value));
}

// Shows each beat, and opens each menu.
function markupProblems() {
	const shown = new Set(), note = id => document.getElementById(id).textContent.includes(MARKUP_END) && shown.add(id);
	const inspect = ids => document.querySelector('u') ? shown.add('markup') : ids.forEach(note);
	for (const beat of player.film.beats) {
		player.goTo(beat.end);
		inspect(['map', 'caption']);
	}
	for (const button of selectAll('#map [aria-haspopup]')) {
		button.click();
		inspect(['menu']);
	}
	closeMenu();
	return shown.has('markup') ? 'a name became an element' : ['map', 'caption', 'menu'].filter(id => !shown.has(id)).map(id => `no name in the ${id}`).join();
}
