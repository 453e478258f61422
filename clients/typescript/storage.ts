/** Store the session, the queue, and the current walk and alert across restarts of the app. */
import type { Spare } from "./spare.js";
import { coalesced, mutex, within } from "./timing.js";
import type { Given } from "./types.js";

export interface QueuedCall {
  id?: number;
  /** Sorts the calls by when they were made. A storage that has failed gives out its ids later. */
  order?: number;
  name: string;
  given: Given;
  /** The call is sent only in this person's name. */
  person: string | null;
  /** The Idempotency-Key of every attempt. */
  key?: string;
  /** The walk or alert that made the call. */
  subject?: string;
  /** An SOS is not sent before this time of the phone's clock, while the token function may still name another person. */
  heldUntil?: number;
}

/** All values can be written as JSON. A change must be durable when its promise resolves. */
export interface Storage {
  read(key: string): Promise<unknown>;
  write(key: string, value: unknown): Promise<unknown>;
  remove(key: string): Promise<unknown>;
  /** Replace the call with this id, or append a call that has none. Resolves to its id, which is never used again. */
  put(call: QueuedCall): Promise<number>;
  /** Return the queued calls with their ids, oldest first. */
  all(): Promise<QueuedCall[]>;
  drop(id: number): Promise<unknown>;
  /** Run `work` under a named lock. It spares the clients of one storage from sending a call twice. */
  lock?<T>(name: string, work: () => Promise<T>): Promise<T>;
  /** @internal How many calls may be dropped in parallel, if the storage combines them into one write. */
  dropsAtOnce?: number;
  /** @internal A second place for the access token and for the calls other than positions. */
  spare?: Spare;
}

/** Run `work` once, under a storage's lock if that can be had in time. */
export async function locked<T>(storage: Storage, name: string, patienceMs: number, work: () => Promise<T>): Promise<T> {
  let result: Promise<T> | undefined;
  const once = () => {
    result ??= work();
    return result;
  };
  await within(patienceMs, (async () => storage.lock?.(name, once))()).catch(() => null);
  return once();
}

interface Contents {
  values: Record<string, unknown>;
  calls: Record<number, QueuedCall>;
  lastId: number;
}

/** Parse the text of a `textStorage`. Throws if it is damaged. */
export function parseContents(text: string): Contents {
  const { values, calls, lastId } = JSON.parse(text);
  if (!values || !calls) throw new Error("The storage of Safe Route's client is damaged.");
  return { values, calls, lastId };
}

const empty = (): Contents => ({ values: {}, calls: {}, lastId: 0 });
const copy = <T>(value: T): T => value && JSON.parse(JSON.stringify(value));

/** A walk's id is not stored twice. Eight hours of positions then fit the 2 MiB that Android allows for one text. */
const packed = (call: QueuedCall) => (call.subject && call.subject === call.given.journey_id ? { ...call, subject: "" } : call);
const unpacked = (call: QueuedCall) => (call?.subject === "" ? { ...call, subject: String(call.given?.journey_id) } : call);

function storageOf(contents: () => Promise<Contents>, change: <T>(act: (contents: Contents) => T) => Promise<T>): Storage {
  return {
    read: async (key) => copy((await contents()).values[key]),
    write: (key, value) => change(({ values }) => Object.assign(values, { [key]: copy(value) })),
    remove: (key) => change(({ values }) => delete values[key]),
    put: (call) =>
      change((stored) => {
        const id = call.id ?? ++stored.lastId;
        stored.calls[id] = { ...copy(packed(call)), id };
        return id;
      }),
    all: async () => Object.values((await contents()).calls).map(unpacked),
    drop: (id) => change(({ calls }) => delete calls[id]),
    dropsAtOnce: Infinity,
  };
}

/** All text storages of a program take turns, because any two of them may stand for the same text. */
const savingText = mutex(1000);

/** Keep everything in one text, which each save rewrites. `load` gives null at first. For a phone, prefer `keyValueStorage`. */
export function textStorage(load: () => Promise<string | null>, save: (text: string) => Promise<unknown>): Storage {
  let known = { text: "", contents: empty() };
  const acts: ((contents: Contents) => void)[] = [];
  const contents = async () => {
    const text = await load();
    try {
      if (text && text !== known.text) known = { text, contents: parseContents(text) };
    } catch (error) {
      // If an intact text is known, the next save repairs the damage.
      if (!known.text) throw error;
    }
    return known.contents;
  };
  // The changes that are waiting share one save, so dropping a batch of positions rewrites the text only once.
  const saveAll = coalesced(mutex(), () => {
    const taken = acts.splice(0);
    return savingText(async () => {
      const { values, calls, lastId } = await contents();
      const changed = { values: { ...values }, calls: { ...calls }, lastId };
      for (const act of taken) act(changed);
      const text = JSON.stringify(changed);
      await save(text);
      known = { text, contents: changed };
    });
  });
  return storageOf(contents, async <T>(act: (contents: Contents) => T) => {
    let result: T | undefined;
    acts.push((stored) => {
      result = act(stored);
    });
    await saveAll();
    return result as T;
  });
}

/** Keep everything only until the program ends. */
export function memoryStorage(): Storage {
  const contents = empty();
  return storageOf(
    async () => contents,
    async (act) => act(contents),
  );
}
