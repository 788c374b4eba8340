// Draws gateways and trunks, their stems to the public network, and the parties that they reach there.
/* global el, symbol, boxAt, middleOf, classes, plural, capital, withoutDomain, fillSlots, restPart, putDevice, callsOf, callWords, TEXT */
/* exported drawGateways, drawSea */
const PARTY_SIZE = 26, SEA_NAME_WIDTH = 118;

const isTalking = legs => legs.some(leg => leg.state === 'CONNECTED' || leg.state === 'PRESERVED');

// Who is at the other end of a gateway's calls. The gateways that share the trench also share one place.
function drawOutsideParty(map, site, device, legs, slot) {
	const { sea } = map.layout, trench = site.main && map.layout.trench, { x } = trench || middleOf(slot);
	const key = trench ? 'party at trench' : 'party ' + device.name;
	if (map.parts.drawn.has(key))
		return;
	const emergency = site.abilities.some(({ kind, number }) => kind === 'emergency' && legs.some(leg => leg.line === number));
	const single = emergency ? [legs[0].line] : ['Outside call', 'Outside'], room = Math.min(slot.w / 2 + 30, sea.w - x) - 24;
	const name = map.ruler.first(legs.length > 1 ? [plural(legs.length, 'call')] : single, room, TEXT.strong);
	const box = boxAt(x - PARTY_SIZE / 2, middleOf(sea).y - PARTY_SIZE / 2, name ? room + 32 : PARTY_SIZE, PARTY_SIZE);
	const attributes = { class: classes('party', isTalking(legs) && 'talks'), title: legs.map(leg => callWords(leg)).join(', ') };
	map.parts.put(key, box, attributes, el('i', {}, symbol(emergency ? 'siren' : 'person')), name && el('b', {}, name));
}

// Titles for less and less room. After its name come whole words from either end that no other gateway of the site has there.
// One without such words, like "Boston-gw" beside "Boston-gw-backup", gets its type.
function gatewayTitles(site, device) {
	const name = withoutDomain(device.name), others = site.gateways.flatMap(({ thing }) => thing === device ? [] : withoutDomain(thing.name));
	const gaps = [...name.matchAll(/[-_ @]/g)].map(gap => gap.index), isGeneric = words => /^(gw|gateway|trunk|)$/i.test(words);
	const ends = gaps.map(i => name.slice(i + 1)).filter(end => !isGeneric(end) && !others.some(other => other.endsWith(end)));
	const starts = gaps.map(i => name.slice(0, i)).filter(start => !isGeneric(start) && !others.some(other => other.startsWith(start)));
	const own = [...ends.map(end => '…' + end), ...starts.reverse().map(start => start + '…')];
	return [name, ...own.length ? own : gaps.length ? [capital(device.type)] : []];
}

// Makes a box as wide as the first title that fits needs, and gives it a stem. Returns { box, name }.
function placeGateway(map, site, titles, slot, stemLook) {
	const { ruler, layout: { sea, trench } } = map, { x } = middleOf(slot);
	const name = ruler.firstOrFit(titles, slot.w - 42, TEXT.strong);
	const width = Math.min(Math.max(ruler.width(name, TEXT.strong), 52) + 44, slot.w);
	const box = boxAt(x - width / 2, slot.y, width, slot.h);
	const below = site.main && trench ? [{ x, y: trench.y }, trench, { x: trench.x, y: sea.y }] : [{ x, y: sea.y }];
	map.stems.push({ way: [{ x, y: box.y + box.h }, ...below], look: stemLook });
	map.obstacles.push(box);
	return { box, name };
}

function drawGatewayTag(map, key, slot, texts, look) {
	const word = map.ruler.first(texts, slot.w - 8, TEXT.smallStrong), box = boxAt(slot.x, slot.y + slot.h + 1, slot.w, 13);
	if (word)
		map.parts.put(key, box, { class: classes('tag', look) }, el('b', {}, word));
}

function stemLookOf(place, legs) {
	if (legs.length)
		return isTalking(legs) ? 'call talk' : 'call ring';
	return ['off', 'out'].includes(place.look) ? 'lost' : 'stem';
}

function drawGateway(map, site, item, slot, tagKey) {
	const { thing: device, place } = item, legs = callsOf(map.film, device);
	const titles = site.gateways.length === 1 && !map.asked.includes(device) ? [capital(device.type)] : gatewayTitles(site, device);
	const { box, name } = placeGateway(map, site, titles, slot, stemLookOf(place, legs));
	const icon = el('i', {}, symbol(place.look === 'off' ? 'cross' : device.type));
	putDevice(map, device, place, box, { class: 'gateway' }, icon, el('b', {}, name));
	map.anchors.set(device, { box, gateway: item });
	if (place.look !== 'in')
		drawGatewayTag(map, tagKey, slot, [place.word, 'no service'], place.look);
	if (legs.length)
		drawOutsideParty(map, site, device, legs, slot);
}

function drawOtherGateways(map, site, { items }, slot, tagKey) {
	const noun = items.length < site.gateways.length ? 'more' : 'gateways', troubled = items.filter(item => item.urgency).length;
	const { box, name } = placeGateway(map, site, [`${items.length} ${noun}`], slot, 'stem');
	const part = restPart(map, 'More gateways and trunks', items);
	map.parts.put('gateways ' + site.name, box, { class: 'gateway', part }, el('b', {}, name));
	if (troubled)
		drawGatewayTag(map, tagKey, slot, [troubled + ' in trouble'], 'out');
}

function drawGateways(map, site, slots) {
	for (const [i, item] of fillSlots(site.gateways, slots.length).entries())
		(item.items ? drawOtherGateways : drawGateway)(map, site, item, slots[i], `gateway word ${site.name} ${i}`);
}

// The name takes the first place that no outside party needs.
function drawSea(map) {
	const { sea } = map.layout, parties = map.parts.boxesOf('.party');
	const isFree = left => parties.every(box => box.x > left + SEA_NAME_WIDTH || box.x + box.w <= left);
	const x = [12, ...parties.map(box => box.x + box.w)].find(isFree), box = boxAt(x, sea.y, SEA_NAME_WIDTH + 4, sea.h);
	map.parts.put('sea', sea, { class: 'sea' });
	if (x + SEA_NAME_WIDTH < sea.w)
		map.parts.put('sea name', box, { class: 'sea-name' }, symbol('globe'), el('b', {}, 'Public network'));
}
