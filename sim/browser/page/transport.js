// The console's transport in the web page; see http.js of the console. Each mode has its own cluster, and only the one
// that is shown advances.
/* global $, el, button, handlers, live, notice, closeMenu, Process, savedScores, onClusterEvent, exerciseEntries */
/* exported post, get, download, saveAs, startConsole, openCluster, showCluster, clusters, startTransport */
const TICK_MS = 40, SLOW_MS = 1000, PATIENCE_MS = 60000;
const QUIET_TICKS = 25, QUIET_STRIDE = 4; // a quiet cluster gets only every fourth tick
const clusters = new Map(); // by mode
let shown = null;
let quiet = 0; // ticks since the last request or change

const ask = (path, body) => shown ? shown.ask({ path: '/' + path, body }) : Promise.resolve({});

async function post(path, body) {
	quiet = 0;
	const { text } = await ask(path, JSON.stringify(body));
	return text ? JSON.parse(text) : { status: 3, error: 'no cluster is running' };
}
const get = path => post(path, {});

function saveAs(name, data) {
	const href = URL.createObjectURL(new Blob([data], { type: 'application/octet-stream' }));
	el('a', { href, download: name }).click();
	setTimeout(() => URL.revokeObjectURL(href), PATIENCE_MS);
}

async function download(path, name, body = '') {
	const { text } = await ask(path, path === 'grades' ? JSON.stringify({ student: body, exercises: exerciseEntries() }) : body);
	if (text)
		saveAs(name, text);
}

function dispatch(name, text) {
	quiet = ['time', 'programs'].includes(name) && $('speed').value <= 1 ? quiet : 0;
	handlers.get(name)?.(text);
	onClusterEvent(name);
}

// Shows the mode's cluster, or that it has none.
function showCluster(mode) {
	const cluster = clusters.get(mode);
	shown = cluster;
	closeMenu();
	dispatch('anew', '{}');
	notice(cluster?.ready && cluster.stopped ? cluster.error : '');
	document.body.classList.toggle('empty', !cluster?.ready || cluster.stopped);
	if (cluster?.ready && !cluster.stopped)
		cluster.worker.postMessage({ path: '/events', body: '', id: -1 }); // which has no answer
}

// A console that sends its events to the page while it is shown.
function startConsole(args, files, options) {
	const cluster = new Process(args, files, (event, text) => {
		if (event === 'scenario')
			cluster.isScenario = true;
		else if (cluster === shown)
			dispatch(event, text);
	}, { stays: true, ...options });
	return cluster;
}

// Replaces the mode's cluster with that of a topology, database or scenario among the files. Resolves with its process,
// which has an `error` if it did not start, or with null if another one has replaced it meanwhile.
// With `keep`, the mode goes back to its last good cluster if this one does not start.
async function openCluster(mode, name, files, keep) {
	const cluster = startConsole(['console', '--', name], files, { state: savedScores() });
	const old = clusters.get(mode), lastGood = !keep ? null : old?.ready ? old : old?.lastGood;
	if (old !== lastGood)
		old?.stop();
	clusters.set(mode, Object.assign(cluster, { busy: TICK_MS, lastGood }));
	if (document.body.dataset.mode === mode)
		showCluster(mode);
	if ((await cluster.started).status)
		cluster.stop();
	if (cluster !== clusters.get(mode))
		return null;
	Object.assign(cluster, { ready: !cluster.stopped, busy: 0, lastGood: null });
	if (cluster.stopped && lastGood)
		clusters.set(mode, lastGood);
	else
		lastGood?.stop();
	if (cluster === shown)
		showCluster(mode);
	return cluster;
}

// `busy` is for how long a cluster has not answered. It counts ticks, because the clock also runs while the computer sleeps.
function tick() {
	const cluster = shown, waited = cluster?.busy && !cluster.stopped ? cluster.busy += TICK_MS : 0;
	$('working').toggleAttribute('hidden', waited < SLOW_MS);
	if (waited > PATIENCE_MS)
		cluster.stop('The simulation was stopped because it did not respond for 60 seconds. Longer runs need an installation of Rehome.');
	if (!cluster?.ready || cluster.busy || cluster.stopped || ++quiet > QUIET_TICKS && quiet % QUIET_STRIDE)
		return;
	cluster.busy = TICK_MS;
	cluster.ask({}).then(() => {
		cluster.busy = 0;
		if (cluster.stopped && cluster === shown) {
			live('stopped', false);
			notice(cluster.error);
		}
	});
}

function startTransport() {
	$('workspace').before(el('p', { id: 'working', class: 'working', role: 'status', hidden: true }, 'Simulating\u2026 ',
		button('Stop', () => shown.stop('You stopped the simulation.'))));
	setInterval(tick, TICK_MS);
}
