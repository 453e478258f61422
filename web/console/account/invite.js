// @ts-check
// Invite somebody to be an emergency contact.

import { t } from "../shared/words.js";
import { change } from "../state/state.js";
import { withCallingCode } from "./phone.js";

/** The ids of invitations that got no response, by their contents. A retry with the same id counts as the same call. @type {Map<string, string>} */
const unanswered = new Map();

/**
 * Send an invitation, and resolve to the new contact.
 * @param {{name: string, from_name: string, language: string}} names
 * @param {string} typed A phone number or an e-mail address, as the walker typed it.
 */
export async function invite(names, typed) {
  const address = await withCallingCode(typed);
  const given = { ...names, channel: address.includes("@") ? "email" : "sms", address };
  const key = JSON.stringify(given);
  const contact_id = unanswered.get(key) ?? crypto.randomUUID();
  unanswered.set(key, contact_id);
  const contact = await change("add_contact", { contact_id, ...given });
  unanswered.delete(key);
  return contact;
}

/** Return the sentences that say whether a contact's invitation was sent. @param {any} contact */
export const invitationState = ({ name, channel, address, has_provider }) =>
  has_provider === false ? `${t("invitation_not_sent", { name })} ${t(`no_provider_${channel}`)}` : t("invitation_sent", { name, address });
