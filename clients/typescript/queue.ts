/** The queued calls. Each change takes effect in memory at once, and the storage follows as well as it can. */
import { FIRST_READ_MS, guard, WRITE_MS } from "./guard.js";
import { isSameId, nextNumber } from "./ids.js";
import { isPositions, isSos } from "./order.js";
import type { QueuedCall, Storage } from "./storage.js";

/** Deleting a file can take 4 ms. A thousand deletions at once would exceed WRITE_MS, and the reads of an SOS would wait behind them. */
const DROPS_AT_ONCE = 10;

const isIntact = (row: QueuedCall | null) => typeof row?.name === "string" && row.given && typeof row.given === "object";
const byAge = (a: QueuedCall, b: QueuedCall) => (a.order ?? 0) - (b.order ?? 0) || (a.id ?? 0) - (b.id ?? 0);

export class Queue {
  readonly #storage: Storage;
  readonly #onGone: (calls: QueuedCall[]) => unknown;
  /** Maps each call to the tick at which this client last stored it. */
  readonly #calls = new Map<QueuedCall, number>();
  /** The calls other than positions. There are only a few. */
  readonly #actions = new Set<QueuedCall>();
  readonly #counts = new Map<string | undefined, number>();
  readonly #unstored = new Set<QueuedCall>();
  readonly #storing = new Map<QueuedCall, Promise<boolean>>();
  /** The removed calls that the storage may still list, with the tick of their removal. */
  readonly #removed = new Map<QueuedCall, number>();
  /** The ids that are being dropped. A load still lists them, and must not drop them again. */
  readonly #dropping = new Set<number>();
  readonly #pressedHere = new WeakSet<QueuedCall>();
  readonly #reading = guard();
  readonly #writing = guard();
  /** This counter orders the client's reads and writes, so that a slow read cannot undo a later write. */
  #tick = 0;
  #loadedAt = 0;
  #lastOrder = 0;

  /** `onGone` gets the calls that another client has taken out of the storage. */
  constructor(storage: Storage, onGone: (calls: QueuedCall[]) => unknown) {
    this.#storage = storage;
    this.#onGone = onGone;
    for (const call of storage.spare?.calls().filter(isIntact) ?? []) {
      this.#index(call);
      if (call.id === undefined) this.#unstored.add(call);
    }
  }

  get isLoaded(): boolean {
    return this.#loadedAt > 0;
  }

  get size(): number {
    return this.#calls.size;
  }

  /** Return a person's calls, oldest first. */
  all(person: string | null): QueuedCall[] {
    return [...this.#calls.keys()].filter((call) => person && call.person === person).sort(byAge);
  }

  /** Return a person's calls other than positions, oldest first. */
  actions(person: string | null): QueuedCall[] {
    return [...this.#actions].filter((call) => person && call.person === person).sort(byAge);
  }

  /** Return how many calls of a walk or an alert are waiting. */
  count(subject: string): number {
    return this.#counts.get(subject) ?? 0;
  }

  add(call: QueuedCall): Promise<unknown> {
    call.order = nextNumber(this.#lastOrder);
    if (isSos(call)) this.#pressedHere.add(call);
    this.#index(call);
    return this.store(call);
  }

  /** Store a new or changed call, and resolve to whether that worked. */
  async store(call: QueuedCall): Promise<boolean> {
    if (!this.#calls.has(call)) return true;
    this.#unstored.add(call);
    this.#copyToSpare(call);
    const put = () => this.#writing(() => this.#put(call), WRITE_MS);
    // A second write needs the id that the first returns.
    const storing = this.#storing.get(call)?.then(put) ?? put();
    this.#storing.set(call, storing);
    await storing;
    if (this.#storing.get(call) === storing) this.#storing.delete(call);
    return storing;
  }

  async remove(calls: QueuedCall[]): Promise<void> {
    for (const call of calls) {
      this.#forget(call);
      this.#removed.set(call, ++this.#tick);
    }
    await this.#drop(calls);
  }

  /** Load the calls that an earlier run or another client has stored. */
  async load(): Promise<void> {
    const began = ++this.#tick;
    const limitMs = this.isLoaded || this.size ? WRITE_MS : FIRST_READ_MS;
    await this.#reading(async () => this.#merge(await this.#storage.all(), began), limitMs);
  }

  /** Retry the failed writes, those of positions last. */
  async catchUp(): Promise<void> {
    for (const call of [...this.#actions, ...this.#unstored]) {
      if (this.#unstored.has(call) && !(await this.store(call))) return;
    }
  }

  async #put(call: QueuedCall): Promise<void> {
    if (!this.#unstored.has(call)) return;
    const { given } = call;
    const id = await this.#storage.put({ ...call });
    call.id ??= id;
    // During the write, the call may have been answered, or stored by a second attempt.
    if (!this.#calls.has(call) || call.id !== id) {
      this.#removed.set({ ...call, id }, ++this.#tick);
      await this.#storage.drop(id);
      return;
    }
    this.#calls.set(call, ++this.#tick);
    if (call.given === given) this.#unstored.delete(call);
    // With the id, a later page can tell that another client has sent the call.
    this.#copyToSpare(call);
  }

  #copyToSpare(call: QueuedCall): void {
    if (this.#actions.has(call)) this.#storage.spare?.put(call);
  }

  async #drop(calls: QueuedCall[]): Promise<void> {
    const ids = calls.flatMap(({ id }) => id ?? []).filter((id) => !this.#dropping.has(id));
    const step = this.#storage.dropsAtOnce ?? DROPS_AT_ONCE;
    for (const id of ids) this.#dropping.add(id);
    for (let from = 0; from < ids.length; from += step) {
      const dropSome = () => Promise.all(ids.slice(from, from + step).map((id) => this.#storage.drop(id)));
      // After a failure, the next load drops the rest.
      if (!(await this.#writing(dropSome, WRITE_MS))) break;
    }
    for (const id of ids) this.#dropping.delete(id);
  }

  /** Merge a list that was read from the tick `began` on, and so may lack this client's later changes. */
  #merge(listed: QueuedCall[], began: number): void {
    if (began < this.#loadedAt) return;
    const rows = listed.filter(isIntact);
    const known = [...this.#removed.keys(), ...this.#calls.keys()];
    const byId = new Map(known.map((call) => [call.id, call]));
    const withoutId = new Map(known.filter(({ id }) => id === undefined).map((call) => [call.order, call]));
    const isSettled = (call: QueuedCall) => !this.#unstored.has(call) && (this.#calls.get(call) ?? began) < began;
    const found = new Set<QueuedCall>();
    for (const row of rows) {
      const same = byId.get(row.id);
      // A storage that was erased gives out its ids again.
      const call = same && (row.order ?? same.order) === same.order ? same : withoutId.get(row.order);
      if (!call) this.#index({ ...row });
      else found.add(Object.assign(call, { id: row.id }, isSettled(call) && { given: row.given }));
    }
    this.#loadedAt = began;
    this.#drop([...found].filter((call) => this.#removed.has(call)));
    // A damaged row may be any of the missing calls.
    if (rows.length < listed.length) return;
    for (const [call, removedAt] of this.#removed) {
      if (!found.has(call) && removedAt < began) this.#removed.delete(call);
    }
    const missing = known.filter((call) => !found.has(call) && isSettled(call));
    // Only the server can say that an SOS has arrived. The storage may have lost it, and a repeat does no harm.
    const isWithdrawn = (sos: QueuedCall) =>
      rows.some((row) => row.name === "cancel_sos" && isSameId(row.given.alert_id, sos.given.alert_id));
    const gone = missing.filter((call) => !this.#pressedHere.has(call) || isWithdrawn(call));
    for (const call of gone) this.#forget(call);
    for (const call of missing.filter((each) => this.#calls.has(each))) {
      delete call.id;
      this.#unstored.add(call);
    }
    this.#onGone(gone);
  }

  #index(call: QueuedCall): void {
    this.#calls.set(call, 0);
    if (!isPositions(call)) this.#actions.add(call);
    this.#counts.set(call.subject, (this.#counts.get(call.subject) ?? 0) + 1);
    this.#lastOrder = Math.max(this.#lastOrder, Number(call.order) || 0);
  }

  #forget(call: QueuedCall): void {
    if (!this.#calls.delete(call)) return;
    if (this.#actions.delete(call)) this.#storage.spare?.drop(call);
    this.#unstored.delete(call);
    this.#counts.set(call.subject, (this.#counts.get(call.subject) ?? 0) - 1);
  }
}
