/** Track the queued calls of a walk or an alert, and the server's last answer. */
import type { SafeRoute } from "./client.js";
import { type ErrorFields, SafeRouteError } from "./errors.js";
import type { Outcome } from "./outbox.js";
import type { QueuedCall, Storage } from "./storage.js";
import { mutex, sleep } from "./timing.js";
import type { Arguments, Fix, Name, Schemas } from "./types.js";

/** Another tab may send the queued calls, so `received` also reads the storage this often. */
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
  protected queued: QueuedCall[] = [];
  readonly #exclusively = mutex();
  #changed = new AbortController();
  #isUnsaved = false;

  /** @internal `slot` is the storage's key for the current object of this kind. */
  constructor(
    protected readonly api: SafeRoute,
    private readonly storage: Storage,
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
    return this.saved.error ? "refused" : this.queued.length ? "waiting" : "received";
  }

  /** Wait until the server has every call so far, however long that takes. Throws if it has refused one, or needs a new sign-in. */
  async received({ signal }: { signal?: AbortSignal } = {}): Promise<void> {
    for (;;) {
      const changed = this.#changed.signal;
      await this.update();
      if (this.error) throw this.error;
      if (!this.queued.length && (await this.api.auth.owner()) === this.saved.person) return;
      if (signal?.aborted) throw signal.reason;
      if (this.api.outbox.isClosed) throw new SafeRouteError(0, "", "The client is closed.");
      if ((await this.api.auth.userId()) !== this.saved.person) {
        // The token of an ended session may still carry an SOS.
        const { length } = this.queued;
        await this.api.outbox.flush();
        await this.update();
        if (this.queued.length < length) continue;
        throw new SafeRouteError(401, "SR041", "Sign in again.");
      }
      await sleep(POLL_MS, changed);
    }
  }

  /** @internal Load what is stored, apply a change, and store the result. */
  update(change?: () => unknown): Promise<void> {
    return this.#exclusively(async () => {
      const shown = () => JSON.stringify([this.saved, this.delivery, this.queued.filter(({ given }) => !given.points).length]);
      const own = async () => (await this.api.outbox.waiting()).filter(({ subject }) => subject === this.saved.subject);
      const before = shown();
      this.queued = await own();
      const stored = (await this.storage.read(this.slot)) as Saved<Status> | undefined;
      if (stored?.subject === this.saved.subject && !this.#isUnsaved) this.saved = { ...stored };
      if (change) {
        const old = JSON.stringify(this.saved);
        await change();
        this.queued = await own();
        if (JSON.stringify(this.saved) !== old) await this.#save();
      }
      if (shown() !== before) {
        this.#changed.abort();
        this.#changed = new AbortController();
        (async () => this.onChange?.())().catch(console.error);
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

  protected takeRefusal(call: QueuedCall, error: SafeRouteError): void {
    // If she has already tried again, for example with the right code, then that attempt counts.
    const isRetry = ({ id, name, given }: QueuedCall) =>
      id !== call.id && !given.points && (name === call.name || (given.code && call.given.code));
    if (!this.queued.some(isRetry)) this.saved.error ??= error.toJSON();
  }

  protected abstract take(call: QueuedCall, answer: unknown): unknown;

  /** Return whether this object is the one that the slot keeps across a restart. */
  protected abstract isCurrent(stored: Saved<Status> | undefined): boolean | Promise<boolean>;

  /** Queue a call. `given` runs once this object is up to date. */
  protected queue<N extends Name>(name: N, given: () => Arguments<N>): Promise<void> {
    return this.update(async () => {
      if ((await this.api.auth.owner()) !== this.saved.person) throw new SafeRouteError(401, "SR041", "Sign in again.");
      if (!name.startsWith("record_")) this.saved.error = null;
      return this.api.outbox.add(name, given(), { subject: this.saved.subject });
    });
  }

  protected point(fix: Fix): Schemas["Point"] {
    return { ...fix, recorded_at: fix.recorded_at ?? this.api.time() };
  }

  /** A full storage must not hide the answer to an SOS, so the object then goes on in memory. */
  async #save(): Promise<void> {
    if (await this.isCurrent((await this.storage.read(this.slot)) as Saved<Status> | undefined)) {
      this.#isUnsaved = await this.storage.write(this.slot, this.saved).then(
        () => false,
        () => true,
      );
    }
  }
}
