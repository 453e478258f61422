/** Storage in IndexedDB, which a site's tabs and its service worker share. */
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

/** Keep a copy of the access token in localStorage, so that a page whose database does not open can still call for help. */
function spareOf(name: string) {
  const key = `${name}.spare-token`;
  return {
    read() {
      try {
        return JSON.parse(localStorage.getItem(key) ?? "");
      } catch {
        return undefined;
      }
    },
    write(session: Session | undefined) {
      try {
        const text = JSON.stringify(session ? { access: session.access, person: session.person } : null);
        // If there is no room for the new token, the last person's must not stay.
        localStorage.removeItem(key);
        localStorage.setItem(key, text);
      } catch {
        // A service worker has no localStorage, and a browser may forbid it.
      }
    },
  };
}

/** Keep everything in the IndexedDB database of this name. */
export function browserStorage(name: string): Storage {
  let opening: Promise<IDBDatabase> | undefined;
  const spare = spareOf(name);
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
      if (key !== "session" || !value?.access) return value;
      const copy = spare.read();
      // The database was broken when she signed out, and her session must not come back.
      if (copy !== undefined && copy?.person !== value.person) return undefined;
      // An earlier version or the service worker may have stored the session.
      if (copy?.access !== value.access) spare.write(value);
      return value;
    },
    write(key, value) {
      if (key === "session") spare.write(value as Session);
      return run("kept", "readwrite", (kept) => kept.put(value, key));
    },
    remove(key) {
      if (key === "session") spare.write(undefined);
      return run("kept", "readwrite", (kept) => kept.delete(key));
    },
    spareToken: spare.read,
    put: (call) => run("outbox", "readwrite", (outbox) => outbox.put(call)),
    all: () => run("outbox", "readonly", (outbox) => outbox.getAll()),
    drop: (id) => run("outbox", "readwrite", (outbox) => outbox.delete(id)),
    lock,
  };
}
