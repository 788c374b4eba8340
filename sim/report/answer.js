// The answers of a lesson, in its report and in the console.
/* global el */
/* exported answerCard */

// A question with the student's answer and, once the map has shown it, the outcome. A goal has only the outcome.
function answerCard(a, revealed) {
	const met = a.points === 100, given = a.kind === 'setting' ? a.given : 'Your answer: ' + a.given;
	const verdict = (good, text) => el('p', {}, el('b', { class: good ? 'r0' : 'r1' }, (good ? '\u2713 ' : '\u2717 ') + text));
	const outcome = () => a.kind === 'goal' ? [verdict(met, met ? 'Goal met' : 'Goal not met')] : met ? [verdict(true, 'Correct: ' + a.right)] :
		[a.given && verdict(false, given + (a.points ? ` (${a.points} points)` : '')), verdict(true, 'The answer is: ' + a.right)];
	const explanation = () => !a.hint ? [el('p', {}, a.why)] :
		[el('p', {}, 'Hint: ' + a.hint), el('details', {}, el('summary', {}, 'Show the solution'), el('p', {}, a.why))];
	return el('div', { class: 'answer ' + (!revealed || !a.given ? '' : met ? 'good' : 'bad') }, el('p', { class: 'asked' }, a.question),
		revealed ? [...outcome(), ...explanation()] : a.kind !== 'goal' && !!a.given && el('p', {}, given));
}
