// Shows the manual's pages on scenarios, topologies and commands. It knows only the Markdown that they use, and drops links.
/* global el, contents, openMenu */
/* exported showReference */
const inlineText = text => text.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').split('`').map((part, i) => i % 2 ? el('code', {}, part) : part.replaceAll('*', ''));

function textBlock(text) {
	const cells = row => row.split(/(?<!\\)\|/).slice(1, -1).map(cell => el('td', {}, inlineText(cell.replaceAll('\\|', '|'))));
	if (text.startsWith('```'))
		return el('pre', {}, text.split('\n').slice(1, -1).join('\n'));
	if (text.startsWith('|'))
		return el('table', {}, text.split('\n').filter((row, i) => i !== 1).map(row => el('tr', {}, cells(row))));
	if (/^[*-] /.test(text))
		return el('ul', {}, text.split(/^[*-] /m).slice(1).map(item => el('li', {}, inlineText(item))));
	return text.startsWith('#') ? el('h3', {}, inlineText(text.replace(/^#+/, ''))) : el('p', {}, inlineText(text));
}

function showReference(e) {
	const sections = page => contents.files[`/docs/reference/${page}.md`].replace(/^<!--.*\n/gm, '').split(/^##? /m).slice(1).map((text, i) => {
		const [title, ...blocks] = text.match(/^```[^]*?^```|^.+(\n(?!```).+)*/gm);
		return el('details', { class: !i && 'page-title' }, el('summary', {}, inlineText(title)), blocks.map(textBlock));
	});
	const all = ['scenarios', 'topologies', 'verbs'].flatMap(sections);
	const search = el('input', { type: 'search', placeholder: 'Search', 'aria-label': 'Search', oninput() {
		const plain = text => text.toLowerCase().replaceAll('_', '-'), wanted = plain(search.value.trim());
		all.forEach(section => { section.hidden = !plain(section.textContent).includes(wanted); });
	} });
	openMenu(e.currentTarget, 'Reference', el('div', { id: 'reference' }, search, all));
}
