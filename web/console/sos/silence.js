// @ts-check
// Decide whether the console may make a sound or vibrate. It must not during a silent alert, whichever device has raised it.

import { person } from "../account/session.js";
import { rpc } from "../shared/call.js";
import { read } from "../shared/store.js";
import { isFollowed, isOpen } from "./help-store.js";

/** A sound waits this long for the server. After that, the previous answer counts. */
const WAIT_MS = 2000;

/** The server's latest answer. It is not stored, so that a computer at home keeps no trace of the alert. */
let hasSilentAlert = false;
/** @type {Promise<boolean> | null} */
let asking = null;
let isHidingHere = () => false;

/** Name the function that knows of a silent SOS on this page, which the server may not have yet. @param {() => boolean} isHiding */
export function silenceWhile(isHiding) {
  isHidingHere = isHiding;
}

/** Return whether a silent alert is known, without asking the server. */
export const isSilenced = () => hasSilentAlert || isHidingHere();

/** Update `hasSilentAlert`. Throws if the server does not answer. */
async function askServer() {
  const options = { signal: AbortSignal.timeout?.(5 * WAIT_MS) };
  // who_can_see_me, by which the page finds other alerts, omits silent ones.
  const alerts = (await person()) ? await rpc("my_alerts", {}, options) : [];
  const silent = alerts.filter((alert) => alert.silent);
  // Only alert_status says how long the silence lasts after a contact's all-clear.
  const statusOf = ({ alert_id }) => rpc("alert_status", { alert_id }, options);
  hasSilentAlert = silent.some(isOpen) || (await Promise.all(silent.map(statusOf))).some(isFollowed);
}

async function decide() {
  const answered = askServer().then(
    () => true,
    () => false,
  );
  const hasAnswer = await Promise.race([answered, new Promise((resolve) => setTimeout(resolve, WAIT_MS, false))]);
  // Without the server, another tab or the service worker knows of an SOS on this device only from its stored copy.
  const stored = hasAnswer ? null : await read("alert");
  return !isSilenced() && !(stored?.silent && isFollowed(stored));
}

/** Ask the server, and resolve to whether a sound or vibration is allowed now. Call it before each one. */
export function mayMakeSound() {
  asking ??= decide().finally(() => {
    asking = null;
  });
  return asking;
}
