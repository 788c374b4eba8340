// Audit: reads a topology, a database or a Bulk Administration export, and opens it in Design.
/* global $, el, contents, loaded, clusters, openCluster, runCommand, setMode, mode, openText, decodeText, button, openDesign, forgetLink */
/* exported bring, exampleExport, startBring */
const BYTES_MAX = 64 << 20, FILES_MAX = 2000, EXAMPLE_EXPORT = '/docs/examples/three-sites/';
const bringing = { process: null, turn: 0 };

const exampleExport = () => new Map(Object.entries(contents.files).filter(([path]) => path.startsWith(EXAMPLE_EXPORT))
	.map(([path, text]) => [path.slice(EXAMPLE_EXPORT.length), text]));
const begins = (data, signature) => typeof data !== 'string' && [...signature].every((c, i) => data[i] === c.charCodeAt(0));
// The nearest name that a file of the user's can have.
const plainName = name => (name.replace(/^.*\/|\.\w*$/g, '').normalize('NFKD').replace(/\p{M}/gu, '').match(/\w[\w.-]*/g)?.join('-') ?? 'unnamed')
	.slice(0, 55) + '.lua';
const failure = (text, ...more) => $('bringing').append(el('pre', { class: 'r1', role: 'alert' }, text), ...more);

// Runs a command, with its progress and a way to stop it. Resolves with null if another one has replaced it.
async function runWithProgress(title, args, files) {
	const progress = el('span', {}, title + '\u2026');
	const process = bringing.process = runCommand(args, files, text => { progress.textContent = `${title}\u2026 ${text}`; });
	const line = el('p', { role: 'status' }, progress, ' ', button('Stop', () => process.stop('You stopped it.')));
	$('bringing').append(line);
	const result = await process.result;
	line.remove();
	return bringing.process === process ? result : null;
}

// Resolves with { files, about } for the new database, or with nothing.
async function importExport(files, name, skipInvalid) {
	const [[first, data]] = files, alone = files.size === 1;
	if (alone && ['BZh', '\xfd7zXZ', '\x28\xb5\x2f\xfd'].some(signature => begins(data, signature)))
		return failure(`${first}: this page reads tar, zip and gzip. Unpack the file and bring the result, or install Rehome and use 'rehome import'.`);
	const result = await runWithProgress('Importing', ['import', '--database', name, ...skipInvalid ? ['--skip-invalid'] : [], '--', alone ? first : 'export'],
		alone ? files : [...files].map(([path, bytes]) => ['export/' + path, bytes]));
	if (result?.status)
		return failure(result.error, result.error.includes('--skip-invalid') ? button('Import the valid rows only', () => bring(files, true), { id: 'skip-invalid' }) : '');
	return result && { files: new Map([[name, result.files.get(name)]]), about: result.output };
}

function begin() {
	bringing.process?.stop();
	bringing.process = null;
	forgetLink();
	setMode('bring');
	$('bringing').replaceChildren();
	return ++bringing.turn;
}

// Only the simulator can tell a topology from a scenario. Resolves with an error message, or with nothing.
async function openLua(name, files, turn) {
	$('bringing').replaceChildren(el('p', { role: 'status' }, 'Starting the cluster\u2026 ', button('Stop', () => clusters.get('next').stop('You stopped it.'))));
	const cluster = await openCluster('next', name, files), text = decodeText(files.get(name));
	if (turn !== bringing.turn)
		return null;
	$('bringing').replaceChildren();
	if (cluster.stopped)
		return cluster.error;
	cluster.stop();
	if (!cluster.isScenario)
		return openDesign({ name, text, others: new Map([...files].filter(([other]) => other !== name)) });
	openText(name, text, { others: files });
	return null;
}

// `brought` maps names to bytes or text.
async function bring(brought, skipInvalid) {
	const turn = begin(), names = [...brought.keys()];
	const own = names.find(n => begins(brought.get(n), 'SQLite format 3') || /\.db$/i.test(n)) ||
		!names.some(n => /\.(csv|tar|zip|t?gz)$/i.test(n)) && names.find(n => /\.lua$/i.test(n));
	const name = own || (names.length === 1 && /^\w[\w-]{0,40}/.exec(names[0])?.[0] || 'cluster') + '.db';
	const { files, about } = own ? { files: brought } : await importExport(brought, name, skipInvalid) || {};
	if (!files)
		return null;
	const data = files.get(name), plain = plainName(name), isDatabase = /\.db$/i.test(name) || begins(data, 'SQLite format 3');
	const error = isDatabase ? await openDesign({ name: plain, original: data, about }) :
		await openLua(plain, new Map([...files].map(([other, bytes]) => [other === name ? plain : other, bytes])), turn);
	return error && turn === bringing.turn && failure(error.replaceAll('original.db', name));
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
		el('p', { class: 'headline' }, 'Audit your export'),
		el('p', {}, 'Drop a file or folder anywhere on this page, to find out what each failure would break:'),
		el('ul', {}, el('li', {}, 'an export from CUCM (Bulk Administration > Import/Export > Export), as tar, zip or CSV files'),
			el('li', {}, 'a Rehome topology (.lua) or a saved database (.db)')),
		el('p', { class: 'tools' }, button('Choose files', () => chooser.click(), { class: 'button primary' }), chooser, button('Try the example export', () => loaded.then(() => bring(exampleExport())), { id: 'example-export' }),
			el('span', {}, el('b', {}, 'Nothing leaves your computer.'), ' This page cannot use the network, and forgets an export when you close its tab.'))),
	el('div', { id: 'bringing' })));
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
