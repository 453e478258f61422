// @ts-check
// Draw the walker's alert: the bar at the top of every page, and the dialog.

import { now } from "../shared/clock.js";
import { byId, dialogById, say } from "../shared/dom.js";
import { number, t } from "../shared/words.js";
import { state } from "../state/state.js";
import { isOpen, isUnconfirmed } from "./help-store.js";
import { explanation, headline, recipient } from "./help-words.js";

/** The bar confirms a silent SOS for this long. */
const SENT_MS = 4000;

let shownRecipients = "";
/** When the bar last said that a silent SOS was still on its way. */
let pendingAt = 0;

/** @param {any} alert */
const canBeSafe = (alert) => isOpen(alert) && !isUnconfirmed(alert) && alert.state !== "countdown";

/** Return what the bar says about a silent SOS, or "". The words must not tell an onlooker what has been sent. @param {any} alert */
function discreetText(alert) {
  const hasFailed = ["unsent", "signed_out", "failed"].includes(alert.state) && !alert.isSent;
  const isUnheard = isOpen(alert) && (alert.told === 0 || alert.nobody_reached);
  if (hasFailed || isUnheard || ["sending", "countdown"].includes(alert.state)) {
    pendingAt = now();
    return t(hasFailed || isUnheard || alert.isStale || alert.needsSignIn ? "silent_unsent" : "silent_sending");
  }
  return (isOpen(alert) || alert.isSent) && now() - pendingAt < SENT_MS ? t("silent_sent") : "";
}

/** @param {any} alert It is null if there is none. */
export function drawBar(alert) {
  const text = alert?.silent ? discreetText(alert) : isOpen(alert) ? headline(alert) : "";
  say(byId("alert-open"), text && alert.drill ? `${t("drill")}: ${text}` : text);
  byId("alert-bar").hidden = !text;
  byId("alert-bar").classList.toggle("practice", Boolean(alert?.drill));
  byId("alert-bar").classList.toggle("discreet", Boolean(alert?.silent));
  byId("alert-safe").hidden = !canBeSafe(alert) || Boolean(alert.silent);
}

/** @param {any} alert @param {boolean} isWithdrawalSent Whether she has withdrawn the SOS, and the server knows that. */
export function drawDialog(alert, isWithdrawalSent) {
  const secondsLeft = alert.state === "countdown" ? Math.ceil((Date.parse(alert.told_from) - now()) / 1000) : 0;
  const recipients = canBeSafe(alert) ? (alert.recipients ?? []) : [];
  byId("help").dataset.state = alert.state;
  // Style a drill differently, so that it does not look like a real alert or prompt a call to the police.
  byId("help").classList.toggle("practice", Boolean(alert.drill));
  say(byId("help-drill"), alert.drill ? t("help_drill") : "");
  say(byId("help-count"), secondsLeft > 0 ? number(secondsLeft) : "");
  say(byId("help-state"), headline(alert));
  say(byId("help-more"), isWithdrawalSent ? "" : explanation(alert));
  say(byId("help-silent"), alert.silent && isOpen(alert) ? t("help_silent") : "");
  byId("cancel-code-field").hidden = !isOpen(alert) || !state.hasCode;
  byId("help-safe").hidden = !canBeSafe(alert);
  byId("help-cancel").hidden = !isOpen(alert) || canBeSafe(alert);
  const signIn = t(isOpen(alert) || alert.isSent ? "sign_in" : "sign_in_to_alert");
  say(byId("help-sign-in"), alert.state === "signed_out" || alert.needsSignIn ? signIn : "");
  const isUnheard = canBeSafe(alert) && (!alert.told || alert.nobody_reached);
  byId("help-text").hidden = !(alert.isStale || alert.needsSignIn || ["unsent", "signed_out", "failed"].includes(alert.state) || isUnheard);
  if (JSON.stringify(recipients) !== shownRecipients) {
    shownRecipients = JSON.stringify(recipients);
    byId("help-told").replaceChildren(...recipients.map(recipient));
  }
}

/** Close the dialog, and empty it of her contacts' names. */
export function eraseDialog() {
  dialogById("help").close();
  shownRecipients = "";
  for (const id of ["help-state", "help-more", "help-told"]) {
    byId(id).replaceChildren();
  }
}
