// Reads the scoreboard of a film (sim/verb/scoreboard.h) at the film's position.
/* exported hasScores, scoresOnRequest, scoreOf, unreachedSites */
const ABILITY_KINDS = ['inside', 'out', 'emergency', 'application'];

function hasScores(film) {
	return film.of.scoreboard.length > 0;
}

// Whether the cluster is so large that the values for its present state must be asked for.
function scoresOnRequest(film) {
	const board = film.of.scoreboard[0]?.last;
	return Boolean(board?.on_request && !board.known);
}

// Returns [{ kind, name, number, yes, no, unknown, calls, farCalls }]. The counts are of phones. A call is { from, phones,
// number, works, story }. "Inside" also has `farCalls`, each with the other site `to` which it was placed.
function scoreOf(film, siteName) {
	const board = film.of.scoreboard[0], { known, abilities = {} } = board?.value ?? board?.values[0] ?? {};
	const devices = film.present('pool').filter(pool => pool.value.site === siteName).flatMap(pool => pool.devices);
	const phones = devices.filter(device => device.value && device.number && device.type.endsWith('phone')).length;
	const callsFor = key => known && film.time >= film.merged && film.named.score.get(key + ' ' + siteName)?.value || [];
	return Object.entries(phones ? abilities : {}).map(([key, number]) => {
		const calls = callsFor(key), farCalls = key === 'inside' ? callsFor('sites') : [];
		const count = works => calls.reduce((sum, call) => call.works === works ? sum + call.phones : sum, 0);
		const [kind, name] = ABILITY_KINDS.includes(key) ? [key, ''] : ['application', key];
		const unknown = calls.length ? count(null) : phones;
		return { kind, name, number: calls[0]?.number ?? number, yes: count(true), no: count(false), unknown, calls, farCalls };
	}).sort((a, b) => ABILITY_KINDS.indexOf(a.kind) - ABILITY_KINDS.indexOf(b.kind));
}

// The other sites that some of the phones cannot call. With `byAll`, those that none of them can.
function unreachedSites({ farCalls = [] }, byAll) {
	const failed = new Set(farCalls.filter(call => call.works === false).map(call => call.to));
	return [...failed].filter(site => !byAll || farCalls.every(call => call.to !== site || call.works === false));
}
