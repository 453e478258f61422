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

/** Return a random pause that grows with the failures, so that phones do not all return at once after an outage. */
export const backoffMs = (failures: number): number => Math.random() * Math.min(30000, 500 * 2 ** failures);

export type Mutex = <T>(work: () => Promise<T>) => Promise<T>;

/** Return a function that runs one piece of work at a time, in order. */
export function mutex(): Mutex {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const turn = last.then(work, work);
    last = turn;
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
