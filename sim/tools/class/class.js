'use strict';
// The join page and the teacher's page. Names are only ever inserted as text.
const teacher = location.pathname.endsWith('/teacher');
const [secret, personal] = (location.hash.slice(1) || teacher && sessionStorage['rehome-teacher'] || '').split('.');
const $ = id => document.getElementById(id);
let state = null, received = '';

function el(tag, properties, ...children) {
	const e = Object.assign(document.createElement(tag), properties);
	e.append(...children);
	return e;
}

async function request(path, token, body) {
	const response = await fetch(path, { method: body ? 'POST' : 'GET', headers: { 'X-Rehome-Token': token }, body })
		.catch(() => Promise.reject(new Error('The class is not responding.')));
	return response.ok ? response.text() : Promise.reject(new Error(await response.text()));
}

// Each tab keeps its own student; a new tab gets the one who entered last.
function enter(key) {
	sessionStorage['rehome#' + secret] = localStorage['rehome#' + secret] = key;
	location.replace('student#' + secret);
}

async function startJoin() {
	const key = personal || sessionStorage['rehome#' + secret] || localStorage['rehome#' + secret];
	$('join').hidden = false;
	$('form').onsubmit = e => {
		e.preventDefault();
		request('join', secret, JSON.stringify({ name: $('name').value }))
			.then(text => enter(JSON.parse(text).key), error => { $('refusal').textContent = error.message; });
	};
	const { student } = JSON.parse(key ? await request('lessons', key).catch(() => '{}') : '{}');
	if (student) {
		Object.assign($('resume'), { hidden: false, textContent: 'Continue as ' + student, onclick: () => enter(key) }).focus();
		$('prompt').textContent = 'Not you? Enter your name';
	}
}

const change = (path, body) => request(path, secret, JSON.stringify(body)).catch(error => alert(error.message));
const link = key => new URL('./#' + state.code + (key ? '.' + key : ''), location.href).href;
const title = lesson => (/^\d/.test(lesson.name) ? parseInt(lesson.name, 10) + '. ' : '') + lesson.title;
const isGraded = q => q.kind !== 'setting';
const heading = q => ({ setting: 'Setting: ', goal: 'Goal: ' }[q.kind] || `${q.number + 1}. `) + q.text;
const words = (q, given) => [...given].map(letter => q.choices[letter.charCodeAt(0) - 97]).join(', ');

function studentRow(s, questions, marks) {
	const open = state.lessons.find(l => l.path === s.lesson), graded = state.questions.filter(isGraded);
	const given = graded.map(q => s.answers[q.n]).filter(a => a);
	const mark = (q, a = s.answers[q.n]) => !a || !marks ? el('span', { className: 'badge' }, a ? '•' : '–') :
		el('span', { title: `${words(q, a.given)}: ${a.points} points`, className: 'badge ' + (a.points === 100 ? 'r0' : a.points ? 'r2' : 'r1') },
			a.points === 100 ? '✓' : a.points ? '◐' : '✗');
	return el('tr', {}, ...[[el('b', {}, el('bdi', {}, s.name))],
		[state.online[s.id] !== '1' ? el('small', {}, 'away') : open ? title(open) + (s.finished ? ' (finished)' : '') : 'exploring'],
		questions.filter(isGraded).map(q => mark(q)), [`${given.length} of ${graded.length}`], [marks ? given.reduce((sum, a) => sum + a.points, 0) : ''],
		[!marks ? '' : given.every(a => a.first) ? given.reduce((sum, a) => sum + a.firstPoints, 0) : el('small', {}, 'not recorded')],
		[el('button', { type: 'button', className: 'link', onclick: () => prompt(`Whoever opens this link continues as ${s.name}.`, link(s.key)) }, 'Link')],
		[el('button', { type: 'button', className: 'link', onclick: () => confirm(`Remove ${s.name} and delete all their answers? This cannot be undone.`) &&
			change('remove', { key: s.key }) }, 'Remove')],
	].map(cell => el('td', {}, ...cell)));
}

function questionCard(q, marks) {
	const answered = state.students.filter(s => s.answers[q.n]);
	const options = q.order ? [...new Set([marks && q.right, ...answered.map(s => s.answers[q.n].given).sort()])].filter(o => o) :
		q.choices.map((choice, k) => String.fromCharCode(97 + k));
	return el('div', { className: 'card' }, el('h3', {}, heading(q), el('span', { className: 'count' }, `${answered.length} of ${state.students.length}`)),
		...options.map(option => {
			const who = answered.filter(s => s.answers[q.n].given === option), right = marks && option === q.right;
			const first = q.kind ? [el('small', {}, ` (first attempt: ${answered.filter(s => s.answers[q.n].first === option).length})`)] : [];
			return el('div', { className: 'option' + (right ? ' r0' : '') }, el('span', {}, words(q, option) + (right ? ' ✓' : ''), ...first),
				el('div', { className: 'bar', style: `width: ${100 * who.length / (answered.length || 1)}%` }), el('b', {}, who.length),
				el('small', {}, ...marks ? who.flatMap((s, k) => [k ? ', ' : '', el('bdi', {}, s.name)]) : []));
		}));
}

function draw() {
	const marks = $('marks').checked, total = l => state.students.filter(s => s.lesson === l.path).length;
	// Until the teacher chooses a lesson, show the one that most students have open.
	const lesson = state.lessons.find(l => l.name === $('lesson').chosen) || state.lessons.reduce((a, b) => total(b) > total(a) ? b : a);
	const questions = state.questions.filter(q => q.lesson === lesson.name).sort((a, b) => a.number - b.number);
	if (document.activeElement !== $('lesson'))
		$('lesson').replaceChildren(...state.lessons.map(l => new Option(title(l), l.name, false, l === lesson)));
	Object.assign($('joining'), { hidden: false, textContent: state.closed ? 'Reopen joining' : 'Close joining' });
	$('link').replaceChildren(state.closed ? 'Joining is closed. Students return at ' : 'Students join at ', el('a', { href: link(), target: '_blank' }, link()));
	$('count').textContent = `${state.students.length} joined, ${state.online.split('1').length - 1} online, limit ${state.limit}`;
	$('students').replaceChildren(...state.students.map(s => studentRow(s, questions, marks)));
	$('questions').replaceChildren(...questions.map(q => questionCard(q, marks)));
}

async function refresh() {
	let failure = '';
	const text = await request('state', secret).catch(error => { failure = error.message; return received; });
	if (text !== received) {
		state = JSON.parse(received = text);
		state.lessons = state.lessons.map(([name, path, title]) => ({ name, path, title }));
		state.questions = state.questions.map(([n, lesson, right, [, number, text, order, choices, kind]]) => ({ n, lesson, right, number, text, order, choices, kind }));
		state.students = state.students.map(([id, name, key, lesson, finished]) => ({ id, name, key, lesson, finished,
			answers: Object.fromEntries(state.answers.filter(a => a[0] === id).map(([, n, given, points, first, firstPoints]) =>
				[n, { given, points, first, firstPoints }])) }))
			.sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
		draw();
	}
	const problem = failure || (state.problem && 'An answer could not be stored: ' + state.problem);
	Object.assign($('notice'), { hidden: !problem, textContent: problem });
	Object.assign($('live'), { className: 'badge ' + (failure ? 'r2' : 'r0'), textContent: failure ? 'not connected' : 'live' });
	setTimeout(refresh, 1000);
}

addEventListener('hashchange', () => location.reload());
if (teacher) {
	sessionStorage['rehome-teacher'] = secret;
	history.replaceState(null, '', 'teacher'); // the address bar may be on the projector
	$('joining').onclick = () => change(state.closed ? 'open' : 'close', {});
	$('teacher').hidden = false;
	$('grades').href = 'grades.csv?token=' + secret;
	$('lesson').onchange = () => { $('lesson').chosen = $('lesson').value; draw(); };
	$('marks').onchange = draw;
	refresh();
} else {
	startJoin();
}
