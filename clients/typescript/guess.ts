/**
 * The presses of SOS whose person is only a guess, because the app's token function has not answered yet.
 *
 * They are stored at once for the last person known, and held for ASK_MS. If the function then still names somebody else, they
 * become hers, and an alert that they have raised is taken back.
 */
import type { Alert, Sos } from "./alert.js";
import type { Calls } from "./calls.js";
import { isSos } from "./order.js";
import type { Outbox, Outcome } from "./outbox.js";
import { ASK_MS, type Doubt } from "./provider.js";
import type { QueuedCall } from "./storage.js";
import { within } from "./timing.js";

/** An answer that comes later than this may name somebody who has signed in since the press, and so changes nothing. */
const LATEST_ANSWER_MS = 120000;

interface Parts {
  outbox: Outbox;
  calls: Calls;
  time(): string;
  /** Make `alert` the object of this person's presses. */
  rehome(alert: Alert, person: string): Promise<void>;
}

export class Guess {
  readonly #parts: Parts;
  readonly #alert: Alert;
  readonly #person: string;
  readonly #pressedAt: number;
  readonly #presses: QueuedCall[] = [];
  readonly #confirmed = new Set<unknown>();
  /** The presses that are being stored. */
  #storing: Promise<unknown> = Promise.resolve();
  #isHeld = true;
  #isSettled = false;

  constructor(parts: Parts, alert: Alert, person: string, pressedAt: number, doubt: Doubt) {
    this.#parts = parts;
    this.#alert = alert;
    this.#person = person;
    this.#pressedAt = pressedAt;
    this.#follow(doubt).catch(console.error);
  }

  /** Return whether a further press of this person joins the guess. */
  isOpenFor(person: string): boolean {
    return !this.#isSettled && person === this.#person && Date.now() - this.#pressedAt < LATEST_ANSWER_MS;
  }

  press(sos: Sos): Promise<unknown> {
    const pressing = this.#storing.then(async () => {
      this.#presses.push(await this.#alert.press(sos, this.#isHeld ? this.#pressedAt + ASK_MS : undefined));
    });
    this.#storing = pressing.catch(() => null);
    return pressing;
  }

  /** Count the presses that the server has. */
  note({ call, answer }: Outcome): void {
    if (answer && this.#presses.some(({ given }) => isSos(call) && given.alert_id === call.given.alert_id)) {
      this.#confirmed.add(call.given.alert_id);
    }
  }

  /** Send the presses for the last person known, whatever the function says later. */
  accept(): Promise<void> {
    this.#isSettled = true;
    return this.#release();
  }

  async #follow({ answer, token }: Doubt): Promise<void> {
    const leftMs = Math.min(ASK_MS, this.#pressedAt + ASK_MS - Date.now());
    if ((await within(leftMs, answer)) === undefined) await this.#release();
    const person = await answer;
    if (!person || person === this.#person || !this.isOpenFor(this.#person)) return this.accept();
    this.#isSettled = true;
    await this.#storing;
    const attempt = this.#parts.outbox.lastAttempt;
    await this.#handOver(person);
    if (!this.#isHeld && token) await attempt?.then(() => this.#takeBack(token));
  }

  async #release(): Promise<void> {
    if (!this.#isHeld) return;
    this.#isHeld = false;
    await this.#storing;
    await Promise.all(this.#presses.map((call) => this.#parts.outbox.release(call)));
  }

  /** Repeat the presses for their real person, with the positions and all-clears that have followed them. */
  async #handOver(person: string): Promise<void> {
    const { queue } = this.#parts.outbox;
    const [{ subject, order = 0 }] = this.#presses;
    const followers = queue.all(this.#person).filter((call) => call.subject === subject && !isSos(call) && Number(call.order) > order);
    const calls = [...this.#presses, ...followers].sort((a, b) => Number(a.order) - Number(b.order));
    await this.#parts.rehome(this.#alert, person);
    for (const call of calls) await this.#alert.repeat(call);
    await queue.remove(calls);
  }

  /** `news` covers only our own presses, so an alert that the last person has raised herself stays open. So does one that needs her code. */
  async #takeBack(token: string): Promise<void> {
    const given = { alert_id: this.#presses[0].given.alert_id, news: this.#confirmed.size || 1, said_at: this.#parts.time() };
    await this.#parts.calls.call("cancel_sos", given, { token }).catch(() => null);
  }
}
