// The service worker: the console opens without a network, sends what waited once there is one, and shows notifications.

import { api } from "./call.js";
import { answerNotification, showNotification } from "./notifications.js";
import { outbox } from "./outbox.js";
import { sender } from "./sender.js";

const [, version] = /\/web\/(\w+)\//.exec(import.meta.url);
/** The map waits this long for the network before it gets a stored copy. */
const PATIENCE_MS = 2000;
const RENEWAL_MS = 15000;
const RETRY_MS = 3000;
/** Chromium ends a sync event after three minutes. */
const SYNC_MS = 150000;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

// `kept` are the pages and scripts that must be there. `branding` has the name and the icon of notifications.
export function serve(kept, branding) {
  Object.assign(sender, branding);
  // The browser stops an idle worker at any moment, so it sends the queue only during a sync event.
  api.close();
  addEventListener("install", (event) => {
    skipWaiting();
    event.waitUntil(Promise.all(kept.map((path) => store(path))));
  });
  addEventListener("activate", (event) => {
    const old = caches.keys().then((names) => names.filter((name) => name !== version));
    event.waitUntil(old.then((names) => Promise.all(names.map((name) => caches.delete(name)))).then(() => clients.claim()));
  });
  addEventListener("fetch", (event) => {
    const { pathname, origin } = new URL(event.request.url);
    if (event.request.method !== "GET" || origin !== location.origin) {
      return;
    }
    if (pathname === "/" && event.request.mode === "navigate") {
      // The server would send her there too.
      event.respondWith(Response.redirect("/walk"));
    } else if (pathname.startsWith("/web/")) {
      event.respondWith(storedFile(event.request));
    } else if (kept.includes(pathname)) {
      event.respondWith(storedPage(event, pathname));
    } else if (/^\/tiles\/\w+\.json$/.test(pathname)) {
      event.respondWith(freshFile(event));
    }
  });
  addEventListener("sync", (event) => event.waitUntil(sendQueue()));
  addEventListener("push", (event) => event.waitUntil(showNotification(event.data.json())));
  addEventListener("notificationclick", (event) => event.waitUntil(answerNotification(event)));
}

/** Send the queue. An SOS is tried again at once, because the browser would wait five minutes before its next attempt. */
async function sendQueue() {
  const until = Date.now() + SYNC_MS;
  while (!(await outbox.flush())) {
    if (Date.now() > until || !(await outbox.waiting()).some(({ name }) => name === "raise_sos")) {
      throw new Error("The server has not answered.");
    }
    await sleep(RETRY_MS);
  }
}

/** Answer with the stored page, because a bad network seldom refuses and mostly hangs. The next visit gets the renewed copy. */
async function storedPage(event, path) {
  const stored = await caches.match(path, { cacheName: version });
  if (stored) {
    event.waitUntil(store(path, { signal: AbortSignal.timeout(RENEWAL_MS) }).catch(() => null));
  }
  return stored ?? fetch(event.request);
}

/** Files of one version never change. */
async function storedFile(request) {
  return (await caches.match(request)) ?? keep(request, await fetch(request));
}

/** Answer from the network if it has the file in time, and otherwise with the stored copy. */
async function freshFile(event) {
  const { request } = event;
  const fetching = fetch(request).then((answer) => keep(request, answer));
  event.waitUntil(fetching.catch(() => null));
  const answer = await Promise.race([fetching.catch(() => null), sleep(PATIENCE_MS)]);
  const isAnswered = answer && (isFile(answer) || answer.status === 404);
  return isAnswered ? answer : ((await caches.match(request)) ?? fetching);
}

/** The login page of a Wi-Fi network has status 200 too. */
const isFile = (answer) => answer.ok && !answer.redirected && !answer.headers.get("Content-Type")?.startsWith("text/html");

/** The scripts of another version's page are not stored, so it could not open without a network. */
const isPage = async (answer) => answer.ok && !answer.redirected && (await answer.clone().text()).includes(`/web/${version}/`);

/** Fetch and store a page or a file. Throws if anything else answers. */
async function store(path, options) {
  const answer = await fetch(path, options);
  const hasExtension = path.includes(".");
  if (!(hasExtension ? isFile(answer) : await isPage(answer))) {
    throw new Error(`The answer for ${path} does not belong to this version of the console.`);
  }
  await (await caches.open(version)).put(path, answer);
}

async function keep(request, answer) {
  if (isFile(answer)) {
    const cache = await caches.open(version);
    // The storage may be full, and the page needs the file all the same.
    await cache.put(request, answer.clone()).catch(() => null);
  }
  return answer;
}
