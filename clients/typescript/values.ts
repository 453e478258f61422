/** The stored values, with a copy in memory that stands in while the storage fails. */
import { FIRST_READ_MS, guard, storageError, WRITE_MS } from "./guard.js";
import { sessionOf } from "./spare.js";
import type { Storage } from "./storage.js";

/** This is the longest that a hanging storage delays an SOS. */
const READ_MS = 500;

export interface Session {
  access: string;
  refresh: string;
  /** When the access token must be renewed, by the phone's clock. */
  ends: number;
  person: string;
}

function isIntact(key: string, value: unknown): boolean {
  if (key === "session") return typeof (value as Session).access === "string";
  if (key.startsWith("current-")) return typeof (value as { subject: unknown }).subject === "string";
  return typeof value === "string" || !["ended-session", "token-owner", "device"].includes(key);
}

export class Values {
  readonly #storage: Storage;
  readonly #known = new Map<string, unknown>();
  readonly #unstored = new Set<string>();
  /** How often each key was written, so that a slow read cannot undo a write. */
  readonly #writes = new Map<string, number>();
  readonly #reading = guard();
  readonly #writing = guard();

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  /** Return a value. Throws if the storage fails, and the value was never read. */
  async read<T>(key: string): Promise<T | undefined> {
    const value = await this.peek<T>(key);
    if (this.#known.has(key)) return value;
    if (!(await this.#load(key, FIRST_READ_MS))) throw storageError();
    return this.#known.get(key) as T | undefined;
  }

  /** Return a value, or soon the last one known. */
  async peek<T>(key: string): Promise<T | undefined> {
    const isLoaded = await this.#load(key, READ_MS);
    if (key === "session" && (!isLoaded || this.#unstored.has(key))) this.#useSpare();
    return this.#known.get(key) as T | undefined;
  }

  /** Set a value, or remove it if it is undefined. Resolves to whether that is stored. */
  write(key: string, value: unknown): Promise<boolean> {
    const number = (this.#writes.get(key) ?? 0) + 1;
    this.#writes.set(key, number);
    this.#known.set(key, value);
    this.#unstored.add(key);
    return this.#writing(async () => {
      await (value === undefined ? this.#storage.remove(key) : this.#storage.write(key, value));
      if (this.#writes.get(key) === number) this.#unstored.delete(key);
    }, WRITE_MS);
  }

  /** Retry the failed writes. */
  async catchUp(): Promise<void> {
    await Promise.all([...this.#unstored].map((key) => this.write(key, this.#known.get(key))));
  }

  async #load(key: string, limitMs: number): Promise<boolean> {
    if (this.#unstored.has(key)) return true;
    const writes = this.#writes.get(key);
    return this.#reading(async () => {
      const value = (await this.#storage.read(key)) ?? undefined;
      if (value !== undefined && !isIntact(key, value)) throw storageError();
      if (this.#writes.get(key) === writes) this.#known.set(key, value);
    }, limitMs);
  }

  /** The spare token serves a page that could never read its session, and tells if another tab has changed the account. */
  #useSpare(): void {
    const spare = this.#storage.spare?.token();
    if (spare === null) {
      this.#known.set("session", undefined);
      this.#known.set("ended-session", this.#known.get("ended-session") ?? "");
    } else if (spare && spare.person !== (this.#known.get("session") as Session | undefined)?.person) {
      this.#unstored.delete("session");
      this.#known.set("session", sessionOf(spare));
    }
  }
}
