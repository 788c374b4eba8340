// What stays in the browser: the user's files and scores. Each has its own key, so two tabs overwrite nothing of each other.
/* global say, transform, fromBase64, toBase64 */
/* exported stored, store, storedNames, savedScores, bestScore, saveScore, keepImport, keptImport */
const PREFIX = 'rehome/';
const unsaved = new Map(); // what the browser has refused lasts until the page is closed

function stored(key) {
	try {
		return unsaved.has(key) ? unsaved.get(key) : localStorage.getItem(PREFIX + key);
	} catch (e) {
		return null;
	}
}

// A value of null deletes the key.
function store(key, value) {
	try {
		if (value === null)
			localStorage.removeItem(PREFIX + key);
		else
			localStorage.setItem(PREFIX + key, value);
		unsaved.delete(key);
	} catch (e) {
		unsaved.set(key, value);
		say('This browser cannot save your work. Download it before you close the page.');
	}
}

// The names of the keys "FOLDER/NAME".
function storedNames(folder) {
	let keys = [...unsaved.keys()];
	try {
		keys = [...keys, ...Object.keys(localStorage).filter(key => key.startsWith(PREFIX)).map(key => key.slice(PREFIX.length))];
	} catch (e) {
		// as above
	}
	return [...new Set(keys)].filter(key => key.startsWith(folder + '/') && stored(key) !== null).map(key => key.slice(folder.length + 1)).sort();
}

const packedOriginals = new WeakMap();

// An imported cluster survives a reload, but not the closing of its tab. It takes a design, or nothing to forget it.
async function keepImport(imported) {
	const turn = keepImport.turn = {}, { name, text, about, handwritten, renames, original } = imported || {};
	if (original && !packedOriginals.has(original))
		packedOriginals.set(original, transform(original, new CompressionStream('gzip')).then(toBase64));
	const packed = await packedOriginals.get(original);
	try {
		if (turn !== keepImport.turn)
			return;
		sessionStorage.removeItem(PREFIX + 'import');
		if (imported)
			sessionStorage.setItem(PREFIX + 'import', JSON.stringify({ name, text, about, handwritten, renames, packed }));
	} catch (e) {
		if (imported?.past.length)
			say('This browser cannot keep the imported cluster over a reload. Download your changes before you leave.');
	}
}

async function keptImport() {
	try {
		const kept = JSON.parse(sessionStorage.getItem(PREFIX + 'import'));
		return kept && { ...kept, original: await transform(fromBase64(kept.packed), new DecompressionStream('gzip')) };
	} catch (e) {
		return null;
	}
}

const bestScore = lesson => /^\d{1,4}$/.test(stored('score/' + lesson)) ? Number(stored('score/' + lesson)) : -1;

// The file in which `rehome lesson` keeps the best scores.
function savedScores() {
	const points = Object.fromEntries(storedNames('score').map(lesson => [lesson, bestScore(lesson)]).filter(([, score]) => score >= 0));
	return [['/home/.local/state/rehome/lessons.json', JSON.stringify({ points })]];
}

function saveScore(lesson, points) {
	if (points > bestScore(lesson))
		store('score/' + lesson, String(points));
}
