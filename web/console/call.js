// @ts-check
// Call functions of the API.

import { ask, consistencyToken } from "./http.js";
import { token } from "./session.js";
import { read } from "./store.js";

export { Refusal } from "./http.js";

/** An SOS waits at most this long for a new access token. */
const RENEWAL_MS = 2000;

/** Return the token for an SOS. If renewing it fails or is slow, return the expired one, which raise_sos accepts for 24 hours. */
async function tokenForSos() {
  const slow = new Promise((_, reject) => setTimeout(reject, RENEWAL_MS));
  return Promise.race([token(), slow]).catch(async () => (await read("session"))?.access ?? null);
}

/**
 * Call an API function as the person who is signed in.
 * @param {string} name
 * @param {object} given The function's arguments.
 * @param {{signal?: AbortSignal, bearer?: string | null}} options `bearer` replaces the person's token; null sends no token.
 */
export async function rpc(name, given = {}, { signal, bearer } = {}) {
  /** @param {string | null} proof */
  const send = (proof) => {
    const written = consistencyToken();
    const headers = {
      "Content-Type": "application/json",
      ...(proof && { Authorization: `Bearer ${proof}` }),
      ...(written && { "X-Consistency-Token": written }),
    };
    return ask(`/rpc/${name}`, { method: "POST", headers, body: JSON.stringify(given), ...(signal && { signal }) });
  };
  if (bearer !== undefined) {
    return send(bearer);
  }
  const proof = await (name === "raise_sos" ? tokenForSos() : token());
  try {
    return await send(proof);
  } catch (error) {
    if (error.status !== 401 || !proof) {
      throw error;
    }
    // The token was refused, perhaps because the phone's clock was changed or the server has new
    // signing keys. Retry once with a new token.
    return send(await token({ isRefused: proof }));
  }
}
