// Points out parts of the map, such as the answer of a lesson's question. A highlight is { on, shows }: the name of a
// part, and optionally words that it displays, or a list of words that it displays in that order.
/* exported findHighlight, applyHighlights */
const plainText = text => text.replace(/\s+/g, ' ');

// The smallest elements within the part that have the words, or null if it does not have all of them in order.
function findWords(part, list) {
	const leaves = [...part.querySelectorAll('*')].filter(e => !e.children.length && e.textContent);
	const texts = leaves.map(e => plainText(e.textContent)), whole = texts.join(''), found = [];
	let from = 0;
	for (const words of list.map(plainText)) {
		const start = whole.indexOf(words, from);
		if (start < 0)
			return null;
		from = start + words.length;
		let at = 0;
		found.push(...leaves.filter((e, i) => (at += texts[i].length) > start && at - texts[i].length < from));
	}
	return found;
}

// The elements that show it at this moment; none if the map does not. `named` has the elements for each name.
function findHighlight(named, { on, shows }) {
	const parts = named.get(on) || [];
	return shows === undefined ? parts : parts.map(part => findWords(part, [shows].flat())).find(found => found) || [];
}

function applyHighlights(root, named, highlights) {
	const wanted = new Map(highlights.flatMap(h => findHighlight(named, h).map(e => [e, h.shows === undefined ? 'part' : 'words'])));
	for (const e of root.querySelectorAll('[data-highlight]'))
		if (!wanted.has(e))
			e.removeAttribute('data-highlight');
	for (const [e, kind] of wanted)
		e.dataset.highlight = kind;
}
