/** Copies in localStorage of what an SOS needs, for a page whose IndexedDB does not work. */
import type { QueuedCall } from "./storage.js";
import type { Session } from "./values.js";

export interface SpareToken {
  access: string;
  person: string;
  /** Whether the database is not yet known to have this session. */
  isOnlyCopy?: boolean;
}

/** Return undefined if `work` throws. A service worker has no localStorage, and a browser may forbid it. */
function ifPossible<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

const read = (key: string) => ifPossible(() => JSON.parse(localStorage.getItem(key) ?? ""));
const write = (key: string, value: unknown) => ifPossible(() => localStorage.setItem(key, JSON.stringify(value)));
const remove = (key: string) => ifPossible(() => localStorage.removeItem(key));

export class Spare {
  readonly #tokenKey: string;
  readonly #callPrefix: string;

  constructor(name: string) {
    this.#tokenKey = `${name}.spare-token`;
    this.#callPrefix = `${name}.spare-call.`;
  }

  /** Return the access token, null if the person has signed out, or undefined if neither is known. */
  token(): SpareToken | null | undefined {
    return read(this.#tokenKey);
  }

  setToken(session: Session | undefined, isOnlyCopy = false): void {
    // If there is no room for the new token, the previous person's must not stay.
    remove(this.#tokenKey);
    write(this.#tokenKey, session ? { access: session.access, person: session.person, isOnlyCopy } : null);
  }

  calls(): QueuedCall[] {
    const keys = ifPossible(() => Object.keys(localStorage)) ?? [];
    return keys.filter((key) => key.startsWith(this.#callPrefix)).map(read);
  }

  /** Copy a call, unless it has her code. If the service worker sends the call, its copy stays until a page is opened. */
  put(call: QueuedCall): void {
    if (call.order && !call.given.code) write(this.#callPrefix + call.order, call);
  }

  drop(call: QueuedCall): void {
    remove(this.#callPrefix + call.order);
  }
}

/** Return a session that cannot be renewed, because the refresh token is never copied. */
export const sessionOf = ({ access, person }: SpareToken): Session => ({ access, person, refresh: "", ends: Infinity });
