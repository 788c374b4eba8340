// Links. The fragment is a query string with `lesson`, or with `files` and `t`. `files` is a list of [name, text] as JSON,
// compressed with gzip, in base64url; the first file is opened. `t` is the moment in milliseconds. With `design`,
// the file opens in Design.
/* global el, listOf, model, player, story, playing, openMenu, ask, transform, fromBase64, toBase64, design, decodeText, mode, writing, filesToRun, FILE_NAME, TEXT_MAX */
/* exported readLink, showLink */
const LINK_FILES_MAX = 20, LINK_WAIT_MAX_S = 3600;

async function linkFor(files, t) {
	const bytes = await transform(JSON.stringify(files), new CompressionStream('gzip'));
	const text = toBase64(bytes);
	return new URLSearchParams({ t: t.toFixed(3), files: text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') });
}

// Returns { lesson }, { files, t, isDesign } or { error }.
async function readLink(fragment) {
	const fields = new URLSearchParams(fragment), t = Number(fields.get('t') || NaN);
	if (/^[\w-]{1,63}$/.test(fields.get('lesson') || ''))
		return { lesson: fields.get('lesson') };
	try {
		const bytes = await transform(fromBase64(fields.get('files').replaceAll('-', '+').replaceAll('_', '/')), new DecompressionStream('gzip'), 2 * TEXT_MAX);
		const files = JSON.parse(new TextDecoder().decode(bytes));
		if (!files.length || files.length > LINK_FILES_MAX || !files.every(file => typeof file[0] === 'string' && FILE_NAME.test(file[0]) && typeof file[1] === 'string'))
			throw new TypeError();
		return { files: new Map(files), t: t >= 0 ? t : undefined, isDesign: fields.has('design') };
	} catch (e) {
		return { error: e instanceof RangeError ? 'This link holds more than 2 MB of text, so it was not opened.' :
			'This link is damaged or incomplete. Ask for it again; some programs cut long links.' };
	}
}

// A recording ends when the cluster has settled, which can be before the moment that is shared.
function waitForMoment() {
	const ms = player.t - (model.session.at(-1)?.[0] ?? 0);
	return ms < 0 ? '' : `advance "${Math.min(Math.ceil(ms / 1000) + 1, LINK_WAIT_MAX_S)}s"\n`;
}

const TOO_LONG = { about: 'A link holds at most 20 files and 2 MB of text. Download the files, and send them.' };
const isTooLong = files => files.length > LINK_FILES_MAX || new Blob([JSON.stringify(files)]).size > 2 * TEXT_MAX;

async function sharedDesign() {
	const others = [...design.others].filter(([name]) => FILE_NAME.test(name)).map(([name, data]) => [name, decodeText(data)]);
	const files = [[design.name, design.text], ...others], lacks = design.original ? ' It lacks what the text cannot express, so its table can differ.' : '';
	return isTooLong(files) ? TOO_LONG : { fields: await linkFor(files, 0) + '&design=1',
		about: `The link holds ${listOf(files.map(([name]) => name))}, including any passwords, and opens in Design.${lacks} Nothing is uploaded.` };
}

// What is shown, as { fields, about }; without fields, `about` says why it cannot be shared.
async function shareable() {
	if (story?.lesson)
		return { fields: new URLSearchParams({ lesson: story.lesson }), about: 'The link opens this lesson, without your answers.' };
	if (mode === 'design')
		return sharedDesign();
	let files = [...mode === 'write' ? filesToRun() : mode === 'play' ? playing.files : []];
	if (mode === 'play' && !/\.lua$/i.test(files[0]?.[0] ?? '.lua'))
		return { about: 'This cluster is a database, which a link cannot hold.' };
	if (model.ready && (mode !== 'write' || model.session.length && !writing.changed))
		files = [['actions.lua', (await ask('scenario', '')).text + waitForMoment()], ...files.slice(1)];
	if (!files.length || files.some(([, text]) => typeof text !== 'string'))
		return { about: files.length ? 'This scenario uses a database, which a link cannot hold.' : 'There is nothing to share yet.' };
	if (isTooLong(files))
		return TOO_LONG;
	const what = files[0][0] === 'actions.lua' ? ['this cluster with its actions', ...files.slice(1).map(([name]) => name)] : files.map(([name]) => name);
	return { fields: await linkFor(files, player.t), about: `The link holds ${listOf(what)}, including any passwords, and opens at this moment. Nothing is uploaded.` };
}

async function showLink(from) {
	const { fields, about } = await shareable();
	const link = el('input', { id: 'link', readonly: true, 'aria-label': 'Link', value: location.href.split('#')[0] + '#' + fields });
	const copy = el('button', { type: 'button', class: 'button primary', onclick() {
		link.select();
		copy.textContent = document.execCommand('copy') ? 'Copied' : 'Press Ctrl+C';
	} }, 'Copy');
	openMenu(from, 'Share', el('p', {}, about), fields && el('p', { class: 'tools' }, link, copy), fields && location.protocol === 'file:' &&
		el('p', { class: 'hint' }, 'This page is a file on your computer. Someone else needs a copy of it, and pastes the link anywhere on that page.'));
}
