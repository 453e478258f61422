/** Pauses, and the order of asynchronous work. */

/** Resolve after a time, or as soon as the signal is aborted. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", wake);
      resolve();
    };
    const timer = setTimeout(wake, signal?.aborted ? 0 : ms);
    signal?.addEventListener("abort", wake);
  });
}

/** Settle like `work`, or resolve to undefined if that takes too long. */
export function within<T>(ms: number, work: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), ms);
    work.then(resolve, reject).then(() => clearTimeout(timer));
  });
}

/** Call a listener, whose fault must not stop the client. */
export const notify = (listener: () => unknown): Promise<unknown> => (async () => listener())().catch(console.error);

/** Return why a signal was aborted. React Native's signals have no reason. */
export const abortReason = (signal: AbortSignal): unknown =>
  signal.reason ?? Object.assign(new Error("The operation was aborted."), { name: "AbortError" });

/** Return a random pause that grows with the failures, so that phones do not all return at once after an outage. */
export const backoffMs = (failures: number): number => Math.random() * Math.min(30000, 500 * 2 ** failures);

export type Mutex = <T>(work: () => Promise<T>) => Promise<T>;

/** Return a function that runs one piece of work at a time, in order. The next piece waits for `patienceMs` at most. */
export function mutex(patienceMs?: number): Mutex {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const turn = last.then(work);
    last = (patienceMs ? last.then(() => within(patienceMs, turn)) : turn).catch(() => null);
    return turn;
  };
}

/** Return a function that runs `work` under a mutex. All callers that are waiting share the next run. */
export function coalesced<T>(exclusively: Mutex, work: () => Promise<T>): () => Promise<T> {
  let next: Promise<T> | undefined;
  return () => {
    next ??= exclusively(() => {
      next = undefined;
      return work();
    });
    return next;
  };
}
