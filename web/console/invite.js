// @ts-check
// Invite somebody to be an emergency contact.

import { rpc } from "./call.js";
import { withCallingCode } from "./phone.js";
import { t } from "./words.js";

/**
 * Send an invitation, and resolve to the new contact.
 * @param {{name: string, from_name: string, language: string}} names
 * @param {string} typed A phone number or an e-mail address, as the walker typed it.
 */
export async function invite(names, typed) {
  const address = await withCallingCode(typed);
  return rpc("add_contact", { contact_id: crypto.randomUUID(), ...names, channel: address.includes("@") ? "email" : "sms", address });
}

/** Return the sentences that say whether a contact's invitation was sent. @param {any} contact */
export const invitationState = ({ name, channel, address, has_provider }) =>
  has_provider === false ? `${t("invitation_not_sent", { name })} ${t(`no_provider_${channel}`)}` : t("invitation_sent", { name, address });
