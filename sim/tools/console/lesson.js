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
		el('tbody', {}, ...answer.lessons.map(l => el('tr', {}, el('td', {}, parseInt(l.name, 10) || ''), el('td', {}, l.title), el('td', {}, l.clause),
			el('td', {}, el('button', { type: 'button', 'data-lesson': l.name, 'aria-label': 'Start: ' + l.title,
				onclick: () => tell('lesson', { name: l.name }) }, 'Start')))))));
}

function choiceForm(q) {
	const all = q.choices.map((c, i) => i + 1);
	if (!q.order)
		return el('div', { class: 'choices' }, ...q.choices.map((c, i) => el('button', { type: 'button',
			onclick: () => tell('answer', { answer: String(i + 1) }) }, c)));
	// All are put in order by pressing one after another.
	const order = [], list = el('ol', { 'aria-label': 'Your order' });
	const done = el('button', { type: 'button', disabled: true, onclick: () => tell('answer', { answer: order.join(' ') }) }, 'Submit');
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
	return el('div', { class: 'choices' }, ...buttons, list, done, ' ', again);
}

function answerRow(a) {
	const said = 'Your answer: ' + (a.given || 'none') + '.';
	const words = a.right === null ? said : a.points === 100 ? 'Correct: ' + a.right + '.' : 'The correct answer is: ' + a.right + '. ' + said;
	return el('li', { class: a.right === null ? '' : a.points === 100 ? 'good' : 'bad' }, el('b', {}, a.question), ' ', words,
		a.why ? el('span', {}, a.why) : null);
}

function result(s) {
	if (!s.over)
		return null;
	if (s.verdict)
		return el('p', { class: 'bad' }, 'The scenario did not finish: ' + s.error);
	return el('p', {}, s.of ? el('b', {}, s.points + ' of ' + s.of + ' points. ') : 'The scenario passed. ',
		'You can now control the cluster.');
}

// It may come before what tells how the clock is read.
function onStory(s) {
	model.story = s;
	if (!model.ready)
		return;
	const asked = story && story.asks && story.asks.text, had = story;
	story = s;
	$('story').hidden = false;
	$('story-title').textContent = s.title || s.name;
	$('story-clause').textContent = s.clause || '';
	const said = s.events.filter(e => e[1] === 'said').pop();
	$('story-text').textContent = (s.text || (said ? said[2] : '')).trim();
	$('story-text').classList.toggle('said', !s.text);
	if (!had || (s.asks && s.asks.text) !== asked) {
		$('story-asks').replaceChildren(...s.asks ? [el('h3', {}, s.asks.text), choiceForm(s.asks)] : []);
		if (s.asks)
			$('story-asks').querySelector('button').focus({ preventScroll: true });
	}
	$('story-answers').replaceChildren(...s.answers.map(answerRow));
	$('story-result').replaceChildren(...[result(s)].filter(r => r));
	$('story-events').replaceChildren(...s.events.sort((a, b) => a[0] - b[0]).map(([at, kind, text, clause]) =>
		el('li', { class: kind }, el('time', {}, clock(at)), ' ', text, clause ? el('small', {}, ' ' + clause) : null)));
	$('story-events').scrollTop = 1e9;
	if (!had)
		$('story').scrollIntoView({ block: 'nearest' });
}

function forgetStory() {
	story = model.story = null;
	$('story').hidden = true;
}
