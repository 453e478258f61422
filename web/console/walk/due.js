// @ts-check
// Which deadlines of a watch still count after its alarm has ended.

/** Return whether an alarm has covered this deadline, so that the server no longer asks about it. @param {any} watch @param {string} at */
export const isExcused = (watch, at) => watch.reason === "alert_ended" && Date.parse(at) <= Date.parse(watch.state_since);

/** Return when the arrival is due, or the next check-in if only that is left. @param {any} watch @returns {string | null} */
export function deadlineOf(watch) {
  const arrival = watch.arrival_due_at ?? watch.expected_at;
  return isExcused(watch, arrival) ? watch.next_check_in_at : arrival;
}
