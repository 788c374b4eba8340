// Phones in hand: a phone of a desk, or the softphone or attendant's phone of an application, with its keypad. What
// is pressed is a verb, as from the command line.
const hands = new Map(); // name: { who, device, shown, card and its parts }
const HANDS = {
	phone: { to: 'number', digits: 'number', resume: 'resume' },
	softphone: { to: 'destination', digits: 'digits', resume: 'retrieve' },
	attendant: { to: 'destination', digits: 'digits', resume: 'retrieve' },
};
const SHOWN_MAX = 30;

const rings = calls => calls.some(c => /OFFERING|ACCEPTED/.test(c.state));
const talks = calls => calls.some(c => c.state === 'CONNECTED');
const holds = calls => calls.some(c => c.state === 'ONHOLD');

// What each key needs of the calls to be of use; a number or text is taken from the field beside the keypad.
function keysOf(hand) {
	const { who } = hand, own = HANDS[who.subject], desk = who.subject !== 'phone';
	const typed = name => {
		const value = hand.number.value.trim();
		hand.number.value = '';
		return value ? { [name]: value } : {};
	};
	const number = () => typed(own.to);
	const key = (label, verb, may, args, title) => ({ label, may, title, does: () => act(verb, args ? args() : {}, who) });
	return [
		key('Answer', 'answer', rings),
		key('Hang up', 'hangup', calls => desk || calls.length), // an application may keep a call that no CallManager knows
		key('Hold', 'hold', talks),
		key('Resume', own.resume, holds),
		key('Transfer', 'transfer', calls => talks(calls) || holds(calls), number, 'Call the number; press again to complete the transfer'),
		key('Conference', 'conference', calls => talks(calls) || holds(calls), number, 'Call the number; press again to start the conference'),
		key('Park', 'park', talks),
		key('Pick up', 'pickup', calls => !talks(calls), null, 'Pick up a call that is ringing in your pickup group'),
		...desk ? [
			key('Redirect', 'redirect', calls => calls.length, number, 'Redirect the call to the number'),
			key('Note', 'note', calls => calls.length, () => typed('text'), 'Attach the text to the call and its history entry'),
			key('Directory', 'search', () => true, () => hand.number.value.trim() ? { text: hand.number.value.trim() } : {},
				'Search by part of a name or the start of a number'),
			key('History', 'history', () => true),
		] : [],
		who.subject === 'attendant' && key('Take', 'take', () => true, null, 'Take the call that has waited longest'),
	].filter(k => k);
}

// Numbers in what is shown can be called.
function shownLine(hand, text) {
	const to = HANDS[hand.who.subject].to;
	return el('p', {}, ...text.split(/((?:\+|\b)\d{3,}\b)/).map((part, i) => i % 2 ? el('button', { type: 'button', class: 'dials',
		'aria-label': 'Call ' + part, onclick: () => act('call', { [to]: part }, hand.who) }, part) : part));
}

function makeHand(hand) {
	const { who } = hand, own = HANDS[who.subject], takes = who.subject === 'phone' ? 'number' : 'number or text';
	const press = digit => {
		if (talks(latestCalls(hand.device)) && digit !== '+') // + has no tone
			act('dial', { [own.digits]: digit }, who);
		else
			hand.number.value += digit;
	};
	hand.keys = keysOf(hand);
	for (const k of hand.keys)
		k.button = el('button', { type: 'button', title: k.title, onclick: k.does }, k.label);
	hand.number = el('input', { size: 12, autocomplete: 'off', 'aria-label': takes, placeholder: takes });
	hand.place = el('small');
	hand.calls = el('ul', { 'aria-label': 'Calls' });
	hand.said = el('div', { class: 'said', role: 'log', 'aria-label': 'Display' });
	hand.card = el('section', { class: 'hand', 'aria-label': hand.title, 'data-hand': who.name },
		el('h3', {}, hand.title, ' ', hand.place, el('button', { type: 'button', class: 'close', 'aria-label': 'Close ' +
			hand.title, onclick: () => putAway(who.name) }, '×')),
		hand.calls, hand.said,
		el('form', { onsubmit: e => {
			e.preventDefault();
			if (hand.number.value.trim())
				act('call', { [own.to]: hand.number.value.trim() }, who);
			hand.number.value = '';
		} }, hand.number, ' ', el('button', { type: 'submit' }, 'Call')),
		el('div', { class: 'hand-keys' }, el('div', { class: 'keypad', role: 'group', 'aria-label': 'Keypad' }, ...'123456789*0#+'
			.split('').map(digit => el('button', { type: 'button', onclick: () => press(digit) }, digit))),
			el('div', { class: 'keys' }, ...hand.keys.map(k => k.button))));
	$('hands').append(hand.card);
}

function takeInHand(who, device, title) {
	closeMenu();
	choose('');
	if (!hands.has(who.name)) {
		hands.set(who.name, { who, device, title, shown: [] });
		makeHand(hands.get(who.name));
	}
	drawHands();
	hands.get(who.name).number.focus();
}

function putAway(name) {
	hands.get(name).card.remove();
	hands.delete(name);
	drawHands();
}

// The cluster is another one, or the same at another time.
function checkHands() {
	for (const [name, hand] of hands) {
		hand.said.replaceChildren();
		if (hand.who.subject === 'phone' ? !film.named.device.has(name) : !film.named.program.has('app:' + name))
			putAway(name);
	}
}

function onShown(program, device, text) {
	const p = model.programs.get(program), name = device || (p ? p.name.replace(/^app:/, '') : '');
	const hand = hands.get(name);
	if (!hand || !text)
		return;
	hand.said.append(shownLine(hand, text));
	while (hand.said.children.length > SHOWN_MAX)
		hand.said.firstChild.remove();
	hand.said.scrollTop = 1e9;
}

function drawHands() {
	$('hands').hidden = !hands.size;
	for (const hand of hands.values()) {
		const d = film.named.device.get(hand.device), calls = latestCalls(hand.device);
		const at = d?.last?.at ? 'on ' + film.nodeName(d.last.at) : 'out of service';
		const words = !d ? '' : hand.who.subject === 'phone' ? at : d.number + ' ' + at;
		if (hand.place.textContent !== words)
			hand.place.textContent = words;
		const lines = calls.map(leg => callWords(leg));
		if (lines.join() !== hand.lines) {
			hand.lines = lines.join();
			hand.calls.replaceChildren(...lines.length ? lines.map(l => el('li', {}, l)) : [el('li', { class: 'empty' }, 'no calls')]);
		}
		hand.card.classList.toggle('rings', rings(calls));
		for (const k of hand.keys)
			k.button.disabled = !!d && !k.may(calls);
	}
}
