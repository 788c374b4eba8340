// Draws devices, their pools, and the lines of their calls.
/* global el, svg, plural, abridged, nodeTitle, serverTitle, duration, placeOf, ownGroup, waitOf, callsOf, failureOf, callWords, callNotes,
   arrivalOf, wanFault, viewOf, DETAIL */
/* exported drawPool, drawGroup, drawBar, callWires */
const POOL_DEVICES_MAX = 36, SMALL_POOL_MAX = 4, OPEN_STEP = 60;
const ICONS = {
	phone: ['M12 1a11 11 0 1 0 0 22a11 11 0 1 0 0-22', 'M6.5 10.5q5.5-5.5 11 0M9.5 13.5h5v3.5h-5z'],
	port: ['M6 2h12q4 0 4 4v12q0 4-4 4H6q-4 0-4-4V6q0-4 4-4', 'M8 9h8M8 12h8M8 15h5'],
	'route point': ['M12 .5L23.5 12L12 23.5L.5 12z', 'M12 17v-5l-3-3M12 12l3-3'],
	trunk: ['M6.5 2h11L23 12l-5.5 10h-11L1 12z', 'M7 10h10l-3-3M17 14H7l3 3'],
	gateway: ['M12 1L23 9v13H1V9z', 'M7 13h10l-3-3M17 17H7'],
	'media resource': ['M5 4h14q4 0 4 4v8q0 4-4 4H5q-4 0-4-4V8q0-4 4-4', 'M7 11v2M10 8v8M14 9v6M17 11v2'],
};

const COUNTED_WORDS = { unaware: n => n > 1 && 'have not noticed', preserved: () => 'in a preserved call' };

const placeClass = (map, place) => place.look + (place.away ? ' away' : '') + map.color(place.node);

// ---- devices ----

// A device on a backup has a second outline.
function drawIcon(map, key, device) {
	const [outline, symbol] = ICONS[device.type] || ICONS.phone;
	const icon = map.parts.get(key + ' icon ' + device.type, () => el('span', { class: 'icon' },
		svg('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' },
			svg('path', { d: outline, class: 'halo' }), svg('path', { d: outline, class: 'body' }), svg('path', { d: symbol }))));
	map.icons.set(device, icon);
	return icon;
}

// The lines below the name of a device: [{ look, text }].
function deviceNotes(map, device, place) {
	const { film } = map, short = label => map.short(device, label);
	const legs = callsOf(film, device), own = ownGroup(device), arrival = place.look === 'in' && arrivalOf(film, device);
	const user = device.users.filter(mark => mark.t <= film.time).at(-1)?.peer;
	const calls = legs.length > 2 ? [{ look: 'call ' + legs[0].state.toLowerCase(), text: plural(legs.length, 'call') }] :
		legs.map(leg => ({ look: 'call ' + leg.state.toLowerCase() + (leg.deaf || leg.alone ? ' deaf' : ''), text: callWords(leg, short) }));
	return [
		{ look: 'place', text: place.word },
		{ look: 'arrival', text: arrival && 'after ' + duration(arrival) },
		{ look: 'note', text: place.note },
		{ look: 'note', text: user && 'user ' + user },
		{ look: 'note', text: own && 'own group: ' + own.map(node => nodeTitle(film, node)).join(', ') },
		{ look: 'note', text: map.showsMedia && device.value.media && device.value.media + ' media' },
		...calls,
		...callNotes(film, device, map.calls, short),
	].filter(note => note.text);
}

function drawUnit(map, device) {
	const { film, parts } = map, key = 'device ' + device.name, place = placeOf(film, device), icon = drawIcon(map, key, device);
	const wait = waitOf(film, device.name, place.look === 'out');
	const kind = device.type === 'phone' ? '' : device.type.replace('outside', 'SIP');
	const names = device.value.group ? { 'data-trunk': device.name } :
		{ 'data-device': device.name, 'data-site': device.pool.value.site, 'data-node': place.node ? film.nodeName(place.node) : '' };
	const timer = map.timer(key, map.short(device), wait, { ring: icon, wire: `pool ${device.pool.name} member ${place.node}` });
	if (device.value.twice)
		icon.style.setProperty('--other', `var(--${map.color(device.value.twice.find(node => node !== place.node)).trim()})`);
	icon.classList.toggle('timed', !!wait?.until);
	if (ownGroup(device) && place.node && film.program(place.node).role !== 'router')
		map.wireTo(key, icon, device.pool.value.site, film.program(place.node), place.look === 'in' ? 'use' : 'belief');
	return parts.name(parts.button(key, device, { class: 'unit ' + placeClass(map, place), title: `${device.name} ${device.number}`.trim(), ...names }, [
		icon,
		parts.div(key + ' name', 'name', [
			kind && parts.text(key + ' kind', 'small', kind + ' '),
			parts.text(key + ' label', 'b', map.short(device)),
		]),
		parts.div(key + ' state', 'state', [
			...deviceNotes(map, device, place).map(({ look, text }, i) => parts.text(`${key} note ${i}`, 'span', text + ' ', look)),
			(wait?.until || !callsOf(film, device).length) && timer,
		]),
	], place.look + place.node), device.name, device.number);
}

// ---- pools ----

function drawBar(map, key, places) {
	return map.parts.div(key + ' bar', 'bar', places.map(place => {
		const e = map.parts.text(`${key} bar ${place.look} ${place.word}`, 'i', '', placeClass(map, place));
		e.style.flexGrow = place.n;
		return e;
	}));
}

// A group in order. Each member says how it is used, and its wire begins there. `role` is that of its programs.
function drawGroup(map, key, thing, members, role) {
	const { film, parts } = map;
	return parts.div(key + ' group', 'group', members.map((member, lane) => {
		const id = `${key} member ${member.node}`, server = film.program(member.node, role);
		const name = server?.role === 'router' ? 'SRST' : nodeTitle(film, member.node);
		const chip = parts.button(id, thing, { class: 'member ' + member.look + map.color(member.node) }, [
			parts.text(id + ' name', 'b', `${member.rank ? member.rank + '.\u00a0' : ''}${name}:`),
			parts.text(id + ' word', 'span', ' ' + member.word),
		], member.look);
		if (server?.value && member.look !== 'dead' && !member.spare && (role || map.wiresPools || member.look === 'belief'))
			map.wireTo(id, chip, thing.value.site, server, member.look, { lane, width: member.using ? Math.min(2 + Math.log2(member.using), 6) / 14 : 0 });
		return chip;
	}));
}

// The devices of a folded pool that stay in view: those that are pointed out, have a fault of their own, or are in a call.
function notableDevices(map, pool) {
	const { film } = map, calling = map.detail < DETAIL.bars ? map.calls.flatMap(call => call.legs.map(leg => leg.device)) : [];
	const faulty = film.faults.map(fault => film.named.device.get(fault.target));
	const special = map.detail < DETAIL.bars && pool.devices.length <= POOL_DEVICES_MAX ? pool.devices.filter(device =>
		device.value && (failureOf(film, device) || device.value.twice || ownGroup(device) && (device.value.away || !device.value.at))) : [];
	return [...new Set([...map.pointedDevices, ...faulty, ...calling, ...special])].filter(device => device?.value && device.pool === pool)
		.slice(0, map.detail < DETAIL.bars ? SMALL_POOL_MAX : 2);
}

function drawCounts(map, key, { pool, size, places }, opened) {
	const { film, parts } = map, example = pool.devices.find(device => device.value && film.named.wait.get(device.name)?.value?.until > film.time);
	const who = example && `${example.type} ${map.short(example)}`;
	const words = place => place.n.toLocaleString('en') + ' ' +
		(place.look === 'in' ? 'on ' + serverTitle(film, place.node) : COUNTED_WORDS[place.look]?.(place.n) || place.word);
	return parts.div(key + ' counts', 'counts', [
		...places.filter(place => place.look !== 'in' || place.away && !place.note)
			.map(place => parts.text(`${key} count ${place.look} ${place.word}`, 'span', words(place) + ' ', placeClass(map, place))),
		example && parts.div(key + ' example', 'example', [parts.text(key + ' who', 'span', who + ': '), map.timer(key, who, waitOf(film, example.name))]),
		parts.toggle(key + ' open', { class: 'more' }, [parts.text(key + ' size', 'span', opened ? 'Hide devices' : plural(size, 'device'))],
			() => map.open(key, opened ? 0 : OPEN_STEP)),
	]);
}

// `summary` is the result of poolSummary().
function drawPool(map, summary) {
	const { parts } = map, { pool, size, places, members } = summary, key = 'pool ' + pool.name, opened = map.opened.get(key) || 0;
	const folded = size > (map.detail <= DETAIL.tight ? POOL_DEVICES_MAX : map.detail === DETAIL.smallPools ? SMALL_POOL_MAX : 0);
	const devices = !folded || opened ? pool.devices.filter(device => device.value).slice(0, folded ? opened : size) : notableDevices(map, pool);
	const more = folded && opened && size > opened && parts.toggle(key + ' more', { class: 'more' },
		[parts.text(key + ' rest', 'span', 'Show more of ' + size.toLocaleString('en'))], () => map.open(key, opened + 4 * OPEN_STEP));
	parts.get(key).style.setProperty('--size', devices.length);
	return parts.name(parts.div(key, 'pool' + (folded ? ' large' : '') + (folded && opened ? ' open' : ''), [
		parts.div(key + ' head', 'head', [
			parts.button(key + ' name', pool, { class: 'title', title: pool.name }, [parts.text(key + ' title', 'span', `Pool ${abridged(pool.name, 20)} `)]),
			drawGroup(map, key, pool, members, ''),
		]),
		folded && Object.assign(drawBar(map, key, places), { onclick: () => map.open(key, opened ? 0 : OPEN_STEP) }),
		folded && drawCounts(map, key, summary, opened),
		devices.length > 0 && parts.div(key + ' devices', 'units', [...devices.map(device => drawUnit(map, device)), more]),
	]), pool.name);
}

// ---- calls ----

const isCaller = leg => !!leg.caller || leg.state === 'PROCEEDING' || leg.state === 'RINGBACK';

// A line between the parties, with an arrow at each end that audio reaches, and lines along the call's path.
function wiresOfCall(map, { gci, legs, look, path }) {
	const { film, icons } = map, [first, ...others] = [...legs].sort((a, b) => isCaller(b.leg) - isCaller(a.leg));
	const peer = !others.length && film.named.device.get(first.leg.peer);
	const hears = end => !!end.leg && !end.leg.deaf && (look === 'talk' || look === 'preserved');
	// The cluster forwards a call for a device behind a failed WAN link, so that call does not go there.
	const reaches = device => device && (device.pool.value.site === first.device.pool.value.site ||
		![device, first.device].some(end => wanFault(viewOf(film), end.pool.value.site)));
	const stops = path.map(hop => [...icons.keys()].find(device => device.number === hop.number)).filter(reaches);
	const wire = (key, from, to, more) => ({ key: `${gci} ${key}`, shape: 'call', from: icons.get(from), to: icons.get(to), ...more });
	const ends = peer ? [{ device: peer }] : others;
	if (look === 'ring' && stops.length)
		return [[first.device, stops[0]], ...stops.map((stop, i) => [stop, stops[i + 1] || ends[0]?.device])]
			.map(([from, to], i) => wire('path ' + i, from, to, { look: i ? 'path' : 'ring', arrows: [false, true] }));
	return [
		...ends.map((end, i) => wire(i, first.device, end.device, {
			look: look === 'ring' || look === 'held' || hears(first) || hears(end) ? look : 'silent',
			arrows: [hears(first), hears(end) || look === 'ring'],
		})),
		...stops.map((stop, i) => wire('path ' + (i + 1), stop, stops[i + 1] || ends.at(-1)?.device, { look: 'path', arrows: [false, true] })),
	];
}

const callWires = map => map.icons.size ? map.calls.flatMap(call => wiresOfCall(map, call)).filter(wire => wire.from && wire.to && wire.from !== wire.to) : [];
