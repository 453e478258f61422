/** Return a random UUID. React Native has no global `crypto`; ids must be unique, but are no secrets. */
export const newId = (): string =>
  globalThis.crypto?.randomUUID?.() ??
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () => Math.floor(Math.random() * 16).toString(16));

/** Return whether two values are the same id. A UUID's case does not matter. */
export const isSameId = (one: unknown, other: unknown): boolean => String(one).toLowerCase() === String(other).toLowerCase();

/** Return a number above `last` that grows with the time. Its random part keeps two clients from choosing the same one. */
export const nextNumber = (last: number): number => Math.max(last + 1, Date.now() * 2048) + Math.floor(Math.random() * 1024);
