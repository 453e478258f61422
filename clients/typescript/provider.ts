/** Get tokens from the app's `token` option, and track which person they belong to. */
import { within } from "./timing.js";
import type { Values } from "./values.js";

/**
 * A call waits this long for the token function to say who is present, and then belongs to the last person known. A shorter time would
 * send more calls for the wrong person, and a longer one would delay an SOS while the identity provider is down.
 */
const ASK_MS = 2000;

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
  #asked = 0;
  #answered = 0;
  /** This person has signed out. The function may still return her token for a while, so a timeout never falls back on her. */
  #left: string | null = null;
  /** Whether the function has given a token, and now gives none. Its person has then signed out at the identity provider. */
  #hasNobody = false;

  constructor(given: Token, values: Values) {
    this.#given = given;
    this.#values = values;
    this.last = typeof given === "string" ? given : null;
  }

  async token(): Promise<string | null> {
    if (typeof this.#given === "string") return this.#given;
    const number = ++this.#asked;
    const token = await this.#given();
    // A slow answer may be from before a change of account.
    if (number > this.#answered) this.#hasNobody = !token && this.last !== null;
    if (token && number > this.#answered) {
      const person = subjectOf(token);
      if (person !== subjectOf(this.last) && person !== this.#left) this.#values.write("token-owner", person ?? undefined);
      [this.last, this.#answered] = [token, number];
    }
    return token || null;
  }

  /** Return the last person known. After a restart without a network, the function may give nothing. */
  async knownOwner(): Promise<string | null> {
    return this.last ? subjectOf(this.last) : ((await this.#values.peek<string>("token-owner")) ?? null);
  }

  /** Ask the token function who is signed in. If it fails or is slow, return the last person known. */
  async owner(): Promise<string | null> {
    const asking = this.token().catch(() => null);
    const known = this.knownOwner();
    const assumed = () => known.then((person) => (this.#hasNobody || person === this.#left ? null : person));
    const token = (await within(ASK_MS, asking)) ?? ((await assumed()) ? null : await asking);
    return token ? subjectOf(token) : assumed();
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
}
