// @ts-check
// The page /safety: everything that can see the person or act for her, and the undo link of a notice.

import { rpc, withLink } from "../shared/call.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { attempt, confirmed, onSubmit, rowButton } from "../shared/forms.js";
import { begin, onPerson, signedIn } from "../shared/frame.js";
import { clock, language, list, reason, t } from "../shared/words.js";
import { followPerson } from "../state/person.js";
import { pollWhileOpen, state } from "../state/state.js";
import { accountRequest, addressArgument } from "./own-account.js";
import { withCallingCode } from "./phone.js";
import { askToEnd, askToEndAll, nameOf } from "./safety-end.js";
import { person, previewUndo, undoChange } from "./session.js";

const KINDS = ["address", "session", "contact", "link", "tracker", "device", "webhook", "export"];
// A full stop that a mail program has appended to the link is ignored.
let undoToken = /^#([\w-]{5,})/.exec(location.hash)?.[1];
let isCodeSent = false;
let addresses = "";
let drawnIds = "";
/** Requests are numbered, so that a slow answer cannot replace a newer one. */
let requests = 0;
let answered = 0;
let isOutdated = false;

const ids = (items) => items.map(({ id }) => id).join();

/** Show a result, and the lists as they are now. @param {string} text */
async function report(text) {
  say(byId("outcome"), text);
  byId("outcome").focus();
  await attempt("trouble", show);
}

function row(item, items) {
  const name = nameOf(item);
  const times = [
    t("added", { time: clock(item.added_at) }),
    item.used_at && t(item.kind === "contact" ? "alerted" : "used", { time: clock(item.used_at) }),
  ];
  const isOnlyAddress = item.kind === "address" && items.length === 1;
  const isFixed = isOnlyAddress || (item.kind === "session" && item.is_current);
  const lines = [
    item.is_current && t("this_device"),
    isOnlyAddress && t("only_address"),
    item.detail,
    item.has_account && t("has_account"),
    ...times,
  ].filter(Boolean);
  return make(
    "li",
    {},
    make(
      "div",
      {},
      make("strong", {}, make("bdi", {}, name)),
      lines.map((line) => make("span", { class: "soft" }, line)),
    ),
    isFixed ? null : rowButton(t("remove"), name, () => askToEnd(item, items, () => report(t("removed", { name })))),
  );
}

function drawReset({ has_code: hasCode, reset_due_at: dueAt, countdown_s: seconds }) {
  byId("reset-section").hidden = !hasCode && !seconds;
  const code = dueAt ? t("code_due", { time: clock(dueAt) }) : hasCode && t("code_set");
  say(byId("reset-state"), [code, seconds && t("code_countdown", { n: seconds })].filter(Boolean).join(" "));
  const label = t(dueAt ? "code_keep" : hasCode ? "code_reset" : "countdown_remove");
  say(byId("reset"), label);
  byId("reset").onclick = () =>
    attempt("reset-trouble", async () => {
      if (!hasCode) {
        drawReset(await rpc("set_alert_settings", { countdown_s: 0 }));
      } else if (dueAt || (await confirmed(t("code_confirm", { addresses }), label))) {
        drawReset(await rpc(dueAt ? "stop_code_reset" : "start_code_reset"));
      }
    });
}

async function show() {
  const [who, number] = [state.person, ++requests];
  const check = await rpc("safety_check");
  if (who !== state.person || number < answered) {
    return;
  }
  answered = number;
  const of = (kind) => check.items.filter((item) => item.kind === kind);
  const section = (kind) =>
    make(
      "section",
      {},
      make("h2", {}, t(`kind_${kind}`)),
      make("p", { class: "soft" }, t(`can_${kind}`)),
      make(
        "ul",
        { class: "plain entries" },
        of(kind).map((item) => row(item, of(kind))),
      ),
    );
  const sections = KINDS.filter((kind) => of(kind).length).map(section);
  // Redraw only if something has changed, because redrawing loses the keyboard focus.
  if (sections.map(({ textContent }) => textContent).join("") !== byId("lists").textContent || ids(check.items) !== drawnIds) {
    drawnIds = ids(check.items);
    byId("lists").replaceChildren(...sections);
  }
  const empty = KINDS.slice(2).filter((kind) => !of(kind).length);
  say(byId("nothing"), empty.length ? t("nothing", { kinds: empty.map((kind) => t(`kind_${kind}`)).join(" · ") }) : "");
  byId("elsewhere").hidden = check.has_password;
  byId("sessions-unknown").hidden = check.sessions_known;
  for (const element of document.querySelectorAll(".with-password")) {
    element.toggleAttribute("hidden", !check.has_password);
  }
  addresses = list(of("address").map((item) => item.name)) || t("kind_device");
  say(byId("change-note"), t("password_note", { addresses }));
  drawReset(check.alert_settings);
  byId("end-all").onclick = () => askToEndAll(check, (isOldPassword) => report(t(isOldPassword ? "all_done_old_password" : "all_done")));
  byId("check").hidden = false;
}

/** Lists that could not be fetched again may lack somebody, so the page must not pass them off as complete. */
async function keepUpToDate() {
  const error = await show().catch((error) => error);
  if (error || isOutdated) {
    isOutdated = Boolean(error?.isPassing);
    say(byId("trouble"), isOutdated ? reason(error) : "");
  }
}

/** @param {boolean} isSent */
function drawAdd(isSent) {
  isCodeSent = isSent;
  say(byId("add-go"), t(isSent ? "add_go" : "send_code"));
  for (const element of document.querySelectorAll(".after-code")) {
    element.toggleAttribute("hidden", !isSent);
  }
}

/** @param {string} id */
const clear = (id) => /** @type {HTMLFormElement} */ (byId(id)).reset();

/** @param {string | null} who */
function showPage(who) {
  byId("signed-out").hidden = who !== null || Boolean(undoToken);
  byId("check").hidden = true;
  if (who && !undoToken) {
    show().catch(async (error) => ((await person()) ? attempt("trouble", () => Promise.reject(error)) : followPerson()));
  }
}

async function showUndo() {
  try {
    const { event, happened_at: at, phone, email } = await withLink(() => previewUndo(undoToken));
    say(byId("undo-what"), t(event.startsWith("password") ? "undo_password" : "undo_address", { time: clock(at) }));
    say(byId("undo-note"), t("undo_note", { addresses: list([phone, email].filter(Boolean)) }));
    byId("undo-section").hidden = false;
  } catch (error) {
    if (!error.isPassing) {
      undoToken = undefined;
      showPage(await person());
    }
    throw error;
  }
}

begin();
drawAdd(false);
byId("enter").onclick = () => signedIn("");
byId("add-address").oninput = () => drawAdd(false);
onSubmit("undo", async () => {
  await undoChange(undoToken, inputById("undo-password").value);
  undoToken = undefined;
  history.replaceState(null, "", location.pathname);
  clear("undo");
  byId("undo-section").hidden = true;
  say(byId("outcome"), t("undo_done"));
  showPage(await followPerson());
});
onSubmit("change", async () => {
  await accountRequest("POST", "/auth/password", { password: inputById("change-old").value, new_password: inputById("change-new").value });
  clear("change");
  await report(t("password_done"));
});
onSubmit("add", async () => {
  const address = addressArgument(await withCallingCode(inputById("add-address").value));
  if (!isCodeSent) {
    const answer = await accountRequest("POST", "/auth/codes", { ...address, purpose: "verify", language });
    if (answer.has_provider === false) {
      say(byId("add-trouble"), t(address.email ? "no_provider_email" : "no_provider_sms"));
      return;
    }
    drawAdd(true);
    byId("add-code").focus();
    return;
  }
  await accountRequest("POST", "/auth/verify", {
    ...address,
    code: inputById("add-code").value,
    password: inputById("add-password").value,
  });
  clear("add");
  drawAdd(false);
  await report(t("add_done"));
});

onPerson(showPage);
// The stream of changes does not report sessions, trackers and exports.
pollWhileOpen(() => undoToken || keepUpToDate());
if (undoToken) {
  attempt("trouble", showUndo);
}
// Opening another link in the same tab changes only the fragment. The link that skips to the content does too.
addEventListener("hashchange", () => location.hash === "#main" || location.reload());
