// Where the devices of a pool are: one block with one label for each state.
/* global sumOf, TEXT */
/* exported layoutBlocks, deviceSize, LABEL_HEIGHT */
const LABEL_HEIGHT = 19, NUMBER_HEIGHT = 16, BLOCK_GAP = 10, CAPSULE_SPAN = 2.1, ONE_ROW_CELLS_MAX = 8;

// The diameter of a device. A large pitch leaves room for the lines of calls.
const deviceSize = pitch => Math.min(pitch - (pitch > 30 ? 5 : 4), 33);

// A cell is { paired, numbers }: one device, or the two of a call. `numbers` are the texts below them, or null.
function sizeCell(cell, pitch, ruler) {
	const each = Math.max(pitch, ...(cell.numbers || []).map(text => ruler.width(text, TEXT.number) + 6));
	const size = deviceSize(pitch);
	const w = cell.paired ? each + Math.max(each, size * CAPSULE_SPAN) : each;
	return { ...cell, each, w, h: Math.max(pitch, cell.numbers ? (pitch + size) / 2 + NUMBER_HEIGHT : 0) };
}

// Sets x and y of things with w and h, in rows. Returns the size of the whole.
function flowInRows(things, width, gap = 0, rowGap = 0) {
	let x = 0, y = 0, w = 0, h = 0;
	for (const thing of things) {
		if (x && x + thing.w > width + 0.1)
			[x, y] = [0, h + rowGap];
		Object.assign(thing, { x, y });
		w = Math.max(w, x + thing.w);
		h = Math.max(h, y + thing.h);
		x += thing.w + gap;
	}
	return { w, h };
}

// The block with its cells in at most that many rows, and as narrow as that allows.
function sizeBlock(block, pitch, rows, label, ruler) {
	const cells = block.cells.map(cell => sizeCell(cell, pitch, ruler)), labelWidth = ruler.width(label, TEXT.strong) + 3;
	const rowsAt = width => flowInRows(cells, width) && new Set(cells.map(cell => cell.y)).size;
	let width = Math.max(labelWidth, ...cells.map(cell => cell.w), sumOf(cells, cell => cell.w) / rows);
	while (rowsAt(width) > rows)
		width += pitch / 4;
	const { w, h } = flowInRows(cells, width);
	return { ...block, cells, label, labelWidth, w: Math.max(w, labelWidth), h: h + LABEL_HEIGHT };
}

// The blocks of one row keep their distance, and a lone one stays at the left.
function spreadBlocks(blocks, width) {
	for (const y of new Set(blocks.map(block => block.y))) {
		const row = blocks.filter(block => block.y === y), spare = width - row.at(-1).x - row.at(-1).w;
		row.forEach((block, i) => { block.x += i && Math.min(spare / (row.length - 1), 2 * block.w) * i; });
	}
}

// The numbers of rows to try. A few numbered devices look best in one row, and others in two.
function rowCounts(blocks, height, pitch) {
	const most = Math.floor((height - LABEL_HEIGHT) / pitch), all = Array.from({ length: most }, (_, i) => i + 1);
	const few = blocks.every(({ cells }) => cells.length <= ONE_ROW_CELLS_MAX && cells.some(cell => cell.numbers));
	return [...new Set([few ? 1 : Math.min(most, 2), ...all])].filter(n => n > 0);
}

// A block is { labels, cells }, with a long and a short label. Returns { pitch, blocks } at the first pitch that fits, with
// positions relative to the room and to the block's cells, or null.
function layoutBlocks(blocks, room, pitches, ruler) {
	for (const pitch of pitches)
		for (const labelIndex of [0, -1])
			for (const rows of rowCounts(blocks, room.h, pitch)) {
				const sized = blocks.map(block => sizeBlock(block, pitch, rows, block.labels.at(labelIndex), ruler));
				const { w, h } = flowInRows(sized, room.w, BLOCK_GAP, 2);
				if (w > room.w || h > room.h)
					continue;
				spreadBlocks(sized, room.w);
				sized.forEach(block => block.cells.forEach(cell => { cell.y += LABEL_HEIGHT; }));
				return { pitch, blocks: sized };
			}
	return null;
}
