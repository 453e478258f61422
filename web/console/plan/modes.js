// @ts-check
// The planner's choice between a walk, a ride and a timer, and the fields that the last two share.

import { byId, inputById, make } from "../shared/dom.js";
import { onLanguage, t } from "../shared/words.js";
import { minutesField, noteField, USUAL_MINUTES } from "../walk/time-form.js";

/** @typedef {"walk" | "ride" | "timer"} Mode */

/** @type {Mode[]} */
export const MODES = ["walk", "ride", "timer"];
/** The minutes count from the tap on Start, so the time of day below them is redrawn this often. */
const REDRAW_MS = 10000;

/** @type {Mode} */
export let mode = "walk";
/** @type {{time: ReturnType<typeof minutesField>, note: ReturnType<typeof noteField>} | null} */
let fields = null;

/** @param {number} minutes @param {string} note */
const newFields = (minutes, note) => ({ time: minutesField(minutes, "plan-minutes"), note: noteField(note) });

/** @param {Mode} chosen */
export function showMode(chosen) {
  mode = byId("plan").dataset.mode = chosen;
  for (const name of MODES) {
    byId(`mode-${name}`).setAttribute("aria-pressed", String(name === mode));
  }
  fields = mode === "walk" ? null : (fields ?? newFields(USUAL_MINUTES, ""));
  const title = make("h2", {}, t(`${mode}_title`));
  byId("by-time").replaceChildren(...(fields ? [title, ...fields.time.elements, fields.note.label] : []));
}

/** Return the minutes and the note of a ride or a timer, or null for a walk. Throws if the minutes are not valid. */
export const timeAndNote = () => fields && { minutes: fields.time.read(), note: fields.note.read() };

onLanguage(() => {
  const [minutes, note] = [inputById("plan-minutes")?.valueAsNumber, fields?.note.read() ?? ""];
  fields &&= newFields(minutes, note);
  showMode(mode);
});
setInterval(() => fields?.time.draw(), REDRAW_MS);
