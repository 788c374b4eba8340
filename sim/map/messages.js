// The few messages that explain a change. They travel along the wires when the player gets to that change.
/* exported sendMessages */
const MESSAGES_MAX = 6, MESSAGE_GAP_MS = 300;
const TIMER_MESSAGES = ['keepalive', 'polls'];

const poolMessages = (text, back) => event => [...new Set(event.subjects.map(device => device.pool))]
	.map(pool => ({ wire: `pool ${pool.name} member ${event.node}`, text, back }));
const loginMessages = event => event.subjects.map(app => ({ wire: `app ${app.name} member ${event.node}`, text: 'login' }));
const appMessages = (text, look) => (event, film) => {
	const { name } = film.program(event.app, 'application'), provider = film.named.provider.get(name)?.value;
	return [{ wire: `app ${name} member ${provider?.at || provider?.group[0]}`, text, look, back: true }];
};

const EVENT_MESSAGES = {
	registers: poolMessages('register'),
	failsOver: poolMessages('register'),
	returns: poolMessages('register'),
	rings: poolMessages('ring', true),
	connects: loginMessages,
	switches: loginMessages,
	told: appMessages('event'),
	refused: appMessages('refused', 'refusal'),
};

// `beat` has just been reached, or is null. `expired` are the map's timers that have just ended.
function sendMessages(map, beat, expired) {
	const keepalives = expired.filter(timer => timer.wire && TIMER_MESSAGES.includes(timer.wait.words))
		.map(({ wire }) => ({ wire, text: 'keepalive', look: map.below.paths.get(wire)?.matches('.belief') ? 'lost' : '' }));
	const messages = [...keepalives, ...beat?.events.flatMap(event => EVENT_MESSAGES[event.type]?.(event, map.film) || []) || []];
	const distinct = new Map(messages.map(message => [message.wire + ' ' + message.text, message]));
	if (!map.parts.calm.matches && map.below.layer.children.length <= MESSAGES_MAX)
		[...distinct.values()].slice(0, MESSAGES_MAX).forEach((message, i) => map.below.send(message, Math.min(i, 2) * MESSAGE_GAP_MS));
}
