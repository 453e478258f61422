// @ts-check
// The tabs that lead to the console's pages.

/** Show only the tabs' icons whenever a label would be cut off. That depends on the language and the font as well as on the screen. */
export function fitTabs() {
  const nav = /** @type {HTMLElement} */ (document.querySelector("nav"));
  const fit = () => {
    nav.classList.remove("icons-only");
    const isCut = [...nav.querySelectorAll("span")].some((label) => label.scrollWidth > label.clientWidth);
    nav.classList.toggle("icons-only", isCut);
  };
  fit();
  addEventListener("resize", fit);
}
