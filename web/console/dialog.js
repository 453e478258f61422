// @ts-check
// A modal dialog that is built when it is needed.

import { make } from "./dom.js";

const SETTLING_MS = 1000;

/** Disable a new button for a moment, because it may appear under the second half of a double tap. @param {HTMLButtonElement} button */
export function guarded(button) {
  button.disabled = true;
  setTimeout(() => button.removeAttribute("disabled"), SETTLING_MS);
  return button;
}

/**
 * Show a dialog, and resolve to the value of the button that closed it, or to "" if the Escape key closed it.
 * @param {string} title
 * @param {(Node | string)[]} content
 * @param {{label: string, value?: string, isMain?: boolean, isGuarded?: boolean}[]} buttons
 * @returns {Promise<string>}
 */
export function showDialog(title, content, buttons) {
  const choices = buttons.map(({ label, value = "", isMain, isGuarded }) => {
    const button = make("button", { type: "button", class: isMain ? "first" : null, onclick: () => dialog.close(value) }, label);
    return isGuarded ? guarded(button) : button;
  });
  const heading = make("h2", { tabindex: "-1", autofocus: true }, title);
  const dialog = make("dialog", { "aria-label": title }, heading, content, make("div", { class: "stack" }, choices));
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue);
    };
  });
}
