// @ts-check
// Listen to the server's stream of changes, and poll only as far as the stream does not vouch for what the page shows.
//
// The stream says "changed" if the page should ask again, and "heartbeat" if it need not. A heartbeat counts like a poll that has found
// nothing new. So if the stream hangs or breaks, the next poll comes as soon as it would have without a stream.

import { api } from "../shared/call.js";
import { onPerson } from "./person.js";

/** This leaves a second before the most frequent poll is due. */
const HEARTBEAT_S = 4;
/** After a longer pause between two heartbeats, a change may have gone unreported. */
const GAP_MS = 5000;
/** An answer may come from a replica, and lack a change for this long. */
const LAG_MS = 5000;
/** Even while the stream works, one poll in this many is made. */
const RARELY = 12;
/** A stream that is silent for this long is replaced. */
const SILENT_MS = 30000;
/** The first stream waits this long, so that it does not compete with the page's loading. */
const START_MS = 3000;
const LONGEST_PAUSE_MS = 60000;

let heardAt = -Infinity;
/** The last time at which something has changed, or may have. */
let doubtedAt = 0;
/** @type {(() => unknown)[]} */
const listeners = [];
/** @type {AbortController | undefined} */
let listening;

/** Call `listener` whenever the server reports a change. @param {() => unknown} listener */
export const onChange = (listener) => listeners.push(listener);

/**
 * Call `ask` every `intervalMs`, unless the stream vouches for its last answer.
 * @param {number} intervalMs
 * @param {() => unknown} ask
 * @param {() => boolean} isCalm Returns false if the page needs more than the stream reports.
 */
export function poll(intervalMs, ask, isCalm) {
  let askedAt = performance.now();
  function check() {
    const isVouchedFor = askedAt >= doubtedAt + LAG_MS && heardAt > askedAt && isCalm();
    const dueAt = isVouchedFor ? Math.min(heardAt + intervalMs, askedAt + RARELY * intervalMs) : askedAt + intervalMs;
    const waitMs = dueAt - performance.now();
    setTimeout(check, waitMs > 0 ? Math.ceil(waitMs) : intervalMs);
    if (waitMs <= 0) {
      askedAt = performance.now();
      ask();
    }
  }
  setTimeout(check, intervalMs);
}

/** @param {{type: string}} frame */
function take({ type }) {
  const at = performance.now();
  if (type === "heartbeat") {
    doubtedAt = at - heardAt > GAP_MS ? at : doubtedAt;
    heardAt = at;
  } else if (type === "changed") {
    doubtedAt = at;
    for (const listener of listeners) {
      listener();
    }
  }
}

/** Read one stream until it ends. Throws if it breaks or falls silent. @param {string} person @param {AbortSignal} signal */
async function read(person, signal) {
  const connection = new AbortController();
  const close = () => connection.abort();
  let silence = setTimeout(close, SILENT_MS);
  signal.addEventListener("abort", close, { signal: connection.signal });
  try {
    const headers = { Authorization: `Bearer ${await api.auth.token()}` };
    const address = `/live/events?topic=user:${person}&changes=true&heartbeat=${HEARTBEAT_S}`;
    const { body } = await fetch(address, { headers, signal: connection.signal, cache: "no-store" });
    const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      clearTimeout(silence);
      silence = setTimeout(close, SILENT_MS);
      const lines = (rest + chunk.value).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines.filter((each) => each.startsWith("data: "))) {
        take(JSON.parse(line.slice("data: ".length)));
      }
    }
  } finally {
    clearTimeout(silence);
    close();
    heardAt = -Infinity;
  }
}

/** @param {string} person @param {AbortSignal} signal */
async function keepReading(person, signal) {
  for (let pauseMs = START_MS; !signal.aborted;) {
    const openedAt = performance.now();
    await read(person, signal).catch(() => null);
    pauseMs = performance.now() - openedAt > LONGEST_PAUSE_MS ? START_MS : Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
    // The pause is random, so that the pages do not all return at once after an outage.
    await new Promise((resolve) => {
      setTimeout(resolve, (pauseMs * (1 + Math.random())) / 2);
      signal.onabort = resolve;
    });
  }
}

/** @param {string | null} person */
function listen(person) {
  listening?.abort();
  listening = new AbortController();
  const { signal } = listening;
  if (person && !document.hidden && navigator.onLine) {
    // Only one tab listens, and the others poll. Over HTTP/1.1, six streams would leave the browser no connection for an SOS.
    setTimeout(() => navigator.locks?.request("changes", { signal }, () => keepReading(person, signal)).catch(() => null), START_MS);
  }
}

export function beginListening() {
  /** @type {string | null} */
  let person = null;
  onPerson((who) => {
    person = who;
    listen(person);
  });
  for (const event of ["visibilitychange", "online", "offline"]) {
    (event === "visibilitychange" ? document : window).addEventListener(event, () => listen(person));
  }
  // A stream can outlive the way to the server. The polls then find out, and the page says so.
  api.outbox.onOutcome(({ isFinal }) => {
    if (!isFinal) {
      doubtedAt = performance.now();
    }
  });
}
