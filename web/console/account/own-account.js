// @ts-check
// Requests about the signed-in person's account: their details, message language, data export and account deletion.

import { api, rpc } from "../shared/call.js";
import { SafeRouteError } from "../shared/client.js";
import { recall } from "../shared/preferences.js";
import { state } from "../state/state.js";

const EXPORT_POLL_MS = 1500;

const authorization = async () => ({ Authorization: `Bearer ${await api.auth.token()}` });

/** @param {string} method @param {string} path @param {object} [given] @returns {Promise<any>} */
export const accountRequest = (method, path, given) =>
  // She is signed in and has typed no address, so a failed sign-in can only mean the password.
  api.auth
    .request(method, path, given)
    .catch((error) => Promise.reject(error.code === "SR040" ? new SafeRouteError(401, "password") : error));

/** Return a phone number or e-mail address as the argument that /auth expects. @param {string} text */
export const addressArgument = (text) => (text.includes("@") ? { email: text } : { phone: text });

export const myAccount = () => accountRequest("GET", "/auth/me");
/** Set the language of the messages that the person gets. @param {string} language */
export const setMessageLanguage = (language) => accountRequest("PATCH", "/auth/me", { language });
/** @param {string} password */
export const deleteAccount = (password) => accountRequest("DELETE", "/auth/account", { password });

/** Ask the server to export the person's data, wait until the export is ready, and resolve to the ZIP file. */
export async function exportData() {
  // Reuse a pending export, which may have been requested before the page was reloaded.
  const isPending = ({ kind, state }) => kind === "export" && ["queued", "running"].includes(state);
  let report =
    (await rpc("my_reports")).find(isPending) ?? (await rpc("request_report", { report_id: crypto.randomUUID(), kind: "export" }));
  while (isPending(report)) {
    await new Promise((resolve) => setTimeout(resolve, EXPORT_POLL_MS));
    report = await rpc("report_status", { report_id: report.report_id });
  }
  if (report.state === "failed") {
    throw new SafeRouteError(500, "export");
  }
  const noConnection = () => Promise.reject(new SafeRouteError(0, ""));
  const answer = await fetch(`/reports/${report.report_id}`, { headers: await authorization() }).catch(noConnection);
  if (!answer.ok) {
    throw new SafeRouteError(answer.status, "export");
  }
  return answer.blob().catch(noConnection);
}

/**
 * Add the walker's name and phone number to the share link of a walk, unless the walker has chosen anonymous links.
 * Both go in the URL's fragment, after the #, so the server never sees them.
 * @param {string} link
 */
export async function personalLink(link) {
  if (recall("anonymousLinks")) {
    return link;
  }
  const account = await myAccount().catch(() => null);
  const values = Object.entries({ name: state.allContacts?.[0]?.from_name, tel: account?.phone }).filter(([, value]) => value);
  return link + values.map(([key, value]) => `&${key}=${encodeURIComponent(value)}`).join("");
}
