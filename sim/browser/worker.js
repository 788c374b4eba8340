// One process of the simulator. It follows Emscripten's loader in the script of a Worker; page/process.js is the other side.
/* global loadEngine */
/* exported page */
const WORK = '/files', MEMORY_MAX = 2 ** 31;
let engine, memory;
const snapshots = []; // unused buffers of isolate()

const page = {
	send: message => postMessage(message),

	// browser_isolate() in browser.h. `kept` has the start and the end of each range.
	isolate(run, heap, top, kept) {
		const edges = [0, ...kept.filter(at => at).sort((a, b) => a - b), top], spare = snapshots.pop();
		const saved = spare?.length >= top ? spare : new Uint8Array(top);
		const copy = (from, to) => {
			for (let i = 0; i < edges.length; i += 2)
				to.set(from.subarray(edges[i], edges[i + 1]), edges[i]);
		};
		copy(heap(), saved);
		const status = run();
		copy(saved, heap()); // which may have grown
		snapshots.push(saved);
		return status;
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

async function start({ bytes, builtIn, files, args }) {
	const module = await WebAssembly.compile(bytes);
	const options = { print: text => page.send({ event: 'output', text: text + '\n' }), printErr() {},
		preRun: [() => { options.ENV.HOME = '/home'; }],
		instantiateWasm(imports, done) {
			const instance = new WebAssembly.Instance(module, imports);
			memory = instance.exports.memory;
			done(instance);
			return instance.exports;
		},
		onExit: status => { options.status = status; },
		quit(status, thrown) {
			options.status = status;
			if (thrown.name !== 'ExitStatus')
				throw thrown;
		} };
	engine = await loadEngine(options);
	showProgress();
	engine.FS.mkdir(WORK);
	engine.FS.chdir(WORK);
	for (const [path, data] of builtIn)
		writeFile(path, data);
	for (const [name, data] of files)
		writeFile(WORK + '/' + name, data);
	engine.callMain(args);
	return { status: options.status, directory: WORK, files: args[0] !== 'console' && readTree(WORK, new Map()) };
}

function request({ id, path, body }) {
	const texts = [path, body].map(text => engine.allocateUTF8(text));
	engine._browser_request(id, ...texts);
	texts.forEach(text => engine._free(text));
}

onmessage = async ({ data }) => {
	try {
		if (data.args) {
			page.send({ id: data.id, ...await start(data), memory: memory.buffer.byteLength });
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
