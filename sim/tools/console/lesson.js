// The list of lessons, and their questions and answers.

async function tell(path, body) {
	const answer = await post(path, body);
	if (answer.status)
		say(answer.error);
	return !answer.status;
}

// The web page replaces these. extras() are entries after the lessons, each with start(). play() returns true if it has taken
// the lesson's cluster to another mode, where isOpen() is false.
const course = { extras: () => [], play: () => false, isOpen: () => true };

// The place in the open lesson, which survives a reload: the step `at`, whether it is `shown`, and the answers `given` by question.
// A tab can serve several people in turn, so a transport that has users sets a key for each.
const PLACE_KEY = 'rehome/lesson';
let placeKey = PLACE_KEY;

function storedPlace() {
	try {
		return JSON.parse(sessionStorage.getItem(placeKey));
	} catch (e) {
		return null;
	}
}

function storePlace(place) {
	try {
		sessionStorage.setItem(placeKey, JSON.stringify(place));
	} catch (e) {
		// A reload then begins the lesson again.
	}
}

// Up to release 0.5.0, a place had no owner. Only a reload shows that it is the present user's.
function keepPlaceFor(user, reloaded) {
	const unowned = storedPlace();
	storePlace(null);
	placeKey = PLACE_KEY + '/' + user;
	if (unowned && reloaded)
		storePlace(unowned);
}

const keptPlace = () => story.lesson && course.isOpen() && storedPlace()?.lesson === story.lesson ? storedPlace() : { lesson: story.lesson, given: {} };
const keepPlace = fields => story.lesson && course.isOpen() && storePlace({ ...keptPlace(), ...fields });

// Without an answer, it skips the question.
async function sendAnswer(question, answer) {
	const { lesson, given } = keptPlace();
	if (await tell('answer', { question, answer, skip: !answer }) && lesson === story?.lesson)
		keepPlace({ given: { ...given, [question]: answer ? [answer] : [] } });
}

// Without a name, it leaves the lesson. With `resumes`, the lesson goes on at its kept place.
async function startLesson(name, resumes) {
	if (!resumes)
		storePlace(null);
	document.activeElement.blur(); // the first step takes the focus only if nothing else has it
	if (await tell('lesson', { name }) && name)
		choose('');
}

function leaveLessons() {
	choose('');
	if (story && !$('story-leave').hidden)
		startLesson();
}

const isSolved = l => l.done && (!l.challenge || l.points === l.max);

async function drawLessons() {
	const pane = $('pane-lessons'), answer = await get('lessons');
	if (answer.status) {
		pane.replaceChildren(el('p', { class: 'hint' }, answer.error));
		return;
	}
	const lessons = [...answer.lessons, ...course.extras()], next = lessons.find(l => !l.done), sum = key => lessons.reduce((n, l) => n + (l[key] || 0), 0);
	const item = (l, place) => el('li', {}, el('button', { type: 'button', 'data-lesson': l.name, title: l.name,
		class: l === next ? 'next' : isSolved(l) && 'done', onclick: l.start ?? (() => startLesson(l.name)) }, el('b', {}, place), el('span', {}, l.title),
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
		(i > 0 || !!all[0].chapter) && el('h2', { class: 'eyebrow' }, all[0].chapter || 'Other lessons'), el('ol', {}, all.map((l, k) => item(l, `${i + 1}.${k + 1}`)))))));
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
	const all = displayOrder(q), choice = (n, onclick) => el('button', { type: 'button', 'data-choice': n, onclick }, el('span', {}, q.choices[n - 1]));
	if (!q.order)
		return el('div', { class: 'choices' }, all.map(n => choice(n, () => sendAnswer(question, String(n)))));
	// All are put in order by pressing one after another.
	const order = [];
	const done = el('button', { type: 'button', class: 'button primary', disabled: true, onclick: () => sendAnswer(question, order.join(' ')) }, 'Submit');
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
