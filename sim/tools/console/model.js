'use strict';
// The cluster as this page knows it: a snapshot, and what has happened since. Names come from administrators:
// they are only ever put into the page as text.
const APP = { callmanager: 100, ctimanager: 200, phones: 300, cti: 400, management: 500 };
const ROWS_MAX = 3000, ALARMS_MAX = 300;
const SERVING = new Set(['registered', 'originating', 'owner_alive', 'leaving', 'unregistering']);

const model = {
	ready: false, early: [], // news that came before the snapshot
	host: '', address: '', topology: '', now: 0, nodes: [],
	sites: [],	      // as in `rehome status --json`
	programs: new Map(),  // "node,application": { key, name, node, app, state, signals, rate }
	devices: [],	      // { i, name, kind, number, node, calls }; node: the number of where it is, 0 = nowhere
	byName: new Map(),
	stations: new Map(),  // process: { name, state, calls: Map }; of a phone itself, too
	providers: new Map(), // process: { name, state }
	links: new Map(),     // "program>peer": { from, to, up, reason }
	connected: new Map(), // device name: its most recent connected call leg
	trunks: [], routeLists: [], trunksStale: false, // as in `rehome status --json`
	chart: { nodes: [], samples: [], faults: [], complete: true }, // see sim/report/chart.h
	rows: [], rowsGone: 0, alarms: [], alarmsGone: 0, session: [], cuts: new Set(),
	unreplicated: new Set(), // the names of nodes whose replication is broken
};
const changed = new Set(); // parts of the page that have to be drawn anew
const moved = new Set();   // devices that are elsewhere than drawn

const programOf = process => process.split(',', 2).join(',');
const serverName = node => model.nodes[node - 1] || model.sites.find(s => s.router_node === node)?.router;
const programName = key => (model.programs.get(key) || { name: key }).name;

function placeDevice(name) {
	const device = model.byName.get(name);
	if (!device) {
		changed.add('calls'); // it may be a trunk
		return;
	}
	let node = 0;
	const calls = [];
	// A frozen CallManager still lists the devices and calls that have moved on without it.
	const frozen = process => !process.includes(`,${APP.phones},`) && model.programs.get(programOf(process))?.state === 'frozen';
	const current = [...device.stations].filter(process => !frozen(process));
	const left = current.some(process => {
		const { state } = model.stations.get(process);
		return process.includes(`,${APP.phones},`) ? state === 'preserved' : SERVING.has(state);
	});
	for (const process of left ? current : device.stations) {
		const s = model.stations.get(process);
		if (s.state === 'preserved') // the phone itself: no CallManager knows that call any more
			calls.push({ line: device.number, party: '', ...model.connected.get(name), call: process, state: 'PRESERVED' });
		else if (SERVING.has(s.state) && !process.includes(`,${APP.phones},`))
			node = +process.split(',', 1)[0];
		for (const [call, c] of s.calls)
			calls.push({ call, ...c });
	}
	device.node = node;
	device.calls = calls;
	moved.add(device);
	changed.add('devices').add('calls');
}

function station(process, name, state) {
	let s = model.stations.get(process);
	if (state === null) {
		if (!s)
			return;
		model.stations.delete(process);
		if (model.byName.has(s.name))
			model.byName.get(s.name).stations.delete(process);
	} else {
		if (!s)
			model.stations.set(process, s = { name: '', state: '', calls: new Map() });
		if (name) {
			s.name = name;
			if (model.byName.has(name))
				model.byName.get(name).stations.add(process);
		}
		if (state)
			s.state = state;
	}
	placeDevice(s.name);
}

function onCall([process, call, state, line, party, gci]) {
	const s = model.stations.get(process);
	if (!s)
		return;
	if (state)
		s.calls.set(call, { state, line, party, gci });
	else
		s.calls.delete(call);
	placeDevice(s.name);
}

function onProvider([process, name, state]) {
	const p = model.providers.get(process) || { name: '', state: '' };
	if (state === null)
		model.providers.delete(process);
	else
		model.providers.set(process, { name: name || p.name, state: state || p.state });
	changed.add('nodes');
}

function onLink(from, to, up, reason) {
	model.links.set(from + '>' + to, { from, to, up: !!up, reason });
	changed.add('links');
}

// A program that is gone has nothing any more.
function forget(program) {
	for (const process of [...model.stations.keys()])
		if (programOf(process) === program)
			station(process, null, null);
	for (const process of [...model.providers.keys()])
		if (programOf(process) === program)
			model.providers.delete(process);
	for (const [key, link] of model.links)
		if (link.from === program)
			model.links.delete(key);
	changed.add('links').add('nodes');
}

function onPrograms(list, sites) {
	model.sites = sites || [];
	const keys = new Set();
	for (const p of list) {
		const key = p.node + ',' + p.app, old = model.programs.get(key);
		keys.add(key);
		if (old && old.state !== p.state && p.app === APP.callmanager && model.trunks.length + model.routeLists.length)
			model.trunksStale = true;
		if (old && old.state !== 'down' && p.state === 'down')
			forget(key);
		model.programs.set(key, { signals: 0, rate: 0, ...old, ...p, key, code_yellow: p.code_yellow ?? old?.code_yellow });
	}
	for (const key of model.programs.keys())
		if (!keys.has(key))
			model.programs.delete(key);
	changed.add('nodes').add('ladder');
}

function onSnapshot(s) {
	Object.assign(model, { ready: true, host: s.host, address: s.address, listen: s.listen?.split(','), now: s.now, nodes: s.nodes,
		topology: s.topology.name, realistic: s.realistic, trunks: s.trunks || [], routeLists: s.route_lists || [] });
	for (const map of [model.programs, model.byName, model.stations, model.providers, model.links])
		map.clear();
	moved.clear();
	onPrograms(s.programs, s.sites);
	const keyOf = new Map(s.programs.map(p => [p.name, p.node + ',' + p.app]));
	model.devices = s.devices.map((d, i) => ({ i, name: d.name, kind: d.bindings ? 'outside phone' : d.kind, number: d.number, node: 0,
		calls: [], stations: new Set() }));
	for (const d of model.devices)
		model.byName.set(d.name, d);
	for (const d of s.devices) {
		for (const at of d.at) {
			model.stations.set(at.process, { name: d.name, state: at.state,
				calls: new Map(at.calls.map(c => [c.call, c])) });
			model.byName.get(d.name).stations.add(at.process);
		}
		if (d.phone)
			station(d.phone.process, d.name, d.phone.state);
		placeDevice(d.name);
	}
	for (const trunk of model.trunks)
		for (const c of trunk.calls)
			model.stations.set(c.process, { name: trunk.name, state: '', calls: new Map([[c.call, c]]) });
	for (const p of s.providers)
		onProvider([p.process, p.user, p.state]);
	for (const l of s.links)
		onLink(keyOf.get(l.from), keyOf.get(l.to), l.in_service, l.reason);
	model.unreplicated = new Set((s.stale || []).filter(n => n.state === 'broken').map(n => n.node));
	model.cuts = new Set(s.links.filter(l => l.cut).map(l => [l.from, l.to].sort().join(' ')));
	for (const part of ['all', 'nodes', 'devices', 'calls', 'trunks', 'links', 'ladder', 'alarms'])
		changed.add(part);
	for (const news of model.early.splice(0))
		onNews(news);
}

// "%UC_SDL-3-SDLLinkOOS: %[NodeID=ccm2]...: sentence"
function readAlarm(time, text) {
	const m = /^%UC_[^-]*-(\d)-([^:]+): ?%?((?:\[[^\]]*\])*):? ?(.*)$/s.exec(text);
	return m ? { time, severity: +m[1], name: m[2], fields: m[3].slice(1, -1).split(']['), text: m[4] } :
		{ time, severity: 5, name: text, fields: [], text: '' };
}

function onConnected(calls) {
	for (const [name, [, , , line, party, gci]] of Object.entries(calls))
		model.connected.set(name, { line, party, gci });
}

// Earlier rows are only displayed: the snapshot that follows already reflects them.
function onHistory(history) {
	Object.assign(model, { ready: false, early: [], rows: [], alarms: [], rowsGone: history.omitted.rows,
		alarmsGone: history.omitted.alarms });
	history.rows.forEach(addRow);
	model.connected.clear();
	onConnected(history.connected);
}

function onRow(row) {
	const [, kind, from, , name, device, text] = row;
	if (kind === 'shown') { // name: the number of an agent who sees it at his phone
		const agent = name && model.devices.find(d => d.kind === 'phone' && d.number === name);
		onShown(from, agent ? agent.name : device, text);
	}
	if (kind === 'alarm' && /^%UC_[^-]*-\d-SIP(Started|Stopped|Trunk)/.test(text))
		model.trunksStale = true;
	const yellow = kind === 'alarm' && /^%UC_[^-]*-\d-CodeYellow(Entry|Exit):/.exec(text);
	if (model.programs.has(from) && (yellow || kind === 'program')) {
		model.programs.get(from).code_yellow = yellow?.[1] === 'Entry';
		changed.add('nodes');
	}
	if (kind === 'program' && name === 'starts')
		forget(from);
	if (kind === 'fault') {
		const m = /^(cut|heal) (\S+) (\S+)/.exec(text);
		if (m)
			model.cuts[m[1] === 'cut' ? 'add' : 'delete']([m[2], m[3]].sort().join(' '));
		const r = /^(break|repair)_replication (\S+)/.exec(text);
		if (r)
			model.unreplicated[r[1] === 'break' ? 'add' : 'delete'](r[2]);
	}
	addRow(row);
}

function addRow(row) {
	const [time, kind, , , , device, text] = row;
	if (kind === 'shown' && device)
		return; // the signal to the phone is a row of its own
	if (kind === 'alarm') {
		model.alarms.push(readAlarm(time, text));
		if (model.alarms.length > ALARMS_MAX)
			model.alarms.splice(0, model.alarms.length - ALARMS_MAX);
		changed.add('alarms');
		return;
	}
	model.rows.push(row);
}

function onNews(n) {
	if (!model.ready) {
		model.early.push(n);
		return;
	}
	model.now = n.now;
	model.rowsGone += n.omitted.rows + n.lost; // only tested for 0, as lost counts bytes
	model.alarmsGone += n.omitted.alarms + n.lost;
	if (n.more)
		model.rows.push([n.rows[0][0], 'more', '', '', '', '', n.more]);
	(n.rows || []).forEach(onRow);
	onConnected(n.connected || {});
	(n.at || []).forEach(a => station(...a));
	(n.providers || []).forEach(onProvider);
	(n.calls || []).forEach(onCall);
	(n.links || []).forEach(l => onLink(...l));
	for (const [from, to, signals] of n.n || [])
		for (const key of [from, to])
			if (model.programs.has(key))
				model.programs.get(key).signals += signals;
	const over = model.rows.length - ROWS_MAX;
	if (over > 500) {
		model.rows.splice(0, over);
		model.rowsGone += over;
	}
	changed.add('ladder');
}
