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

/**
 * Make a request with a link's token, and repeat it once if the link is refused. The page must load ../recheck.js.
 * @param {() => Promise<any>} request
 * @returns {Promise<any>}
 */
export const withLink = (request) =>
  new Promise((resolve, reject) => {
    withRecheck(
      (answered) =>
        request().then(
          (result) => answered(200, { result }),
          (error) => answered(0, error),
        ),
      (status, answer) => (status === 200 ? resolve(answer.result) : reject(answer)),
    );
  });
