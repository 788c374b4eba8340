// The calls at the film's position: each device's legs, with what their story adds.
/* exported callsOf, failureOf, callWords, callNotes, listCalls */
const LEG_WORDS = {
	OFFERING: 'rings from', ACCEPTED: 'rings from', PROCEEDING: 'calls', RINGBACK: 'calls', CONNECTED: 'talks to', ONHOLD: 'holds',
	PRESERVED: 'still talks to',
};
const TONE_WORDS = { BUSY: 'busy tone', REORDER: 'call failed', DISCONNECTED: 'call ended' };
const HOP_WORDS = { forwarded: 'forwards', redirected: 'redirects', transferred: 'transfers' };

// [{ gci, state, line, party, caller, path, parked, deaf, alone, peer }]; see sim/state/film.h. A trunk's
// or gateway's leg is `routed`.
function callsOf(film, device) {
	const stories = film.named.story.get(device.name)?.value?.legs || [];
	return (film.named.calls.get(device.name)?.value || []).filter(leg => leg.state !== 'UNKNOWN')
		.map(leg => ({ ...leg, routed: !!device.value?.group, ...stories.find(story => story.gci === leg.gci && story.line === leg.line) }));
}

// { outcome, why } if the device's newest call has failed or was dropped.
const failureOf = (film, device) => film.named.story.get(device.name)?.value?.failure;

// `short` can shorten a number.
function callWords({ state, party, routed, path, parked, deaf, alone }, short = number => number) {
	const words = LEG_WORDS[state];
	if (!words)
		return TONE_WORDS[state] || 'dials';
	if (routed && state === 'OFFERING')
		return 'is offered a call';
	if (parked)
		return 'parked at ' + party;
	if (alone)
		return 'call not cleared';
	if (words === 'calls' && path?.length)
		return 'calls ' + [...new Set([...path.map(hop => hop.number), party])].map(short).join(' \u2192 ');
	if (!party)
		return words.replace(/ \w+$/, '');
	return (deaf ? 'in a call with' : words) + ' ' + short(party);
}

// One { gci, legs: [{ device, leg }], look, path } for each global call ID.
function listCalls(film) {
	const calls = new Map();
	for (const thing of film.present('calls')) {
		const device = film.named.device.get(thing.name);
		for (const leg of device?.value ? callsOf(film, device) : [])
			(calls.get(leg.gci) || calls.set(leg.gci, []).get(leg.gci)).push({ device, leg });
	}
	return [...calls].map(([gci, legs]) => {
		const has = state => legs.some(({ leg }) => leg.state === state);
		const look = has('PRESERVED') ? 'preserved' : has('ONHOLD') ? 'held' : has('CONNECTED') ? 'talk' : 'ring';
		return { gci, legs, look, path: legs.find(({ leg }) => leg.path)?.leg.path || [] };
	});
}

// What a device has to say about calls besides callWords(). `calls` is the result of listCalls().
function callNotes(film, device, calls, short) {
	const notes = [], failure = failureOf(film, device), [leg] = callsOf(film, device);
	const own = leg && calls.find(call => call.gci === leg.gci), hop = own?.path.at(-1);
	if (hop && !['PROCEEDING', 'RINGBACK'].includes(leg.state) && LEG_WORDS[leg.state])
		notes.push(leg.caller ? 'dialed ' + short(own.path[0].number) : `${hop.how} from ${short(hop.number)}`);
	if (own?.look === 'held' && leg.state !== 'ONHOLD')
		notes.push('is on hold');
	else if (leg?.deaf)
		notes.push('hears nothing');
	else if (leg?.state === 'PRESERVED' && !leg.alone)
		notes.push('audio needs no server');
	if (failure && (!leg || failure.outcome === 'dropped' && !LEG_WORDS[leg.state]))
		notes.push('last call ' + failure.outcome + (failure.outcome === 'dropped' && device.value.drops ? ': H.323 does not preserve it' : ''));
	const passed = device.number && calls.findLast(call => call !== own && call.path.some(h => h.number === device.number));
	const passing = passed && passed.path.find(h => h.number === device.number);
	if (HOP_WORDS[passing?.how])
		notes.push(leg ? `${passing.how} another call` : passing.rule || HOP_WORDS[passing.how] + ' the call');
	return notes;
}
