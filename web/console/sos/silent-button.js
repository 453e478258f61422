// @ts-check
// The button of the silent SOS. She cannot see that SOS afterwards, so a finger or a mouse must hold the button down.

import { isHitThroughBackdrop } from "../shared/beside-dialogs.js";
import { byId } from "../shared/dom.js";
import { t } from "../shared/words.js";

const HOLD_MS = 800;
const HINT_MS = 3000;
/** The click of a finger follows its release within this time. */
const CLICK_MS = 500;
/** A trembling finger may stray this far from the button. */
const STRAY_PX = 32;

/** Return whether a pointer is on the button, which an open dialog may cover with its backdrop. @param {PointerEvent} event */
const isOnButton = (event) => byId("silent-sos").contains(/** @type {Node} */ (event.target)) || isHitThroughBackdrop(event, "silent-sos");

/** Return whether a screen reader has made this event. Its double tap is deliberate, and cannot be held. @param {PointerEvent} event */
const isSimulated = ({ width, height, pressure, pointerType }) => width * height === 0 || (pointerType === "mouse" && pressure === 0);

/**
 * Return whether a pointer has slid off the button. A finger sends no `pointerleave`, because its first target captures it.
 * @param {PointerEvent} event
 */
function hasSlidOff({ clientX: x, clientY: y }) {
  const { left, right, top, bottom } = byId("silent-sos").getBoundingClientRect();
  return Math.max(left - x, x - right, top - y, y - bottom) > STRAY_PX;
}

/** @param {() => void} raise */
export function beginSilentButton(raise) {
  const button = byId("silent-sos");
  const label = /** @type {HTMLElement} */ (button.firstElementChild);
  let timer = 0;
  /** The id of the pointer that has pressed the button and is still down. @type {number | null} */
  let pointer = null;
  let releasedAt = -Infinity;

  function cancel() {
    if (button.classList.contains("held")) {
      label.textContent = t("silent_hold");
      setTimeout(() => (label.textContent = t("silent_sos")), HINT_MS);
    }
    clearTimeout(timer);
    button.classList.remove("held");
  }

  function release() {
    if (pointer !== null) {
      cancel();
      pointer = null;
      releasedAt = performance.now();
    }
  }

  addEventListener("pointerdown", (event) => {
    if (isOnButton(event) && event.button === 0 && !isSimulated(event) && pointer === null) {
      pointer = event.pointerId;
      button.classList.add("held");
      timer = setTimeout(() => {
        button.classList.remove("held");
        raise();
      }, HOLD_MS);
    }
  });
  addEventListener("pointermove", (event) => event.pointerId === pointer && hasSlidOff(event) && cancel());
  addEventListener("pointerup", release);
  addEventListener("pointercancel", release);
  // A long press would open the browser's menu, which cancels it.
  addEventListener("contextmenu", (event) => pointer !== null && event.preventDefault());
  addEventListener("keydown", () => (releasedAt = -Infinity));
  button.onclick = () => performance.now() - releasedAt > CLICK_MS && raise();
}
