// Draws sites: applications above the nodes, and pools below. Sites and pools that there is no room for become tiles.
/* global el, plural, abridged, viewOf, wanFault, directoryDown, waitOf, drawApplication, drawNode, drawProgram, drawPool, drawBar, DETAIL */
/* exported drawSites, linkWires */
const POOLS_UNFOLDED = 4, TILES_MAX = 60, LINKED_NODES_MAX = 4;

const isIsolated = (map, site) => !!wanFault(viewOf(map.film), site.name);
const nodesAt = (map, site) => map.nodes.filter(node => node.value.site === site.name);
const appsAt = (map, site) => map.programs.filter(program => program.role === 'application' && program.value.site === site.name);
const routerOf = (map, site) => map.pools.get(site.name).map(({ pool }) => map.film.program(pool.value.router)).find(router => router?.value);
const hasUnplugged = summary => summary.places.some(place => place.look === 'off');
const isPointedPool = (map, { pool }) => map.points(pool.name) || map.pointedDevices.some(device => device.pool === pool);

function drawWan(map, site) {
	const { film, parts } = map, key = 'wan ' + site.name, fault = wanFault(viewOf(film), site.name);
	const age = fault && parts.get(key + ' age', () => el('span'));
	if (fault)
		map.ages.push({ e: age, since: fault.times[fault.index] });
	return parts.name(parts.button(key, site, { class: 'wan' + (fault ? ' down' : ''), 'data-wan': site.name }, [
		parts.text(key + ' name', 'b', fault ? 'WAN failed ' : 'WAN '),
		age,
		map.timer(key, 'the WAN', waitOf(film, site.name)),
	], !!fault), site.name);
}

function drawPair(map, pair, first, second) {
	const key = `pair ${pair.first} ${pair.second}`, label = `${pair.cut ? 'cut ' : ''}link between ${first.name} and ${second.name}`;
	pair.near = true;
	return map.parts.button(key, pair, { class: 'pair ' + pair.look + (pair.cut ? ' cut' : ''), 'aria-label': label },
		[map.parts.text(key + ' name', 'span', pair.cut ? '\u2715 cut ' : 'link ')], pair.cut);
}

function drawDirectory(map, name) {
	const key = 'directory ' + name, down = directoryDown(map.film, name), { parts } = map;
	return parts.name(parts.button(key, { kind: 'directory', name, last: true }, { class: 'program ' + (down ? 'down' : 'ready'), 'data-directory': name },
		[parts.text(key + ' name', 'span', name + ' ', 'name'), parts.text(key + ' word', 'b', down ? 'down ' : '')], down), name);
}

function drawServers(map, site) {
	const nodes = nodesAt(map, site), router = routerOf(map, site);
	const row = nodes.flatMap((node, i) => {
		const pair = i && map.pairs.find(p => p.first === nodes[i - 1].number && p.second === node.number);
		return [pair && drawPair(map, pair, nodes[i - 1], node), drawNode(map, node)];
	});
	return map.parts.div('servers ' + site.name, 'servers', [...row,
		site.value.directory && map.parts.div('directories ' + site.name, 'server router m0',
			[map.parts.text('ldap ' + site.name, 'small', 'directory '), ...site.value.directory.map(name => drawDirectory(map, name))]),
		router && map.parts.div('router ' + site.name, 'server router m0', [drawProgram(map, router, 'SRST router', 'program router ' + site.name)])]);
}

// ---- tiles ----

// An item is { key, name, summaries, failed, troubled }, for a site or a pool. A click unfolds it.
function drawTile(map, item, unfolded) {
	const key = 'tile ' + item.key, places = new Map();
	for (const place of item.summaries.flatMap(summary => summary.places))
		places.set(place.look + place.word, { ...place, n: place.n + (places.get(place.look + place.word)?.n || 0) });
	const title = item.name + ': ' + [...places.values()].map(place => plural(place.n, 'device') + ' ' + place.word).join(', ');
	return map.parts.name(map.parts.toggle(key, { class: 'folded' + (item.failed ? ' down' : ''), 'aria-expanded': unfolded, title }, [
		map.parts.text(key + ' name', 'b', (item.failed ? '\u2715 ' : '') + (item.label || abridged(item.name, 10)) + ' '),
		drawBar(map, key, [...places.values()]),
	], () => map.open(key, !map.opened.get(key))), item.name);
}

// Returns the items that stay unfolded, and the tiles. Of too many tiles, the healthy ones are only counted.
function fold(map, key, noun, items) {
	const unfolded = items.filter(item => item.fixed || map.opened.get('tile ' + item.key) || item.troubled && map.detail < DETAIL.allTiles);
	const tiles = items.filter(item => !item.fixed), counted = map.detail >= DETAIL.counts && tiles.length > TILES_MAX && !map.opened.get(key);
	const failed = tiles.filter(item => item.failed), troubled = tiles.filter(item => item.troubled);
	const shown = !counted ? tiles : troubled.length > TILES_MAX ? failed : troubled;
	const others = tiles.filter(item => !shown.includes(item));
	const rest = counted && drawTile(map, { key, name: 'others', label: plural(others.length, 'other ' + noun), summaries: others.flatMap(item => item.summaries) }, false);
	if (rest)
		Object.assign(rest, { onclick: () => map.open(key, true) }).classList.add('rest');
	return { unfolded, tiles: tiles.length > 0 && map.parts.div(key, 'tiles', [...shown.map(item => drawTile(map, item, unfolded.includes(item))), rest]) };
}

function drawPools(map, site) {
	const summaries = map.pools.get(site.name), key = 'pools ' + site.name;
	if (map.detail < DETAIL.tiles || summaries.length <= POOLS_UNFOLDED)
		return map.parts.div(key, 'pools', summaries.map(summary => drawPool(map, summary)));
	const { unfolded, tiles } = fold(map, key + ' tiles', 'pool', summaries.map(summary =>
		({ key: 'pool ' + summary.pool.name, name: summary.pool.name, summaries: [summary], failed: hasUnplugged(summary),
			troubled: summary.troubled, fixed: isPointedPool(map, summary) })));
	return map.parts.div(key, 'pools', [...unfolded.map(item => drawPool(map, item.summaries[0])), tiles]);
}

// ---- sites ----

function drawSite(map, site) {
	const { parts } = map, key = 'site ' + site.name, remote = site !== map.sites[0];
	return parts.div(key, 'site' + (remote ? ' remote' : '') + (isIsolated(map, site) ? ' isolated' : ''), [
		parts.div(key + ' head', 'head', [
			map.sites.length > 1 && parts.text(key + ' name', 'b', (remote ? abridged(site.name, 20) : 'main site') + ' '),
			remote && !map.beside && drawWan(map, site),
		]),
		parts.div(key + ' apps', 'applications', appsAt(map, site).map(app => drawApplication(map, app))),
		drawServers(map, site),
		drawPools(map, site),
	]);
}

function siteItem(map, site) {
	const summaries = map.pools.get(site.name), router = routerOf(map, site);
	const failed = isIsolated(map, site) || summaries.some(hasUnplugged) || !!router && router.value.state !== 'ready';
	const fixed = nodesAt(map, site).length > 0 || !!site.value.directory || appsAt(map, site).length > 0 || map.points(site.name) || summaries.some(s => isPointedPool(map, s));
	return { key: 'site ' + site.name, name: site.name, site, summaries, failed, fixed, troubled: failed || summaries.some(s => s.troubled) };
}

function drawSites(map) {
	const { parts } = map, [main, ...remote] = map.sites, center = drawSite(map, main);
	const look = 'sites' + (map.beside ? ' beside' : '') + (map.nodes.length > LINKED_NODES_MAX ? ' dense' : '');
	if (map.beside) {
		const [right, left] = remote.map(site => [parts.div('gate ' + site.name, 'gate', [drawWan(map, site)]), drawSite(map, site)]);
		return parts.div('sites', look, [...left?.reverse() || [], center, ...right || []]);
	}
	const items = remote.map(site => siteItem(map, site));
	const { unfolded, tiles } = map.detail < DETAIL.tiles ? { unfolded: items } : fold(map, 'tiles', 'site', items);
	return parts.div('sites', look, [center, parts.div('remote', 'remote-sites', [tiles, ...unfolded.map(item => drawSite(map, item.site))])]);
}

// The links between nodes. Among many nodes, only those between neighbors and those that are cut.
function linkWires(map) {
	return map.pairs.flatMap(pair => {
		const [first, second] = [pair.first, pair.second].map(node => map.film.node(node).value.site), far = first !== second;
		if (!pair.near && !pair.cut && (map.nodes.length > LINKED_NODES_MAX || far && !map.beside))
			return [];
		return {
			key: `link ${pair.first} ${pair.second}`,
			shape: 'link',
			from: map.parts.drawn.get('node ' + pair.first),
			to: 'node ' + pair.second,
			via: far && map.beside && 'wan ' + (first === map.sites[0].name ? second : first),
			near: pair.near,
			look: pair.look + (pair.cut ? ' cut' : ''),
			onclick: e => map.parts.onPick(pair, e.target),
		};
	});
}
