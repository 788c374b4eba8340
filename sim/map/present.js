// Presentation mode: the player fills the screen, and the keys of a clicker step through it.
/* global el, setAttributes, setText */
/* exported presentButton */
const CLICKER_KEYS = { PageDown: 1, ArrowRight: 1, ArrowDown: 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1 };

// step(way) goes forward (1) or back (-1).
function presentButton(step) {
	const { classList } = document.body, button = el('button', { type: 'button', id: 'present', 'aria-pressed': false }, 'Present');
	const present = on => {
		classList.toggle('presenting', on);
		setAttributes(setText(button, on ? 'End presentation' : 'Present'), { 'aria-pressed': on });
		// A page in a frame may have no full screen, and then fills the frame.
		if (on)
			document.documentElement.requestFullscreen?.().catch(() => {});
		else if (document.fullscreenElement)
			document.exitFullscreen();
	};
	button.addEventListener('click', () => present(!classList.contains('presenting')));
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
