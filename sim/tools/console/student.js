// The console in a class. The student's secret stays out of the address, because students pass addresses on.
/* global el, $, choose, live, notice, storePlace */
/* exported studentSecret, studentIsNew, startStudent */
const STUDENT_KEY = 'rehome' + location.hash;
const studentIsNew = location.pathname.endsWith('/student') && !sessionStorage[STUDENT_KEY]; // to this tab
const studentSecret = location.pathname.endsWith('/student') && (sessionStorage[STUDENT_KEY] || localStorage[STUDENT_KEY] || 'none');

// If a lesson loses answers while this page is connected, another tab has begun a new attempt. That must not get the old answers.
function forgetAnswersOnRestart(events) {
	let answered = 0;
	events.addEventListener('open', () => { answered = 0; });
	events.addEventListener('story', e => {
		const { length } = JSON.parse(e.data).answers;
		if (length < answered)
			storePlace(null);
		answered = length;
	});
}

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
	forgetAnswersOnRestart(events);
	if (studentSecret !== 'none')
		sessionStorage[STUDENT_KEY] = studentSecret;
	choose('lessons');
	const answer = await fetch('lessons?token=' + studentSecret);
	if (answer.status === 403)
		location.replace('./' + location.hash);
	else
		$('brand').append(el('bdi', { id: 'student' }, (await answer.json()).student));
}
