// The panel of Design: the audit's survival table (docs/reference/audit.md), what the last edit changed in it, and the findings.
/* global $, el, symbol, button, classes, plural, listOf, film, nodeTitle, player, runCommand, design, designFiles, editDesign, playFailure, openTest,
   designNotes, isTyping, isGateway, changesButton, drawExercise, hidesAnswers */
/* exported survival, forgetTable, stopCheck, checkDesign, drawSurvival, selectedWords, isStale, failuresOf */
const AUTOMATIC_MAX = { devices: 500, failures: 100 }, CHOICES_MAX = 200, ROW_LABEL_MAX = 24, NEW_LOSS = -2;
const RESULT_RANKS = { ok: 0, reduced: 1, not_checked: 2, lost: 3 }, RESULT_SYMBOLS = { ok: 'check', not_checked: 'dash', lost: 'cross' };
const RESULT_WORDS = { ok: 'works', reduced: 'works in a reduced way', not_checked: 'not checked', lost: 'lost' };
const FAILURE_SYMBOLS = { wan: 'cut', gateway: 'gateway', far_end: 'trunk', application: 'application', media_resource: 'media', healthy: 'clock' };
const SYMBOL_LEGEND = '\u2713 works, \u25d0 reduced, \u2715 lost, \u2013 not checked, = not counted. How failures are counted';
const ROW_LEGEND = 'A failure is survived if no device loses service and no emergency call fails. One that changes nothing is not counted. ' +
	'A server has three failures: all of it, its CallManager, and its CTIManager.';
const ABSENT_WORDS = { out: 'outside calls', emergency: 'emergency calls' };
// `audit` is the last result, for that `text`. `before` is the one before it, and `since` says what has happened between
// the two. `selected` is { name, key, site, fault, call } for a failure and an ability.
const survival = { audit: null, text: null, before: null, since: '', rows: [], process: null, error: '', selected: null };

// ---- computing ----

const isStale = () => survival.text !== design.text || isTyping();
const isLarge = audit => audit?.devices > AUTOMATIC_MAX.devices || audit?.survival.failures.length > AUTOMATIC_MAX.failures;

function stopCheck() {
	survival.process?.stop();
	Object.assign(survival, { process: null, error: '' });
}

function forgetTable() {
	Object.assign(survival, { audit: null, text: null, before: null, rows: [], selected: null });
}

async function checkDesign(requested) {
	if (!isStale() || isLarge(survival.audit) && !requested)
		return drawSurvival();
	const { text } = design, files = designFiles(), args = ['audit', '--json', '--no-report', '--jobs', '1', '--', [...files.keys()][0]];
	const process = survival.process = runCommand(args, files, progress => $('checking')?.replaceChildren(progress), { reuse: true });
	drawSurvival();
	const { status, output, error, directory } = await process.result;
	if (survival.process !== process)
		return null;
	const unfinished = status > 1 && !(status === 3 && output?.trimEnd().endsWith('}')); // the verdict "unknown" has a table
	Object.assign(survival, { process: null, error: unfinished ? error : '' });
	if (unfinished)
		return drawSurvival();
	const audit = JSON.parse(output), adjacent = [design.past, design.future].some(entries => entries.at(-1)?.text === survival.text);
	const before = survival.audit, rows = arrangeRows(audit, before, survival.rows);
	Object.assign(survival, { before, audit, rows, text, directory, since: adjacent ? 'you ' + design.said : 'the last check' });
	return drawSurvival();
}

// ---- rows ----

const failuresOf = table => [{ name: '', kind: 'healthy', label: 'Nothing', ...table.healthy }, ...table.failures];

// For each cell of a failure: 1 if it is better than before, -1 if it is worse, or 0. What is not checked counts as neither.
// With the same result, the number of sites that it concerns decides, unless a site has come or gone. A loss in an
// additional row or column is a NEW_LOSS.
function trendsOf({ survival: table, sites }, before) {
	const old = new Map(before ? failuresOf(before.survival).map(failure => [failure.name, failure.cells]) : []);
	const columns = table.abilities.map(({ key }) => before?.survival.abilities.findIndex(ability => ability.key === key));
	const grown = before && ['failures', 'abilities'].some(key => table[key].length > before.survival[key].length);
	const extent = cell => before.sites.length === sites.length && cell.sites?.length || 0;
	return failure => failure.cells.map((cell, i) => {
		const was = old.get(failure.name)?.[columns[i]];
		if (!was)
			return grown && cell.result === 'lost' ? NEW_LOSS : 0;
		if ([was, cell].some(({ result }) => result === 'not_checked'))
			return 0;
		return Math.sign(RESULT_RANKS[was.result] - RESULT_RANKS[cell.result] || extent(was) - extent(cell));
	});
}

// A node stands for its programs.
function namedOf(failures) {
	const nodes = failures.filter(({ kind }) => kind === 'node');
	return failures.filter(({ name }) => !nodes.some(node => name.startsWith(node.name + ':')));
}

function labelOf(failures) {
	const labels = namedOf(failures).map(failure => failure.label);
	return labels.length > 1 && labels.join().length > ROW_LABEL_MAX ? `${labels[0]} and ${labels.length - 1} more` : labels.join(', ');
}

// With the servers' names as on the map.
const shortLabel = label => film.of.node.reduce((text, node) => text.replaceAll(node.name, nodeTitle(film, node.number)), label);

// The audit's rows. Failures that have changed get rows of their own, and one that is better stays where it was shown.
function arrangeRows(audit, before, shown) {
	const table = audit.survival, trends = trendsOf(audit, before), [healthy] = failuresOf(table), rows = [], better = [];
	const folded = table.rows.map(row => ({ ...row, failures: row.failures.map(i => table.failures[i]) }));
	if ([...healthy.cells, healthy.verdict].some(cell => cell.result !== 'ok') || trends(healthy).some(trend => trend))
		folded.unshift({ ...healthy, failures: [healthy] });
	for (const row of folded) {
		const groups = new Map();
		for (const failure of row.failures)
			groups.set(trends(failure).join(), [...groups.get(trends(failure).join()) ?? [], failure]);
		for (const failures of groups.values()) {
			const [first] = failures, part = groups.size > 1 ? { label: labelOf(failures), cells: failures.length > 1 ? row.cells : first.cells } : row;
			const place = shown.findIndex(other => other.failures.some(({ name }) => name === first.name));
			(trends(first).includes(1) ? better : rows).push({ ...part, failures, trends: trends(first), place });
		}
	}
	better.sort((a, b) => a.place - b.place).forEach(row => rows.splice(row.place, 0, row));
	return rows;
}

function selectCell(failure, key) {
	const column = survival.audit.survival.abilities.findIndex(ability => ability.key === key);
	survival.selected = failure && { name: failure.name, key, site: failure.site, fault: failure.fault, call: failure.cells[column].call };
	drawSurvival();
	scrollTo(0, 0); // in a narrow window, the map is above the table
	playFailure();
}

function drawResult(row, column) {
	const { key, label } = survival.audit.survival.abilities[column], { result, word = '' } = row.cells[column], trend = row.trends[column];
	const { selected } = survival, chosen = selected?.key === key && row.failures.some(({ name }) => name === selected.name);
	const change = { 1: result === 'ok' ? 'Fixed' : 'better', '-1': 'worse', [NEW_LOSS]: 'new' }[trend] ?? '', text = result === 'ok' ? change : word === 'main' ? 'Main site' : word;
	const spoken = [`If ${row.label} fails`, label, RESULT_WORDS[result], text, text !== change && change].filter(part => part).join(', ');
	return el('td', {}, button([RESULT_SYMBOLS[result] ? symbol(RESULT_SYMBOLS[result]) : el('i'), el('span', {}, text)],
		() => selectCell(!chosen && row.failures[0], key), { class: classes('cell', result, change.toLowerCase()), title: spoken,
			'aria-label': spoken, 'aria-pressed': String(chosen), 'data-focus': row.failures[0].name + ' ' + key }));
}

// The last column, which the heading counts.
function drawVerdict({ failures: [{ verdict: { result, title, text } }] }) {
	const spoken = `${title}. ${text}`;
	return el('td', {}, el('div', { class: classes('verdict-cell', result), role: 'img', title: spoken, 'aria-label': spoken },
		RESULT_SYMBOLS[result] ? symbol(RESULT_SYMBOLS[result]) : '='));
}

function drawTable({ abilities }) {
	const line = row => el('tr', {}, el('th', { scope: 'row', title: row.label }, el('div', {},
		symbol(FAILURE_SYMBOLS[row.failures[0].kind] ?? 'server'), el('span', {}, shortLabel(row.label)))), abilities.map((_, i) => drawResult(row, i)),
	drawVerdict(row));
	const table = el('table', {}, el('thead', {}, el('tr', {}, el('th', { scope: 'col' }, 'If this fails'), abilities.map(({ label }) =>
		el('th', { scope: 'col' }, label)), el('th', { scope: 'col', title: 'Survives' }, 'OK'))), el('tbody', {}, survival.rows.map(line)));
	table.style.setProperty('--columns', abilities.length);
	return table;
}

// ---- around the table ----

function changeWords() {
	const trends = survival.rows.flatMap(row => row.trends), count = way => trends.filter(trend => trend === way).length;
	const parts = [[1, 'r0', plural(count(1), 'cell') + ' better'], [-1, 'r1', plural(count(-1), 'cell') + ' worse'],
		[NEW_LOSS, 'r1', plural(count(NEW_LOSS), 'new red cell')]].filter(([way]) => count(way));
	if (!survival.before)
		return ['Click a cell to play that failure.'];
	return parts.length ? [...parts.flatMap(([, look, text], i) => [i ? ', ' : '', el('b', { class: look }, text)]), ` since ${survival.since}.`] :
		[`No cell ${survival.before.sites.length === survival.audit.sites.length ? 'is better or worse' : 'has changed color'} since ${survival.since}.`];
}

function drawHeading(table) {
	const { process, error } = survival, heading = text => el('h2', {}, text), line = (...parts) => el('p', { role: 'status' }, ...parts);
	if (process)
		return [heading('Checking\u2026'), line(el('span', { id: 'checking' }), ' ', button('Cancel', () => process.stop('You canceled the check.'), { id: 'cancel-check' }))];
	if (design.error)
		return [heading('Not checked'), line('The text has a mistake.')];
	if (isTyping())
		return [heading('Out of date')];
	if (error && player.film?.present('device').every(isGateway))
		return [heading('Nothing to check yet'), line('Add phones. This table then shows what each failure would do to their calls.')];
	if (isStale())
		return [heading(table ? 'Out of date' : 'Not checked'), line(error || (isLarge(survival.audit) ? 'A large cluster is checked on request.' : ''), ' ',
			button('Check now', () => checkDesign(true), { id: 'check-design', class: 'button primary' }))];
	if (!table.abilities.length)
		return [heading('Nothing to check yet'), line('The table is about phones, and the design has none.')];
	const remarks = [table.other_calls_lost && `${table.other_calls_lost} with other calls lost`, table.not_checked && `${table.not_checked} not checked`].filter(part => part);
	return [heading([`Survives ${table.survived} of ${plural(table.counted, 'single failure')}`,
		remarks.length > 0 && el('small', {}, ' ' + remarks.join(', '))]), line(changeWords())];
}

// Returns { label, edit, places } for the findings that have a fix. With `together`, several become one.
function fixesOf(indexes, together) {
	const unique = lists => [...new Map(lists.flat().map(item => [JSON.stringify(item), item])).values()];
	const findings = indexes.map(i => survival.audit.findings[i]).filter(finding => finding.fix);
	const fixes = unique(findings.map(({ fix, cucm }) => [{ ...fix, places: cucm }]));
	if (!together || fixes.length < 2)
		return fixes.slice(0, 3);
	const commands = unique(fixes.map(fix => fix.edit.commands)), places = unique(fixes.map(fix => fix.places));
	return [{ label: `${fixes[0].label}, and ${fixes.length - 1} more`, edit: { op: 'admin', commands }, places }];
}

const fixButton = ({ label, edit, places }, i) => button(label, e => editDesign(edit, e.currentTarget, `applied the fix \u201c${label}\u201d`),
	{ class: classes('button fix', !i && 'primary'), title: places.join('\n') });

function drawSelected({ row, failure, column }) {
	const { label, key } = survival.audit.survival.abilities[column], { title, text, test, findings = [] } = failure.cells[column];
	const choice = row.failures.length > 1 && el('select', { class: 'button', 'aria-label': 'Failure', 'data-focus': 'failure',
		onchange: e => selectCell(row.failures[e.target.selectedIndex], key) },
	row.failures.slice(0, CHOICES_MAX).map(other => el('option', { selected: other === failure }, 'If ' + other.label + ' fails')));
	const told = hidesAnswers() ? [] : findings, fixes = fixesOf(told), advice = !fixes.length && survival.audit.findings[told[0]]?.advice;
	const unplayable = !failure.fault && failure.name && 'The map cannot show this failure.';
	return [el('h3', {}, title ?? `\u201c${label}\u201d works if ${failure.label} fails`),
		button(symbol('cross'), () => selectCell(null), { id: 'end-failure', class: 'button flat', 'aria-label': 'End the failure', title: 'End the failure' }),
		el('p', {}, [text, advice, unplayable].filter(part => part).join(' ')), el('div', { class: 'actions' }, fixes.map(fixButton), choice,
			failure.fault && button([symbol('restart'), 'Play it again'], playFailure, { class: 'button flat', 'data-focus': 'again' }),
			test && button([symbol('code'), 'Save as a test'], () => openTest(failure.label, test, survival.directory), { id: 'save-test', class: 'button flat' }))];
}

// The worst is open.
function drawFindings({ decisions, findings, not_checked: unchecked }) {
	const decision = ({ title, severity, emergency, findings: own }, i) => {
		const [first] = own.map(index => findings[index]), places = [...new Set(own.flatMap(index => findings[index].cucm))];
		const commands = fixesOf(own).length ? [] : first.commands.map(command => el('li', {}, el('code', {}, command)));
		return el('details', { open: !i, class: 'finding' },
			el('summary', {}, el('b', { class: severity }, severity + (emergency ? ', emergency calls' : '')), ' ' + title),
			el('div', { class: 'actions' }, fixesOf(own, true).map(fixButton)), el('p', {}, first.summary, ' ', first.advice),
			places.length > 0 && el('details', {}, el('summary', {}, 'What to change'), el('ul', {}, places.map(place => el('li', {}, place)), commands)));
	};
	const limit = ({ what, names, reason }) => el('li', {}, `${what}${names.length ? ` (${listOf(names.slice(0, 3))}${names.length > 3 ? ', and more' : ''})` : ''}: ${reason}`);
	return [el('h3', { class: 'eyebrow' }, decisions.length ? 'Findings, the worst first' : 'No findings'), decisions.map(decision),
		unchecked.length > 0 && el('details', {}, el('summary', {}, 'What the audit did not check'), el('ul', {}, unchecked.map(limit)))];
}

function findSelected() {
	const { selected, rows, audit } = survival, isIt = failure => failure.name === selected?.name;
	const row = rows.find(other => other.failures.some(isIt)), column = audit?.survival.abilities.findIndex(({ key }) => key === selected?.key);
	return row && column >= 0 ? { row, failure: row.failures.find(isIt), column } : null;
}

// The headline for the selected cell, or null.
function selectedWords() {
	const { failure, column } = !isStale() && findSelected() || {}, { label } = survival.audit?.survival.abilities[column] ?? {};
	return failure && { cause: `If ${shortLabel(failure.label)} fails,`, repair: failure.cells[column].result === 'ok',
		effect: (failure.cells[column].title ?? `\u201c${label}\u201d still works, after any failover`) + '.' };
}

function drawSurvival() {
	const { audit } = survival, stale = isStale(), table = audit?.survival, found = findSelected(), box = $('survival');
	const focus = box.contains(document.activeElement) && document.activeElement.dataset.focus, scroll = $('results')?.scrollTop;
	const absent = table?.abilities.length ? table.absent.map(kind => ABSENT_WORDS[kind]) : [];
	const unnamed = survival.rows.reduce((n, { failures }) => n + failures.length - namedOf(failures).length, 0);
	survival.selected = found && survival.selected;
	box.classList.toggle('stale', stale);
	box.replaceChildren(design.exercise ? drawExercise() : '', el('header', {}, drawHeading(table), changesButton()), el('div', { id: 'results' }, el('div', { class: 'current', inert: stale },
		table?.abilities.length > 0 && [drawTable(table),
			unnamed > 0 && el('p', { class: 'hint' }, `The servers\u2019 rows include ${plural(unnamed, 'failure')} of only a CallManager or CTIManager.`),
			el('details', { class: 'hint' }, el('summary', {}, SYMBOL_LEGEND), ROW_LEGEND)],
		absent.length > 0 && !design.exercise && el('p', { class: 'hint' }, `The dial plan has no ${absent.join(' or ')}. A gateway adds them.`),
		table?.omitted?.length > 0 && el('p', { class: 'hint' }, `These applications have no column: ${listOf(table.omitted)}.`),
		audit && !hidesAnswers() && drawFindings(audit).flat()), designNotes()), found ? el('footer', { class: 'current', inert: stale }, drawSelected(found)) : '');
	$('results').scrollTop = scroll;
	[...box.querySelectorAll('[data-focus]')].find(e => e.dataset.focus === focus)?.focus();
	if (player.options.editor && player.film)
		player.retell();
}
