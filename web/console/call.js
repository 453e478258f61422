// @ts-check
// The console's client of the API.

import { SafeRoute } from "./client.js";
import { storage } from "./store.js";

export const api = new SafeRoute("", { storage });

/**
 * Call an API function once. The pages show a failure at once, and then poll or let her try again.
 * @param {string} name
 * @param {any} given The function's arguments.
 * @param {{signal?: AbortSignal, bearer?: string | null, idempotencyKey?: null}} options `bearer` replaces the person's token; null sends no token.
 * @returns {Promise<any>}
 */
export const rpc = (name, given = {}, { signal, bearer, idempotencyKey } = {}) =>
  api.call(/** @type {import("./client.js").Name} */ (name), given, { signal, token: bearer, idempotencyKey, retries: 0 });

const RECHECK_MS = 2000;

/**
 * Make a request with a link's token, and repeat it once if the link is refused. A server may refuse a valid link for a moment.
 * @param {() => Promise<any>} request
 */
export async function withLink(request) {
  try {
    return await request();
  } catch (error) {
    if (!["SR054", "SR240"].includes(error.code)) {
      throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, RECHECK_MS));
    return request();
  }
}
