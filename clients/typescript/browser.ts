/** Storage in IndexedDB, which a site's tabs and its service worker share. */
import { Spare, sessionOf } from "./spare.js";
import type { Storage } from "./storage.js";
import type { Session } from "./values.js";

/** This is longer than a request's default timeout, so that a running renewal does not lose its lock. */
const STEAL_AFTER_MS = 20000;
/** A connection that has not answered for this long is replaced. */
const HANGS_AFTER_MS = 3000;

/** Safari can freeze a page that has been left while it holds a lock. So a lock that stays taken for too long is stolen. */
async function lock<T>(name: string, work: () => Promise<T>): Promise<T> {
  let result: Promise<T> | undefined;
  const hold = () => {
    result ??= work();
    return result;
  };
  // A request also rejects if another page steals the lock. The work has then begun, and its result counts.
  await navigator.locks?.request(name, { signal: AbortSignal.timeout(STEAL_AFTER_MS) }, hold).catch(() => null);
  if (!result) {
    await navigator.locks?.request(name, { steal: true }, hold).catch(() => null);
  }
  return hold();
}

function open(name: string): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore("kept");
      request.result.createObjectStore("outbox", { keyPath: "id", autoIncrement: true });
    };
    request.onsuccess = () => {
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  });
}

/** Keep everything in the IndexedDB database of this name. */
export function browserStorage(name: string): Storage {
  let opening: Promise<IDBDatabase> | undefined;
  const spare = new Spare(name);
  async function transact<T>(store: string, mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest): Promise<T> {
    opening ??= open(name);
    const transaction = (await opening).transaction(store, mode);
    const request = act(transaction.objectStore(store));
    // Commit at once, because the open transaction of a frozen page would block the next page's writes.
    transaction.commit?.();
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = transaction.onerror = () => reject(transaction.error);
    });
  }
  /** Safari closes the connections of a page in the background, so a failed transaction is repeated on a new one. */
  async function run<T>(...work: Parameters<typeof transact>): Promise<T> {
    const first = transact<T>(...work);
    const used = opening;
    const discard = () => {
      if (opening === used) opening = undefined;
      used?.then((database) => database.close()).catch(() => null);
    };
    const timer = setTimeout(discard, HANGS_AFTER_MS);
    try {
      return await first;
    } catch {
      discard();
      return await transact<T>(...work);
    } finally {
      clearTimeout(timer);
    }
  }
  return {
    async read(key) {
      const value = await run<Session | undefined>("kept", "readonly", (kept) => kept.get(key));
      if (key !== "session" || (value && !value.access)) return value;
      const copy = spare.token();
      // If the two differ, the database may have failed while she signed in or out. The earlier session must not come back.
      if (copy !== undefined && copy?.person !== value?.person) return copy?.isOnlyCopy ? sessionOf(copy) : undefined;
      // An earlier version or the service worker may have stored the session.
      if (value && (copy?.isOnlyCopy || copy?.access !== value.access)) spare.setToken(value);
      return value;
    },
    write(key, value) {
      if (key === "session") spare.setToken(value as Session, true);
      return run("kept", "readwrite", (kept) => kept.put(value, key));
    },
    remove(key) {
      if (key === "session") spare.setToken(undefined);
      return run("kept", "readwrite", (kept) => kept.delete(key));
    },
    spare,
    put: (call) => run("outbox", "readwrite", (outbox) => outbox.put(call)),
    all: () => run("outbox", "readonly", (outbox) => outbox.getAll()),
    drop: (id) => run("outbox", "readwrite", (outbox) => outbox.delete(id)),
    lock,
  };
}
