// @ts-check
// Keep the open alert across page loads. It is stored twice: IndexedDB can fail, and the service worker has no localStorage.

import { recall, remember } from "./preferences.js";
import { read, write } from "./store.js";

/** @param {object | null} alert null removes the stored alert. */
export function storeAlert(alert) {
  // If localStorage has no room for the new copy, the outdated one must not stay.
  remember("alert", null);
  remember("alert", alert);
  write("alert", alert ?? undefined);
}

/** Return the stored alert. Only IndexedDB knows whether the service worker has tried to send its SOS. */
export async function storedAlert() {
  const shared = await read("alert");
  const alert = recall("alert") ?? shared;
  return alert && { ...alert, isKnownUnheard: alert.isKnownUnheard && shared?.isKnownUnheard && !navigator.onLine };
}
