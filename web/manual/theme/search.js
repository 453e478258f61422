// @ts-check
// The manual's search dialog.

import { corrected } from "./spelling.js";

// Pagefind finds only pages with every word of a query, so the words that merely make it a question are dropped.
const FILLERS = new Set("a an are can do does how i if is it me my of our should the to we what when where which who why".split(" "));
// People type "didn't" or "won't", which the manual spells out.
const CONTRACTION = /n['’]t$|^(ca|did|do|does|is|wo)nt$/i;
/** @type {string[]} */
const known = await fetch(new URL("words.json", import.meta.url))
  .then((answer) => answer.json())
  .catch(() => []); // Without the words, the search merely corrects nothing.

/** Return the words to search for, and tell the reader if a typo was corrected. @param {string} query */
function searchTerm(query) {
  const all = query.startsWith('"') ? [query] : query.split(/\s+/);
  const words = all.filter((word) => !FILLERS.has(word.toLowerCase()) && !CONTRACTION.test(word));
  const term = words.map((word) => corrected(word, known)).join(" ");
  correction.textContent = term === words.join(" ") ? "" : `Showing results for “${term}”.`;
  return term || query;
}

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById("searchDialog"));
const correction = /** @type {HTMLElement} */ (dialog.querySelector("output"));
const button = /** @type {HTMLElement} */ (document.getElementById("openSearch"));
const { PagefindUI } = /** @type {any} */ (window);
new PagefindUI({ element: "#searchDialog > div", showImages: false, showSubResults: true, processTerm: searchTerm });

function openSearch() {
  dialog.showModal();
  dialog.querySelector("input")?.focus();
}

document.querySelector(".md-header__inner")?.append(button);
button.hidden = false;
button.addEventListener("click", openSearch);
document.addEventListener("keydown", (event) => {
  if (event.key === "Escape") dialog.close();
  if (event.key !== "/" || dialog.open) return;
  event.preventDefault();
  openSearch();
});
dialog.addEventListener("input", () => correction.replaceChildren());
// A result on the same page loads nothing, so the dialog would stay in front of it.
dialog.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("a")) dialog.close();
});
