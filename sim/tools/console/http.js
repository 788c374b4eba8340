// The console's transport over HTTP. The web page has another one with the same functions.
/* global el, live, notice, handlers, start, addModes, choose, leaveLessons, studentSecret, startStudent */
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

function listen() {
	const events = new EventSource('events?token=' + encodeURIComponent(token));
	events.onerror = () => {
		live('not connected', false);
		notice('Connection lost; trying again. If the console or its cluster has shut down, run "rehome console" and open the new address.');
	};
	if (studentSecret)
		startStudent(events);
	for (const [name, handler] of handlers)
		events.addEventListener(name, e => handler(e.data));
	events.addEventListener('gone', () => events.close());
}

start();
addModes([['play', 'Play'], ['learn', 'Learn']], name => name === 'learn' ? choose('lessons') : leaveLessons());
if (token) {
	listen();
} else {
	live('no token', false);
	notice('The access token is missing. Open the full address printed by "rehome console", including the part after #.');
}
