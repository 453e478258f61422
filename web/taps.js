// @ts-check
// Makes the second half of a double tap harmless on every page. A control that appears or moves under the finger ignores taps for a moment.
// The other controls, the keyboard and the SOS button never wait.
(function () {
  // A control with data-instant is exempt.
  var CONTROLS = "a, button, label, [role=option]";
  // How long a new control ignores taps, and how long the tapped button does.
  var NEW_MS = 1000;
  var TAPPED_MS = 500;
  // A second tap lands at most this far from the first.
  var FINGER_PX = 24;
  // On a slow network, the page may react this long after the tap.
  var REACTION_MS = 20000;

  // The braces are spaced, because this file is included in Jinja templates.
  /** @typedef { {x: number, y: number} } Spot */
  /** @typedef { {control: Element, text: string | null, box: DOMRect} } Seen */
  /** The last tap, with the controls that are near it. @type {(Spot & {at: number, seen: Seen[]}) | null} */
  var tap = null;

  /** @param {ParentNode} parent @param {string} selector @returns {Element[]} */
  function all(parent, selector) {
    return Array.prototype.slice.call(parent.querySelectorAll(selector));
  }

  /** @param {DOMRect} box @param {Spot} spot @param {number} margin */
  function covers(box, spot, margin) {
    return box.width > 0 && Math.max(box.left - spot.x, spot.x - box.right, box.top - spot.y, spot.y - box.bottom) <= margin;
  }

  /** Returns the controls near a spot, without those behind a dialog. @param {Spot} spot @returns {Seen[]} */
  function controlsNear(spot) {
    var top = document.elementFromPoint(spot.x, spot.y);
    return all((top && top.closest("dialog")) || document, CONTROLS)
      .map(function (control) {
        return { control: control, text: control.textContent, box: control.getBoundingClientRect() };
      })
      .filter(function (seen) {
        return covers(seen.box, spot, FINGER_PX);
      });
  }

  /** Makes a control ignore taps, by a rule in look.css. @param {Element} control @param {number} milliseconds */
  function settle(control, milliseconds) {
    if (!control.hasAttribute("data-instant")) {
      clearTimeout(Number(control.getAttribute("data-settling")));
      var timer = setTimeout(function () {
        control.removeAttribute("data-settling");
      }, milliseconds);
      control.setAttribute("data-settling", String(timer));
    }
  }

  /** @param {Seen} now @param {Seen} before */
  function isUnchanged(now, before) {
    var moved = Math.max(Math.abs(now.box.left - before.box.left), Math.abs(now.box.top - before.box.top));
    return now.control === before.control && now.text === before.text && moved < FINGER_PX / 2;
  }

  function settleNewControls() {
    if (tap && Date.now() - tap.at < REACTION_MS) {
      var before = tap.seen;
      tap.seen = controlsNear(tap);
      tap.seen.forEach(function (now) {
        if (!before.some(isUnchanged.bind(null, now))) {
          settle(now.control, NEW_MS);
        }
      });
    }
  }

  /** A warning opens by itself, perhaps under a finger that is on its way to another button. @param {MutationRecord} change */
  function settleUnexpectedDialog(change) {
    if (change.attributeName === "open" && !(tap && Date.now() - tap.at < NEW_MS)) {
      all(/** @type {Element} */ (change.target), "dialog[open] button").forEach(function (button) {
        settle(button, NEW_MS);
      });
    }
  }

  /** @param {MouseEvent} event */
  function noteTap(event) {
    if (!event.detail) {
      return; // The keyboard or a script has clicked.
    }
    var spot = { x: event.clientX, y: event.clientY };
    var control = /** @type {Element} */ (event.target).closest(CONTROLS);
    tap = { x: spot.x, y: spot.y, at: Date.now(), seen: controlsNear(spot) };
    var isIgnored = tap.seen.some(function (seen) {
      return seen.control.hasAttribute("data-settling") && covers(seen.box, spot, 0);
    });
    if (control && control.tagName === "BUTTON") {
      settle(control, TAPPED_MS);
    } else if (!control && isIgnored) {
      event.stopPropagation(); // The tap has fallen through the control, and must not reach the map behind it.
    }
  }

  /** An ignored tap must not take the focus from a field that the first tap has opened. @param {MouseEvent} event */
  function keepFocus(event) {
    var spot = { x: event.clientX, y: event.clientY };
    var isIgnored = controlsNear(spot).some(function (seen) {
      return seen.control.hasAttribute("data-settling");
    });
    if (isIgnored && !(/** @type {Element} */ (event.target).closest("input, select, textarea"))) {
      event.preventDefault();
    }
  }

  function forgetTap() {
    tap = null;
  }

  // The first tap may open another page, on which the second one lands.
  function handTapOn() {
    try {
      sessionStorage.setItem("tap", JSON.stringify(tap && { x: tap.x, y: tap.y, at: tap.at, seen: [] }));
    } catch (_error) {
      // The browser refuses storage, so the next page takes every tap.
    }
  }

  function takeTapOver() {
    try {
      // A reload or a step back was not caused by that tap.
      tap = performance.navigation.type === 0 ? JSON.parse(sessionStorage.getItem("tap") || "null") : null;
      sessionStorage.removeItem("tap");
    } catch (_error) {
      // The browser refuses storage.
    }
    settleNewControls();
  }

  // Browsers from before 2016 lack `closest`, and take every tap.
  if ("closest" in document.body) {
    takeTapOver();
    addEventListener("pagehide", handTapOn);
    addEventListener("click", noteTap, true);
    addEventListener("mousedown", keepFocus, true);
    addEventListener("scroll", settleNewControls, true);
    // The finger has moved on: it presses again, or it scrolls.
    ["mousedown", "pointercancel", "wheel"].forEach(function (name) {
      addEventListener(name, forgetTap, true);
    });
    new MutationObserver(function (changes) {
      changes.forEach(settleUnexpectedDialog);
      settleNewControls();
    }).observe(document.body, { subtree: true, childList: true, attributes: true, attributeFilter: ["hidden", "open"] });
  }
})();
