// @ts-check
// Describe an alert to the walker who raised it.

import { make } from "../shared/dom.js";
import { ago, has, list, t } from "../shared/words.js";

const BEST_FIRST = ["acknowledged", "read", "delivered", "sent", "queued", "failed", "cancelled"];

/** Return whether the watch of a walk has raised the alert. @param {any} alert */
export const isOfWatch = (alert) => (alert?.cause ?? "sos") !== "sos";

/** @param {any} alert */
export function headline(alert) {
  if (alert.isSent) {
    return t("help_active");
  }
  if (["unsent", "failed"].includes(alert.state) && !alert.isKnownUnheard) {
    return t("help_unconfirmed");
  }
  const helpers = (alert.recipients ?? []).filter(({ deliveries }) => deliveries.some(({ state }) => state === "acknowledged"));
  if (alert.state === "acknowledged" && helpers.length) {
    return t("help_acknowledged_by", { names: list(helpers.map(({ name }) => name ?? t("somebody"))) });
  }
  if (["countdown", "active"].includes(alert.state) && !alert.told) {
    return t("help_nobody");
  }
  return t(alert.nobody_reached ? "help_unreached" : `help_${alert.state}`);
}

/** @param {any} alert */
export function explanation(alert) {
  if (alert.isSent) {
    return t("help_sent_signed_out");
  }
  if (alert.needsSignIn) {
    return t("help_needs_sign_in");
  }
  if (alert.isStale) {
    return t("help_stale");
  }
  if (alert.closed_by && alert.ended_at) {
    return t("help_closed_by", { name: alert.closed_by });
  }
  if (has(`help_${alert.state}_more`)) {
    return t(`help_${alert.state}_more`);
  }
  if (!["active", "acknowledged"].includes(alert.state)) {
    return "";
  }
  if (alert.lacksPosition) {
    return t("help_no_position");
  }
  return isOfWatch(alert) ? t(`why_${alert.cause}`) : t("help_raised", { ago: ago(alert.raised_at) });
}

/** @param {{name: string | null, deliveries: {channel: string, state: string}[]}} contact */
export function recipient({ name, deliveries }) {
  const best = BEST_FIRST.find((state) => deliveries.some((message) => message.state === state));
  return make(
    "li",
    { class: `told told-${best}` },
    make("strong", {}, name ?? t("somebody")),
    make("span", { class: "soft" }, t(`message_${best}`)),
  );
}
