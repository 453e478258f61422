// @ts-check
// The playground's page. The story runs in ops/cli/demo/play.py; this script shows it, and sends the visitor's choices.

import { byId, make, say } from "../console/shared/dom.js";
import { showMessages } from "./messages.js";
import { showPhone } from "./phone.js";
import { openCity, showWalker } from "./walker.js";

const STORY_MS = 300;
const OUTBOX_MS = 1500;
const STAGES = {
  idle: ["See a walk being watched", "Robin and her friend Sam are made up. Every call that they make to this platform is real."],
  starting: ["Robin is getting ready", "She signs in, and Sam and Alex agree to be her emergency contacts."],
  walking: ["Robin takes the safest way home", "The platform is watching her walk. You decide what happens next."],
  arriving: ["Robin is nearly home", "She has asked the platform to tell Sam when she arrives."],
  arrived: ["Robin is home", "Sam gets one message, and nobody was alarmed."],
  stopped: ["Robin has stopped", "The story skips ahead to the time at which she should be home."],
  late: ["Robin is late", "The platform asks her first. Here she has 5 seconds to answer, instead of 5 minutes."],
  overdue: ["Robin does not answer", "She gets a last warning before her contacts are alerted."],
  alarm: ["Robin may need help", "Now you are Sam. When his message comes, open its link and say that you will help."],
  answered: ["{helper} is helping", "The alarm is answered. Robin is told, and the escalation pauses."],
  closed: ["{closer} says that Robin is safe", "The alarm is closed. A contact who knows better can still reopen it."],
  safe: ["Robin is safe", "The alarm is over, and her contacts get the all-clear."],
  ended: ["The alarm is over", "It can no longer be reopened."],
  failed: ["The walk has stopped", ""],
};

const buttons = [...byId("choices").querySelectorAll("button")].filter((button) => button.value);
let shownStrip = "";

function showStrip({ calls, partitions }) {
  if (shownStrip === JSON.stringify([calls, partitions])) {
    return;
  }
  shownStrip = JSON.stringify([calls, partitions]);
  const item = ({ function: name, server, ms, count }) =>
    make("li", { class: server }, make("code", {}, name), make("span", {}, `${server} · ${ms} ms`, count > 1 ? ` · ${count}×` : ""));
  byId("calls").replaceChildren(...calls.map(item));
  const leaves = partitions.flatMap(({ name, positions }) => [
    "Partition ",
    make("code", {}, name),
    ` took ${positions} of her positions. `,
  ]);
  byId("partitions").replaceChildren(...(leaves.length ? leaves : ["Each SQL function appears here, with the server that answered it."]));
}

function showStory(state) {
  const [headline, detail] = STAGES[state.stage];
  const names = { helper: state.helpers[0], closer: state.closed_by };
  byId("story").dataset.stage = state.stage;
  const named = headline.replace(/\{(\w+)\}/, (_, who) => names[who] ?? "A contact");
  say(byId("headline"), named);
  say(byId("detail"), state.error || detail);
  for (const button of buttons) {
    button.hidden = !state.choices.includes(button.value);
  }
  showWalker(state.walk);
  showPhone(state);
  showStrip(state);
}

/** Request JSON and show it, or say that the playground does not answer. */
async function load(path, show, method = "GET") {
  const found = await fetch(path, { method })
    .then((answer) => answer.json())
    .catch(() => null);
  say(byId("trouble"), found ? "" : "The playground does not answer. Start it with “make up”.");
  if (found) {
    show(found);
  }
}

async function poll(path, show, pauseMs) {
  if (!document.hidden) {
    await load(path, show);
  }
  setTimeout(() => poll(path, show, pauseMs), pauseMs);
}

for (const button of buttons) {
  button.onclick = () => {
    byId("headline").focus();
    load(`/play/${button.value}`, showStory, "POST");
  };
}
poll("/play", showStory, STORY_MS);
poll("/messages", (messages) => showMessages(byId("messages"), messages), OUTBOX_MS);
openCity();
