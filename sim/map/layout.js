// Where the boxes are. It depends on the configuration and on the room, but on no state, so a fault moves no box.
/* global boxAt */
/* exported layoutMap, tileSlots */
const MAP_SIZES = {
	beside: { pad: 16, title: 36, score: 42, app: 48, server: 82, strip: 23, minor: 38, pool: 134, poolMin: 112, upper: 50, lower: 76, floor: 26, sea: 38 },
	stacked: { pad: 16, title: 30, score: 42, app: 42, server: 64, strip: 18, minor: 28, pool: 110, poolMin: 104, upper: 36, lower: 46, floor: 22, sea: 30 },
};
// The least and the most that a box is wide.
const BOX_WIDTHS = { app: [150, 250], server: [92, 156], pool: [128, 420], gateway: [104, 170], ability: [64, 400] };
const MAP_SCALES = { least: 0.8, step: 0.04, small: 1.28 }, LAPTOP = { width: 1320, height: 560 }, STACKED_BELOW = 600;
const TILE = { height: 32, pitch: 38, most: 6 };
const SERVICE_HEIGHT = 18, LANE_PITCH = 8, PIPE_WIDTH = 26, SEA_GAP = 26, TITLE_ROUTER_WIDTH = 70;

const tileSlots = count => Math.min(count, TILE.most);
const sumOf = numbers => numbers.reduce((sum, n) => sum + n, 0);
const between = (least, n, most) => Math.max(least, Math.min(n, most));

// ---- one site ----

// `room` is the width to fill. There are fewer slots than `count` if `rowsMax` rows cannot hold all.
function gridOf(count, room, [least, most], gap, rowsMax) {
	const fit = Math.max(1, Math.floor((room + gap) / (least + gap))), slots = Math.min(count, fit * rowsMax);
	const rows = Math.ceil(slots / fit), columns = Math.ceil(slots / rows) || 1;
	return { slots, rows, columns, gap, width: Math.min(most, (room - gap * (columns - 1)) / columns) };
}

// A site is { main, apps, nodes, minor, router, services, pools, gateways, abilities }: counts, except for the widths that its pools want.
function wantedWidth(site) {
	const servers = site.nodes > 3 ? Math.min(site.nodes + site.minor, 10) * 112 : (site.nodes + site.minor) * 172;
	const pools = Math.min(sumOf(site.pools.slice(0, 4)), site.main ? 1000 : site.pools.length > 1 ? 360 : 290);
	return 32 + Math.max(site.abilities > 3 ? 290 : 240, servers, Math.min(site.apps, 4) * 230, pools, Math.min(site.gateways, 5) * 120);
}

function planSite(site, width, sizes) {
	// Under the main site, an SRST router that has the row to itself stands beside the title.
	const titleRouter = sizes === MAP_SIZES.stacked && site.router && site.nodes + site.minor === 1;
	const room = width - 2 * sizes.pad, count = titleRouter ? 0 : site.nodes + site.minor;
	const servers = gridOf(count, room, BOX_WIDTHS.server, count * 170 < room + 22 ? 22 : 10, Infinity);
	const pools = gridOf(site.pools.length, room, [BOX_WIDTHS.pool[0] + 14, BOX_WIDTHS.pool[1]], 12, 2);
	const abilities = gridOf(site.abilities, width - 28, BOX_WIDTHS.ability, 0, width < 200 ? 3 : 2);
	const roomy = servers.rows === 1;
	const serverHeight = !site.nodes ? sizes.minor : roomy ? sizes.server + site.services * SERVICE_HEIGHT : 60;
	const scoreHeight = abilities.rows > 1 ? 24 : sizes.score;
	return {
		site, width, titleRouter, servers, pools, abilities, serverHeight, scoreHeight,
		apps: gridOf(site.apps, room, BOX_WIDTHS.app, 10, 2),
		gateways: gridOf(site.gateways, width - 12, BOX_WIDTHS.gateway, 6, 1),
		strip: roomy ? sizes.strip : 17,
		head: sizes.title + (site.abilities ? abilities.rows * scoreHeight + 14 : 6),
	};
}

// The boxes of a grid. Its gaps become lanes and channels for the wires.
function placeGrid(layout, grid, center, y, height, rowGap) {
	const pitch = grid.width + grid.gap, left = center - (grid.columns * pitch - grid.gap) / 2;
	for (let column = 0; column <= grid.columns; column++)
		layout.channels.push(left + column * pitch - Math.min(grid.gap / 2, column % grid.columns ? Infinity : 6));
	for (let row = 1; row < grid.rows; row++)
		addLanes(layout, y + row * (height + rowGap) - rowGap, y + row * (height + rowGap));
	return Array.from({ length: grid.slots }, (_, i) =>
		boxAt(left + i % grid.columns * pitch, y + Math.floor(i / grid.columns) * (height + rowGap), grid.width, height));
}

function addLanes(layout, top, bottom, middle = (top + bottom) / 2) {
	for (let y = middle - Math.floor((middle - top - 4) / LANE_PITCH) * LANE_PITCH; y <= bottom - 4; y += LANE_PITCH)
		layout.lanes.push({ y, offset: Math.abs(y - middle) });
}

// Pools in one row share the width by what they want.
function placePools(layout, plan, x, y, height) {
	const { sizes } = layout, wants = plan.site.pools, room = plan.width - 2 * sizes.pad;
	const [least] = BOX_WIDTHS.pool, { gap } = plan.pools;
	if (plan.pools.rows !== 1 || wants.length === 1) {
		const width = Math.min((room + gap) / plan.pools.columns - gap, Math.max(...wants) * 1.9);
		return placeGrid(layout, { ...plan.pools, width }, x + plan.width / 2, y, height, 30);
	}
	const spare = room + gap - wants.length * (least + gap), total = sumOf(wants.map(want => want - least + 1));
	let left = x + sizes.pad;
	return wants.map(want => {
		const box = boxAt(left, y, least + spare * (want - least + 1) / total, height);
		left += box.w + gap;
		layout.channels.push(left - gap / 2);
		return box;
	});
}

// `rows` is the result of planRows().
function placeSite(layout, plan, x, rows) {
	const { sizes } = layout, center = x + plan.width / 2, { site } = plan;
	const serversTop = rows.serversEnd - stackHeight(plan.servers, plan.serverHeight, 16);
	const top = site.main || rows.stacked ? rows.top : rows.branchTop;
	const scoreWidth = Math.min(plan.width - (rows.stacked ? 24 : 16), Math.max(plan.abilities.columns * 190, 300));
	layout.channels.push(x + 4, x + plan.width - 4, x + 9, x + plan.width - 9);
	return {
		frame: boxAt(x, top, plan.width, rows.floor - top),
		title: boxAt(x + sizes.pad, top + sizes.title - 27, plan.width - 2 * sizes.pad - (plan.titleRouter ? TITLE_ROUTER_WIDTH : 0), 24),
		score: boxAt(center - scoreWidth / 2, top + sizes.title, scoreWidth, plan.abilities.rows * plan.scoreHeight + 4),
		abilities: plan.abilities,
		strip: plan.strip,
		apps: placeGrid(layout, plan.apps, center, rows.apps, sizes.app, 28),
		servers: plan.titleRouter ? [boxAt(x + plan.width - 12 - TITLE_ROUTER_WIDTH, top + 5, TITLE_ROUTER_WIDTH, 21)] :
			placeGrid(layout, plan.servers, center, serversTop, plan.serverHeight, 16),
		pools: placePools(layout, plan, x, rows.pools, rows.poolHeight),
		gateways: placeGrid(layout, plan.gateways, center, rows.floor - 13, 26, 0),
	};
}

// ---- sites side by side ----

const stackHeight = (grid, height, gap) => Math.max(grid.rows * (height + gap) - gap, 0);

// The rows that these sites share. `slack` is 0 for the tightest rows, 1 for comfortable ones, and at most 2. `above` is the
// height of the tiles over a branch.
function planRows(plans, sizes, top, slack, above = 0) {
	const most = measure => Math.max(...plans.map(measure)), hasApps = most(plan => plan.apps.rows) > 0;
	const serversHeight = plan => stackHeight(plan.servers, plan.serverHeight, 16);
	const appsHeight = most(plan => stackHeight(plan.apps, sizes.app, 28));
	const upper = hasApps ? 32 + (sizes.upper - 32) * slack : most(plan => plan.site.nodes) > 1 ? 10 + 10 * slack : 0;
	const toServersEnd = appsHeight + upper + most(serversHeight);
	const ownHeight = plan => plan.site.main || plan.site.apps ? toServersEnd : serversHeight(plan) + (plan.site.nodes > 1 ? 14 : 0);
	const serversEnd = top + most(plan => (plan.site.main ? 0 : above) + plan.head + ownHeight(plan));
	const branchTop = serversEnd - most(plan => plan.site.main ? 0 : plan.head + ownHeight(plan));
	const poolRows = most(plan => plan.pools.rows), poolHeight = sizes.poolMin + (sizes.pool - sizes.poolMin) * slack;
	const lower = most(serversHeight) ? 44 + (sizes.lower - 44) * Math.min(slack, 1.4) : 26;
	const pools = serversEnd + lower, poolsEnd = pools + stackHeight({ rows: poolRows }, poolHeight, 30);
	const floor = poolsEnd + (most(plan => plan.gateways.slots) ? sizes.floor : 18);
	return { top, branchTop, apps: serversEnd - toServersEnd, serversTop: serversEnd - most(serversHeight), upper, serversEnd, pools, poolHeight, poolsEnd, floor };
}

// Returns the height of the WAN links.
function addGutters(layout, rows) {
	const middle = rows.serversEnd + Math.min(Math.max((rows.pools - 10 - rows.serversEnd) * 0.42, 14), rows.pools - rows.serversEnd - 20);
	addLanes(layout, rows.serversTop - rows.upper + (rows.upper > 30 ? 10 : -6), rows.serversTop);
	addLanes(layout, Math.min(rows.serversEnd + 4, middle - 4), rows.pools - 12, middle);
	layout.lanes.push({ y: rows.poolsEnd + 5, offset: 0 }, { y: rows.poolsEnd + 9, offset: 4 });
	return middle;
}

function addSea(layout, sites, floor) {
	const wanted = sites.some(site => site.gateways);
	layout.sea = wanted ? boxAt(0, floor + SEA_GAP, layout.width, layout.sizes.sea) : null;
	layout.height = wanted ? floor + SEA_GAP + layout.sizes.sea : floor;
}

const emptyLayout = (width, sizes) => ({ width, sizes, lanes: [], channels: [], walls: [], pipes: [], tiles: [] });

// The main site is in the middle. The first branch is on its left, unless it is the only one.
function layoutBeside(sites, tiles, room, slack) {
	const sizes = MAP_SIZES.beside, gap = room < 1100 ? 48 : 68;
	const gaps = gap * (sites.length - 1), wants = sites.map(wantedWidth);
	const layout = emptyLayout(Math.min(room, Math.max(sumOf(wants) * 1.3, 520) + gaps), sizes);
	const share = (layout.width - gaps) / sumOf(wants);
	const branchWidths = wants.slice(1).map(want => Math.max(want * share, 220));
	const widths = [layout.width - gaps - sumOf(branchWidths), ...branchWidths];
	const plans = sites.map((site, i) => planSite(site, widths[i], sizes));
	const mainX = sites.length > 2 ? widths[1] + gap : 0;
	const xs = [mainX, sites.length > 2 ? 0 : widths[0] + gap, mainX + widths[0] + gap];
	const rows = planRows(plans, sizes, 0, slack, Math.ceil(tiles / 2) * TILE.pitch), level = addGutters(layout, rows);
	layout.sites = plans.map((plan, i) => placeSite(layout, plan, xs[i], rows));
	const gapX = frame => frame.x ? frame.x - gap : frame.w;
	for (const { frame } of layout.sites.slice(1)) {
		const pipe = boxAt(gapX(frame), level - PIPE_WIDTH / 2, gap, PIPE_WIDTH);
		layout.pipes.push(pipe);
		layout.walls.push(boxAt(pipe.x, -99, gap, pipe.y + 99), boxAt(pipe.x, pipe.y + pipe.h, gap, rows.floor - pipe.y - pipe.h),
			boxAt(frame.x, -99, frame.w, frame.y + 99));
	}
	for (let i = 0; i < tiles; i++) {
		const { frame } = layout.sites[1 + i % 2];
		const box = boxAt(frame.x, frame.y - (1 + (i >> 1)) * TILE.pitch, frame.w, TILE.height);
		layout.tiles.push({ box, pipe: boxAt(gapX(frame), box.y + 11, gap, 10) });
	}
	addSea(layout, sites, rows.floor);
	return Object.assign(layout, { squeeze: share, mainRoom: widths[0] });
}

// The branches are under the main site, whose gateways reach the public network between them. The tiles come last.
function layoutStacked(sites, tiles, width, slack) {
	const sizes = MAP_SIZES.stacked, layout = emptyLayout(width, sizes), [main, ...branches] = sites, gap = 20;
	const mainPlan = planSite(main, width, sizes), mainRows = planRows([mainPlan], sizes, 0, slack);
	let { floor } = mainRows;
	addGutters(layout, mainRows);
	layout.sites = [placeSite(layout, mainPlan, 0, { ...mainRows, stacked: true })];
	if (branches.length) {
		const branchWidth = branches.length > 1 ? (width - gap) / 2 : width - (main.gateways ? 2 * gap : 0);
		const top = floor + (main.gateways > 1 ? 48 : 36);
		const plans = branches.map(site => planSite(site, branchWidth, sizes));
		const rows = planRows(plans, { ...sizes, lower: 44 }, top, slack);
		addGutters(layout, rows);
		plans.forEach((plan, i) => {
			layout.sites.push(placeSite(layout, plan, i ? width - branchWidth : 0, { ...rows, stacked: true }));
			layout.pipes.push({ ...boxAt(i ? width - 16 : 0, floor, 16, top - floor), upright: true });
		});
		layout.trench = { x: branches.length > 1 ? width / 2 : width - gap, y: floor + 30 };
		layout.walls.push(boxAt(16, floor + 16, width - (branches.length > 1 ? 32 : 0), 4), boxAt(branchWidth, top, gap, rows.floor - top));
		({ floor } = rows);
	}
	addSea(layout, sites, floor);
	for (let i = 0; i < tiles; i++)
		layout.tiles.push({ box: boxAt(0, layout.height + 6 + i * TILE.pitch, width, TILE.height) });
	layout.height += tiles * TILE.pitch;
	return Object.assign(layout, { stacked: true, squeeze: 1 });
}

// ---- the whole ----

// Spends spare height on the rows.
function stretchedLayout(arrange, height) {
	const [tight, easy] = [arrange(0).height, arrange(1).height];
	const slack = between(0, (height - tight) / (easy - tight), 2);
	return Object.assign(arrange(slack), { slack, fits: tight <= height });
}

// `sites` are the main site and up to two open branches. Returns the layout at the largest `scale` at which it fits.
// One that is too high even at the least scale has to be scrolled.
function layoutMap(sites, tiles, width, height) {
	const at = (arrange, scale) => Object.assign(stretchedLayout(slack => arrange(sites, tiles, width / scale, slack), height / scale), { scale });
	// Up to its natural scale, a map may be tight. Beyond it, only one with room to spare grows.
	const natural = Math.max(1, Math.min(width / LAPTOP.width, height / LAPTOP.height));
	const largest = (arrange, most, suits) => {
		for (let scale = most; scale > MAP_SCALES.least; scale -= MAP_SCALES.step) {
			const layout = at(arrange, scale);
			if (layout.fits && suits(layout, scale > natural + 0.001))
				return layout;
		}
		return at(arrange, MAP_SCALES.least);
	};
	const most = 1 + MAP_SCALES.step * Math.ceil((MAP_SCALES.small * Math.max(1, height / LAPTOP.height) - 1) / MAP_SCALES.step);
	const wide = largest(layoutBeside, most, ({ slack, squeeze }, large) => large ? slack >= 0.7 && squeeze >= 0.92 : squeeze >= 0.78);
	const usable = width >= STACKED_BELOW && wide.mainRoom >= 330;
	if (usable && (wide.scale > 0.95 || sites.length === 1))
		return wide;
	const tall = largest(layoutStacked, width < STACKED_BELOW ? 1 : MAP_SCALES.small, ({ slack }, large) => !large || slack >= 0.7);
	if (usable && !(tall.fits && tall.scale > wide.scale))
		return wide;
	// What has to be scrolled anyway need not be small.
	return tall.fits ? tall : at(layoutStacked, between(MAP_SCALES.least, width / 420, 1));
}
