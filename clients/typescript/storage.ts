/** Store the session, the queue, and the current walk and alert across restarts of the app. */
import { type Mutex, mutex } from "./timing.js";
import type { Given } from "./types.js";

export interface QueuedCall {
  id?: number;
  name: string;
  given: Given;
  /** The call is sent only in this person's name. */
  person: string | null;
  /** The Idempotency-Key of every attempt. */
  key?: string;
  /** The walk or alert that made the call. */
  subject?: string;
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
  /** Run `work` under a named lock. Only a storage that several clients use at once needs this. */
  lock?<T>(name: string, work: () => Promise<T>): Promise<T>;
}

/** Return a mutex that also excludes the other clients of a storage. */
export function sharedMutex(storage: Storage, name: string): Mutex {
  const own = mutex();
  return (work) => own(() => (storage.lock ? storage.lock(name, work) : work()));
}

interface Contents {
  values: Record<string, unknown>;
  calls: Record<number, QueuedCall>;
  lastId: number;
}

/** Keep everything in one text, such as an entry of React Native's AsyncStorage. `load` gives null at first. */
export function textStorage(load: () => Promise<string | null>, save: (text: string) => Promise<unknown>): Storage {
  const exclusively = mutex();
  let text: string | undefined;
  const contents = async (): Promise<Contents> => {
    const loaded = text ?? (await load());
    text ??= loaded || '{"values": {}, "calls": {}, "lastId": 0}';
    try {
      return JSON.parse(text);
    } catch {
      throw new Error("The storage of Safe Route's client is damaged. Move it away, restart the app, and sign in again.");
    }
  };
  const change = <T>(act: (contents: Contents) => T) =>
    exclusively(async () => {
      const changed = await contents();
      const result = act(changed);
      const next = JSON.stringify(changed);
      await save(next);
      text = next;
      return result;
    });
  return {
    read: async (key) => (await contents()).values[key],
    write: (key, value) => change(({ values }) => Object.assign(values, { [key]: value })),
    remove: (key) => change(({ values }) => delete values[key]),
    put: (call) =>
      change((stored) => {
        const id = call.id ?? ++stored.lastId;
        stored.calls[id] = { ...call, id };
        return id;
      }),
    all: async () => Object.values((await contents()).calls),
    drop: (id) => change(({ calls }) => delete calls[id]),
  };
}

/** Keep everything only until the program ends. */
export const memoryStorage = (): Storage =>
  textStorage(
    async () => null,
    async () => null,
  );
