// The toolbar of Design, its text, and its files.
/* global $, el, symbol, button, toolButton, plural, openMenu, closeMenu, say, mode, contents, loaded, runCommand, saveAs, stored, storedNames,
   forgetLink, makeEditor, openText, decodeText, bring, exampleExport, playFiles, startDragging, design, openDesign, openSavedDesign, saveDesign,
   typeDesign, stepHistory, designFiles, databaseName, enterDesign, stopCheck, drawSurvival, isImported, hidesAnswers */
/* exported startDesign, drawDesign, designNotes, openTemplate, openTest, isTyping, changesButton, changeCount, finishTyping */
const TYPING_PAUSE_MS = 500;
const DESIGN_TEMPLATES = {
	nothing: () => ({ name: 'my-design.lua', text: 'return { nodes = { "ccm1" } }' }),
	company: () => ({ name: 'my-company.lua', text: contents.files['/sim/topologies/call-center.lua'] }),
};
const designText = { editor: null, timer: 0 };

const openTemplate = name => openDesign({ ...DESIGN_TEMPLATES[name](), printed: true });
const baseOfDesign = () => design.name.replace(/\.lua$/, '');

// ---- the text ----

const isTyping = () => designText.timer !== 0;

function finishTyping() {
	const typed = designText.timer;
	clearTimeout(typed);
	designText.timer = 0;
	return typed && typeDesign(designText.editor.getValue());
}

// The lines that an edit has written are marked. Returns the first.
function replaceText(editor, text) {
	const old = new Set(editor.getValue().split('\n')), { top } = editor.getScrollInfo();
	const written = text.split('\n').flatMap((line, i) => design.said && !old.has(line) ? i : []);
	editor.operation(() => {
		editor.setValue(text);
		written.forEach(line => editor.addLineClass(line, 'background', 'line-r0'));
	});
	editor.clearHistory();
	editor.scrollTo(0, top);
}

function drawDesign() {
	const { editor, timer } = designText, { name, error = '' } = design;
	const lines = error.split('\n').flatMap(words => words.startsWith(name + ':') ? parseInt(words.slice(name.length + 1), 10) - 1 : []);
	if (!timer && editor.getValue() !== design.text.replace(/\r\n?/g, '\n'))
		replaceText(editor, design.text);
	editor.operation(() => editor.eachLine(line => { editor[lines.includes(line.lineNo()) ? 'addLineClass' : 'removeLineClass'](line, 'background', 'line-r1'); }));
	$('design-error').textContent = error;
	$('design-name').textContent = name;
	$('undo').disabled = !design.past.length;
	$('redo').disabled = !design.future.length;
}

function showText(shown) {
	finishTyping();
	document.body.classList.toggle('as-text', shown);
	$('view-map').setAttribute('aria-pressed', !shown);
	$('view-text').setAttribute('aria-pressed', shown);
	designText.editor.refresh();
}

// ---- files ----

// Runs a command on the design, and passes one of the files that it writes to use().
async function withOutput(args, name, use) {
	const { files, error } = await runCommand(args, designFiles()).result;
	return files?.has(name) ? use(files.get(name)) : say(error);
}

// The test names the design's file, and so follows later edits. That of an imported cluster gets a copy of its database.
function openTest(title, text, directory) {
	const name = `${baseOfDesign()}-${title}`.replace(/[^\w.-]+/g, '-').toLowerCase().slice(0, 55) + '.lua', before = design.name;
	if (!design.original)
		saveDesign();
	drawDesign();
	const local = text.replace(`("${directory}/`, '("').replace(`"${before}"`, `"${design.name}"`);
	return openText(name, local, design.original ? { others: designFiles() } : { keep: true });
}

const changeLines = () => isImported() && design.step?.changes ? [...design.renames, ...design.step.changes] : [];
const changeCount = () => changeLines().filter(line => !line.startsWith(' ')).length;

function downloadChanges() {
	design.downloaded = design.text;
	saveAs('changes.txt', ['Changes to make on the real cluster. New objects have placeholder names.',
		'A new server, gateway or SRST router is hardware that you must provide; a router needs a dial peer for each SRST pattern.',
		'', ...changeLines(), ''].join('\n'));
}

// Under the table's heading.
const changesButton = () => changeCount() > 0 && !design.error && el('p', {}, button([symbol('download'), plural(changeCount(), 'change') + ' for the real cluster'],
	downloadChanges, { id: 'get-changes' }));

function menuEntry(title, note, does, id) {
	return button([title, el('small', {}, note)], () => {
		closeMenu();
		does();
	}, { id, class: 'button flat' });
}

async function downloadMenu(from) {
	await finishTyping();
	const { name, text, original, handwritten, error, step } = design, database = databaseName(), source = original ? database : name;
	const report = () => withOutput(['audit', '--jobs', '1', '--report', 'report', '--', source], 'report/audit/index.html', page => saveAs('audit.html', page));
	const saveDatabase = () => original ? saveAs(database, step.database) :
		withOutput(['admin', 'create', database, '--topology', name], database, bytes => saveAs(database, bytes));
	// The numbers of requirements mean nothing to a user of the page.
	const newTest = () => withOutput(['new', 'scenario', 'my-cluster', '--topology', source], 'my-cluster.lua',
		bytes => openTest('test', decodeText(bytes).replace(/, clause "[\w-]+"/g, '')));
	openMenu(from, 'Download', el('div', { class: 'list' },
		menuEntry('The topology', 'rehome up ' + name, () => saveAs(name, text), 'download-design'),
		handwritten && menuEntry('Your original text', '', () => saveAs(baseOfDesign() + '-original.lua', handwritten), 'download-original'),
		!error && [isImported() && menuEntry('The list of changes', plural(changeCount(), 'change'), downloadChanges, 'download-changes'),
			menuEntry('The database', 'rehome up ' + database, saveDatabase, 'download-database'),
			!hidesAnswers() && menuEntry('The audit\u2019s full report', 'HTML', report, 'download-report'), el('h3', { class: 'eyebrow' }, 'Or use it here'),
			menuEntry('Break it in Play', '', () => playFiles(source, designFiles()), 'play-design'), menuEntry('Write a test', '', newTest, 'write-test')]));
}

function newMenu(from) {
	const opening = open => () => {
		forgetLink();
		loaded.then(open);
	};
	const own = storedNames('design').filter(name => stored('file/' + name) !== null);
	openMenu(from, 'New or open', el('div', { class: 'list' },
		menuEntry('From nothing', 'one server', opening(() => openTemplate('nothing')), 'new-nothing'),
		menuEntry('Three-site company', 'an example', opening(() => openTemplate('company')), 'new-company'),
		menuEntry('Example CUCM export', '', opening(() => bring(exampleExport())), 'new-export'),
		menuEntry('From a file', 'topology, database or export', () => $('chooser').click()),
		own.length > 0 && el('h3', { class: 'eyebrow' }, 'Your designs'), own.map(name => menuEntry(name, '', opening(() => openSavedDesign(name))))));
}

// For an imported cluster, under the findings.
function designNotes() {
	const { unsaved = [] } = design.step ?? {};
	const note = (id, title, lines) => lines.length > 0 && el('details', { id }, el('summary', {}, title), el('pre', {}, lines.join('\n')));
	const [imported, ...about] = design.about?.trim().split('\n') ?? [];
	return isImported() ? [el('h3', { class: 'eyebrow' }, 'The imported cluster'),
		el('p', {}, 'The table assumes that its applications run, and that the far ends of its trunks answer. The map has only those that Rehome simulates.'),
		note('changes', 'Changes to make on the real cluster', changeLines()),
		note('unsaved', 'What the text cannot express', unsaved.length ? ['The database keeps these, and the table includes them.', ...unsaved] : []),
		note('imported', imported, about)] : [];
}

// ---- the frame ----

function onHistoryKey(e) {
	const way = { z: e.shiftKey ? 1 : -1, y: 1 }[e.key.toLowerCase()];
	if (mode !== 'design' || !way || !(e.ctrlKey || e.metaKey) || e.target.closest('input, textarea, .CodeMirror'))
		return;
	e.preventDefault();
	stepHistory(way);
}

function startDesign() {
	const box = el('div', { class: 'editor' }), view = (id, content, text) => button(content, () => showText(text), { id, 'aria-pressed': String(!text) });
	const history = (id, text, way) => toolButton(id, id, text, () => {
		finishTyping();
		stepHistory(way);
	});
	const tools = [el('span', { id: 'design-name' }), toolButton('new-design', 'file', 'New or open', e => newMenu(e.currentTarget), 'dialog'),
		history('undo', 'Undo', -1), history('redo', 'Redo', 1),
		el('span', { id: 'views', role: 'group', 'aria-label': 'View' }, view('view-map', 'Map', false), view('view-text', [symbol('code'), 'Lua'], true)),
		toolButton('download', 'download', 'Download', e => downloadMenu(e.currentTarget), 'dialog')];
	tools.forEach(tool => tool.classList.add('design-tool'));
	$('share').before(...tools);
	$('player').after(el('section', { id: 'design-text', 'aria-label': 'Topology' }, box, el('pre', { id: 'design-error', class: 'r1', role: 'alert' })),
		el('section', { id: 'survival', 'aria-label': 'Survival table' }));
	designText.editor = makeEditor(box, 'Topology', { Esc: () => $('view-text').focus() });
	designText.editor.on('changes', (editor, changes) => {
		if (changes.every(change => change.origin === 'setValue'))
			return;
		clearTimeout(designText.timer);
		designText.timer = setTimeout(finishTyping, TYPING_PAUSE_MS);
		stopCheck();
		drawSurvival();
	});
	addEventListener('keydown', onHistoryKey);
	addEventListener('pagehide', finishTyping);
	addEventListener('storage', () => mode === 'design' && design.name && enterDesign());
	startDragging();
}
