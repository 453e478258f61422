/** Get tokens from the app's `token` option, and track which person they belong to. */
import { SafeRouteError } from "./errors.js";
import { within } from "./timing.js";
import type { Values } from "./values.js";

/**
 * A call waits this long for the token function to say who is present, and then belongs to the last person known. A shorter time would
 * send more calls for the wrong person, and a longer one would delay an SOS while the identity provider is down.
 */
export const ASK_MS = 10000;
/** A screen waits only this long for the function, and so does an SOS before it is stored. */
export const GLANCE_MS = 2000;
/** An attempt fails if the function has not answered by then, so that one call of it that hangs cannot stop the queue. */
const LIMIT_MS = 20000;

/** The function is still running. */
export interface Doubt {
  /** Resolves to the person whom it names in the end, or to null if it fails. */
  answer: Promise<string | null>;
  /** The token of the last person known. */
  token: string | null;
}

/** With a `doubt`, `person` is only the last person known. */
export interface Identity<Person = string | null> {
  person: Person;
  doubt?: Doubt;
}

interface Question {
  askedAt: number;
  take(token: string): void;
}

async function inTime(asking: Promise<string | null>): Promise<string | null> {
  const token = await within(LIMIT_MS, asking);
  if (token === undefined) throw new SafeRouteError(0, "", "The app's token function has not answered.");
  return token;
}

export type Token = string | (() => string | null | Promise<string | null>);

/** Return the subject of a JWT without verifying it, or null. */
export function subjectOf(token: string | null | undefined): string | null {
  try {
    return JSON.parse(atob((token?.split(".")[1] ?? "").replace(/-/g, "+").replace(/_/g, "/"))).sub ?? null;
  } catch {
    return null;
  }
}

export class Provider {
  /** The newest token, which may have expired. */
  last: string | null;
  readonly #given: Token;
  readonly #values: Values;
  readonly #onPerson: () => void;
  /** The questions of the last ASK_MS that have no answer yet. The answer to a question that follows one so closely settles it too. */
  readonly #open = new Set<Question>();
  #asked = 0;
  #answered = 0;
  /** This person has signed out. The function may still return her token for a while, so a timeout never falls back on her. */
  #left: string | null = null;
  /** Whether the function has given a token, and now gives none. Its person has then signed out at the identity provider. */
  #hasNobody = false;

  /** `onPerson` is called when the function has named another person. */
  constructor(given: Token, values: Values, onPerson: () => void) {
    this.#given = given;
    this.#values = values;
    this.#onPerson = onPerson;
    this.last = typeof given === "string" ? given : null;
  }

  token(): Promise<string | null> {
    return inTime(this.#ask());
  }

  /** Return the last person known. After a restart without a network, the function may give nothing. */
  async knownOwner(): Promise<string | null> {
    return this.last ? subjectOf(this.last) : ((await this.#values.peek<string>("token-owner")) ?? null);
  }

  /** Ask the token function who is signed in. If it fails or is slow, return the last person known. Throws if it hangs and there is none. */
  async identify(patienceMs: number): Promise<Identity> {
    const asking = this.#firstAnswer();
    const known = this.knownOwner();
    const assumed = () => known.then((person) => (this.#hasNobody || person === this.#left ? null : person));
    let token = await within(patienceMs, asking);
    if (token === undefined) {
      // Perhaps only that one call of the function hangs.
      this.#ask().catch(() => null);
      const person = await assumed();
      if (person) return { person, doubt: { answer: asking.then(subjectOf), token: this.last } };
      token = await inTime(asking);
    }
    return { person: token ? subjectOf(token) : await assumed() };
  }

  /** Record that a person has made a call, and so is signed in again. */
  confirm(person: string): void {
    if (person === this.#left) this.#values.write("token-owner", person);
    this.#left = null;
  }

  forget(): void {
    if (typeof this.#given === "string") return;
    [this.#left, this.last, this.#answered] = [subjectOf(this.last) ?? this.#left, null, this.#asked];
    this.#values.write("token-owner", undefined);
  }

  async #ask(): Promise<string | null> {
    if (typeof this.#given === "string") return this.#given;
    const number = ++this.#asked;
    for (const question of this.#open) if (Date.now() > question.askedAt + ASK_MS) this.#open.delete(question);
    const earlier = [...this.#open];
    const token = await this.#given();
    // A slow answer may be from before a change of account.
    if (number > this.#answered) this.#hasNobody = !token && this.last !== null;
    if (token && number > this.#answered) {
      const person = subjectOf(token);
      const isNew = person !== subjectOf(this.last) && person !== this.#left;
      [this.last, this.#answered] = [token, number];
      for (const { take } of earlier) take(token);
      if (isNew) this.#values.write("token-owner", person ?? undefined).then(this.#onPerson);
    }
    return token || null;
  }

  /** Ask, and resolve to the first token that this question or a later one gets, or to null if this one gets none. */
  #firstAnswer(): Promise<string | null> {
    return new Promise((resolve) => {
      const question = { askedAt: Date.now(), take: resolve };
      this.#ask()
        .then(resolve, () => resolve(null))
        .then(() => this.#open.delete(question));
      this.#open.add(question);
    });
  }
}
