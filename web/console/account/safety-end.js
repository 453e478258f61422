// @ts-check
// The dialog of /safety that says who could notice, and then ends one kind of access or all of them.

import { rpc } from "../shared/call.js";
import { SafeRouteError } from "../shared/client.js";
import { byId, dialogById, inputById, make, say } from "../shared/dom.js";
import { onSubmit } from "../shared/forms.js";
import { remember } from "../shared/preferences.js";
import { has, t } from "../shared/words.js";
import { noteChange, state, take } from "../state/state.js";
import { accountRequest, addressArgument } from "./own-account.js";
import { prepareRemoval } from "./remove-contact.js";

const dialog = dialogById("end-dialog");
const password = () => inputById("end-password").value;
/** @type {Record<string, (id: string) => Promise<unknown>>} */
const END = {
  address: (id) => accountRequest("DELETE", "/auth/address", { ...addressArgument(id), password: password() }),
  session: (id) => accountRequest("DELETE", `/auth/sessions/${id}`),
  link: (id) => rpc("revoke_share", { share_id: id }),
  tracker: (id) => rpc("remove_tracker", { tracker_id: id }),
  device: (id) => rpc("remove_endpoint", { endpoint_id: id }),
  webhook: (id) => rpc("remove_endpoint", { endpoint_id: id }),
  export: (id) => rpc("remove_report", { report_id: id }),
};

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
    noteChange();
    await done(result);
  });
  dialog.showModal();
}

/** Ask whether to end one item. `others` are the items of its kind. */
export async function askToEnd(item, others, done) {
  const removal = item.kind === "contact" ? await prepareRemoval(item.id, item.name) : null;
  const isLastContact = item.kind === "contact" && others.length === 1;
  const content = [
    make("h3", {}, t("who_notices")),
    make("p", {}, noticeOf(item)),
    isLastContact && make("p", { class: "note" }, t("nobody_left")),
    removal?.fields,
  ];
  const end = async () => {
    await (removal ? removal.remove() : END[item.kind](item.id));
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
    state.removalNeedsCode && make("p", { class: "note" }, t("seen_by_removed")),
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
    // "Text my contacts" must not reach somebody who was removed, even if the refresh fails.
    take({ contacts: null });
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
