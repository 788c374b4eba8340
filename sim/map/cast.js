// What the map has to draw at each site, and what it leaves out where there is no room for all.
/* global poolSummary, placeOf, wanFault, viewOf, directoryDown, hasScores, scoreOf */
/* exported castOf, fillSlots, isGateway, isFaulty */
const NAME_COLLATOR = new Intl.Collator('en', { numeric: true });
const nameOrder = (a, b) => NAME_COLLATOR.compare(a.name, b.name);
// Few wires cross in this order. It uses a pool's first group, so that the pool stays in its place.
const primaryOrder = (a, b) => (a.values[0].group[0] || 0) - (b.values[0].group[0] || 0) || nameOrder(a, b);

const isGateway = device => device.type === 'gateway' || device.type === 'trunk';
const isFaulty = program => !!program?.value && program.value.state !== 'ready';

// An item of a row. The most urgent ones stay in view.
function rowItem(thing, { wanted, failed, troubled }) {
	const urgency = Math.max(wanted ? 3 : 0, failed ? 2 : 0, troubled ? 1 : 0);
	return { kind: thing.kind, name: thing.name, thing, failed, urgency };
}

function addPool(film, site, pool, wanted, withEmpty) {
	const summary = poolSummary(film, pool, device => !isGateway(device));
	const failed = summary.places.some(place => place.look === 'off');
	if (summary.size || withEmpty)
		site.pools.push({ ...rowItem(pool, { wanted: wanted.has(pool), failed, troubled: summary.troubled }), summary });
	for (const gateway of pool.devices.filter(device => isGateway(device) && device.value)) {
		const found = placeOf(film, gateway), place = found.unused ? { ...found, look: 'closed' } : found;
		const troubled = !['in', 'closed'].includes(place.look);
		const item = rowItem(gateway, { wanted: wanted.has(gateway), failed: place.look === 'off', troubled });
		site.gateways.push({ ...item, place, alone: !summary.size });
	}
}

function finishSite(film, site, wanted) {
	const router = film.present('program').find(program => program.role === 'router' && program.value.site === site.name);
	for (const name of site.thing.value.directory || [])
		site.servers.push({ kind: 'directory', name, failed: directoryDown(film, name) });
	if (router)
		site.servers.push({ kind: 'router', name: router.name, thing: router });
	const items = [...site.apps, ...site.servers, ...site.pools, ...site.gateways];
	const cutOff = !!wanFault(viewOf(film), site.name);
	const abilities = hasScores(film) ? scoreOf(film, site.name) : [];
	const failed = cutOff || isFaulty(router) || items.some(item => item.failed);
	const troubled = site.pools.some(pool => pool.summary.troubled) || abilities.some(ability => ability.no);
	return { ...site, ...rowItem(site.thing, { wanted: wanted.has(site.thing), failed, troubled }), cutOff, abilities };
}

// The sites, the main one first. Each is an item with the rows apps, servers, pools and gateways. `wanted` is a set of things.
// A pool that has only gateways, or nothing, is left out unless `withEmpty`.
function castOf(film, wanted, withEmpty) {
	const [main, ...others] = film.present('site');
	const blank = thing => ({ thing, name: thing.name, main: thing === main, apps: [], servers: [], pools: [], gateways: [] });
	const sites = new Map((main ? [main, ...others.sort(nameOrder)] : []).map(thing => [thing.name, blank(thing)]));
	for (const node of film.present('node')) {
		// A service that was deactivated keeps its place.
		const programs = film.of.program.filter(program => program.node === node.number);
		sites.get(node.value.site)?.servers.push({ ...rowItem(node, { failed: programs.some(isFaulty) }), programs });
	}
	for (const app of film.present('program').filter(program => program.role === 'application')) {
		const troubled = !film.named.provider.get(app.name)?.value?.at;
		sites.get(app.value.site)?.apps.push(rowItem(app, { wanted: wanted.has(app), failed: isFaulty(app), troubled }));
	}
	for (const pool of film.present('pool').sort(primaryOrder))
		if (sites.has(pool.value.site))
			addPool(film, sites.get(pool.value.site), pool, wanted, withEmpty);
	return [...sites.values()].map(site => finishSite(film, site, wanted));
}

// Returns an item for each slot. If there are too many, the last slot has { kind: 'rest', items }, and an urgent item
// takes the slot of a calmer one. No other item changes its slot.
function fillSlots(items, slots) {
	if (items.length <= slots)
		return items;
	const chosen = new Set([...items].sort((a, b) => b.urgency - a.urgency).slice(0, slots - 1));
	const newcomers = items.slice(slots - 1).filter(item => chosen.has(item));
	const shown = items.slice(0, slots - 1).map(item => chosen.has(item) ? item : newcomers.shift());
	return [...shown, { kind: 'rest', items: items.filter(item => !chosen.has(item)) }];
}
