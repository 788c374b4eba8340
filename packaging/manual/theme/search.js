// Searches the sections of the manual as the user types. A result contains all the words.
/* global lunr, sections */
"use strict";

const RESULTS_MAX = 40;
const EXCERPT_LENGTH = 220;
const WEIGHTS = { tutorials: 1.2, guides: 1.4, reference: 1, internals: 0.4 };
const input = document.querySelector("input");
const pageOf = section => section.location.split("#")[0];
const partOf = section => section.location.split("/")[0];
// The first section of a page has its title.
const titles = new Map(sections.map(section => [pageOf(section), section.title]).reverse());

lunr.tokenizer.separator = /[^a-z0-9]+/;
const index = lunr(builder => {
  builder.pipeline.remove(lunr.stopWordFilter); // "why" is a command
  builder.field("title", { boost: 5 });
  builder.field("page");
  builder.field("text");
  sections.forEach((section, id) => builder.add(
    { ...section, id, page: titles.get(pageOf(section)) }, { boost: WEIGHTS[partOf(section)] }));
});

function matches(words) {
  const query = options => index.query(q => q.term(words, { presence: lunr.Query.presence.REQUIRED, ...options }));
  const whole = query({});
  return whole.length ? whole : query({ wildcard: lunr.Query.wildcard.TRAILING, usePipeline: false });
}

function element(tag, ...children) {
  const result = document.createElement(tag);
  result.append(...children);
  return result;
}

function excerpt(text, words) {
  const pattern = new RegExp(`(?<![a-z])(${words.join("|")})`, "i");
  const start = text.lastIndexOf(" ", text.search(pattern) - EXCERPT_LENGTH / 3) + 1;
  const pieces = text.slice(start, start + EXCERPT_LENGTH).split(pattern);
  return element("p", ...pieces.map((piece, i) => i % 2 ? element("mark", piece) : piece), "…");
}

function result(section, words) {
  const link = element("a", [...new Set([titles.get(pageOf(section)), section.title])].join(" › "));
  link.href = section.location;
  return element("li", link, " ", element("small", partOf(section)), excerpt(section.text, words));
}

function show() {
  const words = lunr.tokenizer(input.value).map(String);
  const found = words.length ? matches(words) : [];
  const shown = found.slice(0, RESULTS_MAX);
  document.getElementById("count").textContent = !words.length ? "Type a word in the box above."
    : !found.length ? `No section contains “${input.value}”. Try fewer words.`
    : `Results for “${input.value}”: ${shown.length} of ${found.length}`;
  document.getElementById("results").replaceChildren(...shown.map(hit => result(sections[hit.ref], words)));
  history.replaceState(null, "", `?${new URLSearchParams({ q: input.value })}`);
}

input.value = new URLSearchParams(location.search).get("q");
input.addEventListener("input", show);
input.focus();
show();
