/** Return a random UUID. Node.js 18 and React Native have no global `crypto`; ids must be unique, but are no secrets. */
export const newId = (): string =>
  globalThis.crypto?.randomUUID?.() ??
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () => Math.floor(Math.random() * 16).toString(16));
