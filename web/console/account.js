// @ts-check
// Notify a page's modules when somebody signs in or out.

import { api } from "./call.js";
import { person } from "./session.js";
import { signInDialog } from "./sign-in.js";

/** @type {((person: string | null) => unknown)[]} */
const listeners = [];

/**
 * Call `listener` now, and again whenever somebody signs in or out. It gets the person's id, or null if nobody is signed in.
 * @param {(person: string | null) => unknown} listener
 */
export function onPerson(listener) {
  listeners.push(listener);
  person().then(listener);
}

export async function announcePerson() {
  const who = await person();
  for (const listener of listeners) {
    listener(who);
  }
}

api.auth.onEnded(announcePerson);

/** Open the sign-in dialog if nobody is signed in. Resolves to whether somebody is signed in afterwards. @param {string} why */
export async function signedIn(why) {
  if (await person()) {
    return true;
  }
  const isDone = await signInDialog(why);
  await announcePerson();
  return isDone;
}
