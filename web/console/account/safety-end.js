// @ts-check
// The dialog of /safety that says who could notice, and then ends one kind of access or all of them.

import { rpc } from "../shared/call.js";
import { SafeRouteError } from "../shared/client.js";
import { byId, dialogById, inputById, make, say } from "../shared/dom.js";
import { onSubmit } from "../shared/forms.js";
import { remember } from "../shared/preferences.js";
import { has, t } from "../shared/words.js";
import { refreshHelp } from "../sos/emergency.js";
import { accountRequest, addressArgument } from "./own-account.js";

const dialog = dialogById("end-dialog");
const password = () => inputById("end-password").value;
/** @type {Record<string, (id: string) => Promise<unknown>>} */
const END = {
  address: (id) => accountRequest("DELETE", "/auth/address", { ...addressArgument(id), password: password() }),
  session: (id) => accountRequest("DELETE", `/auth/sessions/${id}`),
  contact: (id) => rpc("remove_contact", { contact_id: id }).then(forgetContacts),
  link: (id) => rpc("revoke_share", { share_id: id }),
  tracker: (id) => rpc("remove_tracker", { tracker_id: id }),
  device: (id) => rpc("remove_endpoint", { endpoint_id: id }),
  webhook: (id) => rpc("remove_endpoint", { endpoint_id: id }),
  export: (id) => rpc("remove_report", { report_id: id }),
};

/** Renew this browser's copy of the contacts, so that "Text my contacts" cannot reach somebody who was removed. */
function forgetContacts() {
  remember("contacts", null);
  refreshHelp();
}

/** Return the name of an item. The names of links, devices and exports are keys, and the others are people's own text. */
export function nameOf({ kind, name }) {
  return ["link", "device", "export"].includes(kind) && has(`name_${name}`) ? t(`name_${name}`) : name || t("name_unknown");
}

const noticeOf = (item) => t(item.noticed === "told" ? "notice_told" : `notice_${item.kind}`, { name: item.name });

/**
 * @param {string} title
 * @param {any[]} content
 * @param {{needsPassword: boolean, offersNewPassword?: boolean}} fields
 * @param {() => Promise<unknown>} end
 * @param {(result: unknown) => unknown} done
 */
function open(title, content, { needsPassword, offersNewPassword = false }, end, done) {
  say(byId("end-title"), title);
  say(byId("end-trouble"), "");
  byId("end-content").replaceChildren(...content.flat().filter(Boolean));
  byId("end-password-field").hidden = !needsPassword;
  byId("end-new-field").hidden = !offersNewPassword;
  onSubmit("end", async () => {
    const result = await end();
    dialog.close();
    await done(result);
  });
  dialog.showModal();
}

/** Ask whether to end one item. `others` are the items of its kind. */
export function askToEnd(item, others, done) {
  const isLastContact = item.kind === "contact" && others.length === 1;
  const content = [
    make("h3", {}, t("who_notices")),
    make("p", {}, noticeOf(item)),
    isLastContact && make("p", { class: "note" }, t("nobody_left")),
  ];
  const end = async () => {
    await END[item.kind](item.id);
    if (item.kind === "device" && item.is_current) {
      remember("push", null); // Otherwise the next visit would register this browser again.
    }
  };
  open(t("remove_title", { name: nameOf(item) }), content, { needsPassword: item.kind === "address" }, end, done);
}

/** Ask whether to end everything in the answer of safety_check, and which address and contacts to keep. */
export function askToEndAll({ items, has_password: hasPassword }, done) {
  const of = (kind) => items.filter((item) => item.kind === kind);
  const chosen = (name) => [...dialog.querySelectorAll(`[name=${name}]:checked`)].map((input) => input.getAttribute("value") ?? "");
  const warnings = make("div", { "aria-live": "polite" });
  const drawWarnings = () => {
    const kept = [...chosen("address"), ...chosen("contact")];
    const ending = items.filter(
      (item) => !item.is_current && !kept.includes(item.id) && (item.kind !== "address" || chosen("address").length),
    );
    const lines = [...new Set(ending.map(noticeOf))].map((text) => make("li", {}, text));
    warnings.replaceChildren(
      ...(chosen("contact").length ? [] : [make("p", { class: "note" }, t("nobody_left"))]),
      ...(lines.length ? [make("h3", {}, t("who_notices")), make("ul", {}, lines)] : []),
    );
  };
  const choices = (legend, type, kind) =>
    make(
      "fieldset",
      { onchange: drawWarnings },
      make("legend", {}, t(legend)),
      of(kind).map(({ id, name, detail }) =>
        make(
          "label",
          { class: "choice" },
          make("input", { type, name: kind, value: id }),
          make("span", {}, make("bdi", {}, name), detail && ` (${detail})`),
        ),
      ),
    );
  const hasTwoAddresses = of("address").length > 1;
  const content = [
    hasTwoAddresses && choices("keep_address", "radio", "address"),
    of("contact").length && choices("keep_contacts", "checkbox", "contact"),
    warnings,
  ];
  const end = async () => {
    const [address] = chosen("address");
    if (hasTwoAddresses && !address) {
      throw new SafeRouteError(422, "address");
    }
    await accountRequest("DELETE", "/auth/access", {
      ...(address && addressArgument(address)),
      keep_contacts: chosen("contact"),
      password: hasPassword ? password() : null,
      new_password: inputById("end-new").value || null,
    });
    forgetContacts();
    return hasPassword && !inputById("end-new").value;
  };
  open(t("all_title"), content, { needsPassword: hasPassword, offersNewPassword: hasPassword }, end, done);
  drawWarnings();
}

byId("end-keep").onclick = () => dialog.close();
// The dialog covers the page's own quick exit.
byId("end-leave").onclick = () => {
  dialog.close();
  byId("leave").click();
};
dialog.onclose = () => /** @type {HTMLFormElement} */ (byId("end")).reset();
