// @ts-check
// The page /contacts. It shows three lists: the user's contacts in the order in which they are
// alerted, the people who can see the user's position now, and the walkers who have named the user
// as a contact.

import { rpc, withLink } from "../shared/call.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { attempt, confirmed, onSubmit, rowButton } from "../shared/forms.js";
import { begin, onPerson, signedIn } from "../shared/frame.js";
import { pushPanel } from "../shared/push.js";
import { clock, language, list, t } from "../shared/words.js";
import { knownContacts, refreshHelp } from "../sos/emergency.js";
import { callForHelp } from "../sos/help.js";
import { invitationState, invite } from "./invite.js";
import { showCallingCode } from "./phone.js";
import { person } from "./session.js";
import { unreachableText } from "./unreachable.js";

const POLL_MS = 10000;
const ARROWS = { earlier: "M6 14.5l6-6 6 6", later: "M6 9.5l6 6 6-6" };

let people = [];
let drawnWatchers = "";
/**
 * The invitation token from the URL fragment, if there is one. The invitation page /contact links here with this token, so that an
 * invited contact can connect the invitation to their own account.
 */
let invitation = /^#connect=([\w-]{43})$/.exec(location.hash)?.[1];

/** Call an API function, then reload the page's lists. */
const change = (name, given) => attempt("trouble", () => rpc(name, given).then(showAll));

async function move(from, direction) {
  const to = direction === "earlier" ? from - 1 : from + 1;
  const ids = people.map(({ contact_id }) => contact_id);
  ids.splice(to, 0, ...ids.splice(from, 1));
  await change("reorder_contacts", { contact_ids: ids });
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
  return make("div", { class: "order" }, arrow("earlier", i === 0), arrow("later", i === people.length - 1));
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
    change("verify_contact", { contact_id, code: code.value.trim() });
  };
  return make("form", { class: "whole-row", onsubmit }, code, make("button", {}, t("confirm")));
}

function contactRow(contact, i) {
  const { contact_id, name, address, state } = contact;
  const remove = async () => (await confirmed(t("remove_sure", { name }), t("remove"))) && change("remove_contact", { contact_id });
  const resend = () =>
    attempt("trouble", async () => {
      await rpc("resend_contact_invitation", { contact_id });
      await showAll();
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
    people.length > 1 ? orderButtons(name, i) : null,
    state === "invited" ? codeForm(contact) : null,
    make(
      "div",
      { class: "whole-row" },
      state === "accepted" ? null : rowButton(t("again"), name, resend),
      rowButton(t("remove"), name, remove),
    ),
  );
}

function announceInvitation(contact) {
  say(byId("invited"), invitationState(contact));
  byId("invited").scrollIntoView({ block: "nearest" });
}

async function showPeople() {
  const found = await rpc("my_contacts");
  // Redraw only if the list has changed, because redrawing loses the keyboard focus and any verification code that is being typed.
  if (JSON.stringify(found) !== JSON.stringify(people)) {
    people = found;
    byId("people").replaceChildren(...people.map(contactRow));
    inputById("from-name").value ||= people[0]?.from_name ?? "";
    say(byId("invited"), "");
    refreshHelp();
  }
  const hasAnyone = people.some(({ state }) => state === "accepted");
  byId("nobody").hidden = hasAnyone;
  byId("rehearse").hidden = byId("rehearse-note").hidden = !hasAnyone;
}

async function showWatchers() {
  const { shares, alerts } = await rpc("who_can_see_me");
  const names = [...new Set(alerts.flatMap((alert) => alert.contacts.map((contact) => contact.name)))];
  const seen = [names.length && t("seen_by_alert", { names: list(names) }), shares.length && t("seen_by_link")].filter(Boolean);
  say(byId("seen"), seen.join(" ") || t("seen_by_nobody"));
  const row = ({ share_id, created_at, expires_at, show_route }) => {
    const text = t("link_since", { made: clock(created_at), ends: clock(expires_at) });
    return make(
      "li",
      {},
      make("div", {}, text, show_route ? make("span", { class: "soft" }, t("link_shows_route")) : null),
      rowButton(t("take_back"), text, () => change("revoke_share", { share_id })),
    );
  };
  if (drawnWatchers !== JSON.stringify(shares)) {
    drawnWatchers = JSON.stringify(shares);
    byId("links").replaceChildren(...shares.map(row));
  }
}

async function showWalkers() {
  const row = ({ contact_id, from_name: name }) => {
    const leave = async () => (await confirmed(t("withdraw_sure", { name }), t("withdraw"))) && change("leave_walker", { contact_id });
    return make("li", {}, make("strong", {}, name), rowButton(t("withdraw"), name, leave));
  };
  const walkers = (await rpc("my_walkers")).filter(({ state }) => state === "accepted");
  byId("walkers").replaceChildren(...walkers.map(row));
  byId("relying").hidden = !walkers.length;
}

async function showOwnAddresses() {
  const own = (await rpc("my_unreachable_addresses")).filter(({ contact_id }) => !contact_id);
  say(byId("own-unreachable"), unreachableText(own));
}

const showAll = () => Promise.all([showPeople(), showOwnAddresses(), showWatchers(), showWalkers()]);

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
inputById("language").value = language;
showCallingCode(inputById("contact-address"));
byId("relying").append(pushPanel());
byId("enter").onclick = () => signedIn("");
byId("rehearse").onclick = () => callForHelp("drill");

onSubmit("add", async () => {
  const names = { name: inputById("name").value, from_name: inputById("from-name").value, language: inputById("language").value };
  const contact = await invite(names, inputById("contact-address").value);
  /** @type {HTMLFormElement} */ (byId("add")).reset();
  inputById("language").value = contact.language;
  await showPeople();
  announceInvitation(contact);
});

/** @param {string | null} who */
async function showPage(who) {
  byId("enter").hidden = who !== null;
  byId("mine").hidden = who === null;
  if (who) {
    // Offline, show the cached contacts, because an empty list would suggest that there are none.
    if (!people.length) {
      byId("people").replaceChildren(...(navigator.onLine ? [] : (knownContacts() ?? [])).map(({ name }) => make("li", {}, name)));
    }
    await attempt("trouble", () => showAll().then(() => (invitation ? connect() : undefined)));
  }
}

onPerson(showPage);
addEventListener("online", async () => byId("trouble").hidden || showPage(await person()));
if (invitation) {
  signedIn(t("connect_why"));
}

// Poll, because a contact may accept, or an alert may begin, while this page is open.
setInterval(async () => {
  if (!document.hidden && (await person())) {
    await Promise.all([showPeople(), showWatchers()]).catch(() => null);
  }
}, POLL_MS);
