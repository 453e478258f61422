// @ts-check
// Put the closures that a route meets into words.

import { list, t } from "../shared/words.js";

/** The relations to a closure that she must know of on the way. Going round one needs nothing of her. */
const IN_HER_WAY = ["passes", "ends_at"];

/** @param {{name: string | null, street: string | null}} closure */
const place = ({ name, street }) => (name && street ? `${street} (${name})` : (street ?? name ?? t("closure_unnamed")));

/**
 * Return a sentence for each of these relations in which a route has closures. A route that an earlier release has stored has none.
 * @param {any} walk
 * @param {string[]} relations
 * @returns {string[]}
 */
export function closureSentences(walk, relations = IN_HER_WAY) {
  return relations.flatMap((relation) => {
    const places = (walk?.closures ?? []).filter((closure) => closure.relation === relation).map(place);
    return places.length ? [t(`closure_${relation}`, { places: list(places) })] : [];
  });
}
