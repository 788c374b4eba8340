// Starts processes of the simulator. Each is a Worker with its own files and memory, so it can always be stopped.
/* global $ */
/* exported contents, fromBase64, toBase64, loaded, Process, runCommand, transform */
let contents; // { version, worker, files, notices }; see packaging/web/assemble

// Compresses or decompresses. Throws a RangeError as soon as the result is longer than `most`.
async function transform(bytes, stream, most = Infinity) {
	const parts = [];
	let length = 0;
	await new Blob([bytes]).stream().pipeThrough(stream).pipeTo(new WritableStream({ write(part) {
		if ((length += part.length) > most)
			throw new RangeError('too long');
		parts.push(part);
	} }));
	return new Uint8Array(await new Blob(parts).arrayBuffer());
}

const toBase64 = bytes => btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));

function fromBase64(text) {
	const binary = atob(text), bytes = new Uint8Array(binary.length);
	for (let i = 0; i < bytes.length; i++)
		bytes[i] = binary.charCodeAt(i);
	return bytes;
}

// Decodes the text of packed() in packaging/web/assemble. A short last group is padded with the highest digit.
function fromAscii85(text) {
	const digits = text.replaceAll('~', '<') + 'uuuu', words = new DataView(new ArrayBuffer(4 * Math.ceil(text.length / 5)));
	for (let at = 0; at < text.length; at += 5) {
		let word = 0;
		for (let i = at; i < at + 5; i++)
			word = word * 85 + digits.charCodeAt(i) - 33;
		words.setUint32(at / 5 * 4, word);
	}
	return new Uint8Array(words.buffer, 0, Math.floor(text.length * 4 / 5));
}

// The packed parts follow this script, so that the front page need not wait for them.
const loaded = (async () => {
	await new Promise(resolve => addEventListener('DOMContentLoaded', () => setTimeout(resolve)));
	const unpack = id => transform(fromAscii85($(id).textContent), new DecompressionStream('gzip'));
	const [engine, rest] = await Promise.all([unpack('engine'), unpack('contents')]);
	// Safari may refuse to post a Module, so each Worker gets the bytes. While this Module exists, Chromium reuses its code for them.
	const module = await WebAssembly.compile(engine);
	contents = JSON.parse(new TextDecoder().decode(rest));
	return { engine, module, url: URL.createObjectURL(new Blob([contents.worker], { type: 'text/javascript' })) };
})();

const IDLE_WORKERS_MAX = 3, IDLE_MEMORY_MAX = 2 ** 28; // an idle Worker may not free its last process's memory
const idleWorkers = [];

class Process {
	// `files` maps names in its working directory to text or bytes. `started` resolves when main() has returned.
	// Options: `state` has more built-in files. One that `stays` takes requests. With `reuse`, it shares its Worker with
	// earlier and later processes, which is faster than a new one, but frees its memory later. It then has only the built-in
	// files that a topology can name.
	constructor(args, files, onEvent, { state = [], stays = false, reuse = false } = {}) {
		Object.assign(this, { waiting: new Map(), next: 1, error: '', stopped: false, reuse });
		this.started = loaded.then(({ engine, url }) => {
			const used = reuse && !this.stopped && idleWorkers.pop();
			if (!this.stopped) {
				this.worker = used || new Worker(url);
				this.worker.onerror = e => this.stop(`The simulator could not start (${e.message || 'no details'}).`);
				this.worker.onmessage = ({ data }) => data.copy ? this.runCopy(data.copy, engine, url) : this.receive(data, onEvent);
			}
			const builtIn = [...Object.entries(contents.files).filter(([path]) => !reuse || path.startsWith('/sim/applications/')), ...state];
			return this.ask({ args, files, stays, ...used ? {} : { bytes: engine, builtIn } });
		});
	}

	// See aside() and endAside() in worker.js. A Worker of a page in a file cannot start another one itself.
	runCopy(copy, bytes, url) {
		if (!copy.blocks) {
			this.second.terminate();
			this.second = null;
			return;
		}
		copy.bytes = this.second ? null : bytes;
		this.second = this.second || new Worker(url);
		this.second.onmessage = ({ data }) => this.worker.postMessage({ result: data.result });
		this.second.postMessage(copy, Array.from(copy.blocks.values(), block => block.buffer));
	}

	receive(message, onEvent) {
		if (this.stopped)
			return;
		if (message.crash)
			this.stop(message.crash);
		else if (message.event === 'error')
			this.error = message.text;
		else if (message.event)
			onEvent(message.event, message.text);
		this.memory = message.memory || this.memory;
		this.waiting.get(message.id)?.(message);
		this.waiting.delete(message.id);
	}

	// Resolves with the answer, or with { status: 3 } if the process has stopped.
	ask(message) {
		if (this.stopped)
			return Promise.resolve({ status: 3 });
		return new Promise(resolve => {
			this.waiting.set(this.next, resolve);
			this.worker.postMessage({ ...message, id: this.next++ });
		});
	}

	stop(why) {
		if (this.stopped)
			return;
		const { worker } = this;
		Object.assign(this, { error: why || this.error, stopped: true });
		const reusable = this.reuse && !why && !this.waiting.size && this.memory < IDLE_MEMORY_MAX;
		if (reusable && idleWorkers.length < IDLE_WORKERS_MAX) {
			worker.onmessage = ({ data }) => data.ended && idleWorkers.push(worker);
			worker.postMessage({ end: true });
		} else {
			worker?.terminate();
		}
		this.second?.terminate();
		this.waiting.forEach(resolve => resolve({ status: 3 }));
		this.waiting.clear();
	}
}

// Runs `rehome ARGS`. Its `result` resolves with { status, output, error, files, directory }.
function runCommand(args, files, onProgress, options) {
	let output = '';
	const process = new Process(args, files, (event, text) => event === 'progress' ? onProgress?.(text) : output += text, options);
	process.result = process.started.then(result => {
		process.stop();
		return { ...result, output, error: process.error };
	});
	return process;
}
