// The service worker: the console opens without a network, sends what waited once there is one, and shows notifications.

import { api } from "./call.js";
import { answerNotification, showNotification } from "./notifications.js";
import { outbox } from "./outbox.js";
import { sender } from "./sender.js";

const [, version] = /\/web\/(\w+)\//.exec(import.meta.url);

// `kept` are the pages and scripts that must be there. `branding` has the name and the icon of notifications.
export function serve(kept, branding) {
  Object.assign(sender, branding);
  // The browser stops an idle worker at any moment, so it sends the queue only during a sync event.
  api.close();
  addEventListener("install", (event) => {
    skipWaiting();
    event.waitUntil(caches.open(version).then((cache) => cache.addAll(kept)));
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
    if (pathname.startsWith("/web/")) {
      event.respondWith(fromCache(event.request));
    } else if (kept.includes(pathname) || /^\/tiles\/\w+\.json$/.test(pathname)) {
      event.respondWith(fromNetwork(event.request));
    }
  });
  addEventListener("sync", (event) => {
    event.waitUntil(outbox.flush().then((isDone) => isDone || Promise.reject(new Error("still no answer"))));
  });
  addEventListener("push", (event) => event.waitUntil(showNotification(event.data.json())));
  addEventListener("notificationclick", (event) => event.waitUntil(answerNotification(event)));
}

// Files of one version never change.
async function fromCache(request) {
  return (await caches.match(request)) ?? keep(request, await fetch(request));
}

async function fromNetwork(request) {
  try {
    return await keep(request, await fetch(request));
  } catch (error) {
    const known = await caches.match(request, { ignoreSearch: request.mode === "navigate" });
    if (known) {
      return known;
    }
    throw error;
  }
}

async function keep(request, answer) {
  if (answer.ok) {
    const cache = await caches.open(version);
    await cache.put(request, answer.clone());
  }
  return answer;
}
