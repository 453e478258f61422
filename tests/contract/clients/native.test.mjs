// The recipe for React Native, on an imitated phone: node native.test.mjs URL TOKEN PERSON
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { setImmediate as later } from "node:timers/promises";

const [url, token, user_id] = process.argv.slice(2);
const { SafeRoute, keyValueStorage, memoryStorage, textStorage } = createRequire(import.meta.url)("saferoute-client");
const entries = new Map();
let isOnline = true;
globalThis.phone = {
  store: {
    getItem: (key) => later(entries.get(key) ?? null),
    setItem: (key, text) => later().then(() => entries.set(key, text)),
    removeItem: (key) => later().then(() => entries.delete(key)),
    getAllKeys: () => later([...entries.keys()]),
  },
  fetch: (...request) => (isOnline ? fetch(...request) : Promise.reject(new TypeError())),
};
delete globalThis.TextDecoderStream;
delete globalThis.Intl;

function client(context, options) {
  const api = new SafeRoute(url, { token, fetch: phone.fetch, ...options });
  context.after(() => api.close());
  return api;
}

test("a background task sends its position and the SOS of a closed screen", async (context) => {
  const { api: screen } = await import("./safe-route.js?screen");
  const { api: background } = await import("./safe-route.js?background");
  context.after(() => background.close());
  await screen.auth.begin({ access_token: token, refresh_token: "none", expires_in: 900, user_id });
  const walk = await screen.startWalk({ from_lon: 1, from_lat: 2 });
  await walk.received();
  isOnline = false;
  const locations = [{ coords: { longitude: 1, latitude: 2, accuracy: 5 }, timestamp: Date.now() }];
  await Promise.all([screen.sos(), phone.task({ data: { locations } })]);
  screen.close();
  isOnline = true;
  await phone.task({});
  assert.deepEqual(await background.outbox.waiting(), []);
  assert.equal((await background.currentAlert()).state, "active");
  assert.equal((await background.live().next()).value.event, "raised");
  await (await background.currentWalk()).end();
  await background.call("set_alert_settings", { cancel_code: "1111", duress_code: "2222" });
  await (await background.currentAlert()).cancel("2222");
  await background.outbox.flush();
  await phone.task({ data: { locations: [{ coords: { longitude: 1.0001, latitude: 2, accuracy: 7 }, timestamp: Date.now() }] } });
});

test("live updates fail clearly with a fetch that cannot stream", async (context) => {
  const buffered = async (...request) => {
    const response = await fetch(...request);
    return Object.defineProperty(new Response(await response.text(), response), "body", { value: undefined });
  };
  await assert.rejects(client(context, { fetch: buffered }).live().next(), { code: "NO_STREAM" });
});

test("a listener may wait for the queue, and a lock may hang", async (context) => {
  const api = client(context, { storage: { ...memoryStorage(), lock: () => new Promise(() => {}) } });
  api.outbox.onOutcome(() => api.outbox.flush());
  await (await api.sos()).received();
  assert(await api.outbox.flush());
});

test("two clients of one text keep each other's calls, which keyValueStorage takes over", async (context) => {
  isOnline = false;
  const text = () => textStorage(() => phone.store.getItem("old"), (next) => phone.store.setItem("old", next));
  const both = [client(context, { storage: text() }), client(context, { storage: text() })];
  const [alert] = await Promise.all(both.map((api) => api.sos()));
  await assert.rejects(alert.received({ signal: { aborted: true } }), { name: "AbortError" });
  for (const api of both) api.close();
  assert.equal((await keyValueStorage(phone.store, "old").all()).length, 2);
  assert(!entries.has("old"));
});
