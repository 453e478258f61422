// @ts-check
// Store values across page loads. The client keeps its session and its queue here too, and the service worker shares it.

import { browserStorage, Values } from "./client.js";

export const storage = browserStorage("saferoute");
/** If the storage fails or hangs, the page goes on with what it has in memory. */
export const values = new Values(storage);
/** @type {(key: string) => Promise<any>} */
export const read = (key) => values.read(key).catch(() => undefined);
/** @param {string} key @param {unknown} value */
export const write = (key, value) => values.write(key, value);
/** @param {string} key */
export const remove = (key) => values.write(key, undefined);
