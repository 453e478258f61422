// @ts-check
// Ask somebody to sign in.

import { setPreference } from "../shared/preferences.js";
import { changeLanguage } from "../shared/words.js";
import { announcePerson, followPerson } from "../state/person.js";
import { myAccount } from "./own-account.js";
import { person } from "./session.js";
import { offerSafetyCheck, signInDialog } from "./sign-in.js";

/** Resolves when the page has the language of the account to which she has last signed in here. */
export let languageTaken = Promise.resolve();

/** Show the page in the account's language. A reload would interrupt whatever she has signed in for. */
async function takeLanguage() {
  const account = await myAccount().catch(() => null);
  if (account && changeLanguage(account.language)) {
    setPreference("language", account.language);
    announcePerson();
  }
}

/** Open the sign-in dialog if nobody is signed in. Resolves to whether somebody is signed in afterwards. @param {string} why */
export async function signedIn(why) {
  return Boolean(await person()) || askToSignIn(why);
}

/** Open the sign-in dialog, and resolve to whether somebody has signed in. @param {string} why */
export async function askToSignIn(why) {
  const form = await signInDialog(why);
  await followPerson();
  if (form) {
    // An SOS must not wait for this.
    languageTaken = takeLanguage();
  }
  // Do not interrupt somebody who signed in for a reason, such as an SOS.
  if (form === "reset_password" && !why && location.pathname !== "/safety") {
    languageTaken.then(offerSafetyCheck);
  }
  return Boolean(form);
}
