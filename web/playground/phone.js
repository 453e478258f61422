// @ts-check
// Sam's phone: his messages, and the real page that the link of an alarm opens.

import { buttonById, byId, make, say } from "../console/shared/dom.js";
import { ownLinks, showMessages } from "./messages.js";

/** Sam's page stays open after the alarm, because it is his only confirmation if he has closed the alarm himself. */
const STAGES_WITH_PAGE = ["alarm", "answered", "closed", "safe", "ended"];
const CALM_STAGES = ["idle", "starting", "walking", "arriving"];
const CALM = "Sam is Robin’s emergency contact. His phone stays quiet while all is well.";
const NOT_REACHED = "No message has reached Sam yet. If none comes, run “saferoute check” to see whether the workers are running.";

/** @param {string} link */
const isAlarm = (link) => new URL(link).pathname === "/alert";

/** Show the friend's page for this link, or the messages if there is no link. @param {string} [link] */
function open(link) {
  // The page links to maps of other sites, which cannot be shown in the frame.
  const onload = ({ target }) => target.contentDocument?.head.append(make("base", { target: "_blank" }));
  const frames = link ? [make("iframe", { title: "The page that Sam’s link opens", src: `/alert${new URL(link).hash}`, onload })] : [];
  byId("friend").replaceChildren(...frames);
  byId("friend").hidden = byId("back").hidden = !link;
  byId("inbox").hidden = Boolean(link);
  if (link) {
    byId("back").focus({ preventScroll: true });
    byId("phone").scrollIntoView({ block: "nearest" });
  }
}

/** @param {{stage: string, walk: any, messages: import("./messages.js").Message[]}} state */
export function showPhone({ stage, walk, messages }) {
  const link = messages.flatMap(ownLinks).find(isAlarm);
  if (!STAGES_WITH_PAGE.includes(stage)) {
    open();
  }
  showMessages(byId("texts"), messages);
  say(byId("quiet-phone"), messages.length ? "" : CALM_STAGES.includes(stage) ? CALM : NOT_REACHED);
  byId("answer").hidden = stage !== "alarm";
  buttonById("answer").disabled = !link || !byId("friend").hidden;
  byId("answer").onclick = () => open(link);
  byId("follow").hidden = stage !== "walking";
  byId("follow").setAttribute("href", walk?.link ?? "");
  byId("texts").onclick = (event) => {
    if (stage === "alarm" && event.target instanceof HTMLAnchorElement && isAlarm(event.target.href)) {
      event.preventDefault();
      open(event.target.href);
    }
  };
}

byId("back").onclick = () => {
  open();
  byId("inbox").focus();
};
