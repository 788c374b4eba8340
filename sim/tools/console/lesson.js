// The list of lessons, and their questions and answers.

async function tell(path, body) {
	const answer = await post(path, body);
	if (answer.status)
		say(answer.error);
	return !answer.status;
}

async function startLesson(name) {
	document.activeElement.blur(); // the first step takes the focus only if nothing else has it
	if (await tell('lesson', { name }))
		choose('');
}

function leaveLessons() {
	choose('');
	if (story && !$('story-leave').hidden)
		tell('lesson', {});
}

const isSolved = l => l.done && (!l.challenge || l.points === l.max);
const lessonNumber = name => /^\d/.test(name || '') ? String(parseInt(name, 10)) : '';

async function drawLessons() {
	const pane = $('pane-lessons'), answer = await get('lessons');
	if (answer.status) {
		pane.replaceChildren(el('p', { class: 'hint' }, answer.error));
		return;
	}
	const { lessons } = answer, next = lessons.find(l => !l.done), sum = key => lessons.reduce((n, l) => n + (l[key] || 0), 0);
	const item = l => el('li', {}, el('button', { type: 'button', 'data-lesson': l.name,
		class: l === next ? 'next' : isSolved(l) && 'done', onclick: () => startLesson(l.name) }, el('b', {}, lessonNumber(l.name)), el('span', {}, l.title),
	el('small', {}, l.done ? `${isSolved(l) ? '\u2713 ' : ''}${l.points} of ${l.max}` : (l === next ? 'next, ' : '') + l.max + ' points')));
	const chapters = [];
	for (const l of lessons) {
		if (l.chapter !== chapters.at(-1)?.[0].chapter)
			chapters.push([]);
		chapters.at(-1).push(l);
	}
	pane.replaceChildren(el('p', { class: 'headline' }, 'Learn how failover works'),
		el('p', { class: 'hint' }, 'A lesson asks you to predict a failure, and then shows it on its own simulated cluster. ' +
		`Done: ${lessons.filter(l => l.done).length} of ${lessons.length}, with ${sum('points')} of ${sum('max')} points.`),
	el('div', { class: 'lessons' }, chapters.map((all, i) => el('div', {},
		(i > 0 || !!all[0].chapter) && el('h2', { class: 'eyebrow' }, all[0].chapter || 'Other lessons'), el('ol', {}, all.map(item))))));
}

let displayed = {}; // the latest question and its order, which must survive a redraw

// The lesson's numbers of the choices, in the order in which they are displayed. Settings are not shuffled.
function displayOrder(q) {
	const key = JSON.stringify(q), numbers = [];
	if (key !== displayed.key) {
		q.choices.forEach((c, i) => numbers.splice(q.setting ? i : Math.floor(Math.random() * (i + 1)), 0, i + 1));
		displayed = { key, numbers };
	}
	return displayed.numbers;
}

function choiceForm(q, question) {
	const all = displayOrder(q), choice = (n, onclick) => el('button', { type: 'button', 'data-choice': n, onclick }, q.choices[n - 1]);
	if (!q.order)
		return el('div', { class: 'choices' }, all.map(n => choice(n, () => tell('answer', { question, answer: String(n) }))));
	// All are put in order by pressing one after another.
	const order = [];
	const done = el('button', { type: 'button', class: 'button primary', disabled: true, onclick: () => tell('answer', { question, answer: order.join(' ') }) }, 'Submit');
	const buttons = all.map(n => choice(n, () => { order.push(n); show(); }));
	const again = el('button', { type: 'button', class: 'button flat', onclick: () => { order.length = 0; show(); } }, 'Reset');
	function show() {
		buttons.forEach((b, i) => {
			b.disabled = order.includes(all[i]);
			b.textContent = (b.disabled ? order.indexOf(all[i]) + 1 + '. ' : '') + q.choices[all[i] - 1];
		});
		done.disabled = order.length < all.length;
		again.disabled = !order.length;
		(done.disabled ? buttons.find(b => !b.disabled) : done).focus();
	}
	again.disabled = true;
	return el('div', { class: 'choices order' }, el('small', {}, 'Choose them in order, first to last.'), ...buttons, el('div', {}, done, ' ', again));
}
