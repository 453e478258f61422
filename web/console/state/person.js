// @ts-check
// Who is signed in. Every change of person goes through followPerson, whether it was made here, in another tab or on another device.

import { api } from "../shared/call.js";
import { recall } from "../shared/preferences.js";
import { handOverDevice, handOverTab, hasLeft, isGone } from "./device.js";

/** The person whose data this page holds. @type {import("./device.js").Owner} */
let owner = recall("owner") ?? { person: null, isSignedIn: false };
/** The id that the listeners have last heard, or undefined before the session has been read. @type {string | null | undefined} */
let announced;
/** @type {Promise<unknown>} */
let following = Promise.resolve();
/** @type {((person: string | null) => unknown)[]} */
const listeners = [];
/** @type {((isGone: boolean) => unknown)[]} */
const erasers = [];

handOverTab(owner);

/** Return the id of the person whose walk and alert this page may hold, even if her session was ended elsewhere. */
export const ownerId = () => owner.person;

/** Return false if another tab has erased the person's data, and this page has not heard of it yet. It must then store nothing. */
export function mayStore() {
  const stamp = recall("owner") ?? owner;
  return !hasLeft(owner, stamp) && !isGone(owner, stamp);
}

/**
 * Call `listener` once the session has been read, and again whenever somebody signs in or out. It gets the person's id, or null.
 * @param {(person: string | null) => unknown} listener
 */
export function onPerson(listener) {
  listeners.push(listener);
  if (announced !== undefined) {
    Promise.resolve(announced).then(listener);
  }
}

/**
 * Call `erase` when the person has left, so that it drops what a module holds of her. It gets false if only her session has ended, and she
 * can still call for help.
 * @param {(isGone: boolean) => unknown} erase
 */
export const onPersonLeft = (erase) => erasers.push(erase);

/** Make the page draw everything again that depends on the person. */
export function announcePerson() {
  for (const listener of listeners) {
    Promise.resolve(announced ?? null).then(listener);
  }
}

/** @param {import("./device.js").Owner} next */
async function handOver(next) {
  const before = owner;
  owner = next;
  if (hasLeft(before, next) || isGone(before, next)) {
    for (const erase of erasers) {
      erase(isGone(before, next));
    }
  }
  handOverTab(next);
  await handOverDevice(next);
}

async function follow() {
  // A session that cannot be read proves no change of person, and so erases nothing.
  const who = await api.auth.userId().catch(() => undefined);
  // The client's published types omit `owner`, which also knows the person of an ended session.
  const person = who === null ? await /** @type {any} */ (api.auth).owner().catch(() => undefined) : who;
  if (person !== undefined) {
    await handOver({ person, isSignedIn: who !== null });
  }
  if ((who ?? null) !== announced) {
    announced = who ?? null;
    announcePerson();
  }
  return announced;
}

/** Read the session, erase what a previous person has left, and resolve to the id of the one who is signed in, or null. */
export function followPerson() {
  const followed = following.then(follow);
  following = followed.catch(() => null);
  return followed;
}
