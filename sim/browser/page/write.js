// Write: an editor for topologies and scenarios. An example or a link becomes a file of the user's with the first edit.
/* global CodeMirror, $, el, plural, model, player, film, story, telling, leaveSteps, showReference, contents, clusters, openCluster, runCommand,
   saveAs, stored, store, storedNames, say, setMode, bring, forgetLink, button, startCompletion, openMenu, closeMenu */
/* exported writing, startWrite, enterWrite, openText, filesToRun, decodeText, onWrittenStory, makeEditor, unusedName, FILE_NAME, TEXT_MAX */
const FILE_NAME = /^\w[\w.-]{0,59}\.lua$/, TEXT_MAX = 1 << 20;
const EXAMPLES = [['Example scenarios', '/sim/scenarios/'], ['Example topologies', '/sim/topologies/']];
const TEMPLATES = { 'new/scenario': '/sim/scenarios/first-test.lua', 'new/topology': '/sim/topologies/three-nodes.lua' };
// `others` are the files that came with a link or an audit. `ran` are the files of the last run. `moment` is where the next film stops.
const writing = { editor: null, name: '', saved: false, others: null, ran: null, changed: false, moment: undefined, told: false, checks: [], marks: [] };

const baseName = path => path.slice(path.lastIndexOf('/') + 1);

// As the simulator reads a file: UTF-16 with a byte order mark, UTF-8, or else Windows-1252.
function decodeText(bytes) {
	if (typeof bytes === 'string')
		return bytes;
	try {
		return new TextDecoder({ 0xfffe: 'utf-16le', 0xfeff: 'utf-16be' }[bytes[0] << 8 | bytes[1]] || 'utf-8', { fatal: true }).decode(bytes);
	} catch (e) {
		return new TextDecoder('windows-1252').decode(bytes);
	}
}

// The open file, those that came with it, and those of the user that it names. A link gets none of the user's until it is edited.
function filesToRun() {
	const files = new Map([[writing.name, writing.editor.getValue()], ...[...writing.others || []].filter(([name]) => name !== writing.name)]);
	const own = writing.others && !writing.saved ? [] : storedNames('file').map(name => [name, stored('file/' + name)]);
	const isNamed = name => [...files.values()].some(text => typeof text === 'string' && (text.includes(`"${name}"`) || text.includes(`'${name}'`)));
	for (const [name, data] of [...own, ...own]) // a scenario names a topology, which names the file of an application
		if (!files.has(name) && isNamed(name))
			files.set(name, data);
	return files;
}

const companions = () => [...writing.others || []].filter(([name, data]) => name !== writing.name && typeof data === 'string');

function drawFiles() {
	const option = (value, name) => el('option', { value }, name), group = (label, options) => options.length ? el('optgroup', { label }, options) : '';
	$('files').replaceChildren(writing.saved ? '' : option('', writing.name + ' (not saved)'), group('Your files', storedNames('file').map(name => option(name, name))),
		group('Files that came with this one', companions().map(([name]) => option('with/' + name, name))),
		group('New', [option('new/scenario', 'New scenario'), option('new/topology', 'New topology')]), ...EXAMPLES.map(([label, folder]) =>
			group(label, Object.keys(contents.files).filter(path => path.startsWith(folder)).map(path => option(path, baseName(path).slice(0, -4))))));
	$('files').value = writing.saved ? writing.name : '';
	$('rename').disabled = $('delete').disabled = !writing.saved;
}

function unusedName(wanted) {
	let name = wanted;
	for (let i = 2; stored('file/' + name) !== null || '/sim/topologies/' + name in contents.files; i++)
		name = `${wanted.slice(0, -4).slice(0, 55)}-${i}.lua`;
	return name;
}

function saveText() {
	if (!writing.saved) {
		writing.others = writing.others && new Map([...writing.others].filter(([name]) => name !== writing.name));
		writing.name = unusedName(writing.name);
		store('with/' + writing.name, companions().length ? JSON.stringify(companions()) : null);
	}
	store('file/' + writing.name, writing.editor.getValue());
	store('open', writing.name);
	if (!writing.saved) {
		writing.saved = true;
		forgetLink();
		drawFiles();
	}
}

// With `keep`, the text is saved at once.
function openText(name, text, { keep, ...options } = {}) {
	if (text.length > TEXT_MAX)
		return say(`${name} is larger than 1 MB, which is the most that the editor takes.`);
	Object.assign(writing, { name: FILE_NAME.test(name) ? name : 'unnamed.lua', saved: false, others: null, moment: undefined }, options);
	setMode('write');
	writing.editor.swapDoc(new CodeMirror.Doc(text, 'lua'));
	if (keep)
		saveText();
	drawFiles();
	return run();
}

// Opens an entry of the list of files.
function openFile(value) {
	if (value in contents.files)
		return openText(baseName(value), contents.files[value]);
	if (value.startsWith('with/'))
		return openText(baseName(value), writing.others.get(baseName(value)), { others: writing.others });
	const name = value in TEMPLATES ? unusedName(`my-${baseName(value)}.lua`) : value;
	if (value in TEMPLATES)
		store('file/' + name, contents.files[TEMPLATES[value]]);
	store('open', name);
	return openText(name, stored('file/' + name), { saved: true, others: new Map(JSON.parse(stored('with/' + name))) });
}

// ---- results ----

// The text can change during a run, as well as after it.
const changeNote = () => el('p', { class: 'hint' }, `Saved in this browser as ${writing.name}. Press Run or Ctrl+Enter for a new result.`);

function clearResult(...children) {
	writing.marks.splice(0).forEach(clear => clear());
	writing.editor.clearGutter('verdicts');
	writing.checks = [];
	$('result').replaceChildren(writing.changed ? changeNote() : '', ...children);
}

function markLine(line, look, sign, title, onclick) {
	const handle = writing.editor.getLineHandle(line - 1);
	if (!handle || writing.changed)
		return;
	writing.editor.setGutterMarker(handle, 'verdicts', el('span', { class: look, title, onclick }, sign));
	writing.editor.addLineClass(handle, 'background', 'line-' + look);
	writing.marks.push(() => writing.editor.removeLineClass(handle, 'background', 'line-' + look));
}

// A message has a line for each mistake that begins with "FILE:LINE:".
function report(text, look) {
	const lines = text.split('\n').map(words => words.startsWith(writing.name + ':') && parseInt(words.slice(writing.name.length + 1), 10)).filter(line => line);
	const show = () => lines.length && writing.editor.scrollIntoView({ line: Math.min(lines[0], writing.editor.lineCount()) - 1, ch: 0 }, 60);
	lines.forEach(line => markLine(line, look, look === 'r1' ? '\u2717' : '!', text));
	$('result').append(el('pre', { class: look, onclick: show }, text));
	if (look === 'r1')
		show();
	if (text.includes("'rehome "))
		$('result').append(el('p', { class: 'hint' }, 'This page has no command line. Reference lists the commands; in a scenario, ', el('code', {}, 'rehome fail-wan branch'),
			' is written ', el('code', {}, 'c:fail_wan "branch"'), '.'));
}

async function run() {
	Object.assign(writing, { changed: false, told: false, ran: filesToRun() });
	clearResult(el('p', { class: 'hint' }, 'Running\u2026'));
	const cluster = await openCluster('write', writing.name, writing.ran, true);
	if (cluster?.stopped) {
		Object.assign(writing, { told: true, moment: Infinity });
		clearResult(el('p', {}, el('b', { class: 'r1' }, 'No result'), clusters.get('write').stopped ? '' : '. The map shows the previous run.'));
		report(cluster.error, 'r1');
	} else if (cluster) {
		clearResult(el('p', {}, el('b', { class: 'r0' }, 'The cluster is running. '), 'Click anything on the map to break it. ',
			button('Open it in Design', () => bring(filesToRun()), { id: 'audit-text' })));
	}
}

async function downloadReport(files, name) {
	const { files: written, error } = await runCommand(['run', '--report', 'bundle', '--', name], files).result;
	if (written?.has('bundle/report.html'))
		saveAs(name.replace(/\.lua$/, '-report.html'), written.get('bundle/report.html'));
	else
		say(error || 'There is no report.');
}

// What `rehome run` prints.
function showVerdict() {
	const files = writing.ran, [name] = files.keys(), checks = story.events.filter(([, kind]) => kind !== 'said');
	const remarks = [...story.warnings.map(w => `${name}:${w.line}: ${w.severity}: ${w.message}`),
		...story.refusals.map(r => `${name}:${r.line}: refused: ${r.action}: ${r.error}: ${r.message}`),
		story.unstruck && 'A fault was never injected: ' + story.unstruck,
		!story.verdict && !checks.length && !story.asserts && 'The scenario has no expectations; only its actions were checked.'].filter(text => text);
	clearResult(el('p', {}, el('b', { id: 'verdict', class: story.verdict ? 'r1' : remarks.length ? 'r2' : 'r0' }, ['Passed', 'Failed', 'It has a mistake', 'No verdict'][story.verdict]),
		story.verdict ? ' ' : `: ${plural(checks.length, 'check')}${remarks.length ? ', with remarks' : ''}. `, button('Download the report', () => downloadReport(files, name))));
	writing.checks = checks;
	for (const [t, kind, text, , line] of checks)
		if (kind === 'seen')
			markLine(line, 'r0', '\u2713', text, () => player.goTo(t));
	if (story.verdict)
		report(story.error, 'r1');
	remarks.forEach(text => report(text, 'r2'));
	$('result').append(...(story.effects || []).map(({ fault, effect }) => el('pre', {}, `${fault}: ${effect}`)));
}

// Shows the verdict at once, and then plays the film. A lesson is taken step by step.
async function onWrittenStory() {
	if (!story.over || !model.ready || !film.marks.some(mark => mark.over) || story.lesson)
		return;
	if (!writing.told)
		showVerdict();
	writing.told = true;
	if (story.max || telling.left)
		return;
	const moment = writing.moment ?? (story.verdict ? Infinity : undefined);
	writing.moment = undefined;
	await leaveSteps(true);
	if (moment === undefined)
		player.play(player.from);
	else
		player.goTo(moment);
}

// Marks the check that the film is waiting for.
function followFilm() {
	const line = model.ready && !writing.changed && writing.checks.find(([t]) => t >= player.t)?.[4];
	if (line === writing.line)
		return;
	writing.editor.eachLine(handle => { writing.editor.removeLineClass(handle, 'wrap', 'line-now'); });
	if ((writing.line = line))
		writing.editor.addLineClass(line - 1, 'wrap', 'line-now');
}

// ---- the panel ----

function askName(e) {
	const input = el('input', { id: 'new-name', value: writing.name, required: true, autocomplete: 'off', 'aria-label': 'Name' });
	openMenu(e.currentTarget, 'Rename the file', el('form', { class: 'tools', onsubmit(submit) {
		submit.preventDefault();
		rename(input.value.trim().replace(/(\.lua)?$/, '.lua').replace(/\s+/g, '-'));
	} }, input, el('button', { type: 'submit', class: 'button primary' }, 'Rename')));
}

function rename(name) {
	if (name === writing.name)
		return closeMenu();
	if (!FILE_NAME.test(name))
		return say('A name can have only letters, digits, hyphens, underscores and periods, and at most 60 of them.');
	if (stored('file/' + name) !== null)
		return say(`You already have a file ${name}.`);
	for (const folder of ['file/', 'with/', 'design/']) {
		store(folder + name, stored(folder + writing.name));
		store(folder + writing.name, null);
	}
	openFile(name);
}

function remove() {
	if (!confirm(`Delete ${writing.name} from this browser?`))
		return;
	['file/', 'with/', 'design/'].forEach(folder => store(folder + writing.name, null));
	writing.name = '';
	enterWrite();
}

// Design, or another tab, may have changed the file.
function followStoredText() {
	const text = writing.saved && stored('file/' + writing.name);
	if (text && text !== writing.editor.getValue())
		writing.editor.setValue(text);
}

function enterWrite() {
	writing.editor.refresh();
	if (!writing.name)
		return openFile(stored('file/' + stored('open')) === null ? TEMPLATES['new/scenario'] : stored('open'));
	followStoredText();
	drawFiles();
	return [...writing.ran].some(([name, data]) => filesToRun().get(name) !== data) && !writing.changed && run();
}

function makeEditor(box, label, extraKeys) {
	const editor = new CodeMirror(box, { mode: 'lua', theme: 'rehome', lineNumbers: true, lineWrapping: true, matchBrackets: true, indentWithTabs: true,
		indentUnit: 4, gutters: ['verdicts', 'CodeMirror-linenumbers'], screenReaderLabel: label + '; press Escape to leave', extraKeys });
	startCompletion(editor);
	editor.on('beforeChange', (unused, change) => {
		const length = editor.getValue().length - editor.getRange(change.from, change.to).length + change.text.join('\n').length;
		if (length > TEXT_MAX && change.origin !== 'setValue') {
			change.cancel();
			say('The editor takes at most 1 MB of text.');
		}
	});
	return editor;
}

function startWrite() {
	const box = el('div', { id: 'editor', class: 'editor' });
	$('side').append(el('section', { id: 'write', 'aria-label': 'Editor' }, el('div', { class: 'tools' },
		button('Run', run, { id: 'run', class: 'button primary', title: 'Ctrl+Enter' }),
		el('select', { id: 'files', class: 'button', 'aria-label': 'File', onchange: e => { forgetLink(); openFile(e.target.value); } }),
		button('Download', () => saveAs(writing.name, writing.editor.getValue()), { id: 'download-text' }),
		button('Rename', askName, { id: 'rename', 'aria-haspopup': 'dialog' }), button('Delete', remove, { id: 'delete' }),
		button('Reference', showReference, { id: 'show-reference', 'aria-haspopup': 'dialog' })), box, el('div', { id: 'result', role: 'status' })));
	writing.editor = makeEditor(box, 'Topology or scenario', { 'Ctrl-Enter': run, 'Cmd-Enter': run, 'Ctrl-S': run, 'Cmd-S': run, Esc: () => $('run').focus() });
	writing.editor.on('changes', (editor, changes) => {
		if (changes.some(change => change.origin !== 'setValue'))
			saveText();
		if (!writing.changed)
			$('result').prepend(changeNote());
		writing.changed = true;
	});
	addEventListener('storage', followStoredText);
	setInterval(() => clusters.has('write') && followFilm(), 100);
}
