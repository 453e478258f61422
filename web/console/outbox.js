// @ts-check
// Handle the results of queued calls. The pages and the service worker share the queue.

import { api } from "./call.js";
import { noteCode } from "./codes.js";
import { read, write } from "./store.js";

const ADOPT_MS = 3000;

export const { outbox } = api;

/** Call `listener` whenever the server confirms an SOS that this page has sent. @param {(id: any, answer: any) => void} listener */
export function onSosSent(listener) {
  outbox.onOutcome(({ call, answer }) => call.name === "raise_sos" && answer && listener(call.given.alert_id, answer));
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
    await registration.showNotification("Safe Route", { body, requireInteraction: true }).catch(() => null);
  }
}

outbox.onOutcome(async ({ call, error, isFinal }) => {
  await noteCode(call.given, error);
  if (error && isFinal) {
    await onRefused(call, error);
  }
});

/** Send what a closed tab has left in the queue, and ask the browser to go on trying after this page has closed. */
export function keepTrying() {
  let hasFailed = false;
  outbox.onOutcome(({ isFinal }) => {
    hasFailed = !isFinal;
  });
  setInterval(async () => {
    // After a failure, the client retries by itself.
    if (!(await outbox.waiting()).length) {
      hasFailed = false;
    } else if (hasFailed || !(await outbox.flush())) {
      /** @type {any} */
      const worker = await navigator.serviceWorker?.getRegistration();
      // Ignore a rejection: some browsers allow background sync only for installed apps.
      await worker?.sync?.register("outbox").catch(() => null);
    }
  }, ADOPT_MS);
}
