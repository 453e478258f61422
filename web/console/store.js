// What outlives the page: the session, the walk that goes on, and what could not be sent yet. The
// service worker reads it too.

let opening;

function open() {
  opening ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("saferoute", 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore("kept");
      request.result.createObjectStore("outbox", { keyPath: "id", autoIncrement: true });
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  return opening;
}

async function run(store, mode, act) {
  const database = await open();
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(store, mode);
    const request = act(transaction.objectStore(store));
    // Commit at once. Safari can freeze a page that is left, and its open transaction would block the next page's writes.
    transaction.commit();
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = transaction.onerror = () => reject(transaction.error);
  });
}

export const read = (key) => run("kept", "readonly", (kept) => kept.get(key));
export const write = (key, value) => run("kept", "readwrite", (kept) => kept.put(value, key));
export const remove = (key) => run("kept", "readwrite", (kept) => kept.delete(key));

export const put = (item) => run("outbox", "readwrite", (outbox) => outbox.put(item));
export const all = () => run("outbox", "readonly", (outbox) => outbox.getAll());
export const drop = (id) => run("outbox", "readwrite", (outbox) => outbox.delete(id));
