// @ts-check
// Show messages of the outbox, with their codes and links ready to click.

import { make } from "../console/shared/dom.js";

/**
 * @typedef {{id: string, channel: string, to: string, written_at: string, subject: string | null, text: string, code: string | null,
 *   links: string[]}} Message
 */

const CHANNELS = { sms: "SMS", voice: "Call", email: "E-mail" };

/** Return a message's links to the platform. Any other address stays text, because a person may have written it. @param {Message} message */
export const ownLinks = (message) => message.links.filter((link) => link.startsWith(`${document.body.dataset.platform}/`));

/** @param {string} code */
function copyButton(code) {
  const outcome = make("span", { role: "status", class: "soft small" });
  const onclick = async () => {
    outcome.textContent = await navigator.clipboard.writeText(code).then(
      () => " (copied)",
      () => " (could not copy)",
    );
  };
  return [make("button", { type: "button", "aria-label": `Copy ${code}`, onclick }, code), outcome];
}

/** @param {Message} message */
function item(message) {
  const words = message.text.split(/(\s+)/).flatMap((word) => {
    const link = ownLinks(message).findLast((each) => word.startsWith(each));
    if (link) {
      return [make("a", { href: link, target: "_blank" }, link), word.slice(link.length)];
    }
    return message.code && word.startsWith(message.code) ? [...copyButton(message.code), word.slice(message.code.length)] : word;
  });
  const time = new Date(message.written_at).toLocaleTimeString("en-GB");
  return make(
    "li",
    { "data-id": message.id },
    make("p", { class: "soft small" }, make("strong", {}, `${CHANNELS[message.channel]} to ${message.to}`), ` ${time}`),
    make("p", { class: "text" }, message.subject && make("strong", {}, message.subject), words),
  );
}

/**
 * Make a list show these messages, the newest first. Those that it already shows stay, and so keep the focus.
 * @param {HTMLElement} list
 * @param {Message[]} messages
 */
export function showMessages(list, messages) {
  const missing = new Map(messages.map((message) => [message.id, message]));
  for (const shown of list.querySelectorAll("li")) {
    if (!missing.delete(shown.dataset.id ?? "")) {
      shown.remove();
    }
  }
  list.prepend(...[...missing.values()].map(item));
}
