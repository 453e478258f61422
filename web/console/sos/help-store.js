// @ts-check
// Classify the walker's alert, and keep it across page loads.
// It is stored twice: IndexedDB can fail, and the service worker has no localStorage.

import { now } from "../shared/clock.js";
import { recall, remember } from "../shared/preferences.js";
import { read, write } from "../shared/store.js";

/** @param {any} alert */
export const isUnconfirmed = (alert) => ["sending", "unsent"].includes(alert?.state);
/** @param {any} alert */
export const isOpen = (alert) => isUnconfirmed(alert) || ["countdown", "active", "acknowledged"].includes(alert?.state);

/**
 * Return whether the page still follows an alert. A silent one outlasts a contact's all-clear, because the walker may still be hiding.
 * @param {any} alert
 */
export const isFollowed = (alert) => isOpen(alert) || Boolean(alert?.silent && now() < Date.parse(alert.provisional_until));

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
