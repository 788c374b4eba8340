// Completion in the editor, from the definitions that `rehome new` writes for LuaLS (sim/script/definitions.c).
// It does not parse Lua: it looks at the text before the cursor, and at the assignments of variables.
/* global el, runCommand */
/* exported startCompletion, completions */
const language = { functions: [], events: [], classes: new Map() }; // each a list of { text, type, help }

function readDefinitions(source) {
	for (const [, help, type, text] of source.matchAll(/^---(.*)\n---@type (.*)\n(\w+) = /gm))
		language.functions.push({ text, type, help });
	for (const [, text, help] of source.matchAll(/^---\| '(.*?)'(?: # (.*))?/gm))
		language.events.push({ text, type: '', help });
	for (const [, name, base, body] of source.matchAll(/^---@class rehome\.([\w.]+)(?:: rehome\.(.*))?\n((?:---@field.*\n)*)/gm)) {
		const fields = [...body.matchAll(/^---@field (\w+)\?? (.*?)(?: # (.*))?$/gm)].map(([, text, type, help]) => ({ text, type, help }));
		language.classes.set(name, Object.assign([...language.classes.get(name) || [], ...fields], { base }));
	}
}

const membersOf = name => language.classes.has(name) ? [...language.classes.get(name), ...membersOf(language.classes.get(name).base)] : [];
const classesIn = type => [...(type || '').matchAll(/rehome\.([\w.]+)/g)].map(match => match[1]);
const ARGUMENTS = String.raw`\s*(?:\((?:[^()]|\([^()]*\))*\)|"")?`; // strings are empty by now

// The definitions of the function or method whose name ends the code. Applications have several of some.
function calleesAt(code) {
	const [, colon, name] = code.match(/(:?)(\w+)\s*$/) || [];
	return (colon ? membersOf(classAt(code.replace(/:\w+\s*$/, ''))) : language.functions).filter(member => member.text === name);
}

// The class of the variable or call that ends the code.
function classAt(code) {
	const [call, name] = code.slice(-400).match(new RegExp(String.raw`(\w+)${ARGUMENTS}\s*$`)) || [];
	if (call?.trim() !== name)
		return calleesAt(code.slice(0, -call.length) + name)[0]?.type.match(/\): rehome\.(\w+)$/)?.[1];
	const assigned = [...code.matchAll(new RegExp(String.raw`\b${name}\b[\w, ]*=\s*((?:\w+:)?\w+)`, 'g'))].at(-1);
	return assigned && classAt(code.slice(0, assigned.index) + ';' + assigned[1] + '()');
}

// The position of the innermost bracket that is still open, or -1.
function openBracket(code) {
	for (let i = code.length - 1, depth = 0; i >= 0; i--)
		if ((depth += ')}'.includes(code[i]) - '({'.includes(code[i])) < 0)
			return i;
	return -1;
}

// The types that a table can have if it begins at the end of the code.
function tableType(code) {
	const outer = openBracket(code), key = code.slice(-200).match(/(\w+|\])\s*=\s*$/)?.[1];
	if (/\breturn\s*$/.test(code.slice(-200)))
		return 'rehome.topology';
	if (code[outer] !== '{')
		return calleesAt(/\w\s*$/.test(code.slice(-200)) ? code : code.slice(0, outer)).map(callee => callee.type.replace(/\): [^(]*$/, '')).join();
	const type = tableType(code.slice(0, outer)), isEntry = /^table<|\[\](\|false)?$/.test(type);
	return isEntry ? classesIn(type).map(name => 'rehome.' + name).join() : classesIn(type).flatMap(membersOf).find(field => field.text === key)?.type || '';
}

// What can replace the word that ends the text.
function completions(text) {
	let unfinished = '';
	const whole = text.replace(/--\[\[[^]*?(?:\]\]|$)|--.*|(["'])(?:\\.|(?!\1).)*\1?/g, (part, quote, at) => {
		if (at + part.length === text.length && !(quote && part.length > 1 && part.endsWith(quote)))
			unfinished = part;
		return quote && !unfinished ? '""' : '';
	});
	const word = (unfinished || whole).slice(-100).match(unfinished ? /[\w.]*$/ : /\w*$/)[0], code = unfinished ? whole : whole.slice(0, whole.length - word.length);
	const bracket = openBracket(code), end = code.slice(-200);
	let all = language.functions;
	if (unfinished)
		all = unfinished[0] !== '-' && /\b(expect|never|seen|on)\s*\([^,]*,\s*$/.test(end) ? language.events : [];
	else if (/[^.][:.]$/.test(end))
		all = membersOf(classAt(code.slice(0, -1)));
	else if (code[bracket] === '{' && /[{,]\s*$/.test(end))
		all = [tableType(code.slice(0, bracket))].filter(type => !/^table<|\[\]$/.test(type)).flatMap(classesIn).flatMap(membersOf).filter(field => !field.type.startsWith('fun('));
	return { word, list: [...new Map(all.filter(member => member.text.startsWith(word)).map(member => [member.text, member])).values()].sort((a, b) => a.text.localeCompare(b.text)) };
}

function hint(editor) {
	const to = editor.getCursor(), { word, list } = completions(editor.getRange({ line: 0, ch: 0 }, to));
	const parameters = type => type.startsWith('fun(') ? `(${[...type.matchAll(/(\w+\??|\.\.\.): (?![^{]*\})/g)].map(match => match[1]).join(', ')})` : '';
	const render = (row, all, { text, type, help }) => row.append(el('b', {}, text), parameters(type), ' ', el('span', {}, (help || '').replaceAll('`', '')));
	return { from: { line: to.line, ch: to.ch - word.length }, to, list: list.map(member => ({ ...member, render })) };
}

// Only Tab accepts a completion that appeared by itself, so that Enter still ends the line.
function startCompletion(editor) {
	let loading;
	const load = () => loading = loading || runCommand(['new', 'topology', 'new'], new Map()).result
		.then(({ files }) => files && readDefinitions(new TextDecoder().decode(files.get('.rehome/definitions.lua'))));
	const show = async extraKeys => {
		await load();
		if (editor.hasFocus())
			editor.showHint({ hint, completeSingle: false, extraKeys });
	};
	const newLine = (unused, menu) => {
		menu.close();
		editor.execCommand('newlineAndIndent');
	};
	editor.addKeyMap({ 'Ctrl-Space': () => { show(); } });
	editor.on('inputRead', (unused, change) => {
		const at = editor.getCursor();
		if (change.origin === '+input' && !editor.state.completionActive && /(:|[A-Za-z_]{2})$/.test(editor.getLine(at.line).slice(0, at.ch)))
			show({ Enter: newLine });
	});
}
