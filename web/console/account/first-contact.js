// @ts-check
// Ask a walker who has no emergency contact for one, before her first walk. She can decline, and this browser then does not ask again.

import { SafeRouteError } from "../shared/client.js";
import { showDialog, showForm } from "../shared/dialog.js";
import { make } from "../shared/dom.js";
import { recall, remember } from "../shared/preferences.js";
import { language, t } from "../shared/words.js";
import { refresh, state } from "../state/state.js";
import { invitationState, invite } from "./invite.js";
import { showCallingCode } from "./phone.js";

/** @param {string} key @param {HTMLInputElement} input */
const field = (key, input) => make("label", {}, make("span", {}, t(key)), input);

export async function askForFirstContact() {
  if (state.contacts?.length || recall("askedForContact")) {
    return;
  }
  await refresh(["my_contacts"]);
  if (state.contacts?.length || state.invited.length) {
    return;
  }
  const name = make("input", { maxlength: 80, autocomplete: "off" });
  const address = make("input", { autocapitalize: "none", autocomplete: "off", spellcheck: "false" });
  const fromName = make("input", { maxlength: 40, autocomplete: "given-name" });
  const content = [
    make("p", { class: "soft" }, t("contact_why")),
    field("name", name),
    field("address", address),
    field("from_name", fromName),
  ];
  const send = () =>
    invite({ name: name.value, from_name: fromName.value, language }, address.value).catch((error) => {
      throw error.code === "SR018" ? new SafeRouteError(error.status, "contact") : error;
    });
  const answer = showForm(t("contact_title"), content, { label: t("send_invitation"), action: send, dismiss: t("contact_skip") });
  showCallingCode(address);
  const contact = await answer;
  remember("askedForContact", true);
  if (contact) {
    await showDialog(t("contact_title"), [make("p", {}, invitationState(contact))], [{ label: t("done"), isMain: true }]);
  }
}
