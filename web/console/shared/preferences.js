// @ts-check
// Settings and other small values in localStorage. state/device.js says which of them are erased when the person changes.

/**
 * @typedef {object} Preferences
 * @property {string | null} language null means the browser's language.
 * @property {"metric" | "imperial" | null} units null means the units of the browser's region.
 * @property {number} countdown Seconds in which an SOS can be cancelled.
 * @property {"screen" | "tracker" | "time" | null} watchBy null until the walker has chosen.
 * @property {boolean} avoidSteps
 * @property {boolean} stepFree
 * @property {number | null} pace Metres per second; null means the usual pace.
 * @property {boolean} speech
 * @property {boolean} tellArrival
 * @property {boolean} showRoute Whether new share links show the route and the destination.
 */

/** @type {Preferences} */
const DEFAULTS = {
  language: null,
  units: null,
  countdown: 5,
  watchBy: null,
  avoidSteps: false,
  stepFree: false,
  pace: null,
  speech: false,
  tellArrival: false,
  showRoute: false,
};

/**
 * Return the value stored under `key` in localStorage. Return null if there is none, or if the browser forbids storage.
 * @param {string} key
 */
export function recall(key) {
  try {
    return JSON.parse(localStorage.getItem(`saferoute.${key}`) ?? "null");
  } catch {
    return null;
  }
}

/** Return a stored list, or null if it is missing or damaged. @param {string} key @returns {any[] | null} */
export function recallList(key) {
  const list = recall(key);
  return Array.isArray(list) && list.every((item) => item instanceof Object) ? list : null;
}

/** Store a value under `key` in localStorage, or remove the key if the value is null. @param {string} key @param {unknown} value */
export function remember(key, value) {
  try {
    if (value === null) {
      localStorage.removeItem(`saferoute.${key}`);
    } else {
      localStorage.setItem(`saferoute.${key}`, JSON.stringify(value));
    }
  } catch {
    // The browser forbids storage, or it is full. The value is not saved, and the page works without it.
  }
}

/**
 * @template {keyof Preferences} Name
 * @param {Name} name
 * @returns {Preferences[Name]}
 */
export const preference = (name) => recall(name) ?? DEFAULTS[name];

/**
 * @template {keyof Preferences} Name
 * @param {Name} name
 * @param {Preferences[Name]} value
 */
export const setPreference = (name, value) => remember(name, value);
