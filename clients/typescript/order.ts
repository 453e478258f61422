/** Decide which queued call goes next, and how many positions go with it. */
import { ALL_CLEARS } from "./calls.js";
import { SafeRouteError } from "./errors.js";
import { isSameId } from "./ids.js";
import { ASK_MS } from "./provider.js";
import type { QueuedCall } from "./storage.js";

/** The lanes, most urgent first. Each sends one request at a time, so a request that hangs holds up nothing more urgent. */
export const LANES = ["sos", "answers", "watch", "rest"] as const;
export type Lane = (typeof LANES)[number];

const MOST_POINTS: Record<string, number> = { record_points: 1000, record_alert_points: 100 };
/** This many new positions are sent before the backlog. They show how she moves, and take 0.2 s at 64 kbit/s. */
const FEWEST_POINTS = 10;
/** A batch should take this long, because a more urgent request must share the link with it. */
const BATCH_MS = 3000;
/** A call that has had this many error responses in a row fails for a reason of its own, and not because of the network. */
const STUCK_AFTER = 3;
const DEADLINES = ["watch_journey", "extend_watch"];

export const isSos = ({ name }: QueuedCall): boolean => name === "raise_sos";
/** A clock that has stepped back must not hold an SOS for longer. */
export const isHeld = ({ heldUntil = 0 }: QueuedCall): boolean => Date.now() < heldUntil && heldUntil <= Date.now() + ASK_MS;
export const isAllClear = ({ name }: QueuedCall): boolean => ALL_CLEARS.includes(name);
export const isPositions = ({ name, given }: QueuedCall): boolean => name in MOST_POINTS && Array.isArray(given.points);
/** Return whether `end` is the end of the walk whose deadline `call` sets. */
export const isEndedBy = (call: QueuedCall, end: QueuedCall): boolean =>
  end.name === "end_journey" && DEADLINES.includes(call.name) && isSameId(call.given.journey_id, end.given.journey_id);
/** Return the key of the calls that are skipped after this one has failed. All positions of a walk share one key. */
export const groupOf = (call: QueuedCall): unknown => (isPositions(call) ? (call.given.journey_id ?? call.name) : call);

/** A batch is one request, which may combine several queued calls. */
export interface Batch {
  call: QueuedCall;
  /** These queued calls are sent in full. */
  parts: QueuedCall[];
  /** Only the newest positions of this call are sent. `points` stay in the queue. */
  split?: { call: QueuedCall; points: unknown[] };
  /** These positions move to the last lane once the request has been answered. */
  passed?: QueuedCall[];
}

/** Combine the newest `most` positions of these calls. */
function combined(first: QueuedCall, calls: QueuedCall[], most: number): Batch {
  const points: unknown[] = [];
  const batch: Batch = { call: { ...first, given: { ...first.given, points } }, parts: [] };
  for (const call of calls.slice(-most).reverse()) {
    const [own, room] = [call.given.points as unknown[], most - points.length];
    if (!room) break;
    points.unshift(...own.slice(-room));
    if (own.length > room) batch.split = { call, points: own.slice(0, -room) };
    else batch.parts.push(call);
  }
  return batch;
}

export class Order {
  readonly #passed = new WeakSet<QueuedCall>();
  readonly #errors = new WeakMap<QueuedCall, number>();
  /** Maps a person and a function to the time at which their rate limit ends. */
  readonly #limitedUntil = new Map<string, number>();
  #batchSize = 100;

  laneOf(call: QueuedCall): Lane {
    if (isPositions(call)) return this.#passed.has(call) ? "rest" : "watch";
    if (isSos(call)) return "sos";
    if (isAllClear(call) || call.name === "acknowledge_alert") return "answers";
    return call.given.journey_id ? "watch" : "rest";
  }

  /** Return a lane's next request. `failed` has the groups that have failed in this round. */
  next(lane: Lane, waiting: QueuedCall[], failed: Set<unknown>): Batch | undefined {
    const actions = waiting.filter((call) => !isPositions(call));
    const own = waiting.filter((call) => this.laneOf(call) === lane && !failed.has(groupOf(call)));
    const first = own.find((call) => {
      const earlier = isPositions(call) ? actions : actions.slice(0, actions.indexOf(call));
      return isSos(call) ? !isHeld(call) : !(this.#isLimited(call) || earlier.some((other) => this.#dependsOn(call, other)));
    });
    if (!first || !isPositions(first)) return first && { call: first, parts: [first] };
    const track = own.filter((call) => groupOf(call) === groupOf(first));
    if (lane === "watch") return { ...combined(first, track, FEWEST_POINTS), passed: track };
    return combined(first, track, Math.min(this.#batchSize, MOST_POINTS[first.name]));
  }

  /** Update the rate limits, the error counts and the batch size after an attempt. */
  note({ call, passed }: Batch, isFinal: boolean, error: unknown, tookMs: number): void {
    const { status = 0, retryAfter = 0 } = error instanceof SafeRouteError ? error : {};
    if (status === 429) this.#limitedUntil.set(`${call.person} ${call.name}`, Date.now() + retryAfter * 1000);
    this.#errors.set(call, status === 429 ? STUCK_AFTER : status && (this.#errors.get(call) ?? 0) + 1);
    if (passed) {
      for (const each of isFinal ? passed : []) this.#passed.add(each);
    } else if (isPositions(call)) {
      const factor = isFinal ? Math.min(10, BATCH_MS / Math.max(1, tookMs)) : 0.25;
      this.#batchSize = Math.max(FEWEST_POINTS, Math.floor((call.given.points as unknown[]).length * factor));
    }
  }

  #isLimited({ person, name }: QueuedCall): boolean {
    return Date.now() < (this.#limitedUntil.get(`${person} ${name}`) ?? 0);
  }

  /** Return whether a call must wait for an earlier one. Nothing waits for positions, which an overloaded server refuses first. */
  #dependsOn(call: QueuedCall, earlier: QueuedCall): boolean {
    // An all-clear or an arrival must not overtake an SOS, and the server discards the positions of an alert that it does not have.
    if (isSos(earlier)) return isAllClear(call) || ["end_journey", "record_alert_points"].includes(call.name);
    // All-clears keep their order, because the last code that she entered counts.
    if (isAllClear(call)) return isAllClear(earlier);
    const ids = Object.keys(call.given).filter((field) => field.endsWith("_id") && call.given[field]);
    if (!ids.length) return call.name === earlier.name;
    if (!ids.some((field) => isSameId(call.given[field], earlier.given[field]))) return false;
    if (!call.given.journey_id || earlier.name === "start_journey") return true;
    if (isPositions(call)) return false;
    if (isEndedBy(earlier, call)) return !this.#isLimited(earlier) && (this.#errors.get(earlier) ?? 0) < STUCK_AFTER;
    return [call.name, "watch_journey"].includes(earlier.name) || [call, earlier].every(({ name }) => DEADLINES.includes(name));
  }
}
