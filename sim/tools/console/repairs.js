// The repairs of lasting faults, as buttons.
/* global film, act, action, button, nodeOf */
/* exported repairActions, withButtons */
// Each command's title and the names of its arguments.
const REPAIRS = {
	start: ['Start', 'target'], thaw: ['Thaw', 'target'], heal: ['Reconnect', 'a', 'b'], plug: ['Plug in', 'phone'],
	restore_wan: ['Restore the WAN link of', 'site'], relieve: ['Relieve', 'node'], repair_replication: ['Repair replication on', 'node'],
	restore_directory: ['Restore', 'server'],
};

function repairOf(command, words) {
	const [title, ...names] = REPAIRS[command], args = Object.fromEntries(names.map((name, i) => [name, words[i]]));
	const subjects = words.map(word => film.named.device.get(word)?.number || word.replace(/^app:/, ''));
	return { label: `${title} ${subjects.join(' and ')}`, does: () => act(command, args) };
}

// A node's programs are repaired together.
function repairActions() {
	const stopped = film.of.program.filter(program => program.last?.fault && program.last.stop?.on !== 'service');
	const target = program => film.node(program.node)?.name ?? program.name;
	const lasting = [...film.lasting].filter(({ last }) => last.end in REPAIRS && !['start', 'thaw'].includes(last.end));
	const repairs = [
		...stopped.filter(program => program.last.state === 'down').map(program => repairOf('start', [target(program)])),
		...stopped.filter(program => program.last.state === 'frozen').map(program => repairOf('thaw', [target(program)])),
		...lasting.map(({ last, target, peer }) => repairOf(last.end, peer ? [target, peer].map(nodeOf).sort() : [nodeOf(target)])),
	];
	const distinct = new Map(repairs.map(({ label, does }) => [label, does]));
	return [...distinct].map(([label, does]) => action(label, '', does, 'good', 'restart'));
}

// The text as strings and elements. A quoted command for a repair, such as 'rehome start ccm1', becomes a button.
function withButtons(text) {
	return text.split(/((?:\brun\s+)?'rehome\s[-\w\s./:]+')/).flatMap((piece, i) => {
		const [name = '', ...words] = i % 2 ? piece.split("'")[1].split(/\s+/).slice(1) : [], command = name.replaceAll('-', '_');
		if (!Object.hasOwn(REPAIRS, command) || words.length !== REPAIRS[command].length - 1)
			return piece;
		const { label, does } = repairOf(command, words);
		return [piece.startsWith('run') ? 'press ' : '', button(label, does)];
	});
}
