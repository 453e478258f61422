// @ts-check
// Places that the page names itself, such as "Home". They keep the key of their text, so that they follow a change of language.

import { t } from "../shared/words.js";

/** @template {Record<string, unknown>} Place @param {Place} place @param {string} nameKey @returns {Place & {name: string, nameKey: string}} */
export const named = (place, nameKey) => ({ ...place, nameKey, name: t(nameKey, place) });

/** @template {{nameKey?: string}} Place @param {Place | null} place @returns {Place | null} */
export const inHerLanguage = (place) => (place?.nameKey ? named(place, place.nameKey) : place);
