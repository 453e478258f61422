// @ts-check
// Keep the screen on. Safari grants a page's first wake lock only during a tap, and every page of the console is a new page.

/** @type {WakeLockSentinel | null} */
let lock = null;
let isWanted = false;
let isAsking = false;
let isRefused = false;
let onChange = () => {
  // The caller of keepScreenOn replaces this.
};

/** Ask for the lock. Call this inside a tap, before any `await`: a lock that is not wanted yet is released, but allows later ones. */
export async function askForScreen() {
  if (isAsking || (lock && !lock.released)) {
    return;
  }
  isAsking = true;
  lock = (await navigator.wakeLock?.request("screen").catch(() => null)) ?? null;
  isAsking = false;
  isRefused = !lock;
  // The system can take the lock back, for example to save the battery.
  lock?.addEventListener("release", () => {
    isRefused = isWanted;
    onChange();
  });
  if (!isWanted) {
    await lock?.release();
  }
  onChange();
}

/**
 * Say whether the screen should stay on. Call it again when the page becomes visible, because browsers release the lock of a hidden page.
 * @param {boolean} shouldStayOn
 * @param {() => void} listener It is called when `screenProblem` may have changed.
 */
export async function keepScreenOn(shouldStayOn, listener) {
  [isWanted, onChange] = [shouldStayOn, listener];
  await (isWanted ? askForScreen() : lock?.release());
}

/** Return the key of the text that says why the screen may go off although it should stay on, or "" if all is well. */
export const screenProblem = () => (isWanted && isRefused ? (navigator.wakeLock ? "screen_tap" : "screen_unsupported") : "");

addEventListener("click", () => isWanted && askForScreen(), { capture: true });
