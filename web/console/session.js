// Who is signed in. A refresh token is good once, so pages and the service worker take turns.

import { device } from "./device.js";
import { ask } from "./http.js";
import { withLock } from "./locks.js";
import { read, remove, write } from "./store.js";

const SPARE_MS = 60000;

function post(path, given) {
  return ask(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(given) });
}

function keep(tokens) {
  const ends = Date.now() + tokens.expires_in * 1000 - SPARE_MS;
  const session = { access: tokens.access_token, refresh: tokens.refresh_token, ends, person: tokens.user_id };
  return write("session", session).then(() => session);
}

// Take the lock, so that a refresh of the earlier session cannot overwrite or remove the new one.
const begin = (tokens) => withLock("session", () => remove("ended-session").then(() => keep(tokens)));

// The token of a session that somebody else has ended. The server accepts it for an SOS until it expires.
export const endedToken = () => read("ended-session");
export const person = async () => (await read("session"))?.person ?? null;
export const askCode = (address, purpose, language) => post("/auth/codes", { ...address, purpose, language });
export const signIn = (address, password) => post("/auth/sign-in", { ...address, password, device }).then(begin);
export const signUp = (address, code, password, language) =>
  post("/auth/sign-up", { ...address, code, password, language, device }).then(begin);
export const resetPassword = (address, code, password) => post("/auth/reset-password", { ...address, code, password });
export const previewUndo = (token) => post("/auth/undo-preview", { token });
export const undoChange = (token, password) => post("/auth/undo", { token, password, device }).then(begin);

export async function signOut() {
  const session = await read("session");
  await Promise.all([remove("session"), remove("ended-session")]);
  if (session?.refresh) {
    await post("/auth/sign-out", { refresh_token: session.refresh }).catch(() => null); // it ends by itself
  }
}

// An access token that is good for a while, or null if nobody is signed in.
export async function token({ isRefused = null } = {}) {
  const isGood = (session) => !session || (session.access !== isRefused && Date.now() < session.ends);
  const known = await read("session");
  if (isGood(known)) {
    return known?.access ?? null;
  }
  return withLock("session", async () => {
    const session = await read("session");
    if (isGood(session)) {
      return session?.access ?? null;
    }
    try {
      return (await keep(await post("/auth/refresh", { refresh_token: session.refresh }))).access;
    } catch (error) {
      if (error.status === 401) {
        await write("ended-session", session.access);
        await remove("session");
        return null;
      }
      throw error;
    }
  });
}
