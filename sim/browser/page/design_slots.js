// The map's editor: dashed slots for additions, chips that can be moved, and the caption.
/* global el, symbol, boxAt, classes, player, design, editDesign, pickInDesign, addMenu, selectedWords */
/* exported designEditor, serversOf, nameInEdits, hasRouter */
const SLOT_SPARE = { apps: 62, servers: 62, gateways: 32 }, SLOT_GAP = 8, GATEWAY_SLOT_WIDTH = 82, OPEN_SITES = 3;
// These do not depend on the devices, so that an edit moves little.
const POOL_WIDTHS = { main: 210, branch: 270 }, MAIN_SITE_WIDTH = 480;
const NEW_SITE_COUNTS = { main: false, apps: 0, gateways: 0, abilities: 0, nodes: 0, minor: 0, router: false, services: 0, pools: [] };

const nameInEdits = thing => thing.role === 'application' ? thing.name.replace(/^app:/, '') : thing.name;

// The names of the nodes of a pool or an application, in order.
function serversOf(film, owner) {
	const { group } = owner.kind === 'pool' ? owner.value : film.named.provider.get(owner.name).last;
	return group.filter(node => node).map(node => film.nodeName(node));
}

// Many sites share one router program, which the map draws at the main site, so only the pools can tell.
const hasRouter = (film, site) => film.present('pool').some(({ value }) => value.site === site.name && value.router);

// An empty row gets a whole box for its slot. Any other gets a small one at its end.
function countsWithSlots(site) {
	const spare = (row, filled) => filled ? SLOT_SPARE[row] : 0, servers = site.nodes + site.minor;
	return {
		...site,
		apps: site.apps || Number(site.main),
		minor: site.minor + Number(site.main ? !servers : !site.router),
		gateways: site.gateways || 1,
		widthMin: site.main ? MAIN_SITE_WIDTH : 0,
		pools: site.pools.length ? site.pools.map(() => site.main ? POOL_WIDTHS.main : POOL_WIDTHS.branch) : [POOL_WIDTHS.main],
		spare: { apps: spare('apps', site.main && site.apps), servers: spare('servers', site.main && servers), gateways: spare('gateways', site.gateways) },
	};
}

function putSlot(map, box, label, edit, look = '') {
	const { kind, site = '', pool = '' } = edit, key = ['slot', kind, site, pool].join(' ');
	const title = `Add ${{ phones: 'phones', application: 'an application', router: 'an SRST router' }[kind] ?? 'a ' + kind}` +
		(site || pool ? (site ? ' at ' + site : ' to pool ' + pool) : '');
	const action = e => editDesign({ op: 'add', ...edit }, e.currentTarget);
	const attributes = { class: classes('slot', look), title, 'aria-label': label ? `${label}: ${title}` : title, 'data-add': kind, 'data-at': site + pool, action };
	map.parts.put(key, box, attributes, symbol('plus'), label && el('b', {}, label));
	map.obstacles.push(box);
}

function putRowSlot(map, boxes, used, row, labels, edit) {
	const last = boxes.reduce((a, b) => b.x >= a.x ? b : a);
	if (boxes.length > used)
		putSlot(map, boxes[used], labels[0], edit);
	else
		putSlot(map, boxAt(last.x + last.w + SLOT_GAP / 2, last.y, SLOT_SPARE[row] - SLOT_GAP / 2, last.h), labels[1], edit, 'narrow');
}

// It follows the last gateway, which can be narrower than its place.
function drawGatewaySlot(map, site, { frame, gateways: [first] }) {
	const right = frame.x + frame.w - 4, edit = { kind: 'gateway', site: site.name };
	const ends = map.parts.boxesOf('.gateway').filter(box => box.y === first.y && box.x > frame.x && box.x < right).map(box => box.x + box.w);
	const x = Math.max(...ends) + SLOT_GAP / 2, wide = right - x > GATEWAY_SLOT_WIDTH;
	if (ends.length)
		putSlot(map, { ...first, x, w: wide ? GATEWAY_SLOT_WIDTH : first.h }, wide && 'Gateway', edit);
	else
		putSlot(map, first, 'Gateway', edit);
}

function drawSiteSlots(map, site, boxes) {
	const at = kind => ({ kind, site: site.name }), { title } = boxes, routerBox = !site.main && !hasRouter(map.film, site) && boxes.servers[site.servers.length];
	const more = { class: 'slot plain', 'aria-label': 'Add at ' + site.name, 'aria-haspopup': 'dialog', 'data-more': site.name };
	map.parts.drawn.get('frame ' + site.name).thing = site.thing;
	map.parts.put('more ' + site.name, boxAt(title.x + title.w - 20, title.y, 24, 24), { ...more, action: e => addMenu(site.thing, e.currentTarget) }, symbol('plus'));
	if (site.main) {
		putRowSlot(map, boxes.apps, site.apps.length, 'apps', ['Application', 'App'], at('application'));
		putRowSlot(map, boxes.servers, site.servers.length, 'servers', ['Server', 'Server'], at('server'));
	}
	if (routerBox)
		putSlot(map, { ...routerBox, y: routerBox.y + routerBox.h - map.layout.sizes.minor, h: map.layout.sizes.minor }, 'SRST router', at('router'));
	if (!site.pools.length)
		putSlot(map, boxes.pools[0], 'Pool of phones', at('pool'));
	drawGatewaySlot(map, site, boxes);
}

// After the chips of a pool or an application, and in the corner of a pool.
function drawOwnerSlots(map, owner, { x, y, w, h }) {
	const last = map.chips.findLast(chip => chip.owner === owner)?.box, title = 'Choose the servers of ' + nameInEdits(owner), wide = w > 170;
	const attributes = { class: 'slot round', title, 'aria-label': title, part: owner };
	if (last)
		map.obstacles.push(map.parts.put('servers of ' + owner.name, boxAt(last.x + last.w + 4, last.y, last.h, last.h), attributes, symbol('plus')).box);
	if (owner.kind === 'pool')
		putSlot(map, boxAt(x + w - (wide ? 74 : 27), y + h - 21, wide ? 69 : 22, 17), wide && 'Phones', { kind: 'phones', pool: owner.name, count: 4 }, 'inner');
}

// What to do next.
function designHint(film) {
	if (!film.present('device').length)
		return 'Begin with the dashed slot for a pool of phones.';
	if (design.earlier && design.earlier !== design.name && !design.said)
		return `Click anything to change it. ${design.earlier} is saved under \u201cNew or open\u201d.`;
	return design.added?.kind === 'server' ? `Drag ${design.added.name} onto a pool or an application to make it a backup.` :
		'Add with a dashed slot, drag a server onto a pool, or click anything to change it.';
}

// See ClusterMap. A new site gets the place of a branch, or else of a tile.
const designEditor = {
	addRoom({ sites, tiles }) {
		const roomy = sites.length < OPEN_SITES;
		return { sites: [...sites.map(countsWithSlots), ...roomy ? [NEW_SITE_COUNTS] : []], tiles: tiles + Number(!roomy), steady: true };
	},

	draw(map) {
		const { layout } = map;
		map.sites.forEach((site, i) => drawSiteSlots(map, site, layout.sites[i]));
		for (const [thing, { box }] of map.anchors)
			if (thing.kind === 'pool' || thing.role === 'application')
				drawOwnerSlots(map, thing, box);
		putSlot(map, layout.sites[map.sites.length]?.frame ?? layout.tiles.at(-1).box, 'Site', { kind: 'site' }, 'large');
	},

	// The attributes of a chip.
	chip(owner, { node }) {
		const server = owner.value && player.film.node(node)?.name;
		const how = server ? 'Drag it, or press the arrow keys, to change the order.' : 'It comes last.';
		return { part: owner, 'data-member': server ?? '', title: `${server ?? 'The SRST router'} in the list of ${nameInEdits(owner)}. ${how}` };
	},

	pick: (part, element) => pickInDesign(part, element),

	headline(words) {
		if (design.error)
			return { ...words, cause: 'The text has a mistake,', effect: 'so this is an earlier version.', more: 'Correct it under Lua, or undo.', repair: false };
		const told = selectedWords(), story = [words.cause, words.effect].filter(text => text).join(' ');
		if (player.film.marks.some(mark => mark.fault))
			return { ...words, ...told, more: told ? story : '' };
		return { ...words, effect: design.said ? `You ${design.said}.` : player.film.of.device.length ? words.effect : 'Design a phone system.', more: designHint(player.film) };
	},
};
