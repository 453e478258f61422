// @ts-check
// The walker's saved places.

import { t, translations } from "../shared/words.js";
import { change, refresh, state } from "../state/state.js";

/** @typedef {{place_id: string, name: string, lon: number, lat: number}} SavedPlace */

/**
 * Return whether a place is the walker's home, which means that it is named "Home" in any of our languages.
 * @param {{name: string}} place
 */
export const isHome = ({ name }) => translations("home").some((home) => home.toLowerCase() === name.trim().toLowerCase());

/** @template {{name: string}} Place @param {Place} place @returns {Place} */
export const inHerLanguage = (place) => (isHome(place) ? { ...place, name: t("home") } : place);

/** Return the saved places, with the walker's home first. @returns {SavedPlace[]} */
export const savedPlaces = () => state.places.map(inHerLanguage).sort((a, b) => Number(isHome(b)) - Number(isHome(a)));

/** @param {{lon: number, lat: number}} place */
export async function saveHome({ lon, lat }) {
  await refresh(["my_places"]);
  const home = state.places.find(isHome);
  await change("save_place", { place_id: home?.place_id ?? crypto.randomUUID(), name: t("home"), lon, lat });
}
