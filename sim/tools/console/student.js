// The console in a class. The student's secret stays out of the address, because students pass addresses on.
/* global el, $, choose, live, notice */
/* exported studentSecret, startStudent */
const studentSecret = location.pathname.endsWith('/student') &&
	(sessionStorage['rehome' + location.hash] = sessionStorage['rehome' + location.hash] || localStorage['rehome' + location.hash] || 'none');

async function startStudent(events) {
	const offline = text => { live('not connected', false); notice(text); };
	const message = el('p', { id: 'student-message', role: 'alert', hidden: true, onclick: () => { message.hidden = true; } });
	document.body.classList.add('student');
	$('notice').after(message);
	events.onerror = () => offline('The class is not responding. Your answers are kept. If this message stays, reload the page.');
	const end = text => { events.close(); $('story').inert = true; offline(text); };
	events.addEventListener('replaced', () => end('The console is open in another tab. Reload this page to use it here.'));
	events.addEventListener('removed', e => end(e.data));
	events.onmessage = e => Object.assign(message, { hidden: false, textContent: e.data + ' (Click to dismiss.)' });
	choose('lessons');
	const answer = await fetch('lessons?token=' + studentSecret);
	if (answer.status === 403)
		location.replace('./' + location.hash);
	else
		$('brand').append(el('bdi', { id: 'student' }, (await answer.json()).student));
}
