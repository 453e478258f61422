// @ts-check
// Corrects a typo in a search. Pagefind would shorten an unknown word until it matches something unrelated.

const LETTERS = [..."abcdefghijklmnopqrstuvwxyz"];

/** Return the strings that differ from a word by one letter, or by a swap of two. @param {string} word */
function variants(word) {
  return [...word].flatMap((own, at) => {
    const [before, after] = [word.slice(0, at), word.slice(at + 1)];
    const swapped = before + after.slice(0, 1) + own + after.slice(1);
    return [before + after, swapped, ...LETTERS.flatMap((letter) => [before + letter + after, before + letter + own + after])];
  });
}

/**
 * Return the word that was probably meant. Short words, codes and the beginnings of known words stay as they are.
 * @param {string} typed
 * @param {string[]} known The manual's words, with the most frequent first.
 */
export function corrected(typed, known) {
  const word = typed.toLowerCase();
  if (!/^[a-z]{5,30}$/.test(word) || known.some((each) => each.startsWith(word))) return typed;
  const near = new Set(variants(word));
  return known.find((each) => near.has(each)) ?? typed;
}
