// The small pictures of the front page. Each is 392 by 154 units, and a position is the center of a shape.
/* global svg, symbol, fillElement */
/* exported disasterPicture */
function disasterPicture(name) {
	const group = (look, ...shapes) => svg('g', { class: look }, ...shapes);
	const box = (x, y, width, height, rx) => svg('rect', { x: x - width / 2, y: y - height / 2, width, height, rx });
	const disc = (cx, cy, r) => svg('circle', { cx, cy, r });
	const icon = (kind, x, y, size = 15) => fillElement(symbol(kind), { x: x - size / 2, y: y - size / 2, width: size, height: size, class: kind }, []);
	const label = (text, x, y, look) => svg('text', { x, y, class: look }, text);
	const wire = (look, d) => svg('path', { class: 'line ' + look, d });
	const server = (text, x, y, look) => group('filled ' + look, box(x, y, 92, 37, 9), label(text, x, y));
	const broken = (text, x, y, width) => group('killed', box(x, y, width, 36, 9), disc(x - width / 2 + 24, y, 9),
		icon('cross', x - width / 2 + 24, y), label(text, x + 12, y));
	const tray = (x, y, width) => group('tray', box(x, y, width, 41, 9));
	const phones = (n, x, y, look) => Array.from({ length: n }, (_, i) => group(look, disc(x + 32 * i, y, 13), icon('phone', x + 32 * i, y)));
	const pool = (n, x, y, look) => [tray(x, y, 32 * n + 12), ...phones(n, x - 16 * (n - 1), y, 'filled ' + look)];
	const party = (kind, x, y, r, look) => group('hollow ' + look, disc(x, y, r), icon(kind, x, y, r + 4));
	const beat = way => `l${4 * way}-8l${6 * way} 16l${4 * way}-8`;
	const pictures = {
		'server-crash': () => [wire('lost', 'M110 56v20h68v18'), wire('m3', `M282 56v12q0 8-8 8h-20${beat(-1)}h-18q-8 0-8 8v10`),
			broken('ccm2', 110, 37, 92), server('ccm3', 282, 37, 'm3'), tray(196, 114, 242), group('capsule', box(126, 114, 86, 32, 16)),
			phones(1, 98, 114, 'hollow green'), group('green', icon('media', 126, 114, 22)), phones(1, 154, 114, 'hollow green'),
			phones(4, 199, 114, 'filled m3')],
		'server-hang': () => [wire('m2', `M103 62h14m-7 0v8q0 8 8 8h6${beat(1)}h32${beat(1)}h8q8 0 8 8v8`),
			group('iced m2', box(110, 37, 92, 37, 9), icon('frozen', 87, 37, 18), label('ccm2', 121, 37)), server('ccm3', 282, 37, 'm3'),
			label('no answer', 240, 78, 'small amber'), tray(196, 114, 236), phones(7, 100, 114, 'hollow waiting m2')],
		'branch-cut-off': () => [group('torn', svg('path', { d: 'M134 63h30l-6 8l8 6l-6 10h-26M204 63h-30l6 8l-6 6l6 10h24' })),
			wire('lost', 'M70 56v19h86m28 0h66v19'), wire('m1', 'M48 56v38'), wire('m0', 'M302 56v38'), label('WAN', 169, 47, 'small red'),
			server('ccm1', 70, 37, 'm1'), server('SRST', 302, 37, 'm0'), pool(3, 70, 114, 'm1'), pool(4, 302, 114, 'm0')],
		'application-crash': () => [wire('lost', 'M196 56v38'), wire('audio green', 'M66 114h76'), wire('pending amber', 'M250 114h74'),
			broken('Call center', 196, 37, 142), tray(196, 114, 108), label('Customer', 48, 82, 'small green'), party('person', 48, 114, 18, 'green'),
			...['route', 'port', 'port'].map((kind, i) => group('slashed red', box(164 + 32 * i, 114, 24, 24, 6), icon(kind, 164 + 32 * i, 114),
				wire('', `M${154 + 32 * i} 124l20-20`))),
			group('hollow amber', disc(343, 114, 18), label('?', 343, 114))],
		'gateway-failure': () => [group('sea', box(196, 136, 900, 38, 0)), label('Public network', 62, 136, 'small on-sea'),
			wire('audio green', 'M165 58v20q0 8 8 8h43'), wire('lost', 'M275 104v18'), pool(4, 117, 38, 'm1'), broken('Gateway', 275, 86, 118),
			party('siren', 275, 136, 14, 'on-sea'), label('911', 309, 136, 'on-sea')],
		'cluster-split': () => [wire('m1', `M88 56v38M134 37h13${beat(1)}h20m0-6v12`), wire('m3', `M304 56v38M258 37h-13${beat(-1)}h-20m0-6v12`),
			wire('red', 'M199 12l-8 20l10 22l-10 24l10 24l-9 20l6 18'), server('ccm1', 88, 37, 'm1'), server('ccm3', 304, 37, 'm3'),
			pool(4, 88, 114, 'm1'), pool(4, 304, 114, 'm3')],
	};
	return svg('svg', { class: 'picture', viewBox: '0 0 392 154', 'aria-hidden': 'true' }, ...pictures[name]());
}
