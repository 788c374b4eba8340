// Moving servers on the map of Design, with a mouse, a finger or the keyboard. A server or a chip can be dropped on the list of
// a pool or an application, and a server also on another site.
/* global $, el, player, mode, hideMenu, popup, editDesign, serversOf, nameInEdits */
/* exported startDragging, orderServers */
const DRAG_THRESHOLD = 6, DROP_MARGIN = 14;

function orderServers(owner, servers, from) {
	if (servers.join() !== serversOf(player.film, owner).join())
		editDesign({ op: 'servers', kind: owner.kind === 'pool' ? 'pool' : 'application', name: nameInEdits(owner), servers }, from);
}

function isOver(element, { clientX: x, clientY: y }, margin) {
	const { left, right, top, bottom } = element.getBoundingClientRect();
	return x >= left && x <= right && y >= top - margin && y <= bottom + margin;
}

// The elements that can take the dragged server, the lists first.
function dropTargets(source) {
	const all = [...player.map.parts.drawn.values()].filter(e => e.thing?.value);
	const sites = all.filter(e => source.dataset.server && e.matches('.site') && e.thing.name !== source.thing.value.site);
	return [...all.filter(e => e.matches('.pool, .application')), ...sites];
}

// The list with the server before the first chip that lies to the right of the pointer. A server that is dropped on the body of
// a list comes last, as a backup.
function listAfterDrop(target, server, pointer) {
	const chips = [...player.map.parts.drawn.values()].filter(e => e.thing === target.thing && e.dataset.member && e.dataset.member !== server);
	const isAfter = chip => {
		const { x, y, width, height } = chip.getBoundingClientRect();
		return Math.abs(pointer.clientY - y - height / 2) < 2 * DROP_MARGIN && pointer.clientX < x + width / 2;
	};
	const all = serversOf(player.film, target.thing), others = all.filter(name => name !== server), next = chips.find(isAfter);
	others.splice(next ? others.indexOf(next.dataset.member) : others.length, 0, server);
	return others;
}

function dragServer(source, start) {
	const server = source.dataset.member || source.dataset.server, targets = dropTargets(source), done = new AbortController();
	const ghost = el('div', { id: 'dragged', class: player.map.hue(player.film.named.node.get(server).number) });
	const targetAt = e => targets.find(target => isOver(target, e, target.matches('.site') ? 0 : DROP_MARGIN));
	const listen = (name, does) => addEventListener(name, e => e.pointerId === start.pointerId && does(e), { signal: done.signal });
	const finish = () => {
		done.abort();
		ghost.remove();
		targets.forEach(target => target.removeAttribute('data-drop'));
	};
	listen('pointermove', e => {
		if (!ghost.isConnected && Math.hypot(e.clientX - start.clientX, e.clientY - start.clientY) < DRAG_THRESHOLD)
			return;
		const over = targetAt(e), rank = over?.matches('.site') === false ? listAfterDrop(over, server, e).indexOf(server) + 1 : '';
		targets.forEach(target => target.setAttribute('data-drop', target === over ? 'over' : ''));
		ghost.textContent = over?.matches('.site') ? `Move ${server} to ${over.thing.name}` : `${rank} ${server}`;
		ghost.style.translate = `${e.clientX}px ${e.clientY}px`;
		document.body.append(ghost);
		if (popup.box)
			hideMenu();
	});
	listen('pointerup', e => {
		const dragged = ghost.isConnected, target = dragged && targetAt(e);
		finish();
		if (dragged) // it was no click
			addEventListener('click', click => click.stopPropagation(), { capture: true, signal: AbortSignal.timeout(0) });
		if (target && target.matches('.site'))
			editDesign({ op: 'move', kind: 'server', name: server, site: target.thing.name }, target);
		else if (target)
			orderServers(target.thing, listAfterDrop(target, server, e), target);
	});
	listen('pointercancel', finish);
	addEventListener('keydown', e => e.key === 'Escape' && finish(), { signal: done.signal });
}

function onChipKey(e) {
	const { target: chip, key } = e, way = { ArrowLeft: -1, ArrowRight: 1 }[key];
	if (mode !== 'design' || !chip.dataset.member || !way && key !== 'Delete' && key !== 'Backspace')
		return;
	const servers = serversOf(player.film, chip.thing), at = servers.indexOf(chip.dataset.member), [server] = servers.splice(at, 1);
	if (way)
		servers.splice(Math.max(at + way, 0), 0, server);
	e.preventDefault();
	orderServers(chip.thing, servers, chip);
}

function startDragging() {
	$('map').addEventListener('keydown', onChipKey);
	$('map').addEventListener('pointerdown', e => {
		const hit = e.target.closest('[data-member], [data-server], .strip');
		const source = hit?.matches('.strip') ? player.map.parts.drawn.get('node ' + player.film.nodeName(hit.thing.node)) : hit;
		if (mode === 'design' && !e.button && (source?.dataset.member || source?.dataset.server))
			dragServer(source, e);
	});
}
