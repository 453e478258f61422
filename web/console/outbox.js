// @ts-check
// The outbox: this browser's queue of unsent API calls, stored in IndexedDB. The pages and the service worker share it.

import { now } from "./clock.js";
import { rpcWithCode } from "./codes.js";
import { withLock } from "./locks.js";
import { createQueue } from "./queue.js";
import { person } from "./session.js";
import { all, drop, put, read, write } from "./store.js";

const RETRY_MS = 3000;
const LEAST_DEADLINE_MS = 20000;

/** @type {((id: string, answer: any) => void) | null} */
let sosListener = null;

/** Call `listener` whenever the server confirms an SOS that this page has sent. @param {(id: string, answer: any) => void} listener */
export function onSosSent(listener) {
  sosListener = listener;
}

/** @param {string} name @param {any} given */
async function rpc(name, given) {
  // The server refuses a deadline that has passed in the queue. She is overdue then, so her watch must begin and ask her soon.
  const isOverdue = Date.parse(given.expected_at) < now() + LEAST_DEADLINE_MS;
  const answer = await rpcWithCode(name, isOverdue ? { ...given, expected_at: new Date(now() + LEAST_DEADLINE_MS).toISOString() } : given);
  if (name === "raise_sos") {
    sosListener?.(given.alert_id, answer);
  }
  return answer;
}

/**
 * Store that the server has refused the end of a walk, because it still watches that walk. end-walk.js tells the walker. The service
 * worker also shows a notification, because no page may be open.
 * @param {import("./queue.js").Item} item
 * @param {any} error
 */
async function onRefused({ walk, given, person }, { status, code, message, details, hint }) {
  // A 404 from our API means that the walk has been deleted, so nothing is left to end.
  if (!walk || (status === 404 && code)) {
    return;
  }
  await write("refused-end", { walk, arrived: given.arrived, person, status, body: { code, message, details, hint } });
  const { registration } = /** @type {any} */ (globalThis);
  const body = registration && (await read("push-words"))?.endRefused;
  if (body) {
    await registration.showNotification("Safe Route", { body, requireInteraction: true }).catch(() => null);
  }
}

export const outbox = createQueue({
  store: { put, all, drop },
  rpc,
  person,
  onRefused,
  exclusively: (work) => withLock("outbox", work),
});

/**
 * Keep retrying the queued calls while the page is open. Also register a background sync, so that the browser retries after the page has
 * closed.
 */
export function keepTrying() {
  let isTrying = false;
  const retry = async () => {
    if (isTrying) {
      return;
    }
    isTrying = true;
    try {
      if ((await outbox.waiting()).length && !(await outbox.flush())) {
        /** @type {any} */
        const worker = await navigator.serviceWorker?.getRegistration();
        // Ignore a rejection: some browsers allow background sync only for installed apps.
        await worker?.sync?.register("outbox").catch(() => null);
      }
    } finally {
      isTrying = false;
    }
  };
  addEventListener("online", retry);
  setInterval(retry, RETRY_MS);
  retry();
}
