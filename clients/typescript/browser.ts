/** Storage in IndexedDB, which a site's tabs and its service worker share. */
import type { Storage } from "./storage.js";

/** This is longer than a request's default timeout, so that a running renewal does not lose its lock. */
const STEAL_AFTER_MS = 20000;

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
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Keep everything in the IndexedDB database of this name. */
export function browserStorage(name: string): Storage {
  let opening: Promise<IDBDatabase> | undefined;
  async function run<T>(store: string, mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest): Promise<T> {
    opening ??= open(name);
    const transaction = (await opening).transaction(store, mode);
    const request = act(transaction.objectStore(store));
    // Commit at once, because the open transaction of a frozen page would block the next page's writes.
    transaction.commit();
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = transaction.onerror = () => reject(transaction.error);
    });
  }
  return {
    read: (key) => run("kept", "readonly", (kept) => kept.get(key)),
    write: (key, value) => run("kept", "readwrite", (kept) => kept.put(value, key)),
    remove: (key) => run("kept", "readwrite", (kept) => kept.delete(key)),
    put: (call) => run("outbox", "readwrite", (outbox) => outbox.put(call)),
    all: () => run("outbox", "readonly", (outbox) => outbox.getAll()),
    drop: (id) => run("outbox", "readwrite", (outbox) => outbox.delete(id)),
    lock,
  };
}
