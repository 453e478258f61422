/** Calls of the API's functions, with their tokens, keys and retries. */
import type { Auth } from "./auth.js";
import { SafeRouteError } from "./errors.js";
import { type Http, retrying } from "./http.js";
import { newId } from "./ids.js";
import type { Given } from "./types.js";

/** The calls by which a walker ends an alert. */
export const ALL_CLEARS = ["cancel_sos", "resolve_alert", "end_all_alerts"];
/** The calls that are sent with the token at hand, even if it has expired or its session has ended. */
export const EMERGENCY_CALLS = ["raise_sos", "record_alert_points"];

export interface CallOptions {
  /** Replaces the key that the client makes for each call, so that you can repeat the call yourself. Null sends none. */
  idempotencyKey?: string | null | undefined;
  signal?: AbortSignal | undefined;
  /** How often a passing failure is retried. The default is 2. */
  retries?: number;
  /** Replaces the person's token for this call. null sends none. */
  token?: string | null | undefined;
}

/** Return a key for a call. Positions and an SOS with an id need none, and are stored faster without. */
export const keyFor = (name: string, given: Given): string | undefined =>
  (name.startsWith("record_") && given.points) || (name === "raise_sos" && given.alert_id) ? undefined : newId();

export class Calls {
  readonly #http: Http;
  readonly #auth: Auth;
  #presses = 0;

  constructor(http: Http, auth: Auth) {
    this.#http = http;
    this.#auth = auth;
  }

  /** Call a function in the name of `person`, or else of whoever is present now. */
  async call<T>(
    name: string,
    given: Given,
    { idempotencyKey, signal, retries, token }: CallOptions = {},
    person: string | null = null,
  ): Promise<T> {
    const caller = { person };
    const isSos = name === "raise_sos";
    const presses = isSos ? ++this.#presses : this.#presses;
    // If no attempt has arrived yet, the key cannot keep an all-clear from ending a newer SOS.
    const isWanted = () => !ALL_CLEARS.includes(name) || presses === this.#presses || given.news !== undefined;
    const attempt = (key?: string) => {
      const send = async (token: string | null) => {
        if (!isWanted()) throw new SafeRouteError(409, "", "The all-clear was dropped, because an SOS has followed it.");
        return this.#http.send<T>(`/rpc/${encodeURIComponent(name)}`, given, { token, key, signal });
      };
      return token === undefined ? this.#auth.authorized(send, EMERGENCY_CALLS.includes(name), caller) : send(token);
    };
    const key = idempotencyKey === null ? undefined : (idempotencyKey ?? keyFor(name, given));
    try {
      return await retrying(() => attempt(key), retries, signal);
    } catch (error) {
      // The server keeps no keys for a caller without an id, so such a write gets one attempt.
      if (error instanceof SafeRouteError && error.code === "SR081" && idempotencyKey === undefined) return attempt();
      throw error;
    }
  }
}
