// @ts-check
// A helper for buttons whose action is a request to the server.

import { buttonById, say } from "./dom.js";
import { reason } from "./words.js";

/**
 * Return a function that attaches an async action to the button with a given id. The button ignores taps while its action runs. If the
 * action fails, the element `trouble` shows the text that `explain` returns for the error.
 * @param {HTMLElement} trouble
 * @param {(error: any) => string} explain
 * @returns {(id: string, action: () => Promise<unknown>) => void}
 */
export const buttonsReportingTo =
  (trouble, explain = reason) =>
  (id, action) => {
    const button = buttonById(id);
    button.onclick = async () => {
      // Use aria-disabled instead of disabled, which would drop the keyboard focus.
      if (button.hasAttribute("aria-disabled")) {
        return;
      }
      button.setAttribute("aria-disabled", "true");
      say(trouble, "");
      try {
        await action();
      } catch (error) {
        say(trouble, explain(error));
      } finally {
        button.removeAttribute("aria-disabled");
      }
    };
  };
