// @ts-check
// Notify a page's modules when somebody signs in or out.

import { api } from "../shared/call.js";
import { person } from "./session.js";
import { signInDialog } from "./sign-in.js";

/** @type {((person: string | null) => unknown)[]} */
const listeners = [];
let announced = person();

/**
 * Call `listener` now, and again whenever somebody signs in or out. It gets the person's id, or null if nobody is signed in.
 * @param {(person: string | null) => unknown} listener
 */
export function onPerson(listener) {
  listeners.push(listener);
  person().then(listener);
}

export async function announcePerson() {
  announced = person();
  const who = await announced;
  for (const listener of listeners) {
    listener(who);
  }
}

api.auth.onEnded(announcePerson);
// The client's copy of the token changes when somebody signs in or out in another tab, even if IndexedDB has failed.
addEventListener("storage", async ({ key, newValue }) => {
  if (key === "saferoute.spare-token" && newValue && (await person()) !== (await announced)) {
    await announcePerson();
  }
});

/** Open the sign-in dialog if nobody is signed in. Resolves to whether somebody is signed in afterwards. @param {string} why */
export async function signedIn(why) {
  return Boolean(await person()) || askToSignIn(why);
}

/** Open the sign-in dialog, and resolve to whether somebody has signed in. @param {string} why */
export async function askToSignIn(why) {
  const isDone = await signInDialog(why);
  await announcePerson();
  return isDone;
}
