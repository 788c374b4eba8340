// The frame around the console: Play, Learn, Write and Bring your own. Each has its own cluster.
/* global $, el, model, story, telling, goToStep, tab, start, choose, say, notice, startLesson, openMenu, contents, loaded, clusters, openCluster, showCluster,
   startTransport, download, stored, store, saveScore, startWrite, enterWrite, openText, onWrittenStory, startBring, readLink, showLink */
/* exported mode, onClusterEvent, forgetLink */
const MODES = [['play', 'Play'], ['learn', 'Learn'], ['write', 'Write'], ['bring', 'Bring your own']];
const NEEDS_A_MACHINE = [['Real processes, which you can kill yourself', 'rehome up'], ['Testing your own application', 'rehome drill'],
	['Scenarios that start other programs', 'rehome run --host=real --allow-spawn'], ['Real SIP phones, with sound', 'rehome up sip-lab'],
	['AXL, RisPort70 and the administration pages', 'rehome up --management'], ['Further options of the audit', 'rehome audit']];
let mode = '', lessonStep = 0; // where the open lesson was left for another mode

const button = (text, onclick, attributes) => el('button', { type: 'button', onclick: e => onclick(e), ...attributes }, text);

function setMode(name) {
	if (mode === name)
		return;
	if (mode === 'learn' && story)
		lessonStep = telling.at;
	document.body.dataset.mode = mode = name;
	MODES.forEach(([other]) => $('mode-' + other).setAttribute('aria-pressed', other === name));
	choose('');
	showCluster(name);
	store('mode', name);
}

async function openExample(name) {
	const cluster = await openCluster(name, 'hotline.lua', [['hotline.lua', contents.files['/sim/topologies/hotline.lua']]]);
	if (cluster?.stopped)
		notice(cluster.error);
	return cluster;
}

// The example has an application, and begins with a call.
async function startPlay() {
	const cluster = await openExample('play');
	if (!cluster)
		return;
	const ask = (path, body) => cluster.ask({ path, body: JSON.stringify(body) });
	cluster.prepared = 2;
	ask('/do', { subject: 'phone', name: '1001', verb: 'call', args: { number: '1002' } });
	ask('/time', { time: 'skip' }); // until it rings
	ask('/do', { subject: 'phone', name: '1002', verb: 'answer', args: {} });
}

async function enter(name) {
	const again = mode === name, running = clusters.has(name) && !clusters.get(name).stopped;
	setMode(name);
	if (name === 'write')
		enterWrite();
	if (name === 'learn' && (again || !lessonStep))
		choose('lessons');
	if (name === 'learn' && !running)
		await openExample('learn');
	if (name === 'play' && !running)
		await startPlay();
}

function onClusterEvent(name) {
	model.prepared = clusters.get(mode)?.prepared || 0;
	document.body.classList.toggle('film', mode === 'write' && !!story && !story.max);
	if (story?.over && story.lesson && !story.verdict)
		saveScore(story.lesson, story.points);
	if (story && mode === 'write')
		onWrittenStory();
	if (mode !== 'learn')
		return;
	if (name === 'snapshot' && !story)
		choose('lessons');
	if (telling.begun && lessonStep) {
		telling.seen = telling.steps[lessonStep - 1]?.to ?? telling.seen;
		goToStep(lessonStep);
		lessonStep = 0;
	}
}

// ---- links ----

function forgetLink() {
	if (location.hash)
		history.replaceState(null, '', location.href.split('#')[0]);
}

async function followLink(fragment) {
	const { lesson, files, t, error } = await readLink(fragment);
	if (files) {
		const [[name, text]] = files;
		return openText(name, text, { others: files, moment: t });
	}
	if (lesson || !mode)
		await enter(lesson ? 'learn' : 'play');
	return lesson ? startLesson(lesson) : say(error);
}

// ---- the frame ----

function showAbout(from) {
	openMenu(from, 'Rehome ' + contents.version, el('div', { id: 'about' },
		el('p', {}, 'This page runs the Rehome simulator of a Cisco CallManager (CUCM) cluster, in virtual time. It never uses the network. Your files and scores are ' +
			'stored in this browser only. Rehome is not affiliated with or endorsed by Cisco.'),
		el('p', {}, el('b', {}, 'These need Rehome installed on Linux:')),
		el('table', {}, NEEDS_A_MACHINE.map(([what, command]) => el('tr', {}, el('td', {}, what), el('td', {}, el('code', {}, command))))),
		el('p', {}, el('b', {}, 'Licenses. '), 'The page contains the following software. Sofia-SIP is under the GNU Lesser General Public License. Its source is in ' +
			'sofia-sip-source.tar.gz, which is distributed with the page and with the source of Rehome; "make web" links the page with your own version.'),
		Object.entries(contents.notices).map(([name, text]) => el('details', {}, el('summary', {}, name), el('pre', {}, text)))));
}

function scoreForm() {
	const name = el('input', { id: 'student-name', required: true, size: 16, maxlength: 60, value: stored('name'), onchange: () => store('name', name.value) });
	return el('form', { id: 'scores', class: 'tools', onsubmit(e) {
		e.preventDefault();
		download('grades', 'rehome-scores.csv', name.value.trim());
	} }, el('label', {}, 'Your name ', name), el('button', { type: 'submit' }, 'Download your scores'), el('span', { class: 'hint' }, 'Scores stay in this browser.'));
}

function startFrame() {
	const inner = [document.querySelector('header'), document.querySelector('main')];
	document.body.classList.add('page', 'empty');
	document.body.prepend(el('nav', { id: 'modes', 'aria-label': 'Modes' }, el('b', {}, 'Rehome'),
		MODES.map(([name, title]) => button(title, () => { forgetLink(); enter(name); }, { id: 'mode-' + name })), el('span'),
		button('Start over', startPlay, { id: 'restart' }), button('Share', e => showLink(e.currentTarget), { id: 'share', 'aria-haspopup': 'dialog' }),
		button('About', e => showAbout(e.currentTarget), { id: 'show-about', 'aria-haspopup': 'dialog' })),
	el('div', { id: 'workspace' }, el('aside', { id: 'side' }), el('div', { id: 'console' }, inner)));
	$('pane-lessons').after(scoreForm());
	new MutationObserver(() => tab === 'lessons' && mode !== 'learn' && enter('learn')).observe($('pane-lessons'), { attributeFilter: ['hidden'] });
	addEventListener('hashchange', () => location.hash && followLink(location.hash.slice(1)));
	addEventListener('paste', e => {
		const fragment = /^\S*#((?:lesson|t|files)=\S+)$/.exec(e.clipboardData.getData('text').trim());
		if (!fragment)
			return;
		e.preventDefault();
		e.stopPropagation();
		followLink(fragment[1]);
	}, true);
}

start();
startFrame();
startTransport();
startWrite();
startBring();
$('modes').inert = true;
loaded.then(() => {
	$('modes').inert = false;
	return location.hash ? followLink(location.hash.slice(1)) : enter(MODES.some(([name]) => name === stored('mode')) ? stored('mode') : 'play');
}, e => notice(`This browser cannot run the simulator (${e.message}). Use a current version of Chrome, Edge, Firefox or Safari.`));
