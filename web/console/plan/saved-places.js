// @ts-check
// The walker's saved places.

import { t } from "../shared/words.js";
import { change, refresh, state } from "../state/state.js";
import { named } from "./place-names.js";

/** @typedef {{place_id: string, name: string, lon: number, lat: number, nameKey?: string}} SavedPlace */

/** Her home is stored under this name, whatever her language is, so that it stays her home when she changes the language. */
const HOME = "Home";

/** @param {string} a @param {string} b */
const isSameName = (a, b) => a.trim().toLowerCase() === b.trim().toLowerCase();

/** Return whether a place is her home. A word for it in a language that she does not use is an ordinary name. @param {{name: string, nameKey?: string}} place */
export const isHome = ({ name, nameKey }) => nameKey === "home" || isSameName(name, HOME) || isSameName(name, t("home"));

/** Return the saved places, with the walker's home first. @returns {SavedPlace[]} */
export function savedPlaces() {
  const home = state.places.find(({ name }) => isSameName(name, HOME)) ?? state.places.find(isHome);
  return home ? [named(home, "home"), ...state.places.filter((place) => place !== home)] : state.places;
}

/** Save a place, or move the one that has this name. @param {string} name @param {{lon: number, lat: number}} place */
export async function savePlace(name, { lon, lat }) {
  await refresh(["my_places"]);
  const isForHome = isHome({ name });
  const same = savedPlaces().find((place) => (isForHome ? isHome(place) : isSameName(place.name, name)));
  await change("save_place", { place_id: same?.place_id ?? crypto.randomUUID(), name: isForHome ? HOME : name, lon, lat });
}
