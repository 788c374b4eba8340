// The frame around the console: the front page and the modes. Play, Learn, Design and Test have a cluster each.
/* global $, el, symbol, button, toolButton, addModes, model, story, course, storedPlace, start, choose, say, notice, startLesson, openMenu,
   contents, loaded, clusters, openCluster, showCluster, startTransport, download, stored, store, saveScore, startWrite, enterWrite, openText,
   onWrittenStory, startBring, readLink, showLink, frontPage, startPlay, restartPlay, playFiles, onPlayedStory, player, startDesign,
   enterDesign, openDesign, onDesignEvent, designEditor, playLesson, exerciseEntries */
/* exported mode, onClusterEvent, forgetLink */
const MODES = [['play', 'Play'], ['learn', 'Learn'], ['design', 'Design'], ['bring', 'Audit'], ['write', 'Test']]; // the names are stored
const NEEDS_A_MACHINE = [['Real processes, which you can kill yourself', 'rehome up'], ['Testing your own application', 'rehome drill'],
	['Scenarios that start other programs', 'rehome run --host=real --allow-spawn'], ['Real SIP phones, with sound', 'rehome up sip-lab'],
	['AXL, RisPort70 and the administration pages', 'rehome up --management'], ['Further options of the audit', 'rehome audit']];
let mode = '';

function setMode(name) {
	if (mode === name)
		return;
	document.body.dataset.mode = mode = name;
	player.options.editor = name === 'design' ? designEditor : null;
	choose('');
	showCluster(name);
	store('mode', name);
}

// The list of lessons comes from a console, which needs some cluster.
async function startLearn() {
	const cluster = await openCluster('learn', 'one.lua', [['one.lua', contents.files['/sim/browser/clusters/one-server.lua']]]);
	if (cluster?.stopped)
		notice(cluster.error);
	else if (cluster && storedPlace() && mode === 'learn')
		await startLesson(storedPlace().lesson, true);
}

async function enter(name) {
	const again = mode === name, running = clusters.has(name) && !clusters.get(name).stopped;
	setMode(name);
	if (name === 'learn' && (again || !storedPlace()))
		choose('lessons');
	if (!contents && (await loaded, mode !== name))
		return;
	if (name === 'write')
		enterWrite();
	if (name === 'design')
		await enterDesign();
	if (name === 'learn' && !running)
		await startLearn();
	if (name === 'play' && !running)
		await restartPlay();
}

function go(name) {
	forgetLink();
	return enter(name);
}

function onClusterEvent(name) {
	model.begins = clusters.get(mode)?.begins ?? 0;
	document.body.classList.toggle('film', !!story && (mode === 'play' || mode === 'write' && !story.max));
	if (story?.over && story.lesson && !story.verdict)
		saveScore(story.lesson, story.points);
	if (story && mode === 'write')
		onWrittenStory();
	if (story && mode === 'play')
		onPlayedStory();
	if (mode === 'design')
		onDesignEvent();
	if (mode === 'learn' && name === 'snapshot' && !story && !storedPlace())
		choose('lessons');
}

// ---- links ----

function forgetLink() {
	if (location.hash)
		history.replaceState(null, '', location.href.split('#')[0]);
}

async function followLink(fragment) {
	const { lesson, files, t, isDesign, error } = await readLink(fragment);
	if (files) {
		const [[name, text]] = files;
		await loaded;
		if (isDesign)
			return openDesign({ name, text, others: new Map([...files].slice(1)) });
		return name === 'actions.lua' ? playFiles(name, files, { title: 'Shared replay', moment: t }) : openText(name, text, { others: files, moment: t });
	}
	const reloaded = !mode && lesson && storedPlace() && performance.getEntriesByType('navigation')[0]?.type === 'reload';
	if (lesson || !mode)
		await enter(lesson ? 'learn' : 'front');
	return reloaded || (lesson ? startLesson(lesson) : say(error));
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
	} }, el('label', {}, 'Your name ', name), el('button', { type: 'submit', class: 'button' }, 'Download your scores'), el('span', { class: 'hint' }, 'Scores stay in this browser.'));
}

function startFrame() {
	document.body.classList.add('page', 'empty');
	addModes(MODES, go);
	Object.assign(course, { extras: exerciseEntries, play: playLesson, isOpen: () => mode === 'learn' });
	$('brand').append(button([...$('brand').childNodes], () => go('front'), { id: 'home', class: '', title: 'Front page' }));
	$('cluster').after(el('span', { id: 'offline' }, symbol('lock'), 'Runs offline. Nothing leaves your computer.'));
	$('inspect').before(toolButton('restart', 'restart', 'Start over', restartPlay),
		toolButton('share', 'share', 'Share', e => showLink(e.currentTarget), 'dialog'));
	$('inspect').after(toolButton('show-about', '', 'About', () => loaded.then(() => showAbout($('show-about'))), 'dialog'));
	$('bar').after(frontPage(go), el('div', { id: 'workspace' }, el('aside', { id: 'side' }), document.querySelector('main')));
	$('pane-lessons').after(scoreForm());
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
startPlay();
startDesign();
if (location.hash)
	followLink(location.hash.slice(1));
else
	enter(MODES.some(([name]) => name === stored('mode')) ? stored('mode') : 'front');
loaded.catch(e => {
	setMode('play');
	notice(`This browser cannot run the simulator (${e.message}). Use a current version of Chrome, Edge, Firefox or Safari.`);
});
