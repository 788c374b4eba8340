// What this page knows besides the film: the programs, trunks, signals and alarms. Names come from administrators:
// they are only ever put into the page as text.
const APP = { callmanager: 100, ctimanager: 200, phones: 300, cti: 400, management: 500 };
const ROWS_MAX = 3000, ALARMS_MAX = 300;

const model = {
	ready: false,
	host: '', address: '', topology: '', now: 0, nodes: [], users: [],
	epoch: 0, // milliseconds since 1970 when a running cluster's `now` was 0
	programs: new Map(),  // "node,application": { key, name, node, app, state }
	trunks: [], routeLists: [], trunksStale: false, // as in `rehome status --json`
	chart: { nodes: [], samples: [], faults: [], complete: true }, // see sim/report/chart.h
	rows: [], rowsGone: 0, alarms: [], alarmsGone: 0, session: [],
	begins: 0, // the timeline leaves out what the page has done by itself before then
};
let film = new Film();
const changed = new Set(); // parts of the page that have to be drawn anew

const programName = key => (model.programs.get(key) || { name: key }).name;
const nodeColour = node => 'c' + ((node - 1) % 8 + 1);
// Actions apply to the present, whichever moment the map shows.
const latestCalls = name => (film.named.calls.get(name)?.last || []).filter(leg => leg.state !== 'UNKNOWN');
const repairable = (command, a, b) => [...film.lasting].some(f => f.last.end === command && (f.target === a && (!b || f.peer === b) || b && f.target === b && f.peer === a));

function onPrograms(list, sites) {
	const old = model.programs;
	model.sites = sites || [];
	model.programs = new Map(list.map(p => [p.node + ',' + p.app, { ...p, key: p.node + ',' + p.app }]));
	for (const [key, p] of model.programs)
		if (old.has(key) && old.get(key).state !== p.state && p.app === APP.callmanager && model.trunks.length + model.routeLists.length)
			model.trunksStale = true;
	changed.add('ladder');
}

function onSnapshot(s) {
	Object.assign(model, { ready: true, host: s.host, address: s.address, listen: s.listen?.split(','), now: s.now, nodes: s.nodes,
		topology: s.topology.name, trunks: s.trunks || [], routeLists: s.route_lists || [],
		users: s.cti_users, programs: new Map() });
	onPrograms(s.programs, s.sites);
	changed.add('trunks');
}

// "%UC_SDL-3-SDLLinkOOS: %[NodeID=ccm2]...: sentence"
function readAlarm(time, text) {
	const m = /^%UC_[^-]*-(\d)-([^:]+): ?%?((?:\[[^\]]*\])*):? ?(.*)$/s.exec(text);
	return m ? { time, severity: +m[1], name: m[2], fields: m[3].slice(1, -1).split(']['), text: m[4] } :
		{ time, severity: 5, name: text, fields: [], text: '' };
}

function onHistory(history) {
	Object.assign(model, { epoch: history.epoch, rows: [], alarms: [], rowsGone: history.omitted.rows, alarmsGone: history.omitted.alarms });
	history.rows.forEach(addRow);
	changed.add('ladder').add('alarms');
}

function onRow(row) {
	const [, kind, from, , name, device, text] = row;
	if (kind === 'shown') { // name: the number of an agent who sees it at his phone
		const agent = name && film.of.device.find(d => d.type === 'phone' && d.number === name);
		onShown(from, agent ? agent.name : device, text);
	}
	if (kind === 'alarm' && /^%UC_[^-]*-\d-SIP(Started|Stopped|Trunk)/.test(text))
		model.trunksStale = true;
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
	model.now = n.now;
	model.rowsGone += n.omitted.rows + n.lost; // only tested for 0, as lost counts bytes
	model.alarmsGone += n.omitted.alarms + n.lost;
	if (n.more)
		model.rows.push([n.rows[0][0], 'more', '', '', '', '', n.more]);
	(n.rows || []).forEach(onRow);
	const over = model.rows.length - ROWS_MAX;
	if (over > 500) {
		model.rows.splice(0, over);
		model.rowsGone += over;
	}
	changed.add('ladder');
}
