// The keys of the player, its help, and presentation mode, in which it fills the screen and a clicker steps through it.
/* global el, symbol, setAttributes, openMenu */
/* exported timelineButton, presentButton, showHelp, listenToKeys */
const HELP = {
	Space: 'Play or pause', '\u2190 \u2192': 'Previous or next change', 'Tab, Enter': 'Select an object, and see why', Escape: 'Close the panel',
	Color: 'The server that a device uses', Solid: 'Registered', 'Hollow, ring': 'Has not noticed a fault; the ring counts down',
	Green: 'A call with audio', Dashed: 'Recovering, or a dead server', Slashed: 'No service', Hatched: 'A frozen server',
	'Small sign': 'A phone rings, holds, hears nothing, or has lost its call',
	'Diamond, square': 'A route point or port, at which an application takes calls',
	SRST: 'A router that serves its branch while the WAN is down',
	Pulse: 'A heartbeat, which stops where nothing answers',
};
const CLICKER_KEYS = { PageDown: 1, ArrowRight: 1, ArrowDown: 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1 };

const timelineButton = (id, label, content, onclick) =>
	el('button', { type: 'button', id, class: 'button flat', 'aria-label': label, title: label, onclick }, content);
const showHelp = e => openMenu(e.currentTarget, 'Keys and symbols',
	el('dl', { class: 'help' }, Object.entries(HELP).flatMap(([name, text]) => [el('dt', {}, name), el('dd', {}, text)])));

// Lets keys press the buttons of a player while it is on the screen, unless what has the focus needs the key.
function listenToKeys(box) {
	const buttons = { ' ': '#play', '?': '#help', ArrowLeft: '#previous', ArrowRight: '#skip' };
	document.addEventListener('keydown', e => {
		const { target } = e, key = target.id === 'slider' && { ArrowUp: 'ArrowRight', ArrowDown: 'ArrowLeft' }[e.key] || e.key;
		if (!buttons[key] || e.defaultPrevented || e.altKey || e.ctrlKey || e.metaKey || target.closest('input:not(#slider), textarea, select'))
			return;
		const needed = key === ' ' ? e.repeat || target.closest('button, summary, [role=button]') : key !== '?' && target.closest('.box, pre');
		const { top, bottom } = box.getBoundingClientRect();
		if (!needed && bottom > innerHeight / 4 && top < innerHeight * 3 / 4) {
			e.preventDefault();
			box.querySelector(buttons[key]).click();
		}
	});
}

// step(way) goes forward (1) or back (-1).
function presentButton(step) {
	const { classList } = document.body, toggle = () => present(!classList.contains('presenting'));
	const button = setAttributes(timelineButton('present', 'Present', symbol('screen'), toggle), { 'aria-pressed': false });
	const present = on => {
		classList.toggle('presenting', on);
		setAttributes(button, { 'aria-pressed': on });
		// A page in a frame may have no full screen, and then fills the frame.
		if (on)
			document.documentElement.requestFullscreen?.().catch(() => {});
		else if (document.fullscreenElement)
			document.exitFullscreen();
	};
	document.addEventListener('fullscreenchange', () => document.fullscreenElement || present(false));
	document.addEventListener('keydown', e => {
		if (!classList.contains('presenting') || e.target.closest('#menu, select') || e.altKey || e.ctrlKey || e.metaKey)
			return;
		if (e.key === 'Escape')
			present(false);
		// The play key of a clicker sends F5, which would reload the page.
		if (e.key in CLICKER_KEYS || e.key === 'F5') {
			e.preventDefault();
			e.stopPropagation();
		}
		if (e.key in CLICKER_KEYS && !e.repeat)
			step(CLICKER_KEYS[e.key]);
	}, true);
	return button;
}
