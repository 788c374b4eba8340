// Uses the web page as a person would, for `rehome bench web` and for the page's tests.
/* global $, story, telling, model, film, pendingAsk, runCommand, post, scoreOf, design, survival, clusters, designWork, editDesign, openTemplate */
/* exported until, takeLesson, runScenarios, mapIsLive, enterPlay, timeScoreboard, designIsCurrent, timeDesign */
const pause = () => new Promise(resolve => setTimeout(resolve, 2));

async function until(condition) {
	let value;
	while (!(value = condition()))
		await pause();
	return value;
}

const mapIsLive = () => typeof model !== 'undefined' && model.ready && film.things.length > 0 && !document.body.classList.contains('empty') &&
	!!document.querySelector('#map svg path');

// From the front page, as soon as that is there.
async function enterPlay() {
	(await until(() => document.getElementById('mode-play'))).click();
	await until(mapIsLive);
}

// In the company of Play: the milliseconds until the scoreboard shows that a failed WAN link stops Denver's emergency calls.
async function timeScoreboard() {
	const emergency = () => scoreOf(film, 'Denver').find(ability => ability.kind === 'emergency');
	await until(() => film.present('calls').length > 4 && emergency()?.yes);
	const began = performance.now();
	await post('do', { verb: 'fail_wan', args: { site: 'Denver' } });
	await until(() => emergency().no);
	await new Promise(requestAnimationFrame);
	return performance.now() - began;
}

// The table and the map are those of the text.
const designIsCurrent = () => !!design.name && survival.text === design.text && mapIsLive() && !clusters.has('next design') && !clusters.get('design').fresh;

// The median of the milliseconds from an edit of the company to its table.
async function timeDesign() {
	const times = [];
	await openTemplate('company');
	for (let i = 0; i < 7; i++) {
		await until(designIsCurrent);
		const began = performance.now();
		editDesign({ op: 'servers', kind: 'pool', name: 'Denver', servers: i % 2 ? ['ccm3', 'ccm2'] : ['ccm3'] });
		await designWork;
		await until(() => survival.text === design.text);
		times.push(performance.now() - began);
	}
	return times.sort((a, b) => a - b)[3];
}

// Takes the lesson from the list with the first choice of each question, and skips each film. Returns the answers as in an answer file.
async function takeLesson(name) {
	const before = story, answers = [];
	$('mode-learn').click();
	(await until(() => !$('pane-lessons').hidden && document.querySelector(`[data-lesson="${name}"]`))).click();
	await until(() => story && story !== before && story.lesson === name && telling.begun);
	while (telling.steps[telling.at] || !story.over) {
		const asked = story.answers.length, buttons = [...document.querySelectorAll('.question button')];
		if (pendingAsk(telling.steps[telling.at]) && buttons.length) {
			const { order, choices } = story.asks, numbers = order ? choices.map((choice, i) => i + 1) : [1];
			answers.push(numbers.join(' '));
			numbers.forEach(n => buttons.find(button => button.dataset.choice === String(n)).click());
			if (order)
				buttons[choices.length].click();
			await until(() => story.answers.length > asked);
		} else {
			$('story-next').click();
			await pause();
		}
	}
	return answers.join('\n') + '\n';
}

// `files` is a list of [path, text]. Returns { scenario, status, why, hash } for each of the paths.
async function runScenarios(files, paths) {
	const { output, error } = await runCommand(['run', ...paths], files).result;
	if (error)
		throw new Error(error);
	return output.split('\n').filter(line => line.startsWith('{')).map(line => JSON.parse(line));
}
