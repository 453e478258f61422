// @ts-check
// The manual's search dialog.
export {};

// Pagefind finds only pages with every word of a query, so the words that merely make it a question are dropped.
const FILLERS = new Set("a an are can do does how i if is it me my of our should the to we what when where which who why".split(" "));
// People type "didn't" or "won't", which the manual spells out.
const CONTRACTION = /n['’]t$/i;

/** @param {string} query */
function withoutFillers(query) {
  const words = query.split(/\s+/).filter((word) => !FILLERS.has(word.toLowerCase()) && !CONTRACTION.test(word));
  return query.startsWith('"') ? query : words.join(" ") || query;
}

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById("search"));
const button = /** @type {HTMLElement} */ (document.getElementById("open-search"));
const { PagefindUI } = /** @type {any} */ (window);
new PagefindUI({ element: "#search > div", showImages: false, showSubResults: true, processTerm: withoutFillers });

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
// A result on the same page loads nothing, so the dialog would stay in front of it.
dialog.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("a")) dialog.close();
});
