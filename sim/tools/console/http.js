// The console's transport over HTTP. The web page has another one with the same functions.
/* global model, film, story, startApplication, unopenedDevices, el, live, notice, handlers, start, addModes, choose, leaveLessons, studentSecret,
   studentIsNew, startStudent, keepPlaceFor */
/* exported post, get, download */
const token = studentSecret || location.hash.slice(1);

async function request(path, options) {
	try {
		const answer = await fetch(path, { ...options, headers: { 'X-Rehome-Token': token } });
		return answer.ok ? await answer.json() : { status: 2, error: await answer.text() };
	} catch (e) {
		return { status: 3, error: 'the console is not responding' };
	}
}

const post = (path, body) => request(path, { method: 'POST', body: JSON.stringify(body) });
const get = path => request(path);
const download = (path, name) => el('a', { href: path + '?token=' + token, download: name }).click();

// The default cluster has no application of its own, because scripts start theirs in it. The page starts one, unless
// something has been done already. Returns whether it has decided.
function welcome() {
	if (!model.ready || !film.things.length)
		return false;
	const untouched = !model.session.length && !story && !film.of.program.some(program => program.role === 'application');
	if (untouched && model.host === 'virtual' && model.topology === 'generated topology')
		startApplication({ user: model.users[0], ctimanagers: model.nodes.slice(0, 2).join() }, unopenedDevices());
	return true;
}

function listen() {
	const events = new EventSource('events?token=' + encodeURIComponent(token));
	events.onerror = () => {
		live('not connected', false);
		notice('Connection lost; trying again. If the console or its cluster has shut down, run "rehome console" and open the new address.');
	};
	if (studentSecret)
		startStudent(events);
	let welcomed = !!studentSecret;
	for (const [name, handler] of handlers)
		events.addEventListener(name, e => {
			handler(e.data);
			welcomed = welcomed || welcome();
		});
	events.addEventListener('gone', () => events.close());
}

// Opening a link that differs only after the # does not load a page.
addEventListener('hashchange', () => location.reload());
keepPlaceFor(token, !studentIsNew && performance.getEntriesByType('navigation')[0]?.type === 'reload');
start();
addModes([['play', 'Play'], ['learn', 'Learn']], name => name === 'learn' ? choose('lessons') : leaveLessons());
if (token) {
	listen();
} else {
	live('no token', false);
	notice('The access token is missing. Open the full address printed by "rehome console", including the part after #.');
}
