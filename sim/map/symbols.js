// The symbols of the map and its pages. Each is a path in a square of 24 units.
/* global svg */
/* exported symbol */
const circlePath = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

const LINE_SYMBOLS = {
	application: 'M4.5 13v-1a7.5 7.5 0 0 1 15 0v1M4.5 13h3v5h-3zM16.5 13h3v5h-3zM19.5 18q0 3-6.5 3',
	book: 'M12 6.5Q8 4 4 5v13q4-1 8 1.5q4-2.5 8-1.5V5q-4-1-8 1.5v13',
	check: 'M5 12.5l4.5 4.5L19 7',
	clock: circlePath(12, 12, 9) + 'M12 7.5V12l3 2',
	code: 'M9 7l-5 5l5 5M15 7l5 5l-5 5',
	cross: 'M7 7l10 10M17 7L7 17',
	cut: 'M3 12h5.5M15.5 12H21M14 5l-4 14',
	dash: 'M7 12h10',
	directory: 'M6 4h13v16H6zM4 8h3M4 12h3M4 16h3M10.5 9h5M10.5 13h5',
	down: 'M7 10l5 5l5-5',
	download: 'M12 4v11M8 11.5l4 3.5l4-3.5M5 20h14',
	file: 'M6 3.5h8l4.5 4.5v12.5H6zM9 13.5l2.5 2.5l4-5',
	frozen: 'M12 3v18M4 7.5l16 9M4 16.5l16-9M9.5 4L12 6.5L14.5 4M9.5 20l2.5-2.5l2.5 2.5',
	gateway: 'M8 19V5L4.5 8.5M8 5l3.5 3.5M16 5v14l-3.5-3.5M16 19l3.5-3.5',
	globe: circlePath(12, 12, 9) + 'h18M12 3q-7 9 0 18q7-9 0-18',
	keypad: 'M6 6h1M11.5 6h1M17 6h1M6 12h1M11.5 12h1M17 12h1M6 18h1M11.5 18h1M17 18h1',
	lock: 'M6 11h12v9H6zM8.5 11V8a3.5 3.5 0 0 1 7 0v3',
	media: 'M4 11v2M8 8v8M12 5v14M16 8v8M20 11v2',
	menu: 'M4 7h16M4 12h16M4 17h16',
	muted: 'M4 9.5h3l4.5-4v13L7 14.5H4zM16 9.5l5 5M21 9.5l-5 5',
	panel: 'M4 5h16v14H4zM14.5 5v14',
	person: circlePath(12, 8, 3.5) + 'M5 20q1-6 7-6t7 6',
	next: 'M7 6.5l7.5 5.5L7 17.5zM17.5 6.5v11',
	previous: 'M17 6.5L9.5 12l7.5 5.5zM6.5 6.5v11',
	plus: 'M12 6v12M6 12h12',
	port: 'M5 7.5h14V15h-3.5v3h-7v-3H5zM10 7.5v3M14 7.5v3',
	power: 'M12 3.5V11M7 6.5a7.5 7.5 0 1 0 10 0',
	redo: 'M15 5l4 4l-4 4M19 9H10a5 5 0 0 0 0 10h4',
	restart: 'M5.5 9A7.2 7.2 0 1 1 5 14M5 4v5h5',
	right: 'M10 7l5 5l-5 5',
	ring: 'M5 17h14l-2-3v-4a5 5 0 0 0-10 0v4zM10.5 20h3',
	route: 'M12 19v-6.5L7.5 7M12 12.5L16.5 7',
	router: circlePath(12, 12, 9) + circlePath(12, 12, 3.5) + 'M5.6 5.6l3.9 3.9M18.4 5.6l-3.9 3.9M5.6 18.4l3.9-3.9M18.4 18.4l-3.9-3.9',
	server: 'M4 5h16v6H4zM4 13h16v6H4zM7.5 8h1M7.5 16h1',
	share: 'M12 15V4M8 7.5L12 4l4 3.5M5 12v8h14v-8',
	screen: 'M4 9V5h4M16 5h4v4M20 15v4h-4M8 19H4v-4',
	siren: 'M7 16.5V12a5 5 0 0 1 10 0v4.5M5 16.5h14V20H5zM12 2.5V4M4.5 5.5l1 1M19.5 5.5l-1 1',
	trunk: 'M5 9h14l-3.5-3.5M19 15H5l3.5 3.5',
	undo: 'M9 5L5 9l4 4M5 9h9a5 5 0 0 1 0 10h-4',
};
const SOLID_SYMBOLS = {
	bolt: 'M14 2L5 13.5h6L10 22l9-12h-6z',
	pause: 'M7 5h3.5v14H7zM13.5 5H17v14h-3.5z',
	phone: 'M5.5 5l2-.7q.8-.2 1.2.6l1.4 3q.3.7-.3 1.3L8.6 10.3q1.7 3.4 5.1 5.1l1.1-1.2q.6-.6 1.3-.3l3 1.4' +
		'q.8.4.6 1.2l-.7 2q-.4 1.1-1.6 1.1C10.4 19.4 4.6 13.6 4.4 6.6q0-1.2 1.1-1.6z',
	play: 'M8 5l11.5 7L8 19z',
};

function symbol(name) {
	const solid = name in SOLID_SYMBOLS;
	return svg('svg', { class: solid ? 'symbol solid' : 'symbol', viewBox: '0 0 24 24', 'aria-hidden': 'true' },
		svg('path', { d: solid ? SOLID_SYMBOLS[name] : LINE_SYMBOLS[name] }));
}
