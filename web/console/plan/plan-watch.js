// @ts-check
// The planner's lines about the watch: who would be alerted, and how the walk is watched.

import { unreachableText } from "../account/unreachable.js";
import { byId, inputById, say } from "../shared/dom.js";
import { preference, setPreference } from "../shared/preferences.js";
import { t } from "../shared/words.js";
import { onPerson } from "../state/person.js";
import { onState, state } from "../state/state.js";
import { chooseWatch } from "../walk/watch-choice.js";
import { whoIsTold } from "../walk/watch-state.js";

export function drawWatch() {
  const [contacts, watchBy] = [state.contacts, preference("watchBy")];
  const isAlone = state.person !== null && contacts?.length === 0;
  say(byId("plan-told"), state.person && contacts ? whoIsTold(contacts) : "");
  byId("plan-told").className = isAlone ? "urgent" : "";
  say(byId("plan-unreachable"), unreachableText(state.unreachable));
  byId("plan-invite").hidden = !isAlone || state.invited.length > 0;
  byId("arrival-choice").hidden = isAlone;
  say(byId("plan-watch-by"), state.person && watchBy ? t(`by_${watchBy}_short`) : "");
}

/** @param {(id: string, action: () => Promise<unknown>) => void} onPress */
export function beginWatch(onPress) {
  inputById("tell-arrival").checked = preference("tellArrival");
  byId("tell-arrival").onchange = () => setPreference("tellArrival", inputById("tell-arrival").checked);
  onPress("plan-watch-by", () => chooseWatch("change").then(drawWatch));
  onState(["contacts", "invited", "unreachable"], drawWatch);
  onPerson(drawWatch);
}
