// One process of the simulator. It follows Emscripten's loader in the script of a Worker; page/process.js is the other side.
/* global loadEngine */
/* exported page */
const WORK = '/files', MEMORY_MAX = 2 ** 31;
const BLOCK = 2048; // words
const HIDDEN_MS = 500;
let compiled, builtInFiles; // kept for the next process of this Worker
let engine, wasm, memory;
const snapshots = []; // unused buffers of isolate()
// The page passes the copies of aside() to a second Worker. Both have a `mirror` of the last copy, so only changed blocks are sent.
const aside = { ready: null, timer: 0, mirror: new Int32Array(0), asked: 0, answered: 0, results: new Map() };

// The start and the end of each range below `top` that is not `kept`.
const edgesOf = (top, kept) => [0, ...kept.filter(at => at).sort((a, b) => a - b), top];

function copyRanges(edges, from, to) {
	for (let i = 0; i < edges.length; i += 2)
		to.set(from.subarray(edges[i], edges[i + 1]), edges[i]);
}

// Updates the mirror, and returns the blocks that have changed.
function changedBlocks(edges) {
	const words = new Int32Array(memory.buffer), { mirror } = aside, blocks = new Map();
	for (let i = 0; i < edges.length; i += 2)
		for (let at = (edges[i] >>> 2) & -BLOCK; 4 * at < edges[i + 1]; at += BLOCK) {
			let word = at;
			while (word < at + BLOCK && words[word] === mirror[word])
				word++;
			if (word < at + BLOCK)
				mirror.set(blocks.set(at, words.slice(at, at + BLOCK)).get(at), at);
		}
	return blocks;
}

// A larger mirror starts empty in both Workers.
function fitMirror(size) {
	if (aside.mirror.byteLength < size)
		aside.mirror = new Int32Array(size / 4);
}

// Frees the second Worker's memory when the cluster is hidden and gets no ticks, or when a lesson replaces it.
function endAside() {
	if (aside.asked > aside.answered || !aside.mirror.length)
		return;
	aside.mirror = new Int32Array(0);
	page.send({ copy: {} });
}

async function runAside({ bytes, run, arg, stack, edges, size, blocks }) {
	await (aside.ready = aside.ready || load(bytes, {}));
	fitMirror(size);
	blocks.forEach((block, at) => aside.mirror.set(block, at));
	if (memory.buffer.byteLength < edges.at(-1))
		engine._malloc(edges.at(-1)); // only this lets Emscripten know that the memory has grown
	copyRanges(edges, new Uint8Array(aside.mirror.buffer), new Uint8Array(memory.buffer));
	wasm.stackRestore(stack);
	page.send({ result: engine.UTF8ToString(wasm.__indirect_function_table.get(run)(arg)) });
}

const page = {
	send: message => postMessage(message),

	// browser_isolate() in browser.h. `kept` has the start and the end of each range.
	isolate(run, heap, top, kept) {
		const edges = edgesOf(top, kept), spare = snapshots.pop();
		const saved = spare?.length >= top ? spare : new Uint8Array(heap().length);
		copyRanges(edges, heap(), saved);
		const status = run();
		copyRanges(edges, saved, heap()); // which may have grown
		snapshots.push(saved);
		return status;
	},

	// browser_aside() and browser_collect() in browser.h. The answers come in order, and a crash is an empty one.
	aside(run, arg, stack, top, kept) {
		const edges = edgesOf(top, kept), size = memory.buffer.byteLength;
		fitMirror(size);
		page.send({ copy: { run, arg, stack, edges, size, blocks: changedBlocks(edges) } });
		return ++aside.asked;
	},

	collect(number) {
		const text = aside.results.get(number);
		return aside.results.delete(number) ? engine.allocateUTF8(text) : 0;
	},
};

function writeFile(path, data) {
	engine.FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
	engine.FS.writeFile(path, data);
}

function readTree(folder, found) {
	for (const name of engine.FS.readdir(folder).filter(n => n !== '.' && n !== '..')) {
		const path = folder + '/' + name;
		if (engine.FS.isDir(engine.FS.stat(path).mode))
			readTree(path, found);
		else
			found.set(path.slice(WORK.length + 1), engine.FS.readFile(path));
	}
	return found;
}

// Standard error is a terminal, so that a command shows its progress there. Each such line ends by erasing the rest.
function showProgress() {
	let bytes = [];
	engine.FS.getStream(2).tty.ops = { flush() {}, put_char(tty, byte) {
		bytes.push(byte);
		const progress = bytes.at(-3) === 27;
		if (byte === 10 || progress)
			page.send({ event: progress ? 'progress' : 'output', text: new TextDecoder().decode(new Uint8Array(progress ? bytes.slice(1, -3) : bytes)) });
		bytes = byte === 10 || progress ? [] : bytes;
	} };
}

async function load(bytes, options) {
	const module = await (compiled = compiled || WebAssembly.compile(bytes));
	options.instantiateWasm = (imports, done) => {
		const instance = new WebAssembly.Instance(module, imports);
		({ memory } = wasm = instance.exports);
		done(instance);
		return wasm;
	};
	engine = await loadEngine(options);
}

async function start({ bytes, builtIn, files, args, stays }) {
	const options = { print: text => page.send({ event: 'output', text: text + '\n' }), printErr() {},
		preRun: [() => { options.ENV.HOME = '/home'; }],
		onExit: status => { options.status = status; },
		quit(status, thrown) {
			options.status = status;
			if (thrown.name !== 'ExitStatus')
				throw thrown;
		} };
	await load(bytes, options);
	showProgress();
	engine.FS.mkdir(WORK);
	engine.FS.chdir(WORK);
	for (const [path, data] of builtInFiles = builtIn || builtInFiles)
		writeFile(path, data);
	for (const [name, data] of files)
		writeFile(WORK + '/' + name, data);
	engine.callMain(args);
	return { status: options.status, directory: WORK, files: !stays && readTree(WORK, new Map()) };
}

function request({ id, path, body }) {
	const texts = [path, body].map(text => engine.allocateUTF8(text));
	engine._browser_request(id, ...texts);
	texts.forEach(text => engine._free(text));
}

onmessage = async ({ data }) => {
	clearTimeout(aside.timer);
	aside.timer = data.blocks ? 0 : setTimeout(endAside, HIDDEN_MS);
	if (data.path === '/lesson')
		endAside();
	try {
		if (data.args) {
			page.send({ id: data.id, ...await start(data), memory: memory.buffer.byteLength });
		} else if (data.end) {
			engine = wasm = memory = null;
			page.send({ ended: true });
		} else if (data.blocks) {
			await runAside(data);
		} else if ('result' in data) {
			aside.results.set(++aside.answered, data.result ?? '');
		} else if (data.path) {
			request(data);
		} else {
			engine._browser_tick();
			page.send({ id: data.id, memory: memory.buffer.byteLength });
		}
	} catch (e) {
		const short = memory?.buffer.byteLength > MEMORY_MAX * 0.7 || e instanceof RangeError && !/stack/.test(e.message);
		page.send({ crash: short ? 'The simulator ran out of memory. A browser gives it at most 2 GB; for a larger cluster, install Rehome.' :
			`The simulator stopped with an internal error (${e.message || e}).` });
	}
};
