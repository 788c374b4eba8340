// The exercises that end the course. Each opens a topology of sim/browser/exercises in Design, as the `original` that changes are
// counted from. Its text is stored as "exercise/NAME", and "exercise" has the name of the one that is open.
/* global $, el, symbol, button, classes, plural, say, go, loaded, contents, forgetLink, runCommand, stored, bestScore, saveScore, design,
   runStep, openDesign, typeDesign, finishTyping, survival, isStale, failuresOf */
/* exported exerciseEntries, drawExercise, hidesAnswers */
const GOAL_POINTS = 100, SERVER_FAILURES = ['node', 'callmanager', 'ctimanager'];
// A goal covers those kinds of `failures`, and one `ability` or all. With `reduced`, that result is enough. With `devices`, none may
// be out of service, because a cell follows a call only to the route point. `keeps` has the phones of sites and the devices of applications.
const EXERCISES = [{
	name: 'design-branch', title: 'Keep emergency calls at a branch', budget: 4, keeps: { main: 12, Denver: 8 },
	task: 'Denver\u2019s 911 calls leave at the main site, so they reach another city\u2019s dispatcher. Make them leave at Denver, also after any one failure.',
	goals: [{ text: '911 calls leave at the caller\u2019s site', failures: ['healthy'], ability: 'emergency' },
		{ text: 'They do so if the WAN fails', failures: ['wan'], ability: 'emergency' },
		{ text: 'They do so if any gateway or server fails', failures: ['gateway', 'far_end', ...SERVER_FAILURES], ability: 'emergency' }],
	hint: 'Without the WAN, Denver needs something to set up its calls, and a way to the public network. Then see what the table says about your additions.',
	recap: 'A branch that is cut off needs its own call control: an SRST router or a server. It also needs its own gateway, and a second one for when that fails.',
}, {
	name: 'design-call-center', title: 'Keep a call center open', budget: 4, keeps: { main: 10, 'Call-center': 5 },
	task: 'An application answers 5000 and passes callers to two agents. Make it survive the loss of any one server. Forwarding its callers to the operator is not enough.',
	goals: [{ text: 'The call center works if any CTIManager fails', failures: ['ctimanager'], ability: 'Call-center' },
		{ text: 'It works if any CallManager fails', failures: ['callmanager'], ability: 'Call-center' },
		{ text: 'All calls and devices work if any server fails', failures: ['node'], devices: true }],
	hint: 'The application has a list of CTIManagers. Its route point, its ports and its agents\u2019 phones use the CallManagers of their pools.',
	recap: 'A spare server helps only what lists it. An application fails over between CTIManagers, and its devices between the CallManagers of their pools, so each list needs a backup.',
}, {
	name: 'design-inherited', title: 'Repair an inherited cluster', budget: 4, keeps: { main: 12, Boston: 8, Denver: 8 },
	task: 'The last administrator said that this cluster has a backup for everything. It has three weaknesses. Find and repair them.',
	goals: [{ text: 'Nothing is lost if any server fails', failures: SERVER_FAILURES, reduced: true },
		{ text: 'Nothing is lost if any WAN link fails', failures: ['wan'], reduced: true },
		{ text: 'Nothing is lost if any gateway fails', failures: ['gateway', 'far_end'], reduced: true }],
	hint: 'Play each red cell, and ask why the backup stays idle. Gateways register through a pool, as phones do. Compare the sites with each other.',
	recap: 'The main site\u2019s gateways had one CallManager, Denver\u2019s pool did not list Denver\u2019s server, and Boston had one gateway. ' +
		'A spare server is a backup only if a pool lists it.',
}];
// One action on the map can change several objects. If a change matches the first pattern, those that match the second are free.
const FREE_CHANGES = [[/^(add|remove) gateway/, /^(\w+ (local )?route group|add route (list|pattern))/], [/^add site/, /^add device pool/],
	[/^(add|remove) SRST/, /^change (device pool|gateway).*\nSRST.*$/], [/^add device pool/, /^add (phone|local route group)/],
	[/^(add|change) device pool/, /^(add|remove) CallManager group/], [/^add application (?!user)/, /^add (CTI|application user)/], [/^add CTI port/, /^change application/]];
// These would change the question: what the users have, and what the numbers that the table calls lead to.
const FORBIDDEN_CHANGE = /^(remove (site|phone|line|CTI|application|route pattern)|add (partition|translation|placeholder))/;

function exerciseEntries() {
	return EXERCISES.map(({ name, title, goals }, i) => ({ name, title, chapter: 'Design exercises', challenge: true, max: goals.length * GOAL_POINTS,
		done: bestScore(name) >= 0, points: bestScore(name) < 0 ? null : bestScore(name), start: () => openExercise(EXERCISES[i]) }));
}

async function openExercise(exercise) {
	const { name: id } = exercise, name = id + '.lua';
	forgetLink();
	await loaded;
	await finishTyping();
	const source = new Map([[name, contents.files['/sim/browser/exercises/' + name]]]);
	const { files, error } = await runCommand(['admin', 'create', 'start.db', '--topology', name], source, null, { reuse: true }).result, original = files?.get('start.db');
	if (!original)
		return say(error);
	const { text } = await runStep({ name, original });
	await openDesign({ name, original, exercise, startText: text, text: stored('exercise/' + id) ?? text });
	return $('exercise')?.scrollIntoView({ block: 'nearest' }); // in a narrow window, it is under the map
}

// A goal that has no cell is not met. No goal is met unless the healthy cluster is perfect.
function meetsGoal({ failures, ability, reduced, devices }, { survival: table, failures: effects }) {
	const cells = failuresOf(table).filter(({ kind }) => failures.includes(kind)).flatMap(row => row.cells.filter((_, i) => !ability || table.abilities[i].key === ability));
	return cells.length > 0 && cells.every(({ result }) => result === 'ok' || reduced && result === 'reduced') &&
		table.healthy.cells.every(({ result }) => result === 'ok') && !effects.some(e => devices && failures.includes(e.kind) && e.out_of_service.length);
}

// Returns { counted, cost, met, fault, solved }. `met` is null until the table is that of the text, and `fault` says why it gives no points.
function judgeExercise() {
	const { exercise: { goals, budget, keeps }, step } = design, { audit } = survival;
	const changes = (step?.changes ?? []).filter(line => !/^ +(in|then) /.test(line)).join('\n').split(/\n(?! )/).map(change => change.replace(/\n +/g, '\n'));
	const counted = changes.filter(change => change && !FREE_CHANGES.some(([cause, free]) => free.test(change) && changes.some(other => cause.test(other))));
	// A change can be that of a range, as in "add gateway gw2 to gw4 (3)". One action adds many phones or ports.
	const cost = counted.reduce((sum, change) => sum + Number(/^\w+ (?!phone|CTI port|directory).*\((\d+)\)(\n|$)/.exec(change)?.[1] ?? 1), 0);
	if (isStale() || design.error || design.stepText !== design.text)
		return { counted, cost, met: null };
	const kept = Object.entries(keeps).every(([name, count]) => [...audit.sites, ...audit.applications].some(it => it.name === name && (it.phones ?? it.devices) >= count)) &&
		!changes.some(change => FORBIDDEN_CHANGE.test(change));
	const met = goals.map(goal => kept && meetsGoal(goal, audit));
	const fault = !kept ? 'Keep the sites, phones, numbers and applications where they are, under their names.' :
		cost > budget && `You are over the budget by ${plural(cost - budget, 'change')}.`;
	return { counted, cost, met, fault, solved: !fault && !met.includes(false) };
}

const hidesAnswers = () => !!design.exercise && !judgeExercise().solved;

// Also saves the score.
function drawExercise() {
	const { exercise, startText } = design, { counted, cost, met, fault, solved } = judgeExercise(), index = EXERCISES.indexOf(exercise), next = EXERCISES[index + 1];
	const points = met && !fault ? met.filter(is => is).length * GOAL_POINTS : 0;
	const goal = ({ text }, i) => el('li', { class: classes(met?.[i] && 'r0') }, symbol(!met ? 'dash' : met[i] ? 'check' : 'cross'), el('span', {}, text),
		el('small', {}, !met ? 'not checked' : met[i] ? 'met' : 'not met'));
	const folded = (id, title, body) => el('details', { id, name: 'exercise', open: $(id)?.open && $('exercise').dataset.name === exercise.name },
		el('summary', { 'data-focus': id }, title), body);
	if (points)
		saveScore(exercise.name, points);
	return el('div', { id: 'exercise', class: classes(solved && 'solved'), 'data-name': exercise.name },
		el('h2', {}, exercise.title, el('small', {}, ` ${index + 1} of ${EXERCISES.length}`)), !solved && el('p', { class: 'task' }, exercise.task),
		el('ul', {}, exercise.goals.map(goal)), el('div', { role: 'status' }, fault && el('p', {}, el('b', { class: 'r1' }, 'Not solved. '), fault),
			solved && el('p', {}, el('b', { class: 'r0' }, `Solved, for ${points} points. `), exercise.recap)),
		el('div', { class: 'buttons' },
			button('Start over', () => Promise.resolve(finishTyping()).then(() => typeDesign(startText, 'started over')), { id: 'exercise-again', class: 'button flat', 'data-focus': 'over' }),
			solved && button(next ? 'Next exercise' : 'All lessons', () => next ? openExercise(next) : go('learn'), { id: 'exercise-next', class: 'button primary', 'data-focus': 'next' })),
		folded('counted', `${cost} of at most ${exercise.budget} changes`,
			cost ? el('ol', {}, counted.map(change => el('li', {}, change.split('\n')[0]))) : el('p', {}, 'Each addition, move or changed list of servers is one change.')),
		!solved && folded('exercise-hint', 'Hint', el('p', {}, exercise.hint)));
}
