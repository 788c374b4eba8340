// Lessons, and other scenarios that are played: what they say and ask, and what came of the answers.
let story = null;

async function tell(path, body) {
	const answer = await post(path, body);
	if (answer.status)
		say(answer.error, true);
	return !answer.status;
}

async function drawLessons() {
	const pane = $('pane-lessons');
	if (pane.childElementCount)
		return;
	pane.append(el('p', { class: 'hint' }, 'A lesson asks you to predict the effect of a fault, injects it, and grades your answers. It runs on its own simulated cluster.'));
	const answer = await (await fetch('lessons', { headers: { 'X-Rehome-Token': token } })).json();
	if (answer.status) {
		pane.replaceChildren(el('p', { class: 'hint' }, answer.error));
		return;
	}
	pane.append(el('table', {}, el('thead', {}, el('tr', {}, ...['', 'lesson', 'requirement', ''].map(t => el('th', {}, t)))),
		el('tbody', {}, ...answer.lessons.map(l => el('tr', {}, el('td', {}, /^\d/.test(l.name) ? parseInt(l.name, 10) : ''), el('td', {}, l.title), el('td', {}, l.clause),
			el('td', {}, el('button', { type: 'button', 'data-lesson': l.name, 'aria-label': 'Start: ' + l.title,
				onclick: async () => await tell('lesson', { name: l.name }) && choose('signals') }, 'Start')))))));
}

function choiceForm(q, question) {
	const all = q.choices.map((c, i) => i + 1);
	if (!q.order)
		return el('div', { class: 'choices' }, ...q.choices.map((c, i) => el('button', { type: 'button',
			onclick: () => tell('answer', { question, answer: String(i + 1) }) }, c)));
	// All are put in order by pressing one after another.
	const order = [], list = el('ol', { 'aria-label': 'Your order' });
	const done = el('button', { type: 'button', disabled: true, onclick: () => tell('answer', { question, answer: order.join(' ') }) }, 'Submit');
	const buttons = all.map(n => el('button', { type: 'button', onclick: () => { order.push(n); show(); } }, q.choices[n - 1]));
	const again = el('button', { type: 'button', onclick: () => { order.length = 0; show(); } }, 'Reset');
	function show() {
		list.replaceChildren(...order.map(n => el('li', {}, q.choices[n - 1])));
		buttons.forEach((b, i) => { b.disabled = order.includes(i + 1); });
		done.disabled = order.length < all.length;
		again.disabled = !order.length;
		(done.disabled ? buttons.find(b => !b.disabled) : done).focus();
	}
	again.disabled = true;
	list.style.minHeight = all.length * 1.45 + 'em'; // so that no button moves
	return el('div', { class: 'choices' }, ...buttons, list, done, ' ', again);
}

function answerRow(a, i) {
	const said = 'Your answer: ' + (a.given || 'none') + '.';
	const words = a.right === null ? said : a.points === 100 ? 'Correct: ' + a.right + '.' : 'The correct answer is: ' + a.right + '. ' + said;
	return el('li', { value: i + 1, class: a.right === null ? '' : a.points === 100 ? 'good' : 'bad' }, el('b', {}, a.question), ' ', words,
		a.why ? el('span', {}, a.why) : null);
}

// The narration of a lesson appears between its questions, as in a terminal.
function drawAnswers(answers, narration) {
	const before = i => narration.slice(answers[i - 1]?.said_before, answers[i]?.said_before).join('\n');
	$('story-answers').replaceChildren(...answers.flatMap((a, i) =>
		[...before(i) ? [el('li', { class: 'step' }, before(i))] : [], answerRow(a, i)]));
	if ($('story-step').textContent !== before(answers.length))
		$('story-step').textContent = before(answers.length);
}

function result(s) {
	if (!s.over)
		return null;
	if (s.verdict)
		return el('p', { class: 'bad' }, 'The scenario did not finish: ' + s.error);
	return el('p', {}, s.of ? el('b', {}, s.points + ' of ' + s.of + ' points. ') : 'The scenario passed. ',
		'You can now control the cluster: click a program or a phone.');
}

const showQuestion = () => story?.asks && $('story-asks').scrollIntoView({ block: 'nearest' });
new ResizeObserver(showQuestion).observe(document.getElementById('story-flow'));

// It may come before what tells how the clock is read.
function onStory(s) {
	model.story = s;
	if (!model.ready)
		return;
	const had = story;
	story = s;
	$('story').hidden = false;
	document.body.classList.add('playing');
	$('story-title').textContent = s.title || s.name;
	$('story-clause').textContent = s.clause || '';
	const said = s.events.filter(e => e[1] === 'said').map(e => e[2].trim());
	$('story-text').textContent = (s.text || said.at(-1) || '').trim();
	$('story-text').classList.toggle('said', !s.text);
	const next = !had || s.asks?.text !== had.asks?.text || s.answers.length !== had.answers.length;
	if (next)
		$('story-asks').replaceChildren(...s.asks ? [el('h3', {}, s.asks.text), choiceForm(s.asks, s.answers.length + 1)] : []);
	drawAnswers(s.answers, s.text ? said : []);
	$('story-result').replaceChildren(...[result(s)].filter(r => r));
	$('story-events').replaceChildren(...s.events.filter(e => !s.text || e[1] !== 'said').sort((a, b) => a[0] - b[0]).map(([at, kind, text, clause]) =>
		el('li', { class: kind }, el('time', {}, clock(at)), ' ', text, clause ? el('small', {}, ' ' + clause) : null)));
	$('story-events').scrollTop = 1e9;
	if (!had)
		$('story').scrollIntoView({ block: 'nearest' });
	const revealed = s.answers.findIndex((a, i) => a.right !== null && !had?.answers[i]?.right);
	if (next && s.asks) {
		$('story-asks').querySelector('button').focus({ preventScroll: true });
		showQuestion();
	} else if (revealed >= 0) {
		$('story-flow').scrollTop = $('story-answers').querySelector(`[value="${revealed + 1}"]`).offsetTop;
	}
}

function forgetStory() {
	story = model.story = null;
	ladder.lanes = ladder.lanes.filter(p => p !== OUTSIDE); // the next cluster may have no outside peers
	$('story').hidden = true;
	document.body.classList.remove('playing');
}
