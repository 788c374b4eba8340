// Draws the members of a group in order, on the top edge of a pool or the bottom edge of an application. Their wires begin there.
/* global el, symbol, boxAt, classes, sumOf, memberName, TEXT */
/* exported drawChips, chipsWidth */
const CHIP = { height: 21, gap: 4, ranked: 27, plain: 16 };
// The room for a name, from the most to the least. The members that are not in use lose their names first.
const CHIP_NAME_ROOMS = [[999, 999], [70, 70], [46, 46], [70, 0], [40, 0], [0, 0]];

// `text` is what the chip shows of the name.
function chipWidth(ruler, name, text) {
	const padding = name === 'SRST' ? CHIP.plain : CHIP.ranked;
	return text ? ruler.width(text, TEXT.smallStrong) + padding : CHIP.height;
}

const chipsWidth = (ruler, names, texts = names) => sumOf(texts.map((text, i) => chipWidth(ruler, names[i], text) + CHIP.gap));

// The texts of the chips that fit in that width.
function chipTexts(ruler, members, names, width) {
	const isBusy = i => ['use', 'belief'].includes(members[i].look);
	const shortened = ([busy, spare]) => names.map((name, i) => ruler.fit(name, isBusy(i) ? busy : spare, TEXT.smallStrong));
	const attempts = CHIP_NAME_ROOMS.map(shortened), most = Math.floor(width / (CHIP.height + CHIP.gap));
	return attempts.find(texts => chipsWidth(ruler, names, texts) - CHIP.gap <= width - 6) || attempts.at(-1).slice(0, most);
}

function chipLook({ look, word, stale, blocked }) {
	if (stale)
		return blocked ? 'gone' : 'standby';
	if (look === 'dead' && word !== 'unused')
		return 'gone';
	return look === 'dead' ? 'standby' : look;
}

// `role` is that of an application's servers, or '' for a pool.
function drawChips(map, owner, ownerBox, members, role) {
	const { ruler } = map, names = members.map(member => memberName(map.film, member.node, role));
	const width = ownerBox.w - (map.editor ? CHIP.height + CHIP.gap : 0); // an editor adds a button
	const texts = chipTexts(ruler, members, names, width), y = ownerBox.y + (role ? ownerBox.h : 0) - CHIP.height / 2;
	let x = ownerBox.x + (width - chipsWidth(ruler, names, texts) + CHIP.gap) / 2;
	texts.forEach((text, i) => {
		const member = members[i], look = chipLook(member), box = boxAt(x, y, chipWidth(ruler, names[i], text), CHIP.height);
		const rank = names[i] === 'SRST' ? !text && 'S' : member.rank;
		const mark = look === 'gone' ? symbol('cross') : rank && el('span', {}, rank);
		const behavior = map.editor?.chip(owner, member) ?? { 'aria-hidden': true };
		const attributes = { class: classes('chip', look, map.hue(member.node)), 'data-of': owner.name, ...behavior };
		map.parts.put(`chip ${owner.kind} ${owner.name} ${member.node}`, box, attributes, mark, text && el('b', {}, text));
		map.obstacles.push(box);
		map.chips.push({ owner, member, look, box, role });
		x += box.w + CHIP.gap;
	});
}
