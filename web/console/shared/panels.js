// @ts-check
// Buttons that each open a part of the bottom panel, such as the directions. At most one of these parts is open.

import { byId } from "./dom.js";

/**
 * Let each button in `section` that has `aria-controls` open and close its part. The section's `data-panel` names the open one.
 * Returns a function that opens the part with a given id, or closes all for "".
 * @param {HTMLElement} section
 * @param {() => void} onchange Called when a button has opened or closed a part.
 */
export function panels(section, onchange) {
  const buttons = [...section.querySelectorAll("button[aria-controls]")];
  const partOf = (/** @type {Element} */ button) => button.getAttribute("aria-controls") ?? "";
  const open = (/** @type {string} */ id) => {
    section.dataset.panel = id;
    for (const button of buttons) {
      button.setAttribute("aria-expanded", String(partOf(button) === id));
      byId(partOf(button)).hidden = partOf(button) !== id;
    }
  };
  for (const button of buttons) {
    button.addEventListener("click", () => {
      open(section.dataset.panel === partOf(button) ? "" : partOf(button));
      onchange();
      // On a small phone, the directions begin below the part of the panel that is in view.
      const part = byId(partOf(button));
      part.parentElement?.scrollTo(0, 0);
      part.querySelector(".step")?.scrollIntoView({ block: "nearest" });
    });
  }
  return open;
}
