// @ts-check
// Remove a contact. An alert may keep its contacts unless the server gets her cancel code, because somebody else may hold the phone.

import { SafeRouteError } from "../shared/client.js";
import { make } from "../shared/dom.js";
import { t } from "../shared/words.js";
import { rpcWithCode } from "../sos/codes.js";
import { noteChange, refresh, state, take } from "../state/state.js";

/** The question waits at most this long to learn of a new alert or code. */
const WAIT_MS = 1500;

const codeField = () => make("input", { type: "password", inputmode: "numeric", maxlength: 8, autocomplete: "off" });

/**
 * Prepare the removal of a contact. `fields` ask for her code if the server says that it is needed, and are otherwise empty.
 * @param {string} contact_id
 * @param {string} name
 * @returns {Promise<{fields: HTMLElement[], remove: () => Promise<void>}>}
 */
export async function prepareRemoval(contact_id, name) {
  const asked = refresh(["who_can_see_me"]).catch(() => null);
  await Promise.race([asked, new Promise((resolve) => setTimeout(resolve, WAIT_MS))]);
  // The server never says whether this code was right, so a slip must be caught here.
  const [code, repeated] = [codeField(), codeField()];
  const fields = [
    make("p", { class: "note" }, t("remove_needs_code", { name })),
    make("label", {}, make("span", {}, t("cancel_code")), code),
    make("label", {}, make("span", {}, t("repeat_code")), repeated),
  ];
  const question = make("div", {}, state.removalNeedsCode ? fields : []);
  return {
    fields: [question],
    remove: async () => {
      // An alert may have begun since the dialog opened, or the first answer may have come too late.
      await refresh(["who_can_see_me"]);
      if (state.removalNeedsCode && !question.hasChildNodes()) {
        question.append(...fields);
      }
      const typed = code.value.trim();
      if (question.hasChildNodes() && (!typed || typed !== repeated.value.trim())) {
        throw new SafeRouteError(422, "mistyped_code");
      }
      await rpcWithCode("remove_contact", { contact_id, code: typed || undefined });
      // "Text my contacts" must not reach somebody who was removed, even if the refresh fails.
      take({ contacts: null });
      await noteChange();
    },
  };
}
