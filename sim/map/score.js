// Reads the scoreboard of a film (sim/verb/scoreboard.h) at the film's position.
/* exported hasScores, scoresOnRequest, scoreOf */

function hasScores(film) {
	return film.of.scoreboard.length > 0;
}

// Whether the cluster is so large that the values for its present state must be asked for.
function scoresOnRequest(film) {
	const board = film.of.scoreboard[0]?.last;
	return Boolean(board?.on_request && !board.known);
}

// Returns [{ kind, name, number, yes, no, unknown, calls: [{ from, phones, number, works, story }] }]. The counts are of phones.
function scoreOf(film, siteName) {
	const abilities = film.named.abilities.get(siteName);
	const { phones, list = [] } = abilities?.value ?? abilities?.values[0] ?? {};
	const known = film.of.scoreboard[0]?.value?.known && film.time >= film.merged;
	return list.map((ability, index) => {
		const calls = known && film.named.score.get(index + ' ' + siteName)?.value || [];
		const count = works => calls.reduce((sum, call) => call.works === works ? sum + call.phones : sum, 0);
		const yes = count(true), no = count(false);
		return { ...ability, number: calls[0]?.number ?? ability.number, yes, no, unknown: phones - yes - no, calls };
	});
}
