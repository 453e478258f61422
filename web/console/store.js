// @ts-check
// Store values across page loads. The client keeps its session and its queue here too, and the service worker shares it.

import { browserStorage } from "./client.js";

export const storage = browserStorage("saferoute");
/** @type {(key: string) => Promise<any>} */
export const read = storage.read;
export const { write, remove } = storage;
