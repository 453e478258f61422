/** Storage with one entry for each call and each value. Clients can share it without a lock, because none rewrites another's entries. */
import { nextNumber } from "./ids.js";
import { parseContents, type QueuedCall, type Storage } from "./storage.js";
import { mutex } from "./timing.js";

/** This many entries are read at a time. All at once could use up the file descriptors. */
const PARALLEL_READS = 50;

/** The methods of React Native's AsyncStorage that the client uses. */
export interface KeyValueStore {
  getItem(key: string): Promise<string | null>;
  setItem(key: string, value: string): Promise<unknown>;
  removeItem(key: string): Promise<unknown>;
  getAllKeys(): Promise<readonly string[]>;
}

/** Return a parsed text, or undefined if it is damaged. One damaged entry must not hide the others. */
function intact<T>(text: string | null, parse: (text: string) => T): T | undefined {
  try {
    return text ? parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/** Keep everything under keys that begin with `name`. If the key `name` itself holds the text of a `textStorage`, that is taken over. */
export function keyValueStorage(store: KeyValueStore, name = "saferoute"): Storage {
  const [values, calls] = [`${name}.value.`, `${name}.call.`];
  const inOrder = mutex(10000);
  /** The entries with a single position. They never change, so they are read only once. */
  let positions = new Map<string, QueuedCall>();
  let lastId = 0;
  let opening: Promise<void> | undefined;

  async function takeOverText(): Promise<void> {
    const old = intact(await store.getItem(name), parseContents);
    if (!old) return;
    for (const [key, value] of Object.entries(old.values)) {
      // An interrupted run may have copied the session, and renewed it since.
      if (!(await store.getItem(values + key))) await store.setItem(values + key, JSON.stringify(value));
    }
    for (const [id, call] of Object.entries(old.calls)) await store.setItem(calls + id, JSON.stringify(call));
    await store.removeItem(name);
  }

  function open(): Promise<void> {
    opening ??= takeOverText().catch((error) => {
      opening = undefined;
      throw error;
    });
    return opening;
  }

  async function readCall(key: string): Promise<QueuedCall | undefined> {
    const call = intact<QueuedCall>(await store.getItem(key), JSON.parse);
    return call?.given ? { ...call, id: Number(key.slice(calls.length)) } : undefined;
  }

  return {
    // A read falls back on the old text, so that an SOS gets its token even if the migration is slow or the storage is full.
    async read(key) {
      const old = intact(await store.getItem(name), parseContents);
      const text = await store.getItem(values + key);
      return text === null ? old?.values[key] : JSON.parse(text);
    },
    write: (key, value) => inOrder(() => open().then(() => store.setItem(values + key, JSON.stringify(value)))),
    remove: (key) => inOrder(() => open().then(() => store.removeItem(values + key))),
    async put(call) {
      lastId = nextNumber(lastId);
      const id = call.id ?? lastId;
      await store.setItem(calls + id, JSON.stringify(call));
      positions.delete(calls + id);
      return id;
    },
    async all() {
      await open();
      const keys = (await store.getAllKeys()).filter((key) => key.startsWith(calls));
      const found = new Map(keys.map((key) => [key, positions.get(key)]));
      const unread = keys.filter((key) => !found.get(key));
      while (unread.length) await Promise.all(unread.splice(-PARALLEL_READS).map(async (key) => found.set(key, await readCall(key))));
      const all = [...found.values()].filter((call) => call !== undefined);
      positions = new Map(all.filter(({ given }) => (given.points as unknown[])?.length === 1).map((call) => [calls + call.id, call]));
      return all.sort((a, b) => Number(a.id) - Number(b.id));
    },
    drop: (id) => open().then(() => store.removeItem(calls + id)),
  };
}
