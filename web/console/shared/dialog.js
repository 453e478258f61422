// @ts-check
// Modal dialogs that are built when they are needed.

import { make, say } from "./dom.js";
import { reason, t } from "./words.js";

/**
 * Show a dialog, and resolve to the value of the button that closed it, or to "" if the Escape key closed it.
 * @param {string} title
 * @param {(Node | string)[]} content
 * @param {{label: string, value?: string, isMain?: boolean}[]} buttons
 * @param {() => boolean} mayClose Returns false to keep the dialog open.
 * @returns {Promise<string>}
 */
export function showDialog(title, content, buttons, mayClose = () => true) {
  // A field that lost the focus would close its list of results, and so move the button away before the click.
  const onmousedown = (/** @type {Event} */ event) => event.preventDefault();
  const choices = buttons.map(({ label, value = "", isMain }) =>
    make(
      "button",
      { type: "button", class: isMain ? "first" : null, onmousedown, onclick: () => mayClose() && dialog.close(value) },
      label,
    ),
  );
  const heading = make("h2", { tabindex: "-1", autofocus: true }, title);
  const dialog = make("dialog", { "aria-label": title }, heading, content, make("div", { class: "stack" }, choices));
  dialog.oncancel = (event) => mayClose() || event.preventDefault();
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue);
    };
  });
}

/**
 * Show a form in a dialog. It stays open, and says why, if `action` fails. Resolves to the result of `action`, or to null if the form was
 * dismissed.
 * @template Result
 * @param {string} title
 * @param {(Node | null)[]} content
 * @param {{label: string, action: () => Promise<Result>, dismiss?: string}} buttons
 * @returns {Promise<Result | null>}
 */
export function showForm(title, content, { label, action, dismiss = t("not_now") }) {
  /** @type {Result | null} */
  let result = null;
  const trouble = make("p", { class: "trouble", role: "alert", hidden: true });
  const isBusy = () => form.hasAttribute("aria-busy");
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (isBusy()) {
      return;
    }
    form.setAttribute("aria-busy", "true");
    say(trouble, "");
    try {
      result = await action();
      dialog.close();
    } catch (error) {
      say(trouble, reason(error));
    } finally {
      form.removeAttribute("aria-busy");
    }
  };
  const buttons = [
    make("button", { type: "submit", class: "first" }, label),
    make("button", { type: "button", onclick: () => isBusy() || dialog.close() }, dismiss),
  ];
  const heading = make("h2", { tabindex: "-1", autofocus: true }, title);
  const form = make(
    "form",
    { novalidate: true, onsubmit, oninput: () => say(trouble, "") },
    heading,
    content,
    trouble,
    make("div", { class: "stack" }, buttons),
  );
  const dialog = make("dialog", { "aria-label": title, oncancel: (event) => isBusy() && event.preventDefault() }, form);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(result);
    };
  });
}
