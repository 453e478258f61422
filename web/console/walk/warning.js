// @ts-check
// The dialog that warns the walker before the contacts are alerted. It shows the reason, the deadline and a button to check in.

import { buttonsReportingTo } from "../shared/buttons.js";
import { now } from "../shared/clock.js";
import { byId, dialogById, say } from "../shared/dom.js";
import { ring } from "../shared/sound.js";
import { clock, has, reason, t } from "../shared/words.js";
import { callForHelp } from "../sos/help.js";
import { isSilenced, mayMakeSound } from "../sos/silence.js";
import { isExcused } from "./due.js";
import { askToEndWalk } from "./end-walk.js";
import { onTracking, tracking } from "./tracking.js";
import { checkIn, extendWalk } from "./watch-changes.js";

const REMINDER_MS = 120000;
const RING_EVERY_MS = 15000;

let rungAt = 0;
/** The id of the warning that the walker closed without answering, so that it is not shown again. */
let dismissed = "";

/** @param {string} interval A PostgreSQL interval as text, such as "00:05:00". */
const milliseconds = (interval) => 1000 * interval.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);

/** @returns {{id: string, cause: string, deadline: string} | null} */
function currentWarning() {
  const { watch } = tracking;
  if (watch?.state === "late" || watch?.state === "overdue") {
    const isAtDoor = watch.reason === "at_destination";
    const steps = watch.state === "late" && !isAtDoor ? 2 : 1;
    const time = clock(Date.parse(watch.state_since) + steps * milliseconds(watch.grace));
    const deadline = t(isAtDoor ? "deadline_at_door" : watch.would_tell.length ? "deadline" : "tell_nobody", { time });
    return { id: watch.state_since, cause: watch.is_riding && watch.reason === "deviation" ? "ride" : watch.reason, deadline };
  }
  if (watch?.state === "active" && !isExcused(watch, watch.next_check_in_at) && Date.parse(watch.next_check_in_at) - now() < REMINDER_MS) {
    return { id: watch.next_check_in_at, cause: "check_in", deadline: t("deadline_check_in", { time: clock(watch.next_check_in_at) }) };
  }
  return null;
}

function draw() {
  const [dialog, warning] = [dialogById("warning"), currentWarning()];
  // Show no warning during an SOS: it would cover the alert, and its sound could give away a walker who is hiding.
  if (!warning || warning.id === dismissed || byId("sos").dataset.state) {
    dialog.close();
    return;
  }
  if (isSilenced()) {
    dialog.close();
    // Keep asking, so that the warning returns once the silent alert is over.
    mayMakeSound();
    return;
  }
  const isAtDoor = warning.cause === "at_destination";
  // Offer no "I'm OK" at the arrival time. A walker who is home would tap it and fall asleep, and the watch would go on to an alarm.
  const isOverdue = warning.cause === "overdue";
  say(byId("warning-title"), t(isAtDoor || isOverdue ? "ask_arrived" : "ask_ok"));
  say(byId("warning-why"), has(`why_${warning.cause}`) ? t(`why_${warning.cause}`) : "");
  say(byId("warning-deadline"), warning.deadline);
  say(byId("warning-ok"), t(isAtDoor ? "arrived" : "i_am_ok"));
  byId("warning-ok").hidden = isOverdue;
  byId("warning-later").hidden = !isAtDoor && !isOverdue;
  byId("warning-arrived").className = isOverdue ? "first big" : "";
  byId("warning-arrived").hidden = isAtDoor;
  if (!dialog.open) {
    say(byId("warning-trouble"), "");
    dialog.showModal();
    rungAt = 0;
  }
  if (Date.now() - rungAt > RING_EVERY_MS) {
    rungAt = Date.now();
    ring().then(() => isSilenced() && dialog.close());
  }
}

export function beginWarnings() {
  const answerWith = buttonsReportingTo(byId("warning-trouble"), (error) => (error.isPassing ? t("answer_not_sent") : reason(error)));
  const dismiss = () => {
    dismissed = currentWarning()?.id ?? "";
    dialogById("warning").close();
  };
  answerWith("warning-ok", checkIn);
  answerWith("warning-later", async () => {
    await extendWalk();
    if (tracking.queuedDeadline) {
      say(byId("warning-trouble"), t("time_not_sent", { time: clock(tracking.queuedDeadline) }));
    } else if (currentWarning()?.cause === "overdue") {
      // More time does not end a second concern, such as a missed check-in.
      await checkIn();
    }
  });
  answerWith("warning-arrived", () => askToEndWalk(true));
  byId("warning-close").onclick = dialogById("warning").oncancel = dismiss;
  byId("warning-sos").onclick = () => {
    dismiss();
    callForHelp();
  };
  onTracking(draw);
}
