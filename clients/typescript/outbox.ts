/** Send the calls that must arrive, however late. Each stays queued until the API has answered it. */
import type { Auth } from "./auth.js";
import { ALL_CLEARS, type Calls, EMERGENCY_CALLS, keyFor } from "./calls.js";
import { SafeRouteError } from "./errors.js";
import { isSameId, newId } from "./ids.js";
import { type Batch, groupOf, isAllClear, isEndedBy, isPositions, isSos, LANES, type Lane, Order } from "./order.js";
import { Queue } from "./queue.js";
import { locked, type QueuedCall, type Storage } from "./storage.js";
import { coalesced, mutex, notify, within } from "./timing.js";
import type { Answer, Arguments, Given, Name } from "./types.js";
import type { Values } from "./values.js";

const RETRY_MS = 3000;
/** After failures, up to this many retries in a row are skipped. With more, a waiting arrival could cause an alarm. */
const MOST_SKIPS = 4;
const URGENT_CALLS = [...EMERGENCY_CALLS, ...ALL_CLEARS, "acknowledge_alert"];
/** The queue waits this long for the app's listeners, which may in turn be waiting for the queue. */
const LISTENER_MS = 1000;
/** A lock that another client keeps for longer is ignored. Both may then send a call, which its key makes harmless. */
const LOCK_MS = 5000;

/** The result of one attempt. If `isFinal`, the call then leaves the queue. */
export interface Outcome {
  call: QueuedCall;
  isFinal: boolean;
  answer?: unknown;
  error?: unknown;
}

/** The outbox uses these parts of its client. */
interface Parts {
  storage: Storage;
  values: Values;
  auth: Auth;
  calls: Calls;
  /** Whether another client may leave calls in the storage. */
  isShared: boolean;
  time(): string;
  /** Return the walk or the alert that made a call. */
  subjectOf(call: QueuedCall): { settle(outcome: Outcome): Promise<void>; update(): Promise<void> } | undefined;
}

/** Only the API itself can refuse a call for good. A proxy's error may pass, and after a 401 she may sign in again. */
function isRefusal(call: QueuedCall, error: unknown): boolean {
  if (!(error instanceof SafeRouteError) || error.isPassing || error.status === 401) return false;
  return (isSos(call) ? /^SR\d+$/ : /^(PGRST\d+|[0-9A-Z]{5})$/).test(error.code);
}

export class Outbox {
  /** @internal */
  readonly queue: Queue;
  /** @internal Whether the queue has stopped sending by itself. */
  isClosed = false;
  readonly #parts: Parts;
  readonly #order = new Order();
  readonly #drains = LANES.map((lane) => coalesced(mutex(), () => this.#drain(lane)));
  readonly #listeners: ((outcome: Outcome) => unknown)[] = [];
  /** @internal The first attempt of the newest SOS. It resolves after RETRY_MS at the latest, so that a retry can begin. */
  firstAttempt: Promise<unknown> | undefined;
  /** @internal Resolves when the newest attempt of an SOS has ended. */
  lastAttempt: Promise<unknown> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Sends what an earlier run has left, unless the app flushes first. */
  readonly #start = setTimeout(() => this.wake());
  #isOffline = false;
  #havePositionsFailed = false;
  /** The failed attempts since the last answer. */
  #failures = 0;
  #skips = 0;

  /** @internal */
  constructor(parts: Parts) {
    this.#parts = parts;
    this.queue = new Queue(parts.storage, (gone) => {
      for (const subject of new Set(gone.map(parts.subjectOf))) notify(() => subject?.update());
    });
  }

  /** Call `listener` after every attempt. The queue awaits it for a second at most before it drops the call. */
  onOutcome(listener: (outcome: Outcome) => unknown): void {
    this.#listeners.push(listener);
  }

  /** Return the present person's queued calls, oldest first. */
  async waiting(): Promise<QueuedCall[]> {
    await this.queue.load();
    return this.queue.size ? this.queue.all(await this.#parts.auth.knownOwner()).map((call) => ({ ...call })) : [];
  }

  /** Store a call, and send it in the background. The fields of `context` are stored with it, but not sent. */
  async add<N extends Name>(name: N, given: Arguments<N>, context: object = {}): Promise<void> {
    const timed = this.#timed(name, given as Given);
    await this.enqueue({ ...context, name, given: timed, person: await this.#parts.auth.requireOwner() });
  }

  /** Try to send everything now. Resolves to whether nothing is left. */
  flush(): Promise<boolean> {
    return this.#flush(false);
  }

  async #flush(isSkipped: boolean): Promise<boolean> {
    const { auth, values } = this.#parts;
    clearTimeout(this.#start);
    this.#retryLater(this.queue.size > 0);
    await this.queue.load();
    const storing = Promise.all([this.queue.catchUp(), values.catchUp()]);
    // The token function may by now give the token of somebody else whose calls are waiting.
    if (this.queue.size > (await this.#own()).length) await within(RETRY_MS, auth.token()).catch(() => null);
    const isDue = !isSkipped || (await this.#own()).some(({ name }) => URGENT_CALLS.includes(name));
    const isDone = isDue && (await this.#sendAll());
    await storing;
    return isDone;
  }

  /** Send an SOS at once, while it is being stored. `attempt` is the result of the first attempt, after which the queue takes over. */
  async sendSos(
    given: Arguments<"raise_sos"> & { alert_id: string },
    context: object = {},
  ): Promise<{ attempt: Promise<Answer<"raise_sos">> }> {
    const timed = this.#timed("raise_sos", given);
    return this.#press({ ...context, name: "raise_sos", given: timed, person: await this.#parts.auth.requireOwner() });
  }

  /** Replace a queued SOS by its cancellation, because the server may have it. This bypasses a cancel code, so check that she has none. */
  async withdrawSos(alert_id: string, said_at = this.#parts.time()): Promise<void> {
    const person = await this.#parts.auth.requireOwner();
    await this.queue.load();
    const presses = this.queue.actions(person).filter((call) => isSos(call) && isSameId(call.given.alert_id, alert_id));
    await Promise.all([this.enqueue({ name: "cancel_sos", given: { alert_id, said_at }, person }), this.queue.remove(presses)]);
  }

  /** Change the arguments of the queued calls that match, for example to add a position to an SOS. */
  async amend(matches: (call: QueuedCall) => boolean, changes: Given): Promise<void> {
    await this.queue.load();
    await Promise.all((await this.#own()).filter(matches).map((call) => this.#change(call, changes)));
  }

  /** @internal Queue a call whose person is known, and return the queue's copy. */
  async enqueue(made: QueuedCall): Promise<QueuedCall> {
    // The copy keeps the app's later changes of its arguments out of the queue.
    const [given, key] = [JSON.parse(JSON.stringify(made.given)), keyFor(made.name, made.given)];
    const call = { ...made, given, ...(key && { key }) };
    if (isSos(call)) {
      await (call.heldUntil ? this.#storeSos(call) : this.#press(call));
      return call;
    }
    await this.queue.add(call);
    // While sending fails, a round for each position would cost ever more, and would defeat the backoff.
    if ((this.#isOffline || this.#havePositionsFailed) && isPositions(call)) this.#retryLater(true);
    else this.#sendSoon();
    return call;
  }

  /** @internal Send an SOS that was held. */
  async release(call: QueuedCall): Promise<void> {
    delete call.heldUntil;
    if (!this.queue.actions(call.person).includes(call)) return;
    this.#attempt(call);
    await this.queue.store(call);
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

  /** Add the time of the tap to the calls that mean something else when they arrive late. */
  #timed(name: string, given: Given = {}): Given {
    const field = ALL_CLEARS.includes(name) ? "said_at" : { raise_sos: "raised_at", end_journey: "ended_at" }[name];
    const id = name === "raise_sos" && { alert_id: given.alert_id ?? newId() };
    return field ? { ...given, ...id, [field]: given[field] ?? this.#parts.time() } : given;
  }

  async #press(call: QueuedCall): Promise<{ attempt: Promise<Answer<"raise_sos">> }> {
    const storing = this.#storeSos(call);
    const attempt = this.#attempt(call);
    await storing;
    return { attempt };
  }

  #storeSos(call: QueuedCall): Promise<unknown> {
    return Promise.all([this.queue.add(call), this.#withdrawAllClears(call)]);
  }

  #attempt(call: QueuedCall): Promise<Answer<"raise_sos">> {
    const sending = this.#send({ call, parts: [call] });
    this.firstAttempt = within(RETRY_MS, sending);
    this.#retryLater(true);
    const attempt = sending.then(({ answer, error, isFinal }) => {
      if (isFinal) this.#sendSoon();
      return answer ? (answer as Answer<"raise_sos">) : Promise.reject(error);
    });
    attempt.catch(() => null);
    return attempt;
  }

  /** An SOS may join the earlier alert, and an all-clear that arrived afterwards would end both. */
  #withdrawAllClears({ person, subject }: QueuedCall): Promise<unknown> {
    const outdated = this.queue.actions(person).filter((other) => isAllClear(other) && (other.subject ?? subject) === subject);
    // Her code may be the duress code, so it is still sent, but its `news` or `said_at` keeps it from ending the new SOS.
    const codes = outdated.filter(({ given }) => given.code && (given.alert_id || given.said_at));
    const kept = codes.map(({ name, given }) => ({ name, person, key: newId(), given: given.alert_id ? { ...given, news: 0 } : given }));
    return Promise.all([...kept.map((call) => this.queue.add(call)), this.queue.remove(outdated)]);
  }

  #change(call: QueuedCall, changes: Given): Promise<unknown> {
    call.given = { ...call.given, ...changes };
    return this.queue.store(call);
  }

  async #own(): Promise<QueuedCall[]> {
    return this.queue.size ? this.queue.all(await this.#parts.auth.knownOwner()) : [];
  }

  /** Flush again soon. An idle client only looks for other clients' calls, and does not keep Node.js running for that. */
  #retryLater(hasWork: boolean): void {
    if (this.isClosed || !(hasWork || this.#timer || this.#parts.isShared)) return;
    const retry = () => {
      this.#timer = undefined;
      this.#flush(this.#skips-- > 0).catch(() => null);
    };
    this.#timer ??= setTimeout(retry, RETRY_MS * (1 - Math.random() / 3));
    this.#timer[hasWork ? "ref" : "unref"]?.();
  }

  #sendSoon(): void {
    this.#retryLater(true);
    if (!this.isClosed) this.#sendAll().catch(() => null);
  }

  async #sendAll(): Promise<boolean> {
    if (!this.queue.isLoaded) await this.queue.load();
    const running: Promise<boolean>[] = [];
    for (const drain of this.#drains) {
      running.unshift(drain());
      // A request that hangs keeps its lane, but the next lane does not wait for its timeout.
      if ((await within(RETRY_MS, running[0])) === false) break;
    }
    await Promise.all(running);
    const hasWork = (await this.#own()).length > 0;
    this.#retryLater(hasWork);
    return this.queue.isLoaded && !hasWork;
  }

  /** Try each call of a lane once, and resolve to whether the next lane may follow. */
  async #drain(lane: Lane): Promise<boolean> {
    const failed = new Set<unknown>();
    const next = async () => this.#order.next(lane, await this.#sendable(lane), failed);
    const run = async () => {
      for (let batch = await next(); batch; batch = await next()) {
        if (!(await this.#send(batch)).isFinal) failed.add(groupOf(batch.call));
      }
    };
    if (lane === "sos") {
      await this.firstAttempt;
      await run();
      // Without a connection nothing else is tried, so that the SOS is the first call to get through.
      return !(failed.size && this.#isOffline);
    }
    const { storage } = this.#parts;
    // The last holder of the lock may have sent some of the calls.
    if (!storage.lock) await run();
    else if (await next())
      await locked(storage, lane === "watch" ? "outbox" : `outbox-${lane}`, LOCK_MS, () => this.queue.load().then(run));
    return true;
  }

  async #sendable(lane: Lane): Promise<QueuedCall[]> {
    if (!this.queue.size) return [];
    const person = await this.#parts.auth.knownOwner();
    const isSignedIn = await this.#parts.auth.isSignedIn(person);
    const waiting = lane === "sos" || lane === "answers" ? this.queue.actions(person) : this.queue.all(person);
    // The token of an ended session still carries an SOS and its positions.
    return isSignedIn ? waiting : waiting.filter(({ name }) => EMERGENCY_CALLS.includes(name));
  }

  async #send(batch: Batch): Promise<Outcome> {
    const { call, parts, split } = batch;
    const began = Date.now();
    const sending: Promise<Outcome> = this.#parts.calls
      .call(call.name, call.given, { idempotencyKey: call.key, retries: 0 }, call.person)
      .then(
        (answer) => ({ call, answer, isFinal: true }),
        (error) => ({ call, error, isFinal: isRefusal(call, error) }),
      );
    if (isSos(call)) this.lastAttempt = sending;
    const outcome = await sending;
    const { error, isFinal } = outcome;
    this.#isOffline = !isFinal && !(error instanceof SafeRouteError && error.status);
    if (isPositions(call)) this.#havePositionsFailed = !isFinal;
    this.#failures = isFinal ? 0 : this.#failures + 1;
    this.#skips = Math.floor(Math.random() * Math.min(this.#failures / 2, MOST_SKIPS + 1));
    const tookMs = Date.now() - began;
    const subject = isFinal ? this.#parts.subjectOf(call) : undefined;
    const heard = Promise.all(this.#listeners.map((listener) => notify(() => listener({ ...outcome, call: { ...call } }))));
    await Promise.all([notify(() => subject?.settle(outcome)), within(LISTENER_MS, heard)]);
    this.#order.note(batch, isFinal, error, tookMs);
    if (isFinal) {
      const obsolete = error ? [] : this.queue.actions(call.person).filter((other) => isEndedBy(other, call));
      await Promise.all([this.queue.remove([...parts, ...obsolete]), split && this.#change(split.call, { points: split.points })]);
      await notify(() => subject?.update());
    }
    return outcome;
  }
}
