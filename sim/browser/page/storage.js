// What stays in the browser: the user's files and scores. Each has its own key, so two tabs overwrite nothing of each other.
/* global say */
/* exported stored, store, storedNames, savedScores, saveScore */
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
