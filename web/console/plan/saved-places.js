// @ts-check
// The walker's saved places. They are cached in the browser, so that they can be shown before the server has responded.

import { rpc } from "../shared/call.js";
import { recall, remember } from "../shared/preferences.js";
import { t, translations } from "../shared/words.js";

/** @typedef {{place_id: string, name: string, lon: number, lat: number}} SavedPlace */

/**
 * Return whether a place is the walker's home, which means that it is named "Home" in any of our languages.
 * @param {{name: string}} place
 */
export const isHome = ({ name }) => translations("home").some((home) => home.toLowerCase() === name.trim().toLowerCase());

/** @template {{name: string}} Place @param {Place} place @returns {Place} */
export const inHerLanguage = (place) => (isHome(place) ? { ...place, name: t("home") } : place);

/** Return the cached saved places, with the walker's home first. @returns {SavedPlace[]} */
export const savedPlaces = () => (recall("places") ?? []).map(inHerLanguage).sort((a, b) => Number(isHome(b)) - Number(isHome(a)));

export async function refreshPlaces() {
  remember("places", await rpc("my_places"));
  return savedPlaces();
}

/** @param {{lon: number, lat: number}} place */
export async function saveHome({ lon, lat }) {
  const home = (await refreshPlaces()).find(isHome);
  await rpc("save_place", { place_id: home?.place_id ?? crypto.randomUUID(), name: t("home"), lon, lat });
  await refreshPlaces();
}
