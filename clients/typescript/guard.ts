/** Keep a storage that fails or hangs from stopping the client. */
import { SafeRouteError } from "./errors.js";
import { within } from "./timing.js";

/** A read may take this long if there is no copy in memory to fall back on. */
export const FIRST_READ_MS = 10000;
/** How long the client waits for a change to be stored, before it goes on in memory. */
export const WRITE_MS = 2000;

export const storageError = (): SafeRouteError => new SafeRouteError(0, "", "The storage of this device cannot be read.");

/** Resolves to whether the work has succeeded in time. Late work still runs to its end. */
export type Guard = (work: () => Promise<unknown>, limitMs: number) => Promise<boolean>;

/** Return a guard. After a timeout it waits only 20 ms until the storage answers again, so that timeouts do not add up. */
export function guard(): Guard {
  let missedMs = 0;
  let lateSince = 0;
  let hasWarned = false;
  return async (work, limitMs) => {
    const attempt = async () => {
      try {
        await work();
        return true;
      } catch {
        return false;
      } finally {
        missedMs = 0;
      }
    };
    const isDone = await within(limitMs > missedMs ? limitMs : 20, attempt());
    if (!missedMs) lateSince = Date.now() - limitMs;
    if (isDone === undefined) missedMs = Math.max(missedMs, limitMs);
    // A busy disk can miss a short limit, and still loses nothing.
    const hasFailed = isDone === undefined ? Date.now() - lateSince >= FIRST_READ_MS : !isDone;
    // The error is left out, because it may quote a token or a position.
    if (hasFailed && !hasWarned) console.warn("Safe Route's storage has failed. The client goes on in memory, which a restart loses.");
    hasWarned = hasFailed;
    return isDone === true;
  };
}
