// @ts-check
// Keeps the focus on the pages of walkers and contacts. Browsers drop it when its control is hidden, removed or disabled, and a screen
// reader then starts again at the top. It goes to the nearest heading instead, and never to a button, which a stray key could press.
(function () {
  var REGIONS = "dialog, section, main";
  /** The element that had the focus last. @type {HTMLElement | null} */
  var focused = null;
  /** Its region, which a removed element no longer knows. @type {Element | null} */
  var region = null;
  var wasDisabled = false;

  /** @param {Element | null} element */
  function isShown(element) {
    return element !== null && element.getClientRects().length > 0 && getComputedStyle(element).visibility !== "hidden";
  }

  function focusHeading() {
    var scope = (isShown(region) && region) || document.querySelector("dialog[open]") || document.querySelector("main") || document.body;
    var heading = Array.prototype.filter.call(scope.querySelectorAll("h1, h2"), isShown)[0] || scope;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
  }

  function keepFocus() {
    var active = document.activeElement;
    // This test needs no layout, so it costs little on a page that changes often.
    if (!focused || (active && active !== document.body && !active.closest("[hidden], dialog:not([open])"))) {
      return;
    }
    if (!isShown(focused)) {
      focusHeading();
    } else if (focused.hasAttribute("disabled")) {
      wasDisabled = true;
    } else if (wasDisabled) {
      focused.focus({ preventScroll: true }); // The button was only waiting for the server.
    }
  }

  // Browsers from before 2016 lack `closest`.
  if ("closest" in document.body) {
    document.addEventListener("focusin", function (event) {
      focused = /** @type {HTMLElement} */ (event.target);
      region = focused.closest(REGIONS);
      wasDisabled = false;
    });
    // A style sheet can hide a control too, which the observer does not see.
    document.addEventListener("focusout", function () {
      wasDisabled = focused !== null && focused.hasAttribute("disabled");
      setTimeout(keepFocus);
    });
    new MutationObserver(keepFocus).observe(document.body, {
      subtree: true,
      childList: true,
      attributes: true,
      attributeFilter: ["hidden", "open", "disabled"]
    });
  }
})();
