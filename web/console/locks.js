// @ts-check
// Locks that the pages and the service worker share. Safari's engine can freeze a page that has been left while it holds a lock, and the
// next page could then send nothing. So a lock that stays taken for too long is stolen.

/** This is longer than the time limit of a request in http.js, so that a running refresh of the session never loses its lock. */
const STEAL_AFTER_MS = 20000;

/** This page's last turn at each lock. Its turns wait for each other, so it never steals from itself. @type {Map<string, Promise<any>>} */
const turns = new Map();

/** @template T @param {string} name @param {() => Promise<T>} work @returns {Promise<T>} */
async function take(name, work) {
  /** @type {Promise<T> | undefined} */
  let result;
  const hold = () => {
    result ??= work();
    return result;
  };
  // A request also rejects if another page steals the lock. The work has then begun, and its result counts.
  await navigator.locks.request(name, { signal: AbortSignal.timeout(STEAL_AFTER_MS) }, hold).catch(() => null);
  if (!result) {
    await navigator.locks.request(name, { steal: true }, hold).catch(() => null);
  }
  return hold();
}

/** Run `work` under the lock with this name, and resolve to its result. @template T @param {string} name @param {() => Promise<T>} work */
export function withLock(name, work) {
  const run = () => take(name, work);
  const turn = (turns.get(name) ?? Promise.resolve()).then(run, run);
  turns.set(name, turn);
  return turn;
}
