// Audit: audits a topology, a database or a Bulk Administration export.
/* global $, el, contents, loaded, clusters, openCluster, playFiles, runCommand, saveAs, setMode, mode, openText, decodeText, button, say */
/* exported bring, bringing, exampleExport, startBring */
const BYTES_MAX = 64 << 20, FILES_MAX = 2000, EXAMPLE_EXPORT = '/docs/examples/three-sites/';
const REPORT = 'report/audit/';
// What is shown stays until other files have been opened. `files` are those of the audited cluster.
const bringing = { process: null, turn: 0, files: new Map(), audit: {} };

const exampleExport = () => new Map(Object.entries(contents.files).filter(([path]) => path.startsWith(EXAMPLE_EXPORT))
	.map(([path, text]) => [path.slice(EXAMPLE_EXPORT.length), text]));
const begins = (data, signature) => typeof data !== 'string' && [...signature].every((c, i) => data[i] === c.charCodeAt(0));
const failure = (text, ...more) => $('bringing').append(el('pre', { class: 'r1', role: 'alert' }, text), ...more);

// Runs a command, with its progress and a way to stop it. Resolves with null if another one has replaced it.
async function step(title, args, files, owner, box) {
	const progress = el('span', {}, title + '\u2026');
	const process = owner.process = runCommand(args, files, text => { progress.textContent = `${title}\u2026 ${text}`; });
	const line = el('p', { role: 'status' }, progress, ' ', button('Stop', () => process.stop('You stopped it.')));
	box.append(line);
	const result = await process.result;
	line.remove();
	return owner.process === process ? result : null;
}

function cancelStep(owner) {
	owner?.process?.stop();
	delete owner?.process;
}

// Resolves with { files, about } for the new database, or with nothing.
async function importExport(files, name, skipInvalid) {
	const [[first, data]] = files, alone = files.size === 1;
	if (alone && ['BZh', '\xfd7zXZ', '\x28\xb5\x2f\xfd'].some(signature => begins(data, signature)))
		return failure(`${first}: this page reads tar, zip and gzip. Unpack the file and bring the result, or install Rehome and use 'rehome import'.`);
	const result = await step('Importing', ['import', '--database', name, ...skipInvalid ? ['--skip-invalid'] : [], '--', alone ? first : 'export'],
		alone ? files : [...files].map(([path, bytes]) => ['export/' + path, bytes]), bringing, $('bringing'));
	if (result?.status)
		return failure(result.error, result.error.includes('--skip-invalid') ? button('Import the valid rows only', () => bring(files, true), { id: 'skip-invalid' }) : '');
	if (!result)
		return null;
	const [summary, ...rest] = result.output.trim().split('\n');
	return { files: new Map([[name, result.files.get(name)]]), about: el('details', { id: 'imported' }, el('summary', {}, summary), el('pre', {}, rest.join('\n').trim())) };
}

// The frame inherits this page's security policy, which allows the report's script by its hash and no other.
// Its links name the scenarios beside it, which show each failure. They have the path of the database
// in the Worker, which a download would not find.
function reportFrame({ files: written, directory }, files) {
	const frame = el('iframe', { id: 'audit', title: 'Audit report', sandbox: 'allow-same-origin allow-scripts', srcdoc: decodeText(written.get(REPORT + 'index.html')) });
	frame.addEventListener('load', () => frame.contentDocument.addEventListener('click', e => {
		const href = e.target.closest('a')?.getAttribute('href'), name = href && decodeURIComponent(href);
		if (!href)
			return;
		e.preventDefault();
		if (written.has(REPORT + name))
			openText(name, decodeText(written.get(REPORT + name)).replace(`cluster("${directory}/`, 'cluster("'), { others: files });
		else
			frame.contentDocument.getElementById(name.slice(1))?.scrollIntoView();
	}));
	return frame;
}

async function downloadDatabase(name, files) {
	const database = name.replace(/\.lua$/i, '.db');
	const result = database === name ? { files } : await runCommand(['admin', 'create', database, '--topology', name], files).result;
	if (result.status)
		say(result.error);
	else
		saveAs(database, result.files.get(database));
}

// The numbers of requirements mean nothing to a user of the page, so they are removed.
async function writeTest(name, files) {
	const { files: written, error } = await runCommand(['new', 'scenario', 'my-cluster', '--topology', name], files).result;
	return error ? say(error) : openText('my-cluster.lua', decodeText(written.get('my-cluster.lua')).replace(/, clause "[\w-]+"/g, ''));
}

function begin() {
	cancelStep(bringing);
	setMode('bring');
	$('bringing').replaceChildren();
	return ++bringing.turn;
}

async function showAudit(name, files, about) {
	const tools = el('p', { class: 'tools' }, el('b', {}, name), button('Break it in Play', () => playFiles(name, files), { id: 'play-brought' }),
		button('Write a test', () => writeTest(name, files), { id: 'write-test' }),
		button('Download the database', () => downloadDatabase(name, files), { id: 'download-database' }));
	cancelStep(bringing.audit);
	bringing.files = files;
	$('brought').replaceChildren(tools, about || '');
	const result = await step('Auditing', ['audit', '--jobs', '1', '--report', 'report', '--', name], files, bringing.audit, $('brought'));
	if (result?.status > 1)
		return $('brought').append(el('pre', { class: 'r1', role: 'alert' }, result.error));
	if (!result)
		return;
	tools.append(button('Download the report', () => saveAs('audit.html', result.files.get(REPORT + 'index.html')), { id: 'download-report' }));
	if (document.fullscreenEnabled)
		tools.append(button('Report in full screen', () => $('audit').requestFullscreen(), { id: 'enlarge-report' }));
	$('brought').append(reportFrame(result, files));
}

// `brought` maps names to bytes or text.
async function bring(brought, skipInvalid) {
	const turn = begin(), names = [...brought.keys()];
	const own = names.find(n => begins(brought.get(n), 'SQLite format 3') || /\.db$/i.test(n)) ||
		!names.some(n => /\.(csv|tar|zip|t?gz)$/i.test(n)) && names.find(n => /\.lua$/i.test(n));
	const name = own || (names.length === 1 && /^\w[\w-]{0,40}/.exec(names[0])?.[0] || 'cluster') + '.db';
	const { files, about } = own ? { files: brought } : await importExport(brought, name, skipInvalid) || {};
	if (!files)
		return;
	$('bringing').replaceChildren(el('p', { role: 'status' }, 'Starting the cluster\u2026 ', button('Stop', () => clusters.get('next').stop('You stopped it.'))));
	const cluster = await openCluster('next', name, files);
	if (turn !== bringing.turn)
		return;
	$('bringing').replaceChildren();
	if (cluster.stopped)
		return failure(cluster.error);
	cluster.stop();
	return cluster.isScenario ? openText(name, decodeText(files.get(name)), { others: files }) : showAudit(name, files, about);
}

// ---- reading what was dropped or chosen ----

// Adds [path, File] for an entry of a drop. It stops soon after the limit.
async function collect(entry, path, found) {
	if (entry.isFile)
		return found.push([path, await new Promise((resolve, reject) => entry.file(resolve, reject))]);
	const reader = entry.createReader();
	for (let batch; found.length <= FILES_MAX && (batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject))).length;)
		for (const child of batch)
			await collect(child, (path && path + '/') + child.name, found);
}

async function receive(list, entries = []) {
	const found = entries.length ? [] : [...list].map(file => [file.name, file]), files = new Map();
	try {
		for (const entry of entries)
			await collect(entry, entry.isFile || entries.length > 1 ? entry.name : '', found);
		if (!found.length || found.length > FILES_MAX || found.reduce((n, [, file]) => n + file.size, 0) > BYTES_MAX)
			throw new Error(found.length ? 'The page takes at most 64 MB in 2,000 files. For more, install Rehome and use \'rehome import\' and \'rehome audit\'.' : 'The folder is empty.');
		for (const [path, file] of found)
			files.set(path, new Uint8Array(await file.arrayBuffer()));
	} catch (e) {
		begin();
		return failure(e.message);
	}
	const [[name, bytes]] = files;
	return mode === 'write' && files.size === 1 && /\.lua$/i.test(name) ? openText(name, decodeText(bytes)) : bring(files);
}

function startBring() {
	const chooser = el('input', { type: 'file', id: 'chooser', multiple: true, hidden: true, onchange: () => receive(chooser.files).then(() => { chooser.value = ''; }) });
	$('side').append(el('section', { id: 'bring', 'aria-label': 'Your cluster' }, el('div', { id: 'drop' },
		el('p', { class: 'first headline' }, 'Audit your export'),
		el('p', { class: 'first' }, 'Drop a file or folder anywhere on this page, to find out what each failure would break:'),
		el('ul', { class: 'first' }, el('li', {}, 'an export from CUCM (Bulk Administration > Import/Export > Export), as tar, zip or CSV files'),
			el('li', {}, 'a Rehome topology (.lua) or a saved database (.db)')),
		el('p', { class: 'tools' }, button('Choose files', () => chooser.click(), { class: 'button primary' }), chooser, button('Try the example export', () => loaded.then(() => bring(exampleExport())), { id: 'example-export' }),
			el('span', {}, el('b', {}, 'Nothing leaves your computer.'), el('span', { class: 'first' }, ' The files are read in this page, which cannot use the network and forgets them when you leave it.')))),
	el('div', { id: 'bringing' }), el('div', { id: 'brought' })));
	// CodeMirror would insert a file's text.
	for (const name of ['dragover', 'drop'])
		addEventListener(name, e => {
			if (!e.dataTransfer.types.includes('Files'))
				return;
			e.preventDefault();
			e.stopPropagation();
			if (name === 'drop')
				receive(e.dataTransfer.files, [...e.dataTransfer.items].map(item => item.webkitGetAsEntry()).filter(entry => entry));
		}, true);
}
