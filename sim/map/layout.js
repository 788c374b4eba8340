// Arranges the sites. That depends on the configuration and on the room, but on no state, so a fault moves no box.
/* global boxAt, sumOf, between, wantedWidth, planSite, planRows, placeSite, addGutters, LOWER_GUTTER_MIN */
/* exported layoutMap, tileSlots */
// Heights, apart from `pad`. `upper` and `lower` are the gutters above and below the servers.
const BESIDE_SIZES = {
	pad: 16, title: 36, score: 42, app: 48, server: 82, strip: 23, minor: 38,
	pool: 134, poolMin: 112, upper: 50, lower: 76, floor: 26, sea: 38,
};
const STACKED_SIZES = {
	pad: 16, title: 30, score: 42, app: 42, server: 64, strip: 18, minor: 28,
	pool: 110, poolMin: 104, upper: 36, lower: 46, floor: 22, sea: 30,
};
const MAP_SCALES = { least: 0.8, step: 0.04, nearFull: 0.95, small: 1.28 }, LAPTOP = { width: 1320, height: 560 };
const STACKED_BELOW = 600, PHONE_WIDTH = 420, MAIN_WIDTH_MIN = 330, BRANCH_WIDTH_MIN = 220;
// `squeeze` is the share of their wanted width that the sites get.
const SQUEEZE_MIN = 0.78, ROOMY = { slack: 0.7, squeeze: 0.92 };
const TILE = { height: 32, pitch: 38, most: 6 }, PIPE_WIDTH = 26, UPRIGHT_PIPE_WIDTH = 16, SEA_GAP = 26, WALL_TOP = -99;

const tileSlots = count => Math.min(count, TILE.most);

// Wires prefer the horizontal lanes and the vertical channels, and cross no wall. The sea is the public network.
const emptyLayout = members => ({ lanes: [], channels: [], walls: [], pipes: [], tiles: [], sea: null, ...members });

function addSea(layout, sites, floor) {
	if (sites.some(site => site.gateways))
		layout.sea = boxAt(0, floor + SEA_GAP, layout.width, layout.sizes.sea);
	layout.height = layout.sea ? layout.sea.y + layout.sea.h : floor;
}

// Each branch gets its WAN link at that level, walls that leave wires no other way, and every other tile.
function addBranchLinks(layout, tiles, gap, level, floor) {
	const frames = layout.sites.slice(1).map(site => site.frame), gapX = frame => frame.x ? frame.x - gap : frame.w;
	const wall = (x, w, top, bottom) => layout.walls.push(boxAt(x, top, w, bottom - top));
	for (const frame of frames) {
		const pipe = boxAt(gapX(frame), level - PIPE_WIDTH / 2, gap, PIPE_WIDTH);
		layout.pipes.push(pipe);
		wall(pipe.x, gap, WALL_TOP, pipe.y);
		wall(pipe.x, gap, pipe.y + pipe.h, floor);
		wall(frame.x, frame.w, WALL_TOP, frame.y);
	}
	for (let i = 0; i < tiles; i++) {
		const frame = frames[i % 2], y = frame.y - (1 + Math.floor(i / 2)) * TILE.pitch;
		layout.tiles.push({ box: boxAt(frame.x, y, frame.w, TILE.height), pipe: boxAt(gapX(frame), y + 11, gap, 10) });
	}
}

// The main site is in the middle. The first branch is on its left, unless it is the only one.
function layoutBeside(sites, tiles, room, slack) {
	const gap = room < 1100 ? 48 : 68, gaps = gap * (sites.length - 1), wants = sites.map(wantedWidth);
	const width = Math.min(room, Math.max(sumOf(wants) * 1.3, 520) + gaps), squeeze = (width - gaps) / sumOf(wants);
	const branchWidths = wants.slice(1).map(want => Math.max(want * squeeze, BRANCH_WIDTH_MIN));
	const mainWidth = width - gaps - sumOf(branchWidths), widths = [mainWidth, ...branchWidths];
	const xs = sites.length > 2 ? [widths[1] + gap, 0, widths[1] + gap + mainWidth + gap] : [0, mainWidth + gap];
	const layout = emptyLayout({ width, sizes: BESIDE_SIZES, squeeze, mainWidth });
	const plans = sites.map((site, i) => planSite(layout, site, widths[i]));
	const rows = planRows(plans, layout.sizes, 0, slack, Math.ceil(tiles / 2) * TILE.pitch), level = addGutters(layout, rows);
	layout.sites = plans.map((plan, i) => placeSite(layout, plan, xs[i], rows));
	addBranchLinks(layout, tiles, gap, level, rows.floor);
	addSea(layout, sites, rows.floor);
	return layout;
}

// The main site's gateways reach the public network through a trench beside the first branch. Returns the new floor.
function stackBranches(layout, main, branches, floor, slack) {
	const { width } = layout, gap = 20, pipe = UPRIGHT_PIPE_WIDTH, two = branches.length > 1;
	const soleWidth = main.gateways ? width - 2 * gap : width, branchWidth = two ? (width - gap) / 2 : soleWidth;
	const top = floor + (main.gateways > 1 ? 48 : 36), plans = branches.map(site => planSite(layout, site, branchWidth));
	const rows = planRows(plans, { ...layout.sizes, lower: LOWER_GUTTER_MIN }, top, slack);
	addGutters(layout, rows);
	plans.forEach((plan, i) => {
		layout.sites.push(placeSite(layout, plan, i ? width - branchWidth : 0, rows));
		layout.pipes.push({ ...boxAt(i ? width - pipe : 0, floor, pipe, top - floor), upright: true });
	});
	layout.trench = { x: two ? width / 2 : width - gap, y: floor + 30 };
	layout.walls.push(boxAt(pipe, floor + 16, two ? width - 2 * pipe : width, 4), boxAt(branchWidth, top, gap, rows.floor - top));
	return rows.floor;
}

// The branches are under the main site. The tiles come last.
function layoutStacked(sites, tiles, width, slack) {
	const layout = emptyLayout({ width, sizes: STACKED_SIZES, stacked: true }), [main, ...branches] = sites;
	const plan = planSite(layout, main, width), rows = planRows([plan], layout.sizes, 0, slack);
	addGutters(layout, rows);
	layout.sites = [placeSite(layout, plan, 0, rows)];
	addSea(layout, sites, branches.length ? stackBranches(layout, main, branches, rows.floor, slack) : rows.floor);
	for (let i = 0; i < tiles; i++)
		layout.tiles.push({ box: boxAt(0, layout.height + 6 + i * TILE.pitch, width, TILE.height) });
	layout.height += tiles * TILE.pitch;
	return layout;
}

// `arrange` is layoutBeside or layoutStacked. Spare height is spent on the rows.
function layoutAtScale(arrange, { sites, tiles, width, height }, scale) {
	const withSlack = slack => arrange(sites, tiles, width / scale, slack), room = height / scale;
	const tight = withSlack(0).height, easy = withSlack(1).height, slack = between(0, (room - tight) / (easy - tight), 2);
	return Object.assign(withSlack(slack), { scale, slack, fits: tight <= room });
}

// Up to its natural scale, a map may be tight. Beyond it, only one with room to spare grows.
function largestLayout(arrange, task, scaleMax) {
	const natural = Math.max(1, Math.min(task.width / LAPTOP.width, task.height / LAPTOP.height));
	for (let scale = scaleMax; scale > MAP_SCALES.least; scale -= MAP_SCALES.step) {
		const layout = layoutAtScale(arrange, task, scale), { fits, slack, squeeze = 1 } = layout;
		const roomy = slack >= ROOMY.slack && squeeze >= ROOMY.squeeze;
		if (fits && (scale > natural + 0.001 ? roomy : squeeze >= SQUEEZE_MIN))
			return layout;
	}
	return layoutAtScale(arrange, task, MAP_SCALES.least);
}

// The task is { sites, tiles, width, height }, with the main site and up to two open branches. Returns the layout at the
// largest `scale` at which it fits. One that is too high even at the least scale has to be scrolled. With `steady`, the
// sites stand side by side whenever they can.
function layoutMap(task) {
	const { least, step, nearFull, small } = MAP_SCALES, narrow = task.width < STACKED_BELOW;
	const stepsUp = Math.ceil((small * Math.max(1, task.height / LAPTOP.height) - 1) / step);
	const wide = largestLayout(layoutBeside, task, 1 + step * stepsUp), usable = !narrow && wide.mainWidth >= MAIN_WIDTH_MIN;
	if (usable && (wide.scale > nearFull || task.sites.length === 1 || task.steady))
		return wide;
	const tall = largestLayout(layoutStacked, task, narrow ? 1 : small);
	if (usable && !(tall.fits && tall.scale > wide.scale))
		return wide;
	// What has to be scrolled anyway need not be small.
	return tall.fits ? tall : layoutAtScale(layoutStacked, task, between(least, task.width / PHONE_WIDTH, 1));
}
