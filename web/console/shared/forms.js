// @ts-check
// Helpers for the forms of /contacts and /settings.

import { showDialog } from "./dialog.js";
import { byId, make, say } from "./dom.js";
import { reason, t } from "./words.js";

/**
 * Run an action. If it fails, show the reason in the element whose id is `troubleId`.
 * @param {string} troubleId
 * @param {() => Promise<unknown>} action
 */
export async function attempt(troubleId, action) {
  say(byId(troubleId), "");
  try {
    await action();
  } catch (error) {
    say(byId(troubleId), reason(error));
    byId(troubleId).scrollIntoView({ block: "nearest" });
  }
}

/**
 * Run `action` when the form `id` is submitted, and show any error in the element `${id}-trouble`. The form cannot be submitted again while
 * the action runs.
 * @param {string} id
 * @param {() => Promise<unknown>} action
 */
export function onSubmit(id, action) {
  const form = byId(id);
  form.onsubmit = async (event) => {
    event.preventDefault();
    if (!form.hasAttribute("aria-busy")) {
      form.setAttribute("aria-busy", "true");
      await attempt(`${id}-trouble`, action).finally(() => form.removeAttribute("aria-busy"));
    }
  };
}

/** Ask a question, and resolve to whether the button `label` was pressed. @param {string} question @param {string} label */
export const confirmed = async (question, label) =>
  Boolean(await showDialog(question, [], [{ label, value: "yes", isMain: true }, { label: t("not_now") }]));

/**
 * Return a button for a list row. Its label for screen readers includes the row's `name`, so that the buttons of different rows can be told
 * apart.
 * @param {string} label
 * @param {string} name
 * @param {() => unknown} onclick
 */
export const rowButton = (label, name, onclick) =>
  make("button", { type: "button", class: "quiet", "aria-label": `${label}: ${name}`, onclick }, label);
