// @ts-check
// The forms in which the walker sets her deadline, and writes the note that her contacts see in an alarm.

import { SafeRouteError } from "../shared/client.js";
import { showForm } from "../shared/dialog.js";
import { make, say } from "../shared/dom.js";
import { clock, minutes as duration, t } from "../shared/words.js";
import { inMinutes, MOST_MINUTES } from "./watch-changes.js";

export const USUAL_MINUTES = 20;
const STEP_MINUTES = 5;
const NOTE_LENGTH = 200;

/** @param {string} note */
export function noteField(note) {
  const input = make("input", { value: note, maxlength: NOTE_LENGTH, autocomplete: "off", placeholder: t("note_example") });
  return { label: make("label", {}, make("span", {}, t("note_label")), input), read: () => input.value.trim() };
}

/** Say when she is checked on. A plan for later has no time of day yet. @param {number} minutes @param {boolean} isLater */
export const whenAsked = (minutes, isLater) =>
  isLater ? t("asks_after", { duration: duration(minutes * 60) }) : t("asks_at", { time: clock(inMinutes(minutes)) });

/** @param {number} minutes @param {string} id @param {boolean} isLater Whether the minutes count from a later start. */
export function minutesField(minutes, id, isLater = false) {
  const input = make("input", { id, type: "number", inputmode: "numeric", min: 1, max: MOST_MINUTES, value: minutes });
  const due = make("p", { class: "due", role: "status" });
  const isValid = () => input.valueAsNumber >= 1 && input.valueAsNumber <= MOST_MINUTES;
  const draw = () => say(due, isValid() ? whenAsked(input.valueAsNumber, isLater) : "");
  /** @param {string} key @param {string} sign @param {number} change */
  const stepButton = (key, sign, change) => {
    const onclick = () => {
      const stepped = Math.round((input.valueAsNumber || 0) / STEP_MINUTES) * STEP_MINUTES + change;
      input.value = Math.min(MOST_MINUTES, Math.max(1, stepped));
      draw();
    };
    return make("button", { type: "button", "aria-label": t(key), "data-instant": true, onclick }, sign);
  };
  const read = () => {
    if (!isValid()) {
      throw new SafeRouteError(422, "minutes");
    }
    return input.valueAsNumber;
  };
  input.oninput = draw;
  draw();
  const stepper = make(
    "div",
    { class: "stepper" },
    stepButton("time_earlier", "−", -STEP_MINUTES),
    input,
    stepButton("time_later", "+", STEP_MINUTES),
  );
  const label = make("label", { for: id }, make("span", {}, t(isLater ? "time_minutes_later" : "time_minutes")));
  return { elements: [label, stepper, due], read, draw };
}

/**
 * Ask in how many minutes she is to be checked on, and pass the answer to `action`. Resolves to whether that succeeded.
 * @param {{title: string, why?: string, label: string, minutes: number, note?: string, isLater?: boolean}} form With `note`, it has a field for one.
 * @param {(minutes: number, note: string) => unknown} action
 */
export async function askForTime({ title, why, label, minutes, note, isLater }, action) {
  const [time, text] = [minutesField(Math.ceil(minutes), "minutes", isLater), note === undefined ? null : noteField(note)];
  const content = [why ? make("p", { class: "soft" }, why) : null, ...time.elements, text?.label];
  const submit = async () => {
    await action(time.read(), text?.read() ?? "");
    return true;
  };
  return Boolean(await showForm(title, content, { label, action: submit }));
}

/** @param {string} note @param {(note: string) => Promise<unknown>} action */
export function askForNote(note, action) {
  const { label, read } = noteField(note);
  return showForm(t("note"), [label], { label: t("done"), action: () => action(read()) });
}
