// Plays a lesson or a scenario step by step. The simulation runs ahead to the next question, and the page plays the film
// that it leaves, so going back changes nothing on the server.
/* global film, model, player, ladder, OUTSIDE, el, $, post, say, choose, changed, draw, moveTime, extendTimeline, setText, setChildren,
   fillElement, faultLabel, capital, choiceForm, answerCard, startLesson, course, linkNames, stageStep, startStaging, keptPlace, keepPlace, sendAnswer */
/* exported story, pendingAsk, isShown, storyPlays, onStory, forgetStory, refreshStory, storyMoved, stepStory, leaveSteps, startStory */
const BEFORE_MARK = 0.0005; // marks are at least a microsecond apart from what came before them
const READING_MS = 1200, WORD_MS = 200;

let story = null; // as the server tells it
// The step that is shown; steps.length for the result. `wanted`: the student has asked to see its change. `pointed`: and that answer.
const telling = { steps: [], at: 0, wanted: false, played: -1, seen: -1, left: false, auto: false, begun: false };

const storyPlays = () => !!story && !telling.left;

// Without steps of its own, a story has one for each fault, with what is said and asked before it.
function beginsStep(mark, step) {
	if (story.steps)
		return 'step' in mark;
	if (!step)
		return mark.ready;
	if (mark.fault)
		return mark.role !== 'informs' && !!step.fault && mark.beat !== step.fault.beat;
	return (mark.ask || 'say' in mark) && (!!step.fault || step.reveals.length > 0 || 'say' in mark && step.said.length > 0 && mark.t - step.from > 1);
}

function findSteps() {
	const steps = [];
	let asked = 0;
	for (const mark of film.marks) {
		if (steps.length && (mark.over || beginsStep(mark, steps.at(-1))))
			steps.at(-1).to = mark.t - BEFORE_MARK;
		if (mark.over)
			break;
		if (beginsStep(mark, steps.at(-1)))
			steps.push({ from: mark.t - BEFORE_MARK, title: mark.step, said: mark.text ? [mark.text] : [], asks: [], reveals: [], answers: [] });
		const step = steps.at(-1);
		if (mark.ask)
			(step || { asks: [] }).asks.push({ n: asked++, t: mark.t });
		if (step && 'say' in mark)
			step.said.push(mark.say.trim());
		if (step && 'reveal' in mark)
			step.reveals.push(mark.reveal);
		if (step && 'reveal' in mark && mark.on)
			step.answers.push(mark);
		if (step && mark.fault && mark.role !== 'informs')
			step.fault = step.fault || mark;
	}
	return steps;
}

const pendingAsk = step => story.asks && step?.asks.find(ask => ask.n === story.answers.length);
const isAnswered = n => n < story.answers.length && story.answers[n].kind !== 'goal';
const skipped = () => story.answers.some(answer => answer.kind === 'question' && !answer.given);
const isShown = step => step.to !== undefined && telling.seen >= step.to;
const changes = (from, to) => film.beats.some(beat => beat.end > from && beat.end <= to);

// ---- the column ----

// It goes to the moment at which the map shows the answer.
function answerLink(step, n) {
	const mark = isShown(step) && step.answers.find(answer => answer.reveal === n);
	const see = () => {
		telling.pointed = mark;
		if (!player.goToHighlight(mark, step.from, step.to))
			say(`In this step, '${mark.on}' never shows '${mark.shows.join(', ')}'.`);
	};
	return mark && el('button', { type: 'button', class: 'see', onclick: see }, 'See it on the map');
}

function stepContents(step) {
	const shown = isShown(step), ask = pendingAsk(step), beat = step.fault?.beat;
	const said = [...story.steps || telling.at || !story.text ? [] : [story.text.trim().replace(/\s+/g, ' ')], ...step.said];
	const title = step.title || beat && capital(faultLabel(film, beat));
	const numbers = [...new Set([...step.asks.map(a => a.n), ...shown ? step.reveals : []])].filter(n => story.answers[n] && (shown || story.answers[n].kind !== 'goal'));
	const pending = n => shown && story.answers[n].kind === 'question' && !step.reveals.includes(n) && el('p', { class: 'hint' }, 'A later step shows the answer.');
	const cards = ask ? [] : numbers.map(n => fillElement(answerCard(story.answers[n], story.answers[n].right !== null && shown && step.reveals.includes(n)), {},
		[answerLink(step, n), pending(n)]));
	const count = step.asks.length > 1 ? ` ${step.asks.findIndex(a => a === ask) + 1}` : '';
	return [title && el('h3', {}, title), ...said.flatMap(text => text.split(/\n\s*\n/)).map(text => el('p', {}, text)), ...cards,
		ask && el('div', { class: 'question' }, el('b', { class: 'eyebrow' }, story.asks.setting ? 'Your choice' : 'Predict' + count), el('p', {}, story.asks.text),
			choiceForm(story.asks, ask.n + 1))];
}

function resultContents() {
	const way = (text, onclick, primary) => el('button', { type: 'button', class: primary ? 'button primary' : 'button', onclick }, text);
	const next = story.next ? { ...story.next, start: () => startLesson(story.next.name) } : story.lesson && course.extras()[0];
	const again = story.challenge && story.lesson && story.points < story.max;
	if (story.verdict)
		return [el('h3', {}, 'The scenario did not finish'), el('p', { class: 'bad' }, story.error)];
	return [el('h3', {}, !story.max ? 'The scenario passed' : again ? 'The cluster did not survive every test' : 'Done'),
		story.max > 0 && !skipped() && el('p', { class: 'score' }, `${story.points} of ${story.max} points`),
		story.recap && el('div', { class: 'recap' }, el('b', { class: 'eyebrow' }, 'Recap'), el('p', {}, story.recap)),
		el('div', { class: 'ways' }, again && way('Try again', () => startLesson(story.lesson), true),
			next && way(`Next ${story.next ? 'lesson' : 'exercise'}: ${next.title}`, next.start, !again),
			!telling.left && way('Try this cluster yourself', () => course.play() || leaveSteps()), story.max > 0 && way('All lessons', () => choose('lessons'))),
		telling.left && el('p', { class: 'hint' }, 'Click anything on the map to break or repair it.')];
}

function drawStory() {
	const { steps, at } = telling, step = steps[at], total = story.steps || (story.over ? steps.length : 0), flow = $('story-flow');
	const shown = step && isShown(step), ask = pendingAsk(step), done = !step && story.over;
	const points = steps.filter(isShown).flatMap(s => s.reveals).reduce((sum, n) => sum + (story.answers[n]?.points || 0), 0);
	const key = [at, shown, ask?.n, story.answers.length, step?.said.length, step?.fault?.t, done, telling.left].join();
	const next = $('story-next'), focused = $('story').contains(document.activeElement) || document.activeElement === document.body;
	setText($('story-title'), story.title || story.name);
	$('story-place').replaceChildren(el('span', {}, done ? 'Result' : `Step ${at + 1}` + (total ? ' of ' + total : '')),
		story.max && !skipped() ? el('span', {}, `${points} of ${story.max} points`) : '');
	setChildren($('story-progress'), Array.from({ length: total > 30 ? 0 : total }, (_, i) => el('i', { class: i <= at && 'done' })));
	$('story-back').disabled = !at;
	next.hidden = done;
	const waited = next.disabled;
	next.disabled = !!ask || !step || telling.wanted && step.to === undefined;
	setText(next, ask ? 'Answer first' : next.disabled ? 'Simulating\u2026' : shown ? at + 1 < steps.length || !story.over ? 'Next step' : 'Result' :
		telling.wanted ? 'Skip to its end' : 'Show it');
	if (waited && document.activeElement === document.body) // a disabled button loses the focus
		next.focus({ preventScroll: true });
	if (key === telling.key)
		return stageStep();
	telling.key = key;
	flow.replaceChildren(...(step ? stepContents(step) : done ? resultContents() : []).filter(e => e));
	linkNames(flow);
	stageStep();
	if (telling.begun)
		keepPlace({ at, shown });
	const last = flow.querySelector('.question') || flow.querySelector('.answer.bad') || flow.querySelector('.answer.good');
	// The sheet of a narrow window has room for the text or for its first question, and the text comes first.
	const unread = ask && ask === step.asks[0] && $('story').offsetTop > $('player').offsetTop + $('player').offsetHeight / 2;
	flow.scrollTop = last && !unread ? last.offsetTop - 4 : 0;
	if (focused || telling.answering)
		(flow.querySelector('button:not(.see)') || next).focus({ preventScroll: true });
	telling.answering = !!ask || telling.answering && next.disabled;
}

// ---- playing ----

function runAhead() {
	telling.pulling = telling.pulling || post('time', { time: 'ahead' }).then(({ status }) => {
		telling.pulling = null;
		if (!status)
			setTimeout(refreshStory, 20);
	});
}

// A lesson goes on where this tab has left it, or else with the last step that has an answer. A cluster that has started anew
// gets the answers again.
function resumeStory(steps) {
	const place = keptPlace(), question = story.answers.length + 1;
	if (story.asks && place.given[question])
		return telling.resent !== question && sendAnswer(telling.resent = question, ...place.given[question]);
	const answered = Math.max(steps.findLastIndex(s => s.asks.some(ask => isAnswered(ask.n))), 0);
	const at = Math.min(place.at ?? answered, steps.length - !story.over);
	Object.assign(telling, { begun: true, auto: !story.max, seen: (place.shown ? steps[at]?.to : steps[at]?.from) ?? steps[at - 1]?.to ?? -1 });
	return goToStep(at);
}

// Plays the step as far as it is known: to its end, or to a question.
function refreshStory() {
	if (!story || !model.ready || !film.things.length)
		return;
	const steps = telling.steps = findSteps();
	if (!telling.begun && (story.asks || story.over || steps[0]?.to !== undefined && !story.max))
		return resumeStory(steps);
	const step = steps[telling.at], ask = pendingAsk(step), limit = step?.to ?? ask?.t;
	if (!story.over && !story.asks && (!telling.begun || !model.paused || limit === undefined))
		runAhead();
	if (telling.begun && storyPlays() && steps.length) {
		telling.wanted = telling.wanted || !!step && (step.asks.some(a => story.answers[a.n]?.kind !== 'goal') || step.to !== undefined && !changes(step.from, step.to));
		const to = !step ? steps.at(-1).to : telling.wanted && limit !== undefined ? limit : Math.max(step.from, telling.played);
		const from = Math.max(step?.from ?? to, telling.played), fresh = to > telling.played || film !== player.film;
		player.zero = 0;
		player.live = false;
		player.t = fresh ? from : player.t;
		player.load(film, steps[0].from, to);
		telling.played = to;
		if (fresh && changes(from, to))
			player.play(from, true);
		else if (fresh)
			player.goTo(to);
	}
	drawStory();
}

function goToStep(at) {
	clearTimeout(telling.timer);
	Object.assign(telling, { at, played: -1, left: false, pointed: null, timer: 0, wanted: !at && !telling.steps[0]?.fault || telling.steps[at]?.to <= telling.seen });
	refreshStory();
	if (telling.auto && !telling.wanted)
		telling.timer = setTimeout(onNext, READING_MS + WORD_MS * (telling.steps[at]?.said.join(' ').split(' ').length || 0));
}

function storyMoved() {
	const step = storyPlays() && telling.begun && telling.steps[telling.at];
	if (!step || !telling.wanted || !(player.t >= step.to) || player.rate)
		return stageStep();
	telling.seen = Math.max(telling.seen, step.to);
	if (telling.auto && !telling.timer)
		telling.timer = setTimeout(onNext, READING_MS);
	drawStory();
}

function onNext() {
	const step = telling.steps[telling.at];
	clearTimeout(telling.timer);
	telling.timer = 0;
	if (!step)
		return;
	if (isShown(step)) {
		goToStep(telling.at + 1);
	} else if (telling.wanted) {
		player.goTo(player.to);
	} else {
		telling.wanted = true;
		refreshStory();
	}
}

// For the keys of a presentation. Returns false if no story is being played.
function stepStory(way) {
	if (!storyPlays())
		return false;
	const flow = $('story-flow');
	telling.auto = false;
	if (way < 0)
		goToStep(Math.max(telling.at - 1, 0));
	else if (pendingAsk(telling.steps[telling.at]))
		sendAnswer(story.answers.length + 1);
	else if (flow.scrollTop + flow.clientHeight < flow.scrollHeight - 4)
		flow.scrollTop += 0.8 * flow.clientHeight;
	else if (!$('story-next').disabled)
		onNext();
	return true;
}

// The story is over, and its cluster is under the user's control. Time goes on, unless it is to stay `paused`.
async function leaveSteps(paused) {
	if (telling.left)
		return;
	clearTimeout(telling.timer);
	Object.assign(telling, { left: true, auto: false, at: telling.steps.length, seen: Infinity });
	player.rate = 0;
	player.live = true;
	extendTimeline();
	drawStory();
	if (!paused)
		await moveTime('go');
}

function onStory(s) {
	if (!story && !$('pane-lessons').hidden)
		choose('');
	story = s;
	$('story').hidden = false;
	changed.add('head');
	if (s.over)
		changed.add('lessons');
	refreshStory();
}

function forgetStory() {
	clearTimeout(telling.timer);
	Object.assign(telling, { steps: [], at: 0, wanted: false, played: -1, seen: -1, left: false, begun: false, key: '', resent: 0, whole: false });
	story = null;
	ladder.lanes = ladder.lanes.filter(p => p !== OUTSIDE); // the next cluster may have no outside peers
	$('story').hidden = true;
	$('story-flow').replaceChildren();
	player.rate = 0;
	player.live = true;
	stageStep();
	draw();
}

function startStory() {
	const manual = () => {
		telling.auto = false;
		clearTimeout(telling.timer);
	};
	startStaging();
	$('story-next').addEventListener('click', onNext);
	$('story-back').addEventListener('click', () => goToStep(telling.at - 1));
	$('story-leave').addEventListener('click', () => startLesson());
	for (const id of ['story-back', 'player'])
		$(id).addEventListener('click', manual, true);
	// The second click of a double-click, or a key that is held down, would answer the next question.
	$('story').addEventListener('keydown', e => { if (e.repeat && e.key === 'Enter') e.preventDefault(); });
	$('story-flow').addEventListener('click', e => { if (e.detail > 1) e.stopPropagation(); }, true);
}
