// @ts-check
// The queue of API calls that must arrive, however late: an SOS, positions, the start and end of a watch. They are
// idempotent, so each stays in the queue and is retried until the server has responded to it.

/** @typedef {{id?: number, name: string, given: any, person: string | null, walk?: any}} Item */

const MOST_POINTS = 1000;

/** Return whether the error is permanent, so that a retry is useless. @param {string} name @param {any} error */
function isFinal(name, error) {
  // A 401 is not permanent, because the person may sign in again.
  if (error.isPassing !== false || error.status === 401) {
    return false;
  }
  // Give up on an SOS only if the error has one of our API's error codes, which start with SR. Any
  // other error may come from a proxy, so the SOS is retried.
  return name !== "raise_sos" || /^SR\d/.test(error.code);
}

/**
 * Choose the next API call to send: the oldest one that raises or cancels an SOS, or if there is none, the oldest of all. Queued positions
 * of the same walk are combined into one call.
 * @param {Item[]} items
 */
function nextCall(items) {
  const first = items.find(({ name }) => name === "raise_sos" || name === "cancel_sos") ?? items.at(0);
  if (first?.name !== "record_points") {
    return first && { name: first.name, given: first.given, items: [first] };
  }
  const { journey_id } = first.given;
  const same = items.filter(({ name, given }) => name === first.name && given.journey_id === journey_id).slice(0, MOST_POINTS);
  return { name: first.name, given: { journey_id, points: same.flatMap(({ given }) => given.points) }, items: same };
}

/**
 * @param {object} parts
 * @param {{put: (item: Item) => Promise<any>, all: () => Promise<Item[]>, drop: (id: any) => Promise<unknown>}} parts.store
 * @param {(name: string, given: any) => Promise<any>} parts.rpc
 * @param {() => Promise<string | null>} parts.person Returns the id of the signed-in person. Only their calls are sent.
 * @param {(work: () => Promise<boolean>) => Promise<any>} parts.exclusively Runs `work` under a lock shared with other tabs.
 * @param {(item: Item, error: any) => Promise<unknown>} [parts.onRefused] Is called before a call that failed for good leaves the queue.
 */
export function createQueue({ store, rpc, person, exclusively, onRefused }) {
  /** Return the queued calls of the person who is signed in. */
  async function waiting() {
    const me = await person();
    return (await store.all()).filter((item) => me && item.person === me);
  }

  /** @param {string} alert_id */
  const waitingSos = async (alert_id) => (await waiting()).filter(({ name, given }) => name === "raise_sos" && given.alert_id === alert_id);

  /**
   * Send the queued calls. Resolves to false if any remain.
   *
   * If a walk's positions fail, they wait for the next flush, and the calls behind them are still sent. An overloaded server refuses
   * positions first, and it would alert the contacts of a walker who is home if the end of the walk waited for them.
   * @returns {Promise<boolean>}
   */
  const flush = () =>
    exclusively(async () => {
      /** The ids of the walks whose positions have failed in this flush. @type {Set<string>} */
      const postponed = new Set();
      const next = async () =>
        nextCall((await waiting()).filter(({ name, given }) => name !== "record_points" || !postponed.has(given.journey_id)));
      for (let call = await next(); call; call = await next()) {
        try {
          await rpc(call.name, call.given);
        } catch (error) {
          if (!isFinal(call.name, error)) {
            if (call.name !== "record_points") {
              return false;
            }
            postponed.add(call.given.journey_id);
            continue;
          }
          await onRefused?.(call.items[0], error);
        }
        await Promise.all(call.items.map(({ id }) => store.drop(id)));
      }
      return postponed.size === 0;
    });

  /**
   * Add an API call to the queue without sending it.
   * @param {string} name
   * @param {object} given
   * @param {{walk?: any}} context Is stored with the call for `onRefused`, and is not sent.
   */
  const add = async (name, given, context = {}) => store.put({ ...context, name, given, person: await person() });

  async function dropCancellations() {
    await Promise.all((await waiting()).filter(({ name }) => name === "cancel_sos").map(({ id }) => store.drop(id)));
  }

  /**
   * Send an SOS at once, without waiting until it is stored or until other queued calls are sent. After a temporary failure, the SOS stays
   * in the queue to be retried.
   * @param {object} given
   */
  async function sendSos(given) {
    const stored = add("raise_sos", given).catch(() => null);
    // Drop any queued cancellations of an earlier SOS. The server may merge this SOS into the
    // earlier one's alert, and a cancellation that arrived afterwards would then cancel both.
    stored.then(dropCancellations).catch(() => null);
    const forget = () => stored.then((id) => id && store.drop(id)).catch(() => null);
    try {
      const answer = await rpc("raise_sos", given);
      forget();
      return answer;
    } catch (error) {
      await (isFinal("raise_sos", error) ? forget() : stored);
      throw error;
    }
  }

  /**
   * Withdraw an SOS that got no response. The server may still have received it, so a cancellation is queued in its place.
   * @param {string} alert_id
   */
  async function withdrawSos(alert_id) {
    await add("cancel_sos", { alert_id });
    await Promise.all((await waitingSos(alert_id)).map(({ id }) => store.drop(id)));
  }

  /** Add a position to an SOS that is still in the queue. @param {string} alert_id @param {object} position */
  const locateSos = (alert_id, position) =>
    exclusively(async () => {
      for (const item of await waitingSos(alert_id)) {
        await store.put({ ...item, given: { ...item.given, ...position } });
      }
      return true;
    });

  return { add, flush, waiting, sendSos, withdrawSos, locateSos };
}
