// The live ladder: a column for each program, a row for each signal. Only the rows in sight exist.
const ROW = 22, TIME = 74;
const ladder = { lanes: [], laneOf: new Map(), pool: [], shown: [], following: true, held: false, from: 0 };
const SHORT_NAMES = { callmanager: 'CM', ctimanager: 'CTI' };
const OUTSIDE = { key: '0,600', name: 'outside:SIP', node: 255, state: 'ready' }; // all outside peers share a column
const ORDER = { [APP.phones]: 0, [APP.callmanager]: 1, [APP.ctimanager]: 2, [APP.cti]: 3 };

function makeLanes() {
	// The management program has no links, and so no column.
	const programs = [...model.programs.values()].filter(p => p.app !== APP.management)
		.sort((a, b) => ORDER[a.app] - ORDER[b.app] || a.node - b.node);
	if (ladder.lanes.includes(OUTSIDE) || film.of.device.some(d => d.type === 'outside phone') ||
	    model.rows.some(row => row[2] === OUTSIDE.key || row[3] === OUTSIDE.key))
		programs.unshift(OUTSIDE);
	const key = programs.map(p => p.key).join(' ') + $('ladder').clientWidth;
	if (key === ladder.key)
		return;
	const width = $('ladder').clientWidth || 600, wide = width > 560;
	$('ladder').classList.toggle('narrow', !wide);
	ladder.key = key;
	ladder.time = wide ? TIME : 0;
	const room = width - ladder.time, share = !wide ? 0.62 : room > 680 && programs.length * 46 > room * 0.58 ? 0.7 : 0.58;
	ladder.area = Math.min(programs.length * 90, Math.floor(room * share));
	ladder.lanes = programs;
	ladder.laneOf = new Map(programs.map((p, i) => [p.key, (i + 0.5) * ladder.area / programs.length]));
	$('ladder-lanes').replaceChildren(...programs.map(p => {
		const [a, b] = p.name.startsWith('app:') ? [p.name.slice(4), 'app'] : p.name.split(':');
		const head = el('span', { title: p.name, class: p.node <= 20 ? nodeColour(p.node) : '' }, el('b', {}, a),
			el('small', {}, ladder.area / programs.length < 76 && SHORT_NAMES[b] || b));
		place(head, ladder.time + ladder.laneOf.get(p.key), ladder.area / programs.length);
		return head;
	}));
	$('ladder-lines').replaceChildren(...programs.map(p => {
		const line = el('i', { class: p.state });
		line.style.left = ladder.time + ladder.laneOf.get(p.key) + 'px';
		return line;
	}));
	ladder.pool.forEach(r => r.box.remove());
	ladder.pool = [];
}

function place(e, middle, width) {
	e.style.left = middle - width / 2 + 'px';
	e.style.width = width + 'px';
}

function newRow() {
	const r = { box: el('div', { class: 'signal' }), time: el('time'), arrow: el('i'), name: el('b'), text: el('span') };
	const words = el('div', { class: 'words' }, r.name, ' ', r.text);
	words.style.left = ladder.time + ladder.area + 10 + 'px';
	r.box.append(r.time, r.arrow, words);
	$('ladder-space').append(r.box);
	ladder.pool.push(r);
	return r;
}

function clock(ms) {
	if (model.host === 'virtual')
		ms += 36e6;
	else
		ms += model.day;
	const t = Math.floor(ms) % 864e5, two = n => String(n).padStart(2, '0');
	return two(Math.floor(t / 36e5)) + ':' + two(Math.floor(t / 6e4) % 60) + ':' + two(Math.floor(t / 1e3) % 60) + '.' +
		String(t % 1000).padStart(3, '0');
}

function fillRow(r, row, top) {
	const [time, kind, from, to, name, device, text] = row;
	const a = ladder.laneOf.get(from), b = ladder.laneOf.get(to);
	r.row = row;
	r.box.style.transform = 'translateY(' + top + 'px)';
	r.box.className = 'signal ' + (kind === 'program' ? 'lifecycle' : kind) + (name === 'SDLLinkOOS' ? ' oos' : '') + (b < a ? ' back' : '') + (a === b ? ' dot' : '');
	r.time.textContent = clock(time);
	r.arrow.hidden = a === undefined || (kind !== 'signal' && kind !== 'unsent' && kind !== 'link' && kind !== 'program');
	if (!r.arrow.hidden) {
		const end = b === undefined ? a : b;
		r.arrow.style.left = ladder.time + Math.min(a, end) + 'px';
		r.arrow.style.width = Math.abs(end - a) + 'px';
	}
	r.name.textContent = kind === 'more' ? '' : kind === 'fault' ? text : kind === 'program' || kind === 'shown' ? programName(from) : name;
	r.text.textContent = kind === 'more' ? text.toLocaleString('en') + ' more signals' : kind === 'fault' ? '' :
		kind === 'program' ? name : kind === 'link' ? programName(from) + ' to ' + programName(to) + (text ? ': ' + text : '') :
		(kind === 'unsent' ? 'not sent ' : '') + (device ? device + ' ' : '') + text;
	r.box.title = r.name.textContent + ' ' + r.text.textContent;
}

function chosenRows() {
	const find = $('find').value.trim().toLowerCase();
	const rows = model.rows.filter(row => player.live || row[0] <= player.t);
	if (!find)
		return rows;
	return rows.filter(([, kind, from, to, name, device, text]) => kind !== 'more' &&
		(name + ' ' + device + ' ' + text + ' ' + programName(from) + ' ' + programName(to)).toLowerCase().includes(find));
}

function drawLadder() {
	const box = $('ladder');
	if (box.closest('[hidden]'))
		return;
	makeLanes();
	if (!ladder.held)
		ladder.shown = chosenRows();
	const rows = ladder.shown, height = box.clientHeight - 36;
	$('ladder-lines').style.setProperty('--height', height + 'px');
	$('ladder-space').style.height = rows.length * ROW + 'px';
	if (ladder.following && !ladder.held)
		box.scrollTop = rows.length * ROW;
	ladder.top = box.scrollTop;
	const first = Math.max(Math.floor(ladder.top / ROW) - 2, 0), n = Math.ceil(height / ROW) + 5;
	for (let i = 0; i < n; i++) {
		const r = ladder.pool[i] || newRow(), row = rows[first + i];
		r.box.hidden = !row;
		if (row)
			fillRow(r, row, (first + i) * ROW);
	}
	$('ladder-count').textContent = ladder.held ? 'updates stopped; the cluster is not paused' : !rows.length ? model.rows.length ? 'no matching rows' :
		'no signals yet: place a call or kill a program' : plural(rows.length, 'row') + (model.rowsGone ? ' (older rows dropped)' : '');
	[...$('ladder-lines').children].forEach((line, i) => {
		const state = ladder.lanes[i] === OUTSIDE ? OUTSIDE : model.programs.get(ladder.lanes[i].key);
		line.className = state ? state.state : 'down';
	});
}

function startLadder() {
	const box = $('ladder');
	box.addEventListener('scroll', () => {
		if (box.scrollTop === ladder.top)
			return; // that was the drawing itself
		ladder.following = box.scrollTop + box.clientHeight > box.scrollHeight - 2 * ROW;
		changed.add('ladder').add('at once');
		draw();
	}, { passive: true });
	new ResizeObserver(() => { changed.add('ladder').add('at once'); draw(); }).observe(box);
	$('find').addEventListener('input', () => { changed.add('ladder').add('at once'); draw(); });
	$('hold').addEventListener('click', () => {
		ladder.held = !ladder.held;
		$('hold').setAttribute('aria-pressed', ladder.held);
		changed.add('ladder').add('at once');
		draw();
	});
}
