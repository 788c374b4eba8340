// Where the boxes of one site are, and the rows that sites side by side share. See countsOf() in map.js for a site.
/* global boxAt, sumOf */
/* exported wantedWidth, planSite, planRows, placeSite, addGutters, SERVICE_HEIGHT, LOWER_GUTTER_MIN */
// The least and the most that a box is wide.
const BOX_WIDTHS = { app: [150, 250], server: [92, 156], pool: [128, 420], gateway: [104, 170], editedGateway: [90, 170], ability: [64, 400] };
const ROW_GAPS = { apps: 28, servers: 16, pools: 30 }, UPPER_GUTTER_MIN = 32, LOWER_GUTTER_MIN = 44;
const SERVICE_HEIGHT = 18, LANE_PITCH = 8, TITLE_ROUTER_WIDTH = 70;
const CROWDED = { serverHeight: 60, strip: 17, scoreHeight: 24 }; // for those that need several rows
const NO_SPARE = { apps: 0, servers: 0, gateways: 0 }; // a site's `spare` stays free at the right end of these rows

function wantedWidth({ main, apps, nodes, minor, pools, gateways, abilities, spare = NO_SPARE, widthMin = 0 }) {
	const serversWidth = spare.servers + (nodes > 3 ? Math.min(nodes + minor, 10) * 112 : (nodes + minor) * (widthMin ? 128 : 172));
	const gatewaysWidth = spare.gateways + Math.min(gateways, 5) * 120;
	const branchPoolsMax = pools.length > 1 ? 360 : 290;
	const poolsWidth = Math.min(sumOf(pools.slice(0, 4)), main ? 1000 : branchPoolsMax);
	const scoreWidth = abilities > 3 ? 290 : 240;
	return 32 + Math.max(widthMin, scoreWidth, serversWidth, spare.apps + Math.min(apps, 4) * 230, poolsWidth, gatewaysWidth);
}

// `whole` is the width to fill. There are fewer slots than `count` if `rowsMax` rows cannot hold all.
function gridOf(count, whole, [least, most], gap, rowsMax, spare = 0) {
	const room = whole - spare;
	const fit = Math.max(1, Math.floor((room + gap) / (least + gap))), slots = Math.min(count, fit * rowsMax);
	const rows = Math.ceil(slots / fit), columns = Math.ceil(slots / rows) || 1;
	return { slots, rows, columns, gap, spare, width: Math.min(most, (room - gap * (columns - 1)) / columns) };
}

const stackHeight = (rows, height, gap) => Math.max(rows * (height + gap) - gap, 0);

// The grids of a site of that width, and the heights that follow from them.
function planSite({ sizes, stacked }, site, width) {
	// Under the main site, an SRST router that has the row to itself stands beside the title.
	const titleRouter = stacked && site.router && site.nodes + site.minor === 1;
	const room = width - 2 * sizes.pad, count = titleRouter ? 0 : site.nodes + site.minor, { spare = NO_SPARE } = site;
	const servers = gridOf(count, room, BOX_WIDTHS.server, count * 170 < room + 22 ? 22 : 10, Infinity, spare.servers);
	const abilities = gridOf(site.abilities, width - 28, BOX_WIDTHS.ability, 0, width < 200 ? 3 : 2);
	const nodeHeight = servers.rows === 1 ? sizes.server + site.services * SERVICE_HEIGHT : CROWDED.serverHeight;
	const serverHeight = site.nodes ? nodeHeight : sizes.minor;
	const scoreHeight = abilities.rows * (abilities.rows > 1 ? CROWDED.scoreHeight : sizes.score);
	return {
		site, width, titleRouter, servers, abilities, serverHeight, scoreHeight,
		serversHeight: stackHeight(servers.rows, serverHeight, ROW_GAPS.servers),
		apps: gridOf(site.apps, room, BOX_WIDTHS.app, 10, 2, spare.apps),
		pools: gridOf(site.pools.length, room, [BOX_WIDTHS.pool[0] + 14, BOX_WIDTHS.pool[1]], 12, 2),
		gateways: gridOf(site.gateways, width - 12, spare.gateways ? BOX_WIDTHS.editedGateway : BOX_WIDTHS.gateway, 6, 1, spare.gateways),
		strip: servers.rows === 1 ? sizes.strip : CROWDED.strip,
		head: sizes.title + (site.abilities ? scoreHeight + 14 : 6),
	};
}

const mostOf = (plans, measure) => Math.max(...plans.map(measure));
const stretch = (tight, easy, slack) => tight + (easy - tight) * slack;

// The height above the servers, for the wires of applications or else for the links between nodes.
function upperGutter(plans, sizes, slack) {
	if (plans.some(plan => plan.apps.rows))
		return stretch(UPPER_GUTTER_MIN, sizes.upper, slack);
	return plans.some(plan => plan.site.nodes > 1) ? stretch(10, 20, slack) : 0;
}

// The rows down to the servers. A branch without applications begins lower than the main site.
function planUpperRows(plans, sizes, top, slack, tilesHeight) {
	const upper = upperGutter(plans, sizes, slack), serversHeight = mostOf(plans, plan => plan.serversHeight);
	const fullHeight = stackHeight(mostOf(plans, plan => plan.apps.rows), sizes.app, ROW_GAPS.apps) + upper + serversHeight;
	const shortHeight = plan => plan.serversHeight + (plan.site.nodes > 1 ? 14 : 0);
	const bodyHeight = plan => plan.site.main || plan.site.apps ? fullHeight : shortHeight(plan);
	const serversEnd = top + mostOf(plans, plan => (plan.site.main ? 0 : tilesHeight) + plan.head + bodyHeight(plan));
	const branchTop = serversEnd - mostOf(plans, plan => plan.site.main ? 0 : plan.head + bodyHeight(plan));
	return { top, branchTop, apps: serversEnd - fullHeight, upper, serversTop: serversEnd - serversHeight, serversEnd };
}

// The rows that these sites share. `slack` is 0 for the tightest rows, 1 for comfortable ones, and at most 2.
// `tilesHeight` stays free above a branch.
function planRows(plans, sizes, top, slack, tilesHeight = 0) {
	const rows = planUpperRows(plans, sizes, top, slack, tilesHeight);
	const lower = plans.some(plan => plan.serversHeight) ? stretch(LOWER_GUTTER_MIN, sizes.lower, Math.min(slack, 1.4)) : 26;
	const pools = rows.serversEnd + lower, poolHeight = stretch(sizes.poolMin, sizes.pool, slack);
	const poolsEnd = pools + stackHeight(mostOf(plans, plan => plan.pools.rows), poolHeight, ROW_GAPS.pools);
	const floor = poolsEnd + (plans.some(plan => plan.gateways.slots) ? sizes.floor : 18);
	return { ...rows, pools, poolHeight, poolsEnd, floor };
}

function addLanes(layout, top, bottom, middle = (top + bottom) / 2) {
	for (let y = middle - Math.floor((middle - top - 4) / LANE_PITCH) * LANE_PITCH; y <= bottom - 4; y += LANE_PITCH)
		layout.lanes.push({ y, offset: Math.abs(y - middle) });
}

// Adds the lanes between the rows. Returns the height of the WAN links.
function addGutters(layout, { upper, serversTop, serversEnd, pools, poolsEnd }) {
	const middle = serversEnd + Math.min(Math.max((pools - 10 - serversEnd) * 0.42, 14), pools - serversEnd - 20);
	addLanes(layout, serversTop - upper + (upper > 30 ? 10 : -6), serversTop);
	addLanes(layout, Math.min(serversEnd + 4, middle - 4), pools - 12, middle);
	layout.lanes.push({ y: poolsEnd + 5, offset: 0 }, { y: poolsEnd + 9, offset: 4 });
	return middle;
}

// The boxes of a grid. Its gaps become lanes and channels for the wires.
function placeGrid(layout, grid, center, y, height, rowGap) {
	if (!grid.slots)
		return [];
	const pitch = grid.width + grid.gap, left = center - (grid.columns * pitch - grid.gap + grid.spare) / 2;
	const xOf = column => left + column * pitch, yOf = row => y + row * (height + rowGap);
	for (let column = 0; column <= grid.columns; column++)
		layout.channels.push(xOf(column) - Math.min(grid.gap / 2, column % grid.columns ? Infinity : 6));
	for (let row = 1; row < grid.rows; row++)
		addLanes(layout, yOf(row) - rowGap, yOf(row));
	const boxOf = (_, i) => boxAt(xOf(i % grid.columns), yOf(Math.floor(i / grid.columns)), grid.width, height);
	return Array.from({ length: grid.slots }, boxOf);
}

// Pools in one row share the width by what they want.
function placePools(layout, plan, x, y, height) {
	const { sizes } = layout, wants = plan.site.pools, room = plan.width - 2 * sizes.pad;
	const [least] = BOX_WIDTHS.pool, { gap } = plan.pools;
	if (plan.pools.rows !== 1 || wants.length === 1) {
		const width = Math.min((room + gap) / plan.pools.columns - gap, Math.max(...wants) * 1.9);
		return placeGrid(layout, { ...plan.pools, width }, x + plan.width / 2, y, height, ROW_GAPS.pools);
	}
	const spare = room + gap - wants.length * (least + gap), total = sumOf(wants, want => want - least + 1);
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
	const { sizes, stacked } = layout, { width, titleRouter } = plan, center = x + width / 2, right = x + width;
	const top = plan.site.main || stacked ? rows.top : rows.branchTop;
	const scoreWidth = Math.min(width - (stacked ? 24 : 16), Math.max(plan.abilities.columns * 190, 300));
	const servers = titleRouter ? [boxAt(right - 12 - TITLE_ROUTER_WIDTH, top + 5, TITLE_ROUTER_WIDTH, 21)] :
		placeGrid(layout, plan.servers, center, rows.serversEnd - plan.serversHeight, plan.serverHeight, ROW_GAPS.servers);
	layout.channels.push(x + 4, right - 4, x + 9, right - 9);
	return {
		servers, abilities: plan.abilities, strip: plan.strip,
		frame: boxAt(x, top, width, rows.floor - top),
		title: boxAt(x + sizes.pad, top + sizes.title - 27, width - 2 * sizes.pad - (titleRouter ? TITLE_ROUTER_WIDTH : 0), 24),
		score: boxAt(center - scoreWidth / 2, top + sizes.title, scoreWidth, plan.scoreHeight + 4),
		apps: placeGrid(layout, plan.apps, center, rows.apps, sizes.app, ROW_GAPS.apps),
		pools: placePools(layout, plan, x, rows.pools, rows.poolHeight),
		gateways: placeGrid(layout, plan.gateways, center, rows.floor - 13, 26, 0),
	};
}
