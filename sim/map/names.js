// How the map writes names and times.
/* global plural, listOf */
/* exported capital, ROLE_NAMES, deviceLabel, withoutDomain, abridged, shortLabels, devicesTitle, nodeTitle, serverTitle, programTitle,
   programLabel, clockOf, countdown, duration */
const ROLE_NAMES = { callmanager: 'CallManager', ctimanager: 'CTIManager' };
const LABEL_MAX = 7, HOST_MAX = 16; // characters of a number and of a node's name

const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

// ---- devices ----

const deviceLabel = device => device.number || device.name;
const withoutDomain = name => name.replace(/(?<=[a-z][\w-]*)(\.[a-z][\w-]*){2,}$|(?<=^[a-z][\w-]*)\.[a-z]+$/i, '');

// Returns a function that shortens a number to an ending that no device with another number has, and a name by its domain.
function shortLabels(devices) {
	const numbers = [...new Set(devices.map(device => device.number))];
	return label => {
		if (!/^\\?\+?\d+$/.test(label))
			return abridged(withoutDomain(label), HOST_MAX);
		for (let n = 4; label.length > LABEL_MAX && numbers.includes(label) && n < label.length - 1; n++)
			if (!numbers.some(other => other !== label && other.endsWith(label.slice(-n))))
				return '\u2026\u2060' + label.slice(-n); // with a word joiner
		return label;
	};
}

function devicesTitle(devices) {
	if (devices.length <= 4)
		return listOf(devices.map(device => withoutDomain(deviceLabel(device))).sort());
	return plural(devices.length, devices.every(device => device.type === devices[0].type) ? devices[0].type : 'device');
}

// ---- nodes and programs ----

// Similar names tend to differ at their end, so this keeps both ends.
const abridged = (name, most) => name.length > most ? name.slice(0, most / 2 - 1) + '\u2026' + name.slice(-most / 2) : name;
const shortHost = name => abridged(withoutDomain(name), HOST_MAX);

// Shortened, unless another node would then have the same name.
function nodeTitle(film, number) {
	const name = film.nodeName(number), short = shortHost(name);
	return short === name || film.of.node.some(node => node.number !== number && shortHost(node.name) === short) ? name : short;
}

const serverTitle = (film, node) => film.program(node)?.role === 'router' ? 'the SRST router' : nodeTitle(film, node);
const programLabel = program => ROLE_NAMES[program.role] || program.values.find(value => value)?.title || program.name;

function programTitle(film, program) {
	switch (program.role) {
	case 'application':
		return 'the application ' + programLabel(program);
	case 'router':
		return 'the SRST router of ' + (program.values.find(value => value)?.site ?? program.name);
	case 'phones':
		return 'the phone simulator';
	default:
		return `the ${programLabel(program)}${program.role === 'service' ? ' service' : ''} on ${nodeTitle(film, program.node)}`;
	}
}

// ---- times ----

// "1:05", or with up to three decimals "1:05.3".
function clockOf(ms, decimals = 0) {
	const time = Math.floor(Math.max(ms, 0) + 1e-6), s = Math.floor(time / 1000), pad = (n, width) => String(n).padStart(width, '0');
	const minutes = s >= 3600 ? Math.floor(s / 3600) + ':' + pad(Math.floor(s / 60) % 60, 2) : Math.floor(s / 60);
	return minutes + ':' + pad(s % 60, 2) + (decimals ? '.' + pad(time % 1000, 3).slice(0, decimals) : '');
}

// Rounded up to seconds.
function countdown(ms) {
	const s = Math.max(Math.ceil(ms / 1000), 0), hours = Math.floor(s / 3600), minutes = Math.floor(s / 60) % 60;
	if (hours)
		return `${hours}\u00a0h ${minutes}\u00a0min`;
	return s < 100 ? s + '\u00a0s' : `${minutes}\u00a0min` + (s % 60 ? ` ${s % 60}\u00a0s` : '');
}

// Rounded to the nearest unit.
function duration(ms) {
	if (ms < 995)
		return Math.max(Math.round(ms), 1) + '\u00a0ms';
	return ms < 9950 ? +(ms / 1000).toFixed(1) + '\u00a0s' : countdown(ms - 500);
}
