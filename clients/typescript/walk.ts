/** A watched walk. Its calls are queued, except `checkIn` and `refresh`. */
import type { SafeRouteError } from "./errors.js";
import type { QueuedCall } from "./storage.js";
import { type Saved, Tracked } from "./tracked.js";
import type { Arguments, Fix, Schemas } from "./types.js";

type Watch = Schemas["Watch"];
export type Trip = Omit<Arguments<"start_journey">, "journey_id">;
export type Checks = Omit<Arguments<"watch_journey">, "journey_id">;

export class Walk extends Tracked<Watch> {
  /** The `journey_id`. */
  get id(): string {
    return this.saved.subject;
  }

  /** The watch's state as the server last told it. While it is `waiting`, nobody is known to watch. */
  get state(): Watch["state"] | "waiting" {
    return this.saved.hasEnded ? "ended" : (this.status?.state ?? "waiting");
  }

  /** @internal */
  start(trip: Trip, checks: Checks): Promise<void> {
    const { id: journey_id, api } = this;
    return this.update(async () => {
      await this.enqueue("start_journey", { started_at: api.time(), ...trip, journey_id });
      await this.enqueue("watch_journey", { ...checks, journey_id });
    });
  }

  /** Change the checks that are named, and keep the others. Null turns a check off. */
  watch(checks: Checks): Promise<void> {
    return this.queue("watch_journey", () => ({ ...checks, journey_id: this.id }));
  }

  record(fix: Fix): Promise<void> {
    const points = [this.point(fix)];
    return this.queue("record_points", () => ({ journey_id: this.id, points }));
  }

  /** Move the expected time of arrival. */
  extend(expected_at: string | null): Promise<void> {
    return this.queue("extend_watch", () => ({ journey_id: this.id, expected_at }));
  }

  /** End the walk, and say that she has arrived. */
  arrive(code?: string): Promise<void> {
    return this.#end(true, code);
  }

  /** End the walk without an arrival. */
  end(code?: string): Promise<void> {
    return this.#end(false, code);
  }

  /** Say that she is fine. Without a network this throws, because a late check-in would no longer be true. */
  checkIn(): Promise<Watch> {
    return this.#show(this.api.call("check_in", { journey_id: this.id }));
  }

  /** Ask the server for the watch. */
  refresh() {
    return this.#show(this.api.call("my_watch", { journey_id: this.id }));
  }

  protected take({ name }: QueuedCall, answer: unknown): void {
    if (name === "end_journey") this.saved.hasEnded = true;
    else if (name !== "start_journey") this.saved.status = answer as Watch;
  }

  protected override takeRefusal(call: QueuedCall, error: SafeRouteError): void {
    super.takeRefusal(call, error);
    // A walk that the server does not know has nothing left to end.
    if (call.name === "end_journey" && error.code === "SR002") this.saved.hasEnded = true;
  }

  protected isCurrent(stored: Saved<Watch> | undefined): boolean {
    return stored?.subject === this.id;
  }

  #end(arrived: boolean, code: string | undefined): Promise<void> {
    const ended_at = this.api.time();
    return this.queue("end_journey", () => ({ journey_id: this.id, ended_at, arrived, ...(code && { code }) }));
  }

  async #show<T extends Watch>(asked: Promise<T>): Promise<T> {
    const status = await asked;
    await this.update(() => Object.assign(this.saved, { status }));
    return status;
  }
}
