// The functions that browser.h imports. Emscripten puts them into its loader; worker.js defines `page`.
/* global mergeInto, LibraryManager, UTF8ToString, HEAPU8, HEAPU32, wasmTable, stackSave, page */
mergeInto(LibraryManager.library, {
	browser_event: function (name, text) {
		page.send({ event: UTF8ToString(name), text: UTF8ToString(text) });
	},
	browser_answer: function (id, text) {
		page.send({ id: id, text: UTF8ToString(text) });
	},
	browser_isolate: function (run, arg, top, kept, n) {
		return page.isolate(function () { return wasmTable.get(run)(arg); }, function () { return HEAPU8; }, top,
			Array.from(HEAPU32.subarray(kept >>> 2, (kept >>> 2) + 2 * n)));
	},
	browser_aside: function (run, arg, top, kept, n) {
		return page.aside(run, arg, stackSave(), top, Array.from(HEAPU32.subarray(kept >>> 2, (kept >>> 2) + 2 * n)));
	},
	browser_collect: function (number) { return page.collect(number); },
});
