// The front page. A disaster plays sim/browser/disasters/NAME.lua, which checks and says the answer to its `question`.
/* global el, symbol, button, disasterPicture, playDisaster */
/* exported DISASTERS, frontPage */
// `then` is the question at its end, and a button that tries it: [question, label, command, arguments].
const DISASTERS = [
	{ name: 'server-crash', title: 'A server crashes', question: 'Do calls in progress survive?',
		then: ['What if the backup crashes too?', 'Kill ccm3', 'kill', { target: 'ccm3' }] },
	{ name: 'server-hang', title: 'A server hangs', question: 'How long until anyone notices?',
		then: ['Do they return when it wakes up?', 'Thaw ccm2', 'thaw', { target: 'ccm2' }] },
	{ name: 'branch-cut-off', title: 'A branch is cut off', question: 'What can SRST keep working?',
		then: ['What if its router fails too?', 'Kill the SRST router', 'kill', { target: 'Denver:srst' }] },
	{ name: 'application-crash', title: 'The application dies', question: 'Where do the customers\u2019 calls go?',
		then: ['Does it take calls again after a restart?', 'Start it', 'start', { target: 'app:Call-center' }] },
	{ name: 'gateway-failure', title: '911 has no way out', question: 'Every phone works. One gateway does not.',
		then: ['What if the office loses its own?', 'Unplug office-gw', 'unplug', { phone: 'office-gw' }] },
	{ name: 'cluster-split', title: 'The cluster splits', question: 'Both halves run. Who can reach whom?',
		then: ['Would a crash be better?', 'Kill ccm1', 'kill', { target: 'ccm1' }] },
];
const WAYS_ON = [
	['play', 'bolt', 'Break it yourself', 'Any server, link or application'],
	['learn', 'book', 'Learn failover', 'Short lessons, no CUCM'],
	['design', 'server', 'Design a cluster', 'See what it survives'],
	['bring', 'file', 'Audit your export', 'Drop a Bulk Administration file'],
	['write', 'code', 'Write a test', 'Script a failure, run it in CI'],
];

// enter(name) opens a mode.
function frontPage(enter) {
	const words = (title, text) => el('span', { class: 'words' }, el('b', {}, title), ' ', el('span', {}, text));
	const badge = icon => el('span', { class: 'icon' }, symbol(icon));
	const card = disaster => button([disasterPicture(disaster.name), words(disaster.title, disaster.question), badge('play')],
		() => playDisaster(disaster), { class: 'disaster', 'data-disaster': disaster.name });
	const way = ([mode, icon, title, text]) => button([badge(icon), words(title, text)], () => enter(mode), { class: 'way' });
	return el('section', { id: 'front', 'aria-label': 'Front page' },
		el('p', { class: 'headline' }, 'Break a simulated Cisco CallManager phone system, ',
			el('span', {}, 'and see whether its phones, calls and applications recover.')),
		el('h2', { class: 'eyebrow' }, 'Pick a disaster'),
		el('div', { id: 'disasters' }, DISASTERS.map(card)),
		el('div', { id: 'ways-on' }, WAYS_ON.map(way)));
}
