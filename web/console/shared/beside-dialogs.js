// @ts-check
// Keep SOS and the quick exit working while a modal dialog is open. Such a dialog takes every tap, and keeps the keyboard inside itself.

import { byId, make } from "./dom.js";
import { t } from "./words.js";

/** The ids of the page's SOS buttons, with the keys of their names. */
const SOS_BUTTONS = { sos: "sos_label", "silent-sos": "silent_sos" };

/** @param {string} id @param {HTMLDialogElement} dialog */
function pressSos(id, dialog) {
  // The dialog of the SOS opens these two, so they would end up in the wrong order.
  if (["nearby", "sign-in"].includes(dialog.id)) {
    dialog.close();
  }
  byId(id).click();
}

/** Return whether a pointer is on the backdrop of a dialog, above the element with this id. @param {MouseEvent} event @param {string} id */
export function isHitThroughBackdrop({ target, clientX: x, clientY: y }, id) {
  const isHit = (/** @type {Element} */ element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return left < x && x < right && top < y && y < bottom;
  };
  return target instanceof HTMLDialogElement && !isHit(target) && isHit(byId(id));
}

/** Return whether a dialog shows her SOS, which a double tap would send twice. @param {HTMLDialogElement} dialog */
const showsOwnSos = (dialog) =>
  dialog.matches("#help:not(.practice)") && Boolean(byId("sos").dataset.state || dialog.dataset.state === "signed_out");

/** @param {MouseEvent} event */
function tapThroughBackdrop(event) {
  const target = /** @type {HTMLDialogElement} */ (event.target);
  if (isHitThroughBackdrop(event, "leave")) {
    byId("leave").click();
  } else if (isHitThroughBackdrop(event, "sos") && !showsOwnSos(target)) {
    pressSos("sos", target);
  }
}

/** End a dialog with SOS buttons for the keyboard and screen readers. They are visible only with the focus. @param {FocusEvent} event */
function addSosButtons({ target }) {
  const dialog = /** @type {Element} */ (target).closest("dialog");
  if (dialog && !dialog.querySelector(".dialog-sos")) {
    for (const [id, key] of Object.entries(SOS_BUTTONS)) {
      const onclick = () => pressSos(id, dialog);
      dialog.append(make("button", { type: "button", class: "dialog-sos danger", "data-instant": true, "data-t": key, onclick }, t(key)));
    }
  }
}

export function beginBesideDialogs() {
  document.body.addEventListener("click", tapThroughBackdrop);
  // Every dialog takes the focus when it opens.
  document.body.addEventListener("focusin", addSosButtons);
}
