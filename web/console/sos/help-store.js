// @ts-check
// Classify the walker's alert, and keep it across page loads.
// It is stored twice: IndexedDB can fail, and the service worker has no localStorage.

import { now } from "../shared/clock.js";
import { recall, remember } from "../shared/preferences.js";
import { read, write } from "../shared/store.js";
import { mayStore } from "../state/person.js";

/** @param {any} alert */
export const isUnconfirmed = (alert) => ["sending", "unsent"].includes(alert?.state);
/** @param {any} alert */
export const isOpen = (alert) => isUnconfirmed(alert) || ["countdown", "active", "acknowledged"].includes(alert?.state);

/**
 * Return whether the page still follows an alert. A silent one outlasts a contact's all-clear, because the walker may still be hiding.
 * @param {any} alert
 */
export const isFollowed = (alert) => isOpen(alert) || Boolean(alert?.silent && now() < Date.parse(alert.provisional_until));

/** Return an alert without her position, her words and her contacts' names. @param {any} alert */
export const withoutPersonalData = ({ lon, lat, message, recipients, closed_by, ...rest }) => rest;

/**
 * Store an alert while it is open or a contact can reopen it, and otherwise remove the stored one. A device that has only heard of a silent
 * alert keeps no trace of it.
 * @param {any} alert
 */
export function storeAlert(alert) {
  const isKept = (isOpen(alert) || alert?.provisional_until) && (alert.isHere || !alert.silent);
  const copy = isKept ? withoutPersonalData(alert) : null;
  if (mayStore()) {
    // If localStorage has no room for the new copy, the outdated one must not stay.
    remember("alert", null);
    remember("alert", copy);
    write("alert", copy ?? undefined);
  }
}

/** Return the stored alert. Only IndexedDB knows whether the service worker has tried to send its SOS. */
export async function storedAlert() {
  const shared = await read("alert");
  const alert = recall("alert") ?? shared;
  return alert && { ...alert, isKnownUnheard: alert.isKnownUnheard && shared?.isKnownUnheard && !navigator.onLine };
}
