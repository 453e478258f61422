// @ts-check
// The page /contacts. It shows three lists: the user's contacts in the order in which they are
// alerted, the people who can see the user's position now, and the walkers who have named the user
// as a contact.

import { rpc, withLink } from "../shared/call.js";
import { showForm } from "../shared/dialog.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { attempt, confirmed, onSubmit, rowButton } from "../shared/forms.js";
import { begin, onPerson, signedIn } from "../shared/frame.js";
import { pushPanel } from "../shared/push.js";
import { clock, language, list, t } from "../shared/words.js";
import { callForHelp } from "../sos/help.js";
import { change, onState, pollWhileOpen, state } from "../state/state.js";
import { invitationState, invite } from "./invite.js";
import { showCallingCode } from "./phone.js";
import { prepareRemoval } from "./remove-contact.js";
import { unreachableText } from "./unreachable.js";

const ARROWS = { earlier: "M6 14.5l6-6 6 6", later: "M6 9.5l6 6 6-6" };

/**
 * The invitation token from the URL fragment, if there is one. The invitation page /contact links here with this token, so that an
 * invited contact can connect the invitation to their own account.
 */
let invitation = /^#connect=([\w-]{43})$/.exec(location.hash)?.[1];
let drawnWalkers = "";

const people = () => state.allContacts ?? [];
/** Make a change, and say why if it fails. */
const tryChange = (name, given) => attempt("trouble", () => change(name, given));

async function move(from, direction) {
  const to = direction === "earlier" ? from - 1 : from + 1;
  const ids = people().map(({ contact_id }) => contact_id);
  ids.splice(to, 0, ...ids.splice(from, 1));
  await tryChange("reorder_contacts", { contact_ids: ids });
  const row = byId("people").children[to];
  /** @type {HTMLElement | null} */ (row.querySelector(`.${direction}:enabled`) ?? row.querySelector(".icon:enabled"))?.focus();
}

function orderButtons(name, i) {
  const arrow = (direction, disabled) =>
    make(
      "button",
      { type: "button", class: `icon ${direction}`, "aria-label": t(direction, { name }), disabled, onclick: () => move(i, direction) },
      make("svg", { viewBox: "0 0 24 24", "aria-hidden": "true" }, make("path", { d: ARROWS[direction] })),
    );
  return make("div", { class: "order" }, arrow("earlier", i === 0), arrow("later", i === people().length - 1));
}

function codeForm({ contact_id, name }) {
  const code = make("input", {
    inputmode: "numeric",
    maxlength: 12,
    "aria-label": t("their_code", { name }),
    placeholder: t("code_short"),
  });
  const onsubmit = (event) => {
    event.preventDefault();
    tryChange("verify_contact", { contact_id, code: code.value.trim() });
  };
  return make("form", { class: "whole-row", onsubmit }, code, make("button", {}, t("confirm")));
}

async function askToRemove({ contact_id, name }) {
  const { fields, remove } = await prepareRemoval(contact_id, name);
  const title = t(state.removalNeedsCode ? "remove_during_alert" : "remove_sure", { name });
  await showForm(title, fields, { label: t("remove"), action: remove });
}

function contactRow(contact, i) {
  const { contact_id, name, address, state } = contact;
  const resend = () =>
    attempt("trouble", async () => {
      await change("resend_contact_invitation", { contact_id });
      announceInvitation(contact);
    });
  return make(
    "li",
    {},
    make(
      "div",
      {},
      make("strong", {}, name),
      make("span", { class: "soft" }, address),
      make("span", { class: `tag ${state}` }, t(`state_${state}`)),
      contact.is_asked_again ? make("span", { class: "soft" }, t("state_asked_again")) : null,
      contact.has_provider === false ? make("span", { class: "urgent" }, t(`no_provider_${contact.channel}`)) : null,
      contact.is_undeliverable ? make("span", { class: "urgent" }, unreachableText([contact])) : null,
      contact.texts_blocked ? make("span", { class: "urgent" }, t("blocked", { number: contact.text_start_to ?? "" })) : null,
    ),
    people().length > 1 ? orderButtons(name, i) : null,
    state === "invited" ? codeForm(contact) : null,
    make(
      "div",
      { class: "whole-row" },
      state === "accepted" ? null : rowButton(t("again"), name, resend),
      rowButton(t("remove"), name, () => askToRemove(contact)),
    ),
  );
}

function announceInvitation(contact) {
  say(byId("invited"), invitationState(contact));
  byId("invited").scrollIntoView({ block: "nearest" });
}

function drawPeople() {
  // Offline, show the names that the device has kept, because an empty list would suggest that there are no contacts.
  const kept = navigator.onLine ? [] : (state.contacts ?? []);
  byId("people").replaceChildren(...(state.allContacts?.map(contactRow) ?? kept.map(({ name }) => make("li", {}, name))));
  inputById("from-name").value ||= people()[0]?.from_name ?? "";
  say(byId("invited"), "");
  const hasAnyone = people().some((contact) => contact.state === "accepted");
  byId("nobody").hidden = hasAnyone || !state.allContacts;
  byId("rehearse").hidden = byId("rehearse-note").hidden = !hasAnyone;
}

/** Return who can see her, according to the server's latest answer. */
function whoSees() {
  const { alerts, shares, isCurrent } = state;
  if (!isCurrent) {
    return isCurrent === null ? "" : t("seen_unknown");
  }
  const names = [...new Set(alerts.flatMap((alert) => alert.contacts.map((contact) => contact.name)))];
  const sentences = [
    alerts.length && (names.length ? t("seen_by_alert", { names: list(names) }) : t("seen_by_alerted")),
    // The server does not list those contacts, because that would show which code was entered.
    state.removalNeedsCode && t("seen_by_removed"),
    shares.length && t("seen_by_link"),
  ];
  return sentences.filter(Boolean).join(" ") || t("seen_by_nobody");
}

const drawSeen = () => say(byId("seen"), whoSees());

function drawLinks() {
  const row = ({ share_id, created_at, expires_at, show_route }) => {
    const text = t("link_since", { made: clock(created_at), ends: clock(expires_at) });
    return make(
      "li",
      {},
      make("div", {}, text, show_route ? make("span", { class: "soft" }, t("link_shows_route")) : null),
      rowButton(t("take_back"), text, () => tryChange("revoke_share", { share_id })),
    );
  };
  byId("links").replaceChildren(...state.shares.map(row));
}

async function showWalkers() {
  const row = ({ contact_id, from_name: name }) => {
    const withdraw = () => rpc("leave_walker", { contact_id }).then(showWalkers);
    const leave = async () => (await confirmed(t("withdraw_sure", { name }), t("withdraw"))) && attempt("trouble", withdraw);
    return make("li", {}, make("strong", {}, name), rowButton(t("withdraw"), name, leave));
  };
  const walkers = (await rpc("my_walkers")).filter(({ state }) => state === "accepted");
  // Redraw only if something has changed, because redrawing loses the keyboard focus.
  if (JSON.stringify(walkers) !== drawnWalkers || walkers.length !== byId("walkers").children.length) {
    drawnWalkers = JSON.stringify(walkers);
    byId("walkers").replaceChildren(...walkers.map(row));
  }
  byId("relying").hidden = !walkers.length;
}

const drawOwnAddresses = () => say(byId("own-unreachable"), unreachableText(state.unreachable.filter(({ contact_id }) => !contact_id)));

/** Connect this account to the invitation in the link. Ask for confirmation first, because anyone can send a link. */
async function connect() {
  const token = invitation;
  invitation = undefined;
  history.replaceState(null, "", location.pathname);
  const { from_name: name } = await withLink(() => rpc("contact_invitation", { token }));
  if (await confirmed(t("connect_sure", { name }), t("connect"))) {
    await withLink(() => rpc("connect_contact", { token }));
    await showWalkers();
    byId("relying").focus();
  }
}

begin();
showCallingCode(inputById("contact-address"));
byId("relying").append(pushPanel());
byId("enter").onclick = () => signedIn("");
byId("rehearse").onclick = () => callForHelp("drill");

onSubmit("add", async () => {
  const names = { name: inputById("name").value, from_name: inputById("from-name").value, language: inputById("language").value };
  const contact = await invite(names, inputById("contact-address").value);
  /** @type {HTMLFormElement} */ (byId("add")).reset();
  inputById("language").value = contact.language;
  inputById("from-name").value = contact.from_name;
  announceInvitation(contact);
});

/** @param {string | null} who */
async function showPage(who) {
  byId("enter").hidden = who !== null;
  byId("mine").hidden = who === null;
  inputById("language").value = language;
  for (const draw of [drawPeople, drawSeen, drawLinks, drawOwnAddresses]) {
    draw();
  }
  await loadWalkers();
}

const loadWalkers = () => state.person && attempt("trouble", () => showWalkers().then(() => (invitation ? connect() : undefined)));

onPerson(showPage);
onState(["allContacts"], drawPeople);
onState(["alerts", "shares", "isCurrent", "removalNeedsCode"], drawSeen);
onState(["shares"], drawLinks);
onState(["unreachable"], drawOwnAddresses);
// The stream of changes does not report other people's lists of contacts.
pollWhileOpen(() => showWalkers().catch(() => null));
addEventListener("online", () => byId("trouble").hidden || loadWalkers());
if (invitation) {
  signedIn(t("connect_why"));
}
