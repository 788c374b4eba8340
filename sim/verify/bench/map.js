// Appended to the report of map.lua. It replaces the page with times in milliseconds, one on each line, or with -1 if
// the map does not show the failover.
/* global PHONES, RUNS, Film, film, filmData, player */

// Includes the style and layout that the action makes necessary.
function stopwatch(action) {
	const start = performance.now();
	action();
	document.body.getBoundingClientRect();
	return performance.now() - start;
}

// The film in two parts, as a live console would get it.
function splitFilm(ms) {
	const { changes } = filmData;
	let i = 0, us = 0, thing = 0;
	for (; us + changes[i] <= ms * 1000; i += 3) {
		us += changes[i];
		thing += changes[i + 1];
	}
	return [{ ...filmData, changes: changes.slice(0, i) },
		{ ...filmData, since: filmData.next, things: [], changes: [us + changes[i], thing + changes[i + 1], ...changes.slice(i + 2)] }];
}

function measureMap() {
	const fault = film.beats.find(beat => beat.fault), before = fault.start - 1, [early, late] = splitFilm(before), text = JSON.stringify(late);
	const all = test => film.present('device').filter(device => test(device.value.at)).length === PHONES;
	return Array.from({ length: RUNS }, () => {
		stopwatch(() => player.goTo(before));
		const began = all(node => node === 1), redraw = stopwatch(() => player.goTo(film.now)), live = new Film();
		if (!began || !all(node => node > 1))
			throw new Error('no failover');
		const unchanged = stopwatch(() => player.map.draw(film));
		stopwatch(() => player.goTo(before));
		const failed = stopwatch(() => player.goTo(fault.end));
		live.add(early);
		return [redraw, failed, unchanged, stopwatch(() => live.add(late)), stopwatch(() => JSON.parse(text))];
	}).flat();
}

let mapTimes = [-1];
try {
	mapTimes = measureMap();
} finally {
	const root = document.createElement('pre');
	root.append('\n' + mapTimes.map(ms => ms.toFixed(1) + '\n').join(''));
	document.replaceChildren();
	document.append(root);
}
