/** The queue of calls that must arrive, however late. Each stays in the storage until the API has answered it. */
import type { Auth } from "./auth.js";
import { ALL_CLEARS, type Calls, EMERGENCY_CALLS, keyFor } from "./calls.js";
import { SafeRouteError } from "./errors.js";
import { type QueuedCall, type Storage, sharedMutex } from "./storage.js";
import { coalesced, mutex } from "./timing.js";
import type { Answer, Arguments, Given, Name } from "./types.js";

const RETRY_MS = 3000;
/** How many queued positions are combined into one call. */
const BATCHES: Record<string, number> = { record_points: 1000, record_alert_points: 100 };
/** Each priority has its own lock, so that a request that hangs holds up nothing more urgent. */
const LOCKS = ["outbox-sos", "outbox-all-clears", "outbox"];

const isSos = ({ name }: QueuedCall) => name === "raise_sos";
const priorityOf = (call: QueuedCall) => (isSos(call) ? 0 : ALL_CLEARS.includes(call.name) ? 1 : 2);
const batchOf = ({ name, given }: QueuedCall) => `${name} ${given.journey_id}`;

/** The result of one attempt. If `isFinal`, the call then leaves the queue. */
export interface Outcome {
  call: QueuedCall;
  isFinal: boolean;
  answer?: unknown;
  error?: unknown;
}

/** Only the API itself can refuse a call for good. A proxy's error may pass, and after a 401 she may sign in again. */
function isRefusal(call: QueuedCall, error: unknown): boolean {
  if (!(error instanceof SafeRouteError) || error.isPassing || error.status === 401) return false;
  return (isSos(call) ? /^SR\d+$/ : /^(PGRST\d+|[0-9A-Z]{5})$/).test(error.code);
}

/** Combine a call with the later positions of the same walk. Returns the combined call and its parts. */
function batched(first: QueuedCall, waiting: QueuedCall[]): [QueuedCall, QueuedCall[]] {
  const most = BATCHES[first.name];
  if (!most) return [first, [first]];
  const parts: QueuedCall[] = [];
  let points: unknown[] = [];
  for (const call of waiting.filter((other) => batchOf(other) === batchOf(first))) {
    const more = points.concat(call.given.points);
    if (parts.length && more.length > most) break;
    points = more;
    parts.push(call);
  }
  return [{ ...first, given: { ...first.given, points } }, parts];
}

export class Outbox {
  readonly #storage: Storage;
  readonly #auth: Auth;
  readonly #calls: Calls;
  readonly #drains: (() => Promise<boolean>)[];
  readonly #editing = mutex();
  readonly #listeners: ((outcome: Outcome) => unknown)[] = [];
  /** Calls for help that the storage has not taken, perhaps because it is full. */
  readonly #unstored = new Set<QueuedCall>();
  /** Until when each function is over its rate limit. */
  readonly #limitedUntil = new Map<string, number>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** @internal Whether the queue has stopped sending by itself. */
  isClosed = false;
  /** @internal Is called after a call has left the queue. */
  onDropped: (call: QueuedCall) => unknown = () => null;

  /** @internal */
  constructor(storage: Storage, auth: Auth, calls: Calls) {
    this.#storage = storage;
    this.#auth = auth;
    this.#calls = calls;
    this.#drains = LOCKS.map((name, priority) => coalesced(sharedMutex(storage, name), () => this.#drain(priority)));
  }

  /** Call `listener` after every attempt. The queue awaits it before it drops the call. */
  onOutcome(listener: (outcome: Outcome) => unknown): void {
    this.#listeners.push(listener);
  }

  /** Return the present person's queued calls, oldest first. */
  async waiting(): Promise<QueuedCall[]> {
    const unstored = [...this.#unstored];
    const stored = await this.#storage.all();
    const isStored = ({ given }: QueuedCall) => stored.some((call) => isSos(call) && call.given.alert_id === given.alert_id);
    const calls = [...stored, ...unstored.filter((call) => !isStored(call))];
    const me = calls.length ? await this.#auth.owner() : null;
    return calls.filter(({ person }) => me && person === me);
  }

  /** Store a call, and send it in the background. The fields of `context` are stored with it, but not sent. */
  async add<N extends Name>(name: N, given: Arguments<N>, context: object = {}): Promise<void> {
    await this.#editing(async () => this.#storage.put(await this.#newCall(name, given as Given, context)));
    this.wake();
  }

  /** Try to send everything now. Resolves to whether nothing is left. */
  async flush(): Promise<boolean> {
    let isDone = false;
    try {
      for (const drain of this.#drains) {
        if (!(await drain())) return false;
      }
      isDone = true;
      return true;
    } finally {
      if (!isDone) this.#retryLater();
    }
  }

  /** Send an SOS at once, while it is being stored. `attempt` is the result of the first attempt, after which the queue takes over. */
  async sendSos(
    given: Arguments<"raise_sos"> & { alert_id: string },
    context: object = {},
  ): Promise<{ attempt: Promise<Answer<"raise_sos">> }> {
    const call = await this.#newCall("raise_sos", given, context);
    this.#unstored.add(call);
    const storing = this.#editing(async () => {
      call.id = await this.#storage.put(call);
      this.#unstored.delete(call);
      // This SOS may join the earlier alert, and an all-clear that arrived afterwards would end both.
      const isOutdated = (other: QueuedCall) => ALL_CLEARS.includes(other.name) && (other.subject ?? call.subject) === call.subject;
      const outdated = (await this.waiting()).filter(isOutdated);
      for (const { name, given } of outdated.filter(({ given }) => given.code && given.alert_id)) {
        // Her code may be the duress code, so it is still sent, in a call that knows no news and thus ends nothing.
        await this.#storage.put(await this.#newCall(name, { ...given, news: 0 }, {}));
      }
      await this.#drop(outdated);
    }).catch(() => null);
    // If this attempt hangs, the queue sends a second one beside it.
    const second = setTimeout(() => this.wake(), RETRY_MS);
    const attempt = this.#send(call, [call]).then(({ answer, error, isFinal }) => {
      clearTimeout(second);
      if (isFinal) this.wake();
      else this.#retryLater();
      return error ? Promise.reject(error) : (answer as Answer<"raise_sos">);
    });
    attempt.catch(() => null);
    await storing;
    return { attempt };
  }

  /** Replace a queued SOS by its cancellation, because the server may have it. This bypasses a cancel code, so check that she has none. */
  async withdrawSos(alert_id: string, said_at?: string): Promise<void> {
    await this.#editing(async () => {
      await this.#storage.put(await this.#newCall("cancel_sos", { alert_id, ...(said_at && { said_at }) }, {}));
      await this.#drop((await this.waiting()).filter((call) => isSos(call) && call.given.alert_id === alert_id));
    });
    this.wake();
  }

  /** Change the arguments of the queued calls that match, for example to add a position to an SOS. */
  amend(matches: (call: QueuedCall) => boolean, changes: Given): Promise<void> {
    return this.#editing(async () => {
      for (const call of (await this.waiting()).filter(matches)) {
        call.given = { ...call.given, ...changes };
        if (call.id !== undefined) await this.#storage.put(call);
      }
    });
  }

  /** @internal Flush in the background. */
  wake(): void {
    if (!this.isClosed) this.flush().catch(() => null);
  }

  /** @internal */
  close(): void {
    this.isClosed = true;
    clearTimeout(this.#timer);
  }

  #retryLater(): void {
    if (this.isClosed) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.wake();
    }, RETRY_MS);
  }

  async #newCall(name: string, given: Given, context: object): Promise<QueuedCall> {
    const person = await this.#auth.owner();
    if (!person) throw new SafeRouteError(401, "SR001", "Nobody is signed in.");
    const key = keyFor(name, given);
    return { ...context, name, given, person, ...(key && { key }) };
  }

  /**
   * Send the calls of one priority in order, and resolve to whether the next priority may follow, or after the last whether none is left.
   *
   * Positions that fail hold up no other call. An overloaded server refuses them first, and it would alert the contacts of a walker who is
   * home if the end of her walk waited for them.
   */
  async #drain(priority: number): Promise<boolean> {
    const postponed = new Set<string>();
    for (;;) {
      const all = await this.waiting();
      // The token of an ended session still carries an SOS and its positions.
      const waiting = all.length && !(await this.#auth.userId()) ? all.filter(({ name }) => EMERGENCY_CALLS.includes(name)) : all;
      if (waiting.some((call) => priorityOf(call) < priority)) return false;
      const first = waiting.find((call) => priorityOf(call) === priority && !postponed.has(batchOf(call)));
      if (!first) return priority < LOCKS.length - 1 || !all.length;
      const maySend = isSos(first) || Date.now() >= (this.#limitedUntil.get(first.name) ?? 0);
      if (maySend && (await this.#send(...batched(first, waiting))).isFinal) continue;
      if (!BATCHES[first.name]) return false;
      postponed.add(batchOf(first));
    }
  }

  async #send(call: QueuedCall, parts: QueuedCall[]): Promise<Outcome> {
    const outcome: Outcome = await this.#calls.call(call.name, call.given, { idempotencyKey: call.key, retries: 0 }).then(
      (answer) => ({ call, answer, isFinal: true }),
      (error) => ({ call, error, isFinal: isRefusal(call, error) }),
    );
    if (outcome.error instanceof SafeRouteError && outcome.error.status === 429) {
      this.#limitedUntil.set(call.name, Date.now() + (outcome.error.retryAfter ?? 0) * 1000);
    }
    // A fault in the app's listener must not stop the queue.
    await Promise.all(this.#listeners.map((listener) => (async () => listener(outcome))().catch(console.error)));
    if (outcome.isFinal) {
      await this.#editing(() => this.#drop(parts));
      await this.onDropped(call);
    }
    return outcome;
  }

  async #drop(calls: QueuedCall[]): Promise<void> {
    await Promise.all(calls.map((call) => (call.id === undefined ? this.#unstored.delete(call) : this.#storage.drop(call.id))));
  }
}
