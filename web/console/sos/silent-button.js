// @ts-check
// The button of the silent SOS. She cannot see that SOS afterwards, so a finger or a mouse must hold the button down.

import { isHitThroughBackdrop } from "../shared/beside-dialogs.js";
import { byId } from "../shared/dom.js";
import { t } from "../shared/words.js";

const HOLD_MS = 800;
const HINT_MS = 3000;
/** The click of a finger follows its release within this time. */
const CLICK_MS = 500;

/** Return whether a pointer is on the button, which an open dialog may cover with its backdrop. @param {PointerEvent} event */
const isOnButton = (event) => byId("silent-sos").contains(/** @type {Node} */ (event.target)) || isHitThroughBackdrop(event, "silent-sos");

/** Return whether a screen reader has made this event. Its double tap is deliberate, and cannot be held. @param {PointerEvent} event */
const isSimulated = ({ width, height, pressure, pointerType }) => width * height === 0 || (pointerType === "mouse" && pressure === 0);

/** @param {() => void} raise */
export function beginSilentButton(raise) {
  const button = byId("silent-sos");
  const label = /** @type {HTMLElement} */ (button.firstElementChild);
  let timer = 0;
  let isDown = false;
  let releasedAt = -Infinity;

  function release() {
    if (!isDown) {
      return;
    }
    if (button.classList.contains("held")) {
      label.textContent = t("silent_hold");
      setTimeout(() => (label.textContent = t("silent_sos")), HINT_MS);
    }
    clearTimeout(timer);
    button.classList.remove("held");
    isDown = false;
    releasedAt = performance.now();
  }

  addEventListener("pointerdown", (event) => {
    if (isOnButton(event) && event.button === 0 && !isSimulated(event) && !isDown) {
      isDown = true;
      button.classList.add("held");
      timer = setTimeout(() => {
        button.classList.remove("held");
        raise();
      }, HOLD_MS);
    }
  });
  addEventListener("pointerup", release);
  addEventListener("pointercancel", release);
  // A long press would open the browser's menu, which cancels it.
  addEventListener("contextmenu", (event) => isDown && event.preventDefault());
  addEventListener("keydown", () => (releasedAt = -Infinity));
  button.onclick = () => performance.now() - releasedAt > CLICK_MS && raise();
}
