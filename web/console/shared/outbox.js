// @ts-check
// Handle the results of queued calls. The pages and the service worker share the queue.

import { noteCode } from "../sos/codes.js";
import { mayMakeSound } from "../sos/silence.js";
import { api } from "./call.js";
import { sender } from "./sender.js";
import { read, values, write } from "./store.js";

const CHECK_MS = 3000;
const CONFIRM_MS = 30000;

/** Maps the time of each unconfirmed position to its callback. @type {Map<string, (isConfirmed: boolean) => void>} */
const unconfirmed = new Map();

export const { outbox } = api;

/** Call `listener` whenever the server confirms an SOS that this page has sent. @param {(id: any, answer: any) => void} listener */
export function onSosSent(listener) {
  outbox.onOutcome(({ call, answer }) => call.name === "raise_sos" && answer && listener(call.given.alert_id, answer));
}

/**
 * Queue positions. `confirmed` resolves to whether the server confirms the newest in time. Older calls may still be waiting then.
 * @param {string} journey_id
 * @param {import("./client.js").Schemas["Point"][]} points
 * @returns {Promise<{confirmed: Promise<boolean>}>}
 */
export async function sendPoints(journey_id, points) {
  const { recorded_at } = points[points.length - 1];
  const confirmed = new Promise((resolve) => {
    unconfirmed.set(recorded_at, resolve);
    setTimeout(resolve, CONFIRM_MS, false);
  });
  await outbox.add("record_points", { journey_id, points });
  return { confirmed: confirmed.finally(() => unconfirmed.delete(recorded_at)) };
}

/** Store that an SOS of the service worker may have got through, for a page that is opened later without a network. */
async function noteSosAttempt() {
  const alert = navigator.onLine && (await read("alert"));
  if (alert?.isKnownUnheard) {
    await write("alert", { ...alert, isKnownUnheard: false });
  }
}

/**
 * Store that the server has refused the end of a walk, because it still watches that walk. end-walk.js tells the walker. The service
 * worker also shows a notification, because no page may be open.
 * @param {import("./client.js").QueuedCall & {walk?: object}} item
 * @param {any} error
 */
async function onRefused({ walk, given, person }, { status, code, message, details, hint, retryAfter }) {
  // A 404 from our API means that the walk has been deleted, so nothing is left to end.
  if (!walk || (status === 404 && code)) {
    return;
  }
  await write("refused-end", { walk, arrived: given.arrived, person, status, body: { code, message, details, hint, retryAfter } });
  const { registration } = /** @type {any} */ (globalThis);
  const body = registration && (await read("push-words"))?.endRefused;
  if (body) {
    const silent = (await mayMakeSound()) ? null : true;
    await registration.showNotification(sender.name, { body, icon: sender.icon, requireInteraction: true, silent }).catch(() => null);
  }
}

outbox.onOutcome(async ({ call, answer, error, isFinal }) => {
  if (call.name === "raise_sos" && "registration" in globalThis) {
    await noteSosAttempt();
  } else if (answer && Array.isArray(call.given.points)) {
    for (const { recorded_at } of call.given.points) {
      unconfirmed.get(recorded_at)?.(true);
    }
  }
  await noteCode(call.given, error);
  if (error && isFinal) {
    await onRefused(call, error);
  }
});

/** Ask the browser to go on sending the queue after this page has closed. */
export async function sendAfterClosing() {
  /** @type {any} */
  const worker = await navigator.serviceWorker?.getRegistration().catch(() => null);
  // Ignore a rejection: some browsers allow background sync only for installed apps.
  await worker?.sync?.register("outbox").catch(() => null);
}

/** Retry the storage's failed writes, and hand the calls that are waiting to the service worker. */
export function keepTrying() {
  setInterval(async () => {
    values.catchUp();
    if ((await outbox.waiting()).length) {
      await sendAfterClosing();
    }
  }, CHECK_MS);
}
