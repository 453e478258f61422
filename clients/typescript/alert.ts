/** An alert, as its walker or a contact knows it. Its calls are queued, except `refresh`. */
import { newId } from "./ids.js";
import type { QueuedCall } from "./storage.js";
import { Tracked } from "./tracked.js";
import type { Arguments, Fix, Name, Schemas } from "./types.js";

/** The walker's view has fields such as `told`, and a contact's view others, such as `from_name`. */
type Status = (Schemas["Alert"] | Schemas["ToldAlert"]) & Partial<Schemas["AlertStatus"] & Schemas["ToldAlert"]>;
export type Sos = Omit<Arguments<"raise_sos">, "alert_id" | "left_out">;

/** All presses of SOS on one phone belong to one object, which has this subject. */
export const ownAlert = (person: string | null): string => `sos ${person}`;

/** Responses can overtake each other, and an old "resolved" must not hide a new alert. */
function isOutdated(next: Status, known: Status): boolean {
  const laterMs = Date.parse(next.received_at) - Date.parse(known.received_at);
  return laterMs ? laterMs < 0 : !next.ended_at && (Boolean(known.ended_at) || next.news < known.news);
}

export class Alert extends Tracked<Status> {
  /** The `alert_id`. */
  get id(): string {
    return String(this.#presses.at(-1)?.given.alert_id ?? this.status?.alert_id ?? "");
  }

  /** The state as the server last told it, or `waiting` until it has confirmed every SOS. */
  get state(): Status["state"] | "waiting" {
    return this.#presses.length || !this.status ? "waiting" : this.status.state;
  }

  /** Whether the app must show nothing. This is known before the server has answered. */
  get isSilent(): boolean {
    return Boolean(this.status?.silent) || this.#presses.some(({ given }) => given.silent);
  }

  /** @internal */
  async press(sos: Sos, heldUntil?: number): Promise<QueuedCall> {
    const given = { ...sos, alert_id: newId() };
    const sending = this.enqueue("raise_sos", given, heldUntil);
    const updating = this.update(() => {
      this.saved.error = null;
      if (this.status?.ended_at) this.saved.status = null;
      const isFirst = this.#presses.every((call) => call.given.alert_id === given.alert_id);
      this.saved.counted = ((isFirst ? this.status?.news : this.saved.counted) ?? 0) + 1;
      return sending;
    });
    await Promise.all([sending, updating]);
    return sending;
  }

  /** @internal Become the object of another person's presses. */
  belongTo(person: string): Promise<void> {
    return this.update(() => {
      this.saved = { subject: ownAlert(person), person };
    });
  }

  /** @internal Make a call again that was queued for the wrong person. */
  repeat({ name, given }: QueuedCall): Promise<unknown> {
    if (name === "raise_sos") return this.press(given);
    return this.update(async () => {
      await this.enqueue(name as Name, given.points ? given : { ...given, alert_id: this.id, news: this.#news });
    });
  }

  /** Send a position to her contacts. During a walk, `walk.record` does that too. */
  record(fix: Fix): Promise<void> {
    const points = [this.point(fix)];
    return this.queue("record_alert_points", () => ({ points }));
  }

  /** Say that it was a false alarm. */
  cancel(code?: string): Promise<void> {
    return this.#answer("cancel_sos", code);
  }

  /** Say that the walker is safe. */
  resolve(code?: string): Promise<void> {
    return this.#answer("resolve_alert", code);
  }

  /** Say, as a contact, that you will help. */
  acknowledge(): Promise<void> {
    return this.#answer("acknowledge_alert");
  }

  /** Ask the server for the alert. Show the result, because later answers claim to know it. */
  async refresh(): Promise<Status> {
    const status = await this.api.call("alert_status", { alert_id: this.id });
    await this.update(() => this.#show(status));
    return status;
  }

  protected async take({ name, given }: QueuedCall, answer: unknown): Promise<void> {
    const { news } = await this.#show(answer as Status);
    if (name !== "raise_sos" || this.saved.confirmed?.includes(given.alert_id)) return;
    const isQueued = (id: unknown) => this.queued.some((call) => call.given.alert_id === id);
    this.saved.confirmed = [...(this.saved.confirmed ?? []).filter(isQueued), given.alert_id];
    if (!this.#presses.length) await this.#limitAnswers(news);
  }

  protected async isCurrent(): Promise<boolean> {
    return this.saved.subject === ownAlert(await this.api.auth.knownOwner());
  }

  /** The presses of SOS that the server has not confirmed. */
  get #presses(): QueuedCall[] {
    return this.queued.filter(({ name, given }) => name === "raise_sos" && !this.saved.confirmed?.includes(given.alert_id));
  }

  /** What she knows: the last status, and her own presses since. */
  get #news(): number {
    return (this.#presses.length ? this.saved.counted : this.status?.news) ?? 0;
  }

  async #show(status: Status): Promise<Status> {
    if (this.status && isOutdated(status, this.status)) return this.status;
    // Her presses have begun a new alert, in which the news of the old one do not count.
    if (this.#presses.length && status.received_at !== this.status?.received_at) await this.#limitAnswers(this.#presses.length);
    this.saved.status = status;
    return status;
  }

  /** Lower the `news` of the answers that wait behind her presses. Too high a count would cover an SOS that she does not know. */
  #limitAnswers(news: number): Promise<void> {
    this.saved.counted = Math.min(this.saved.counted ?? 0, news);
    return this.api.outbox.amend((call) => call.subject === this.saved.subject && Number(call.given.news) > news, { news });
  }

  #answer(name: "cancel_sos" | "resolve_alert" | "acknowledge_alert", code?: string): Promise<void> {
    // News that arrive between the tap and the queue are not covered.
    const [alert_id, news] = [this.id, this.#news];
    // Her tap follows the alert that she sees, even if this clock is a second slow.
    const said_at = new Date(Math.max(this.api.now(), Date.parse(this.status?.received_at ?? "") + 1 || 0)).toISOString();
    const more = { ...(code && { code }), ...(name !== "acknowledge_alert" && { said_at }) };
    return this.queue(name, () => ({ alert_id, news: Math.min(news, this.#news), ...more }));
  }
}
