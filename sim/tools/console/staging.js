// What the map shows for the step of a lesson: its subjects, one callout, and a board. Nothing here looks beyond the end of the
// player's timeline, which is the next question while one is open.
/* global $, el, film, player, story, telling, pendingAsk, isShown, storyPlays, mentionsIn, kindsIn, linkNames, colorNames, partsNamed, ownCallout,
   newsOf, targetsOf, listCalls, sessionsOf, eventsOf, programLabel, loginOf, abridged, eventBoard, userBoard, listBoard */
/* exported stageStep, startStaging */
const BOARD_BESIDE_MIN = 760, BOARD_GAP = 12, BOARD_EVENTS_MIN = 3, PIN_NAME_MAX = 10;

const beatsOf = (step, until) => film.beats.filter(beat => beat.end > step.from && beat.end <= until);
const marksOf = (step, key, until) => film.marks.filter(mark => key in mark && mark.t > step.from && mark.t <= until);

function textOf(step) {
	const answered = step.asks.flatMap(({ n }) => story.answers[n]?.question ?? []), open = pendingAsk(step) ? [story.asks.text, ...story.asks.choices] : [];
	return [step.title, ...step.said, ...answered, ...open].join('\n');
}

const thingsOfBeat = ({ marks, events }) => [...marks.flatMap(mark => targetsOf(film, mark)),
	...events.flatMap(event => [...event.subjects.filter(subject => subject.kind), film.program(event.node), film.program(event.app, 'application')])];

// A device or an application brings along its server, and a site all of its servers.
function servingParts(thing) {
	if (thing.kind === 'site')
		return film.present('program').filter(({ role, value }) => role !== 'application' && value.site === thing.name);
	return thing.kind === 'device' ? film.program(thing.value.at) : thing.role === 'application' && film.node(sessionsOf(film, thing).at);
}

// What the text names, what the step changes, and what has failed, with the other ends of their calls.
function subjectsOf(step, text, named) {
	const marks = [...marksOf(step, 'callout', player.to), ...marksOf(step, 'reveal', player.to)].filter(mark => mark.on);
	const failed = film.present('program').filter(({ value }) => value.state !== 'ready' && value.fault);
	const pointedAt = ({ on, callout = '' }) => [...partsNamed(film, on), ...mentionsIn(callout).map(({ part }) => part)];
	const things = [...named, ...kindsIn(text, named), ...marks.flatMap(pointedAt), ...beatsOf(step, player.to).flatMap(thingsOfBeat)];
	const partners = listCalls(film).map(call => call.legs.map(leg => leg.device)).filter(ends => ends.some(end => things.includes(end))).flat();
	const present = [...things, ...partners].filter(thing => thing?.value), all = present.length ? [...present, ...present.flatMap(servingParts), ...failed] : [];
	return [...new Set(all.filter(thing => thing).map(thing => thing.kind === 'program' && thing.role !== 'router' && film.node(thing.node) || thing))];
}

// The lesson's own board, or else the events that an answer puts in order.
function boardOf(step) {
	const { board } = film.lastMark(player.t, mark => mark.board, Infinity) ?? {};
	if (board?.user || board?.title)
		return board.user ? userBoard(board.user) : listBoard(board);
	const apps = step.answers.filter(({ shows }) => shows.length > 1).flatMap(({ on }) => partsNamed(film, on)).filter(part => part.role === 'application');
	const events = apps.length > 0 && !pendingAsk(step) && player.t > step.asks.at(-1)?.t && eventBoard(apps[0]);
	return events?.pins?.length >= BOARD_EVENTS_MIN ? { ...events, app: apps[0] } : null;
}

// The first that there is of: the answer that the student has asked to see, the lesson's own callout, an answer, the newest change,
// and the state of the step's first name. Returns { highlight } or { callout }.
function calloutFor(step, named, board) {
	const own = marksOf(step, 'callout', player.t).at(-1), shown = isShown(step) && !player.rate, lines = player.captionLines();
	const goal = shown && player.t >= step.to && step.reveals.map(n => story.answers[n]).findLast(answer => answer?.kind === 'goal');
	const isCovered = ({ on }) => partsNamed(film, on).includes(board?.app);
	const highlight = shown && (telling.pointed ?? (!own && step.answers.find(mark => mark.on !== 'caption' && !isCovered(mark) && player.map.shows(mark, lines))));
	if (highlight)
		return { highlight };
	if (own)
		return { callout: ownCallout(partsNamed(film, own.on)[0], own.callout) };
	const news = !pendingAsk(step) && beatsOf(step, player.t).map(beat => newsOf(film, beat)).findLast(found => found);
	if (goal)
		return { callout: ownCallout(news?.part, `${goal.points ? '\u2713 Goal met' : '\u2717 Goal not met'}. ${news?.text ?? ''}`, goal.points ? 'good' : 'bad') };
	const first = !news && shown && !board && named.find(part => part.value), words = first && player.map.wording.lines(first).slice(0, 3);
	return { callout: news ? ownCallout(news.part, news.text) : first && ownCallout(first, `${words[0]}. ${words.slice(1).join(', ')}`) };
}

// In a narrow window the board is part of the step's text. Returns the width that it takes from the map.
function drawBoard(board) {
	const e = telling.board, beside = player.box.clientWidth >= BOARD_BESIDE_MIN, parent = beside ? player.box : $('story-flow');
	const next = board && el('div', {}, el('h3', {}, board.title), board.contents);
	if (!board)
		return e.remove() ?? 0;
	linkNames(next);
	colorNames(next);
	if (!next.isEqualNode(e.firstChild))
		e.replaceChildren(next);
	if (e.parentNode !== parent)
		parent.insertBefore(e, parent.querySelector('.question, .answer'));
	return beside ? e.offsetWidth + BOARD_GAP : 0;
}

// A device that the text calls by its name shows that name, and a phone shows who has logged in or has failed to.
function namePins(text) {
	const byName = mentionsIn(text).filter(({ from, to, part }) => part.kind === 'device' && part.number && text.slice(from, to) !== part.number);
	const logins = film.present('device').filter(part => part.users).flatMap(part => {
		const { user, failure } = loginOf(film, part);
		return failure?.peer ? { part, text: '\u2717 ' + failure.peer, look: 'bad' } : user ? { part, text: user } : [];
	});
	return [...[...new Set(byName.map(({ part }) => part))].map(part => ({ part, text: abridged(part.name, PIN_NAME_MAX) })), ...logins];
}

// A device shows which application it was refused to in this step, unless that application has it open now.
const refusalPins = subjects => subjects.filter(part => part.role === 'application').flatMap(app => {
	const refused = eventsOf(film, app, Infinity).flatMap(({ event }) => event.event === 'Response' && film.named.device.get(event.device) || []);
	const isOpen = part => sessionsOf(film, app).open.some(seen => seen.device === part);
	return [...new Set(refused)].filter(part => !isOpen(part)).map(part => ({ part, text: '\u2717 ' + abridged(programLabel(app), PIN_NAME_MAX), look: 'bad' }));
});

// Call it whenever the step, its state or the film's position may have changed.
function stageStep() {
	const step = storyPlays() && story.max > 0 && telling.begun && player.film === film && telling.steps[telling.at];
	const key = step && [telling.key, film.version, player.to, player.t >= step.to, !player.rate, telling.pointed?.reveal, telling.whole, player.box.clientWidth].join();
	if (key === telling.staged)
		return;
	telling.staged = key;
	const text = step ? textOf(step) : '', named = [...new Set(mentionsIn(text).map(({ part }) => part))], board = step ? boardOf(step) : null;
	const { highlight, callout } = step ? calloutFor(step, named, board) : {}, pinned = board?.pins.map(pin => pin.part) ?? [];
	const subjects = step ? subjectsOf(step, text, [...named, ...pinned]) : [];
	const pins = [...namePins(text), ...refusalPins(subjects), ...board?.pins ?? []];
	player.box.classList.toggle('staged', !!step);
	$('whole-map').hidden = !subjects.length;
	$('whole-map').setAttribute('aria-pressed', !!telling.whole);
	player.map.focus.set({ subjects: telling.whole ? [] : subjects, named, pins, callout, inset: drawBoard(board) });
	player.highlight(highlight ? [highlight] : []);
	player.setAside(step && pendingAsk(step) ? `The clock waits for your ${story.asks.setting ? 'choice' : 'prediction'}.` : '');
	colorNames($('story-flow'));
}

function startStaging() {
	const showWhole = whole => {
		telling.whole = whole;
		stageStep();
	};
	telling.board = el('aside', { id: 'board', 'aria-label': 'Board' });
	player.controls.prepend(el('button', { type: 'button', id: 'whole-map', class: 'button flat', hidden: true, onclick: () => showWhole(!telling.whole) }, 'Whole map'));
	// The keyboard can reach parts that the zoom has cut off.
	$('map').addEventListener('focusin', e => e.target.matches('.dim:focus-visible') && showWhole(true));
	new ResizeObserver(() => requestAnimationFrame(stageStep)).observe(player.box);
}
