// @ts-check
// The SOS button, and the display of an open alert on every page. The SOS is sent at the first tap.
// The countdown during which it can be cancelled runs on the server, so contacts are alerted even
// if the phone is stolen or its battery dies.

import { askToSignIn } from "../account/account.js";
import { person } from "../account/session.js";
import { rpc } from "../shared/call.js";
import { currentCity, refreshLocalFacts } from "../shared/city.js";
import { now } from "../shared/clock.js";
import { byId, dialogById, inputById, say } from "../shared/dom.js";
import { onSosSent, outbox, sendAfterClosing } from "../shared/outbox.js";
import { lastFix, whereAmI } from "../shared/position.js";
import { preference } from "../shared/preferences.js";
import { ring } from "../shared/sound.js";
import { reason, t } from "../shared/words.js";
import { onPersonLeft } from "../state/person.js";
import { onAlertOfOtherTab, onRefresh, onState, refresh, state, take, tellTabs } from "../state/state.js";
import { offerArrival } from "../walk/end-walk.js";
import { showHelpNearby } from "../walk/nearby.js";
import { onTracking, refreshWatch, tracking } from "../walk/tracking.js";
import { hurryWhile, releasePositions } from "../walk/uploads.js";
import { beginAlertPositions } from "./alert-positions.js";
import { followAfterEnd, rpcWithCode } from "./codes.js";
import { drawEmergencyLinks, drawTextLink } from "./emergency.js";
import { newCall, queueOldPosition, queuePosition } from "./help-call.js";
import { isFollowed, isOpen, isUnconfirmed, storeAlert, storedAlert, withoutPersonalData } from "./help-store.js";
import { drawBar, drawDialog, eraseDialog } from "./help-view.js";
import { isOfWatch } from "./help-words.js";
import { isSilenced, silenceWhile } from "./silence.js";
import { beginSilentButton } from "./silent-button.js";

const POLL_MS = 2000;
const FRESH_FIX_MS = 60000;
/** If a call about an alert gets no response within this time, the page says so, although the request keeps running. */
const SLOW_MS = 4000;

/**
 * The current alert, as last returned by the server. Besides the server's states, this page uses its own: sending, unsent, withdrawn,
 * signed_out and failed. The page also adds `isHere`, which is true if the SOS or the walk began on this device, and
 * `isKnownUnheard` if nobody can have been alerted. A missing response alone does not prove that. `needsSignIn` means that the
 * server has refused the page's token, and `lacksPosition` that the GPS has given no position since the SOS.
 * @type {any}
 */
let alert = null;
let isPolling = false;
let isEnding = false;
/** The id of the last withdrawn SOS whose cancellation has reached the server. @type {unknown} */
let cancelledId = null;
/** Settles once the newest SOS is in the queue, from which it can then be withdrawn. @type {Promise<unknown>} */
let queuing = Promise.resolve();

/** Return whether the walker has raised a silent SOS here, so that the page must make no sound and show no alert. */
const isHiding = () => Boolean(alert?.silent) && (isFollowed(alert) || Boolean(alert.isSent));

/** Return whether an alert is open that the page may speak of. */
export const showsOpenAlert = () => (isOpen(alert) ? !alert.silent && !alert.drill : state.alerts.some(({ drill }) => !drill));

const refreshAlerts = () => refresh(["who_can_see_me"]).catch(() => null);

/** @param {any} next */
function show(next) {
  alert = next;
  storeAlert(alert);
  draw();
}

/** Show a newer state of the alert. It may have been made silent elsewhere, and then its dialog must close. @param {any} next */
function showNews(next) {
  if (next.silent && !alert?.silent && !isUnconfirmed(alert)) {
    hide();
  }
  show(next);
}

/** Show the server's response, unless the walker has ended the alert or raised another meanwhile. @param {string} id @param {any} next */
function update(id, next) {
  if (alert?.alert_id === id && isFollowed(alert)) {
    showNews({ ...alert, ...next });
  }
}

function openDialog() {
  say(byId("help-trouble"), "");
  draw();
  dialogById("help").showModal();
}

/**
 * Add a position to an SOS that was sent without waiting for the GPS. The server sends it to the contacts whose message lacked it.
 * @param {string} id
 * @param {import("../shared/position.js").Fix | null} fix
 */
async function addPosition(id, fix) {
  update(id, { lacksPosition: !fix });
  if (fix && alert?.alert_id === id && isOpen(alert) && !isEnding) {
    await queuePosition(fix);
  }
}

/** Show that the server has an SOS. The token of an ended session can send one, but not follow it. @param {string} id @param {any} answer */
async function confirm(id, answer) {
  const next = (await person()) ? answer : { state: "signed_out", isSent: answer.told > 0 };
  if (alert?.alert_id === id && (isUnconfirmed(alert) || alert.state === "signed_out")) {
    show({ ...alert, ...next });
    tellTabs(alert);
  }
}

/** Send an SOS. Throws only if the queue's further attempts cannot help. @param {any} call */
async function sendSos(call) {
  // Each read of the storage delays the request, so it is asked only if the page knows of nobody.
  const who = Promise.resolve(state.person || person());
  const queued = who.then((me) => outbox.sendSos({ ...call, countdown_s: me ? preference("countdown") : 0 }));
  queuing = queued.catch(() => null);
  queued.then(() => Promise.all([sendAfterClosing(), releasePositions(), call.lon ?? queueOldPosition()])).catch(() => null);
  const isFinal = (error) => error.status === 401 || (!error.isPassing && error.code?.startsWith("SR"));
  await (await queued).attempt.catch((error) => (isFinal(error) ? Promise.reject(error) : noteUnsent(call.alert_id)));
}

/** @param {string} id */
const noteUnsent = (id) => isUnconfirmed(alert) && update(id, { state: "unsent" });

/** Stop what the page is saying, and close the dialogs that would give the walker away. */
function hide() {
  window.speechSynthesis?.cancel();
  for (const id of ["help", "nearby", "warning"]) {
    dialogById(id).close();
  }
}

/** @param {"sos" | "silent" | "drill"} kind */
export async function callForHelp(kind = "sos") {
  const drill = kind === "drill";
  const present = kind === "silent" ? hide : openDialog;
  // Until the countdown has ended, a second tap sends nothing, unless it makes the SOS silent. After that, a tap sends another SOS, which
  // notifies the contacts that help is still needed.
  const isRepeated = (isUnconfirmed(alert) || alert?.state === "countdown") && !alert.drill && (kind !== "silent" || alert.silent);
  if (isRepeated || (drill && (isOpen(alert) || isHiding()))) {
    present();
    return;
  }
  const fix = lastFix(FRESH_FIX_MS) ?? (drill ? await whereAmI(1500) : null);
  const call = newCall(fix, kind === "silent" || isHiding());
  const { alert_id, raised_at, silent } = call;
  const isFirst = !isOpen(alert) || alert.drill;
  // Nothing is awaited before the dialog opens, and a fault in drawing it cannot stop the SOS.
  const sending = drill ? rpc("raise_drill", { ...call, accuracy_m: undefined }).then((answer) => update(alert_id, answer)) : sendSos(call);
  show({ alert_id, raised_at, state: "sending", drill, silent, isHere: true, isKnownUnheard: isFirst && !navigator.onLine });
  present();
  tellTabs(alert);
  setTimeout(() => drill || noteUnsent(alert_id), SLOW_MS);
  const locating = fix || drill ? null : whereAmI(20000).catch(() => null);
  const located = locating?.then((found) => queuing.then(() => addPosition(alert_id, found)));
  try {
    await sending;
  } catch (error) {
    update(alert_id, {
      state: error.status === 401 ? "signed_out" : "failed",
      isKnownUnheard: isFirst && !error.isPassing && Boolean(error.code),
    });
    if (alert?.state === "failed") {
      say(byId("help-trouble"), reason(error));
    }
    tellTabs(alert);
  }
  await located;
}

async function poll() {
  if (!isFollowed(alert) || isPolling || isEnding) {
    return;
  }
  const { alert_id, state: before } = alert;
  alert.lacksPosition &&= !lastFix(FRESH_FIX_MS);
  // A poll can overtake the SOS. Its "not found" then says nothing about the alert, even if it arrives after the SOS was confirmed.
  const wasConfirmed = !isUnconfirmed(alert);
  isPolling = true;
  const slow = setTimeout(() => isUnconfirmed(alert) || update(alert_id, { isStale: true }), SLOW_MS);
  try {
    update(alert_id, { ...(await rpc("alert_status", { alert_id })), isStale: false, needsSignIn: false });
    if (alert?.state !== before) {
      // The page may already know of a newer alert, which it could not show while this one seemed open.
      refreshAlerts().then(findAlert);
    }
    if (alert?.ended_at && alert.isHere && !alert.drill) {
      await followAfterEnd(alert.ended_at);
    }
    // The alert's bar disappears now, which alone would not tell the walker that the contacts are no longer being alerted.
    if (["lapsed", "resolved"].includes(alert?.state) && !alert.silent && !alert.drill) {
      openDialog();
    }
  } catch (error) {
    if (error.status === 401 && isUnconfirmed(alert)) {
      update(alert_id, { state: "signed_out" });
    } else if (error.status === 401) {
      const hasBegun = alert?.state === "countdown" && Date.parse(alert.told_from) < now();
      update(alert_id, { needsSignIn: true, ...(hasBegun && { state: "active" }) });
    } else if (wasConfirmed) {
      update(alert_id, error.code === "SR090" ? { state: "resolved", closed_by: null } : { isStale: true });
    } else if (isUnconfirmed(alert) && now() - Date.parse(alert.raised_at) > SLOW_MS) {
      update(alert_id, { state: "unsent" });
    }
  } finally {
    clearTimeout(slow);
    isPolling = false;
  }
}

/**
 * Show an open alert that this page did not raise, or that a contact has reopened. It may have been raised by the server's automatic
 * checks of the walk, by a tracker app or on another device.
 */
async function findAlert() {
  const [found] = state.alerts;
  if (isOpen(alert) || !found) {
    return;
  }
  try {
    const status = await rpc("alert_status", { alert_id: found.alert_id });
    const stored = alert?.isSent ? alert : await storedAlert();
    if (isOpen(status) && !status.silent && !isOpen(alert) && state.person) {
      const wasRaisedHere = stored?.isHere && [stored.alert_id, stored.joined_alert_id].includes(status.alert_id);
      const isOfOwnWalk = [tracking.walk, tracking.ended].some(
        (walk) => walk && !walk.isElsewhere && walk.journey_id === status.journey_id,
      );
      show({ ...status, isHere: wasRaisedHere || isOfOwnWalk });
      if (isOfWatch(alert)) {
        ring();
      }
    }
  } catch {
    // Ignore the error, because this function runs again at each refresh.
  }
}

/** @param {"cancel_sos" | "resolve_alert"} name */
async function end(name) {
  const { alert_id } = alert;
  const said_at = new Date(Math.max(now(), Date.parse(alert.received_at) + 1 || 0)).toISOString();
  const code = inputById("cancel-code").value || undefined;
  say(byId("help-trouble"), "");
  if (state.hasCode && !code) {
    openDialog();
    byId("cancel-code").focus();
    return;
  }
  isEnding = true;
  const slow = setTimeout(() => {
    if (isOpen(alert)) {
      openDialog();
      say(byId("help-trouble"), t("help_not_ended"));
    }
  }, SLOW_MS);
  try {
    // Withdraw an unconfirmed SOS without waiting for the server only if the walker has not set a
    // code that is required to cancel. Only the server can check that code.
    if (isUnconfirmed(alert) && !state.hasCode) {
      await queuing;
      await outbox.withdrawSos(alert_id, said_at);
      show({ alert_id, state: "withdrawn" });
      tellTabs(alert);
    } else {
      show({ ...alert, ...(await rpcWithCode(name, { alert_id, code, news: alert.news, said_at })), isStale: false, needsSignIn: false });
      tellTabs(alert);
      refreshAlerts();
      if (isOpen(alert)) {
        openDialog();
        say(byId("help-trouble"), t("help_goes_on"));
        return;
      }
      tracking.endedAlertId = alert_id;
      refreshWatch();
      if (!alert.drill && (await offerArrival(code))) {
        return;
      }
    }
    openDialog();
  } catch (error) {
    if (error.code === "SR093") {
      take({ hasCode: true });
    }
    openDialog();
    say(byId("help-trouble"), error.isPassing ? t("help_not_ended") : reason(error));
  } finally {
    clearTimeout(slow);
    isEnding = false;
    inputById("cancel-code").value = "";
  }
}

const drawText = () => drawTextLink(Boolean(alert?.silent) || isSilenced());

function draw() {
  drawBar(alert);
  byId("sos").dataset.state = isHiding() || (isOpen(alert) && !isOfWatch(alert)) ? alert.state : "";
  drawText();
  drawEmergencyLinks();
  refreshLocalFacts().then(drawEmergencyLinks);
  if (alert) {
    drawDialog(alert, alert.state === "withdrawn" && alert.alert_id === cancelledId);
  }
}

/** An alert outlasts a session that somebody else has ended. The server shows it to no other person. @param {boolean} isGone */
function forgetPerson(isGone) {
  alert = alert && !isGone ? withoutPersonalData(alert) : null;
  if (!alert) {
    eraseDialog();
  }
  draw();
}

export async function beginHelp() {
  silenceWhile(isHiding);
  hurryWhile(() => isOpen(alert));
  byId("sos").onclick = () => callForHelp();
  beginSilentButton(() => callForHelp("silent"));
  byId("alert-open").onclick = openDialog;
  byId("help-cancel").onclick = () => end("cancel_sos");
  byId("help-safe").onclick = byId("alert-safe").onclick = () => end("resolve_alert");
  byId("cancel-code").onkeydown = ({ key }) => {
    if (key === "Enter" && !isEnding) {
      end(byId("help-safe").hidden ? "cancel_sos" : "resolve_alert");
    }
  };
  byId("help-nearby").onclick = showHelpNearby;
  byId("help-close").onclick = () => {
    dialogById("help").close();
    // She has read why her silent SOS failed, so the bar need not say so any longer.
    if (alert?.silent && !isHiding()) {
      show(null);
    }
  };
  byId("nearby-close").onclick = () => dialogById("nearby").close();
  byId("help-sign-in").onclick = async () => {
    const { drill, silent, isSent = isOpen(alert) } = alert;
    if ((await askToSignIn(t(isSent ? "help_needs_sign_in" : "sos_why"))) && !isSent) {
      await callForHelp(drill ? "drill" : silent ? "silent" : "sos");
    }
  };
  onPersonLeft(forgetPerson);
  onState(["alerts"], findAlert);
  onState(["contacts"], drawText);
  onRefresh(findAlert);
  onAlertOfOtherTab(showNews);
  // Polling cannot confirm a queued SOS if the access token has expired, because only raise_sos accepts such a token.
  onSosSent(confirm);
  outbox.onOutcome(({ call, isFinal }) => {
    if (isFinal && call.name === "cancel_sos") {
      cancelledId = call.given.alert_id;
    }
  });
  addEventListener("online", () => update(alert?.alert_id, { isKnownUnheard: false }));
  // Only the device that the walker carries may send positions. A computer left open at home would send the contacts there.
  beginAlertPositions(() => (isOpen(alert) && alert.isHere && !alert.drill ? alert : null));
  let hadEnded = false;
  onTracking(() => {
    if (tracking.watch?.state === "alarm" && !isOpen(alert) && alert?.alert_id !== tracking.watch.alert_id) {
      refreshAlerts();
    }
    // Ending the walk does not end an open alert, so open the dialog, in which the walker can end the alert too.
    if (tracking.ended && !hadEnded && isOpen(alert) && !alert.silent) {
      openDialog();
    }
    hadEnded = tracking.ended !== null;
  });
  setInterval(() => (isOpen(alert) || alert?.silent || dialogById("help").open) && draw(), 500);
  setInterval(poll, POLL_MS);
  currentCity().then(draw);
  const stored = await storedAlert();
  if (!alert && isFollowed(stored)) {
    show(stored);
  }
  draw();
  await poll();
}
