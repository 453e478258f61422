/** Track the queued calls of a walk or an alert, and the server's last answer. */
import type { SafeRoute } from "./client.js";
import { type ErrorFields, SafeRouteError } from "./errors.js";
import type { Outcome } from "./outbox.js";
import type { QueuedCall } from "./storage.js";
import { abortReason, mutex, notify, sleep } from "./timing.js";
import type { Arguments, Fix, Given, Name, Schemas } from "./types.js";
import type { Values } from "./values.js";

/** How often `received` checks that the session and the client still exist. */
const POLL_MS = 500;

/** `waiting`: a call is still on this phone. `received`: the server has them all. `refused`: see `error`. */
export type Delivery = "waiting" | "received" | "refused";

/** What is stored about a walk or an alert. */
export interface Saved<Status> {
  subject: string;
  person: string | null;
  status?: Status | null;
  error?: ErrorFields | null;
  /** Whether the server has confirmed the end of a walk. */
  hasEnded?: boolean;
  /** The ids of the last presses of SOS that the server has confirmed. */
  confirmed?: unknown[];
  /** While presses are unconfirmed, the `news` before them plus their number. */
  counted?: number;
}

export abstract class Tracked<Status> {
  /** Is called whenever the state, the status or the delivery has changed. */
  onChange: (() => unknown) | undefined;
  /** The positions that the server could not use, since the app started. */
  readonly discarded: { point: Schemas["Point"]; reason: string }[] = [];
  readonly #exclusively = mutex();
  #changed = new AbortController();
  #shown = "";

  /** @internal `slot` is the storage's key for the current object of this kind. */
  constructor(
    protected readonly api: SafeRoute,
    private readonly values: Values,
    private readonly slot: string,
    protected saved: Saved<Status>,
  ) {}

  /** The server's last answer, or null before the first. */
  get status(): Status | null {
    return this.saved.status ?? null;
  }

  /** Why the server has refused a call. The next action other than `record` clears it. */
  get error(): SafeRouteError | null {
    return this.saved.error ? SafeRouteError.of(this.saved.error) : null;
  }

  get delivery(): Delivery {
    return this.saved.error ? "refused" : this.#waiting ? "waiting" : "received";
  }

  /** Wait until the server has every call so far, however long that takes. Throws if it has refused one, or needs a new sign-in. */
  async received({ signal }: { signal?: AbortSignal } = {}): Promise<void> {
    const { auth, outbox } = this.api;
    await outbox.queue.load();
    for (;;) {
      const changed = this.#changed.signal;
      await this.update();
      if (this.error) throw this.error;
      if (!this.#waiting) return;
      if (signal?.aborted) throw abortReason(signal);
      if (outbox.isClosed) throw new SafeRouteError(0, "", "The client is closed.");
      if (auth.isTokenEnded || !(await auth.isSignedIn(this.saved.person))) {
        // The token of an ended session may still carry an SOS.
        const before = this.#waiting;
        await outbox.flush();
        if (this.#waiting < before || (!auth.isTokenEnded && (await auth.isSignedIn(this.saved.person)))) continue;
        throw new SafeRouteError(401, "SR041", "Sign in again.");
      }
      await sleep(POLL_MS, changed);
    }
  }

  /** @internal Load what is stored, apply a change, and store the result. */
  update(change?: () => unknown): Promise<void> {
    return this.#exclusively(async () => {
      const stored = await this.values.peek<Saved<Status>>(this.slot);
      if (stored?.subject === this.saved.subject) this.saved = { ...stored };
      if (change) {
        const old = JSON.stringify(this.saved);
        await change();
        if (JSON.stringify(this.saved) !== old) await this.#save();
      }
      const shown = JSON.stringify([this.saved, this.delivery, this.queued.length]);
      if (shown !== this.#shown) {
        this.#shown = shown;
        this.#changed.abort();
        this.#changed = new AbortController();
        notify(() => this.onChange?.());
      }
    });
  }

  /** @internal Take the final result of one of this object's calls. */
  settle({ call, answer, error }: Outcome): Promise<void> {
    return this.update(async () => {
      if (error instanceof SafeRouteError) {
        this.takeRefusal(call, error);
      } else if (Array.isArray(call.given.points)) {
        const { quarantined, discarded } = answer as Partial<Schemas["Recorded"] & Schemas["AlertPoints"]>;
        for (const { index, reason } of quarantined ?? discarded ?? []) this.discarded.push({ point: call.given.points[index], reason });
      } else {
        await this.take(call, answer);
      }
    });
  }

  /** This object's waiting calls other than positions. */
  protected get queued(): QueuedCall[] {
    return this.api.outbox.queue.actions(this.saved.person).filter(({ subject }) => subject === this.saved.subject);
  }

  get #waiting(): number {
    return this.api.outbox.queue.count(this.saved.subject);
  }

  protected takeRefusal(call: QueuedCall, error: SafeRouteError): void {
    // If she has already tried again, for example with the right code, then that attempt counts.
    const isRetry = (other: QueuedCall) => other !== call && (other.name === call.name || (other.given.code && call.given.code));
    if (!this.queued.some(isRetry)) this.saved.error ??= error.toJSON();
  }

  protected abstract take(call: QueuedCall, answer: unknown): unknown;

  /** Return whether this object is the one that the slot keeps across a restart. */
  protected abstract isCurrent(stored: Saved<Status> | undefined): boolean | Promise<boolean>;

  /** Queue a call. `given` runs once this object is up to date. */
  protected queue<N extends Name>(name: N, given: () => Arguments<N>): Promise<void> {
    return this.update(async () => {
      const [{ auth }, { person }] = [this.api, this.saved];
      if ((await auth.knownOwner()) !== person && (await auth.owner()) !== person) throw new SafeRouteError(401, "SR041", "Sign in again.");
      if (!name.startsWith("record_")) this.saved.error = null;
      await this.enqueue(name, given());
    });
  }

  protected enqueue<N extends Name>(name: N, given: Arguments<N>, heldUntil?: number): Promise<QueuedCall> {
    const { subject, person } = this.saved;
    return this.api.outbox.enqueue({ name, given: given as Given, subject, person, ...(heldUntil && { heldUntil }) });
  }

  protected point(fix: Fix): Schemas["Point"] {
    return { ...fix, recorded_at: fix.recorded_at ?? this.api.time() };
  }

  async #save(): Promise<void> {
    if (await this.isCurrent(await this.values.peek(this.slot))) await this.values.write(this.slot, { ...this.saved });
  }
}
