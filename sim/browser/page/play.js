// Play: a cluster to break. It begins as one of CLUSTERS, with a disaster of the front page, or with the replay of a link.
/* global $, el, symbol, button, act, notice, say, model, film, player, story, telling, handlers, leaveSteps, moveTime, contents, loaded, mode,
   setMode, forgetLink, clusters, openCluster, runCommand, exampleExport, openText, storePlace, keptPlace, go, DISASTERS */
/* exported playing, playLesson, playFiles, playDisaster, restartPlay, onPlayedStory, startPlay, LEAD_IN_MS */
const LEAD_IN_MS = 1500; // of the healthy cluster, before a disaster
const DISASTER_MAX_MS = 35000;
const START_SKIPS_MAX = 20;
// `calls` are [caller, number, the phone that answers]. They are placed when the device `awaited` is registered.
const CLUSTERS = [
	{ title: 'Three-site company', path: '/sim/topologies/call-center.lua', awaited: 'CTIP_6004',
		calls: [['2001', '2002', '2002'], ['1002', '1003', '1003'], ['denver-gw', '5553004', '3004'], ['office-gw', '5555000']] },
	{ title: 'Three servers, one site', path: '/sim/topologies/hotline.lua', calls: [['1001', '1002', '1002']] },
	{ title: 'One branch office', path: '/sim/topologies/gateways.lua', calls: [['1001', '2001', '2001']] },
	{ title: 'A single server', path: '/sim/browser/clusters/one-server.lua', calls: [['1001', '1002', '1002']] },
	{ title: 'Large company', path: '/sim/browser/clusters/large-company.lua', calls: [['1001', '2001', '2001']] },
	{ title: 'Example CUCM export' },
];
// The arguments of the last playFiles(). `started`, `ended`: how far the film of its scenario has been shown.
let playing = { files: new Map(), options: {} };

function playBuiltIn(path, options) {
	const name = path.split('/').at(-1);
	return playFiles(name, new Map([[name, contents.files[path]]]), options);
}

async function playCluster(choice) {
	if (choice.path)
		return playBuiltIn(choice.path, choice);
	const before = playing, files = [...exampleExport()].map(([path, text]) => ['export/' + path, text]);
	const { files: written, status, error } = await runCommand(['import', '--database', 'example.db', 'export'], files).result;
	if (status)
		say(error);
	else if (playing === before && mode === 'play')
		await playFiles('example.db', new Map([['example.db', written.get('example.db')]]), choice);
}

async function playDisaster(disaster) {
	setMode('play');
	await loaded;
	return playBuiltIn(`/sim/browser/disasters/${disaster.name}.lua`, { title: CLUSTERS[0].title, disaster });
}

function restartPlay() {
	const { name, files, options, place } = playing;
	if (place)
		return replayLesson(place);
	return name && !options.disaster ? playFiles(name, files, options) : playCluster(CLUSTERS[0]);
}

async function placeCalls(cluster, { calls = [], awaited }) {
	const ask = (path, body) => cluster.ask({ path, body: JSON.stringify(body) });
	const isAwaited = async () => {
		const { text } = await ask('/do', { verb: 'status', args: { json: true } });
		return text && !JSON.parse(JSON.parse(text).output).devices.find(device => device.name === awaited).at.length;
	};
	for (let skips = 0; awaited && skips < START_SKIPS_MAX && await isAwaited(); skips++)
		ask('/time', { time: 'skip' });
	for (const [caller, number, answerer] of calls) {
		ask('/do', { subject: 'phone', name: caller, verb: 'call', args: { number } });
		ask('/time', { time: 'skip' }); // until it rings
		if (answerer)
			ask('/do', { subject: 'phone', name: answerer, verb: 'answer', args: {} });
	}
	await ask('/time', { time: 'go' });
	if (calls.length && cluster === clusters.get(mode))
		Object.assign(cluster, { begins: model.now });
}

function showTitle(title) {
	const titles = new Set([...CLUSTERS.map(choice => choice.title), title]);
	$('clusters').replaceChildren(...[...titles].map(text => el('option', { selected: text === title }, text)));
}

// Takes the cluster of a finished lesson to Play, as it is.
function playLesson() {
	if (mode !== 'learn')
		return false;
	clusters.get('play')?.stop();
	clusters.set('play', clusters.get('learn')).delete('learn');
	playing = { files: new Map(), options: { moment: Infinity }, place: keptPlace() };
	showTitle(story.title);
	storePlace(null);
	forgetLink();
	setMode('play');
	drawEnding();
	return true;
}

// Runs the lesson again with the same answers. Its result leads back into Play.
function replayLesson(place) {
	clusters.get('learn')?.stop();
	clusters.delete('learn');
	storePlace(place);
	return go('learn');
}

// Options: a `title`, and `calls` to place as in CLUSTERS, a `disaster`, or the `moment` at which a replay opens.
async function playFiles(name, files, options = {}) {
	playing = { name, files: new Map([[name, files.get(name)], ...files]), options, ended: false };
	showTitle(options.title ?? name);
	setMode('play');
	drawEnding();
	const cluster = await openCluster('play', name, files);
	if (cluster?.stopped && mode === 'play')
		notice(cluster.error);
	else if (cluster)
		placeCalls(cluster, options);
}

// One that is still being simulated will open at its end.
function skipDisaster() {
	playing.skipped = true;
	if (playing.started)
		player.goTo(Infinity);
}

// The bar under the map keeps its place from the start, so that the map does not move at the end.
function drawEnding() {
	const { name, files, options: { disaster }, ended } = playing, bar = $('ending');
	const lua = button([symbol('code'), 'Show the Lua'], () => openText(name, files.get(name), { others: files, moment: player.t }),
		{ id: 'show-lua', class: 'button flat' });
	const close = button(symbol('cross'), () => { bar.hidden = true; }, { class: 'button flat', 'aria-label': 'Close' });
	bar.hidden = !disaster && name !== 'actions.lua';
	const advice = story?.verdict ? ' It ends early, because a check fails: ' + story.error.split('\n')[0] :
		' Watch it, or break something yourself.';
	if (!disaster)
		return bar.replaceChildren(el('p', {}, el('b', {}, 'A shared replay.'), advice),
			button([symbol('play'), 'Play from the start'], () => playing.started && player.play(player.from)), lua, close);
	if (!ended)
		return bar.replaceChildren(el('p', {}, el('b', {}, disaster.title + '.'), ' ' + disaster.question),
			button('Skip to the end', skipDisaster, { id: 'skip-disaster', class: 'button flat' }));
	const [question, label, command, args] = disaster.then, next = DISASTERS[(DISASTERS.indexOf(disaster) + 1) % DISASTERS.length];
	const answer = story.verdict ? story.error : story.events.findLast(([, kind]) => kind === 'said')?.[2] ?? '';
	bar.replaceChildren(el('p', {}, el('span', { id: 'conclusion' }, answer + ' '), el('b', {}, question)),
		button(label, e => { e.currentTarget.disabled = true; act(command, args); }, { id: 'try-next', class: 'button primary' }),
		button(['Next: ' + next.title, symbol('right')], () => playDisaster(next), { id: 'next-disaster' }), close);
}

// The scenario has run to its end, and the player shows its film.
function onPlayedStory() {
	if (!story.over || !model.ready || !film.marks.some(mark => mark.over) || telling.left)
		return;
	const { options: { disaster, moment }, ended } = playing;
	playing.started = false;
	leaveSteps(!ended);
	if (!disaster && story.verdict)
		drawEnding();
	if (playing.skipped && !ended) {
		player.goTo(Infinity);
	} else if (disaster && !ended) {
		player.play(film.beats.find(beat => beat.fault).start - LEAD_IN_MS);
		player.rate = Math.max(1, (player.length - player.x) / DISASTER_MAX_MS);
	} else if (!ended) {
		player.goTo(moment ?? player.from);
	}
	playing.started = true;
	onPlayerMoved();
}

// At the end of the film, the cluster runs on.
function onPlayerMoved() {
	if (model.session.length)
		$('conclusion')?.remove(); // it may no longer hold
	if (mode !== 'play' || !story?.over || !telling.left || !playing.started || playing.ended || !player.live)
		return;
	playing.ended = true;
	if (playing.options.disaster)
		drawEnding();
	moveTime('go');
}

function startPlay() {
	$('cluster').after(el('select', { id: 'clusters', class: 'button flat', 'aria-label': 'Cluster', onchange(e) {
		forgetLink();
		playCluster(CLUSTERS[e.target.selectedIndex]);
	} }));
	$('player').after(el('div', { id: 'ending', role: 'status', hidden: true }));
	handlers.set('moved', onPlayerMoved);
}
