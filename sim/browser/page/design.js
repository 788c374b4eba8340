// Design: a topology's text, its history, and the cluster that the map shows for it. The simulator makes every edit; see
// sim/tools/design/design.h. An imported cluster also has its `original` database, to which the text is applied.
/* global $, el, button, model, film, player, extendTimeline, say, notice, clusters, startConsole, showCluster, runCommand, mode, setMode,
   forgetLink, stored, store, keptImport, keepImport, unusedName, decodeText, FILE_NAME, LEAD_IN_MS, survival, forgetTable,
   stopCheck, drawSurvival, checkDesign, drawDesign, showRefusal, confirmRewrite, openTemplate, changeCount, exerciseEntries */
/* exported design, openDesign, openSavedDesign, databaseName, editDesign, typeDesign, stepHistory, enterDesign, designFiles,
   playFailure, onDesignEvent, saveDesign, isImported */
const HISTORY_MAX = { changes: 200, characters: 5e7 }, FAILURE_FILM_MS = 8000;
// `others` are the files that came with it. `said` is the last change, as a phrase that follows "you", and `added` its
// new object. `past` and `future` have versions with their `said`. `step` is the result of runStep() for the text,
// which is `stepText`, and `error` says why the text has none. An `exercise` is one of exercise.js.
let design = { name: '' };
let designWork = Promise.resolve(); // changes are made one after the other

const afterDesignWork = work => designWork = designWork.then(work).catch(e => say(e.message));
const isImported = () => !!design.original && !design.exercise;
const databaseName = () => design.name.replace(/\.lua$/, '.db');

// The first file is the cluster.
const designFiles = () => new Map([design.original ? [databaseName(), design.step.database] : [design.name, design.text], ...design.others]);

// Without `text`, it is that of the original.
async function runStep({ name, text, original, others = [] }, edit = null) {
	const request = JSON.stringify({ text: name, original: original ? 'original.db' : null, edit });
	const files = [...others, ['request.json', request], [name, text], ['original.db', original]].filter(([, data]) => data != null);
	const process = runCommand(['--design'], files, null, { reuse: true });
	const progress = el('p', { class: 'working delayed', role: 'status' }, edit ? 'Making the edit\u2026 ' : 'Reading the cluster\u2026 ',
		button('Stop', () => process.stop('You stopped it.')));
	$('workspace').before(progress);
	const { output, error, files: written } = await process.result;
	progress.remove();
	return output.startsWith('{') ? { ...JSON.parse(output), database: written?.get('design.db') } : { error };
}

// ---- the map ----

// Starts the cluster out of sight, with the failure and the call of the selected cell. If it `plays`, the map shows that from its start.
async function showDesignMap(plays) {
	const files = designFiles(), { fault, call } = survival.selected ?? {};
	const cluster = startConsole(['--map', [...files.keys()][0]], files, { reuse: true });
	const ask = async (path, body) => JSON.parse((await cluster.ask({ path, body: JSON.stringify(body) })).text ?? '{}');
	clusters.get('next design')?.stop();
	clusters.set('next design', cluster);
	if ((await cluster.started).status)
		cluster.stop();
	await ask('/time', { time: 'settle' });
	const refusal = fault && (await ask('/do', { subject: 'cluster', name: '', ...fault })).error;
	if (fault)
		await ask('/time', { time: 'settle' });
	if (fault && !refusal && call && !(await ask('/do', { subject: 'phone', name: call.phone, verb: 'call', args: { number: call.number } })).status)
		await ask('/time', { time: 'skip' });
	if (cluster !== clusters.get('next design'))
		return;
	clusters.delete('next design');
	if (cluster.stopped)
		return reportMistake(cluster.error);
	if (refusal && plays)
		say('The map cannot show this failure: ' + refusal);
	clusters.get('design')?.stop();
	clusters.set('design', Object.assign(cluster, { ready: true, fresh: true, plays }));
	if (mode === 'design')
		showCluster(mode);
}

const playFailure = () => design.error || showDesignMap(true);

// The timeline has only the failure.
function onDesignEvent() {
	const cluster = clusters.get('design');
	if (!cluster?.fresh || !model.ready || !film.things.length)
		return;
	const fault = film.marks.find(mark => mark.fault), { kind, name } = design.added ?? {};
	const shown = fault ? film.named.site.get(survival.selected?.site) : ['site', 'pool'].includes(kind) && film.named[kind].get(name);
	cluster.fresh = false;
	cluster.begins = model.begins = fault ? fault.t - LEAD_IN_MS : 0;
	document.body.classList.toggle('failing', !!fault);
	player.live = true;
	extendTimeline();
	player.goTo(Infinity);
	if (shown)
		player.map.open(shown);
	if (fault && cluster.plays) {
		player.play(player.from);
		player.rate = Math.max(1, player.length / FAILURE_FILM_MS);
	}
	drawSurvival();
}

function reportMistake(error) {
	design.error = error;
	stopCheck();
	drawSurvival();
	drawDesign();
	if (mode === 'design' && !clusters.has('design'))
		notice(error);
}

// ---- changes ----

// An example or a link becomes a file of the user's with the first change.
function saveDesign() {
	if (design.exercise)
		return store('exercise/' + design.exercise.name, design.text);
	if (design.original)
		return keepImport(design);
	if (!design.saved) {
		Object.assign(design, { name: unusedName(design.name), saved: true });
		store('with/' + design.name, design.others.size ? JSON.stringify([...design.others].map(([name, data]) => [name, decodeText(data)])) : null);
		store('design/' + design.name, '');
		forgetLink();
	}
	store('file/' + design.name, design.text);
	store('design', design.name);
}

// Shows the text. `known` is the result of runStep() for it, if there is one.
async function showDesign(known) {
	stopCheck();
	design.error = '';
	drawSurvival();
	const step = known ?? (design.original ? await runStep(design) : {});
	Object.assign(design, { step, stepText: design.text });
	if (step.error)
		return reportMistake(step.error);
	checkDesign();
	showDesignMap();
	return drawDesign();
}

// What undo restores.
const versionOf = ({ text, original, renames }) => ({ text, original, renames });

function changeText(text, said, more) {
	const kept = Math.min(HISTORY_MAX.changes, Math.ceil(HISTORY_MAX.characters / text.length));
	design.past = [...design.past, { ...versionOf(design), said }].slice(-kept);
	Object.assign(design, { text, said, added: null, future: [], ...more });
	saveDesign();
}

// Keeps a text that an edit is about to replace.
function keepHandwritten() {
	design.handwritten = design.text;
	if (!design.original)
		store('file/' + unusedName(design.name.replace(/\.lua$/, '').slice(0, 45) + '-original.lua'), design.text);
}

// A comparison with the original would show a removal and an addition, so the original gets the new name too. Resolves with
// { original, renames }, or with null if it does not have that object.
async function renameInOriginal(edit) {
	const { error, database, commands } = await runStep({ name: design.name, original: design.original }, edit);
	const lines = commands?.filter(words => words.includes('--name')).map(words => `rename ${words[1]} ${words[2]} to ${words[words.indexOf('--name') + 1]}`);
	return error || !lines.length ? null : { original: database, renames: [...design.renames, ...lines] };
}

// `from` is the element beside which a question or a refusal appears. `said` replaces the simulator's words for the edit.
function editDesign(edit, from, said) {
	return afterDesignWork(async () => {
		const step = await runStep(design, edit);
		if (step.error)
			return showRefusal(edit, step, from);
		const rewrites = step.rewrites || step.dropped?.length > 0;
		if (step.text === design.text || rewrites && !await confirmRewrite(step, from))
			return null;
		if (rewrites)
			keepHandwritten();
		const renamed = isImported() && edit.op === 'rename' && await renameInOriginal(edit);
		changeText(step.text, said ?? step.done, { added: step.object, ...renamed });
		return showDesign(renamed ? null : step);
	});
}

function typeDesign(text, said = 'edited the text') {
	return afterDesignWork(() => {
		if (text === design.text)
			return design.error ? drawSurvival() : checkDesign();
		changeText(text, said);
		return showDesign();
	});
}

// Undoes (-1) or redoes (1) one change.
function stepHistory(way) {
	return afterDesignWork(() => {
		const [from, to] = way < 0 ? [design.past, design.future] : [design.future, design.past], entry = from.pop();
		if (!entry)
			return null;
		to.push({ ...versionOf(design), said: entry.said });
		Object.assign(design, { ...entry, said: way < 0 ? `undid a change (${entry.said})` : entry.said, added: null });
		saveDesign();
		return showDesign();
	});
}

// ---- opening ----

function replaceDesign(next, step) {
	design = { ...next, earlier: design.saved && design.name };
	keepImport(isImported() && design);
	store('exercise', design.exercise?.name ?? null);
	store('design', design.saved ? design.name : null);
	clusters.get('design')?.stop();
	clusters.delete('design');
	forgetTable();
	setMode('design');
	showCluster('design');
	return showDesign(step);
}

const mayDiscard = () => !isImported() || !changeCount() && !design.error || design.downloaded === design.text ||
	confirm('You have not downloaded the changes to the imported cluster. Discard them?');

// `fields` has a `name`, and a `text` or an `original` or both. `about` is what an import printed. With `printed`, the text is
// first rewritten as an edit would do it. Resolves with an error message, or with nothing.
function openDesign({ printed, ...fields }) {
	return afterDesignWork(async () => {
		const next = { others: new Map(), renames: [], past: [], future: [], ...fields, name: FILE_NAME.test(fields.name) ? fields.name : 'unnamed.lua' };
		const step = printed || next.original ? await runStep(next) : {}, generated = printed || next.text === undefined;
		if (step.error && generated)
			return step.error;
		return mayDiscard() && replaceDesign({ ...next, text: generated ? step.text : next.text }, step);
	});
}

function openSavedDesign(name) {
	return openDesign({ name, text: stored('file/' + name), saved: true, others: new Map(JSON.parse(stored('with/' + name))) });
}

// Test, or another tab, may have changed the file.
async function enterDesign() {
	const last = design.name || stored('design'), text = stored('file/' + last), imported = !design.name && await keptImport();
	if (design.name)
		return design.saved && text !== null && typeDesign(text);
	if (imported)
		return openDesign(imported);
	const exercise = exerciseEntries().find(({ name }) => name === stored('exercise'));
	if (exercise)
		return exercise.start();
	return text === null ? openTemplate('company') : openSavedDesign(last);
}
