// @ts-check
// Ending a walk. If the walker has a cancel code, the server tells the contacts of a walk that was ended without it while late or far
// from its destination, so this module asks for the code first.

import { person } from "../account/session.js";
import { SafeRouteError } from "../shared/client.js";
import { now } from "../shared/clock.js";
import { showDialog } from "../shared/dialog.js";
import { dialogById, make, say } from "../shared/dom.js";
import { metresBetween } from "../shared/geometry.js";
import { outbox } from "../shared/outbox.js";
import { lastFix } from "../shared/position.js";
import { read, remove } from "../shared/store.js";
import { distance, reason, t } from "../shared/words.js";
import { refresh, state } from "../state/state.js";
import { endWalk, refreshWatch, restoreWalk, tracking } from "./tracking.js";
import { releasePositions } from "./uploads.js";

/** If the phone sees itself this near, her tap is no mistake, even if the server's last position is older. */
const NEAR_M = 60;
const FRESH_MS = 45000;
const SETTINGS_MS = 1500;
const CHECK_MS = 1000;
const JUST_STARTED_MS = 60000;

let isAsking = false;
/** The id of a walk whose refused end has been shown, but which could not be restored because another walk has begun. */
let shownRefusal = "";

/** Without fresh evidence of an arrival she is asked for the code anyway, so that she can enter her duress code. */
function isPlainlyThere() {
  const { walk, watch, failure, deliveredAt } = tracking;
  if (!walk?.to || !watch || failure || watch.needs_code !== false || watch.is_far) {
    return false;
  }
  return watch.is_at_destination || (now() - deliveredAt < FRESH_MS && !(now() > Date.parse(watch.expected_at)));
}

/**
 * Show the dialog that asks for the code, and resolve to whether the walk was ended.
 * @param {import("./tracking.js").Walk} walk
 * @param {boolean} arrived
 * @param {string} problem Why an earlier attempt failed, or "".
 * @returns {Promise<boolean>}
 */
function askForCode(walk, arrived, problem) {
  const field = make("input", { type: "password", inputmode: "numeric", maxlength: 8, autocomplete: "off", autofocus: true });
  const trouble = make("p", { class: "trouble", role: "alert" });
  let isBusy = false;
  /** @param {string} [code] */
  const end = async (code) => {
    if (isBusy) {
      return;
    }
    isBusy = true;
    field.value = "";
    say(trouble, "");
    form.setAttribute("aria-busy", "true");
    try {
      await endWalk(arrived, code, walk);
      dialog.close("ended");
    } catch (error) {
      say(trouble, reason(error));
      field.focus();
    } finally {
      isBusy = false;
      form.removeAttribute("aria-busy");
    }
  };
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    return field.value.trim() ? end(field.value.trim()) : field.focus();
  };
  const form = make(
    "form",
    { novalidate: true, onsubmit },
    make("h2", {}, t("end_title")),
    trouble,
    make("label", {}, make("span", {}, t("cancel_code")), field),
    make("button", { type: "submit", class: "first" }, t("end_with_code")),
    make("button", { type: "button", onclick: () => isBusy || dialog.close() }, t("keep_walking")),
    arrived && tracking.watch?.tell_arrival && doubtOfArrival(walk) ? make("p", {}, t("would_tell_away")) : null,
    make("p", { class: "soft" }, t("end_note")),
    make("button", { type: "button", class: "quiet", onclick: () => end() }, t("end_without_code")),
  );
  const dialog = make("dialog", { "aria-label": t("end_title"), oncancel: (event) => isBusy && event.preventDefault() }, form);
  say(trouble, problem);
  document.body.append(dialog);
  dialog.showModal();
  isAsking = true;
  return new Promise((resolve) => {
    dialog.onclose = () => {
      isAsking = false;
      dialog.remove();
      resolve(dialog.returnValue === "ended");
    };
  });
}

/** Return a title and a sentence if she is known to be far from the destination, or else null. @param {import("./tracking.js").Walk} walk */
function doubtOfArrival(walk) {
  const { watch } = tracking;
  const note = t(watch?.is_far && watch.tell_arrival && watch.would_tell.length ? "would_tell_away" : "end_anyway_note");
  // The position of a device that takes no part in the walk says nothing about what her contacts will read.
  const fix = walk.isElsewhere ? null : lastFix();
  if (!fix || !walk.to) {
    return watch?.is_far && watch.tell_arrival ? { title: t("last_seen_away"), note } : null;
  }
  const metres = metresBetween(fix, walk.to);
  return watch?.is_far && metres - fix.accuracy > NEAR_M ? { title: t("still_away", { distance: distance(metres) }), note } : null;
}

/** Return a title and a sentence if it is too early for an arrival, or else null. @param {import("./tracking.js").Walk} walk */
function doubtOfTime({ startedAt = 0, to }) {
  const fix = lastFix();
  const isThere = fix && to && metresBetween(fix, to) <= NEAR_M;
  const isEarly = now() - startedAt < JUST_STARTED_MS && !tracking.watch?.was_late;
  return isEarly && !isThere ? { title: t("just_started"), note: t("end_anyway_note") } : null;
}

/** Ask first if she is far from the destination, or has only just started. @param {import("./tracking.js").Walk} walk */
async function confirmsArrival(walk) {
  const doubt = doubtOfArrival(walk) ?? doubtOfTime(walk);
  if (!doubt) {
    return true;
  }
  const buttons = [
    { label: t("end_anyway"), value: "end" },
    { label: t("keep_walking"), isMain: true },
  ];
  return Boolean(await showDialog(doubt.title, [make("p", {}, doubt.note)], buttons));
}

/** End the current walk, after asking for the code if it may be needed. Resolves to false if the walk goes on. @param {boolean} arrived */
export async function askToEndWalk(arrived) {
  const { walk } = tracking;
  if (!walk) {
    return true;
  }
  // The server judges by her last positions, and the codes may have been changed on another device.
  const sent = releasePositions().then(() => outbox.flush());
  const asked = Promise.all([refresh(["my_alert_settings"]).catch(() => null), sent.then(refreshWatch)]);
  await Promise.race([asked, new Promise((resolve) => setTimeout(resolve, SETTINGS_MS))]);
  if (tracking.walk?.journey_id !== walk.journey_id) {
    return true;
  }
  if (state.hasCode && !isPlainlyThere()) {
    return askForCode(walk, arrived, "");
  }
  if (arrived && !(await confirmsArrival(walk))) {
    return false;
  }
  await endWalk(arrived);
  return true;
}

/**
 * Ask a walker whose arrival is overdue whether she is home. If she fell asleep now, the watch would raise the next alarm. Resolves to
 * whether she was asked.
 * @param {string} [code] The code that ended the alert. It ends the walk too.
 */
export async function offerArrival(code) {
  if (!tracking.walk || !(Date.parse(tracking.watch?.expected_at) < now())) {
    return false;
  }
  dialogById("help").close();
  const buttons = [{ label: t("end_home"), value: "home", isMain: true }, { label: t("keep_walking") }];
  if (await showDialog(t("help_resolved"), [make("p", {}, t("still_watched"))], buttons)) {
    await endWalk(true, code);
  }
  return true;
}

/** If the server has refused the queued end of a walk, bring the walk back and say why. Resolves to whether there was such a refusal. */
export async function showRefusedEnd() {
  const refused = await read("refused-end");
  if (!refused || refused.person !== (await person()) || refused.walk.journey_id === shownRefusal) {
    return false;
  }
  if (isAsking) {
    return true;
  }
  isAsking = true;
  const isRestored = await restoreWalk(refused.walk);
  if (isRestored) {
    await remove("refused-end");
  } else {
    shownRefusal = refused.walk.journey_id;
  }
  const problem = `${t("end_refused")} ${reason(SafeRouteError.of({ status: refused.status, ...refused.body }))}`;
  if ((await askForCode(refused.walk, refused.arrived, problem)) && !isRestored) {
    await remove("refused-end");
  }
  return true;
}

export function beginEndWalk() {
  // Poll the browser's storage, because the service worker or another tab may have sent the queued call.
  setInterval(() => document.hidden || showRefusedEnd(), CHECK_MS);
}
