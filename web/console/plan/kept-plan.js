// @ts-check
// The plan outlasts a reload and a visit to another page. It stays in this tab, and is erased with the rest of the person's data.

/** @typedef {import("./places.js").Place | null} End */
/** @typedef {{from: End, to: End, planned: string | null, aversion: number | null, isRide: boolean}} Plan */

const KEY = "saferoute.plan";

/** Store the plan whenever the page leaves the screen, since a phone may then discard it without notice. @param {() => Plan} current */
export function keepPlan(current) {
  const store = () => {
    try {
      const plan = current();
      if (plan.to) {
        sessionStorage.setItem(KEY, JSON.stringify(plan));
      } else {
        sessionStorage.removeItem(KEY);
      }
    } catch {
      // The browser forbids storage, so a reload begins with an empty planner.
    }
  };
  addEventListener("pagehide", store);
  document.addEventListener("visibilitychange", store);
}

/** @returns {Plan | null} */
export function keptPlan() {
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? "null");
  } catch {
    return null;
  }
}
