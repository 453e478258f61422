// The dialog to sign in, sign up, or take another password.

import { rpc } from "../shared/call.js";
import { showDialog } from "../shared/dialog.js";
import { byId, make, say } from "../shared/dom.js";
import { addressArgument } from "./own-account.js";
import { showCallingCode, withCallingCode } from "./phone.js";
import { askCode, resetPassword, signIn, signUp } from "./session.js";
import { language, reason, t } from "../shared/words.js";

const dialog = byId("sign-in");

// Which form is shown: sign_in, or sign_up and reset_password, which need a code first.
let form = "sign_in";
let isCodeSent = false;
// Who may sign up. Until the server has said so, the form offers everything, and the server refuses what it must.
let policy = { state: "open", domains: [] };

const address = async () => addressArgument(await withCallingCode(byId("address").value));

function show(name) {
  form = name;
  isCodeSent = false;
  draw();
}

function drawPolicy() {
  const state = form === "sign_up" ? policy.state : "open";
  const notices = { open: "", closed: t("error_SR055"), limited: t("error_SR056", { details: policy.domains.join(", ") }) };
  say(byId("sign-up-policy"), notices[state]);
  byId("address-label").textContent = t(state === "limited" ? "email_address" : "address");
  byId("address").inputMode = state === "limited" ? "email" : "";
  byId("address-field").hidden = byId("sign-in-go").hidden = state === "closed";
  byId("sign-up-consent").hidden = form !== "sign_up" || isCodeSent || state === "closed";
  byId("sign-up-sms").hidden = state !== "open";
}

async function showSignUp() {
  show("sign_up");
  policy = await rpc("sign_up_policy", {}, { bearer: null }).catch(() => policy);
  drawPolicy();
}

function draw() {
  const needsPassword = form === "sign_in" || isCodeSent;
  say(byId("sign-in-title"), t(form));
  say(byId("sign-in-trouble"), "");
  drawPolicy();
  say(byId("sign-in-resent"), "");
  byId("code-field").hidden = byId("sign-in-again").hidden = !isCodeSent;
  byId("password-field").hidden = !needsPassword;
  byId("password").autocomplete = form === "sign_in" ? "current-password" : "new-password";
  byId("password-label").textContent = t(form === "sign_in" ? "password" : "new_password");
  byId("sign-in-go").textContent = t(needsPassword ? form : "send_code");
  byId("sign-in-other").textContent = t(form === "sign_in" ? "sign_up" : "sign_in");
  byId("sign-in-forgot").hidden = form !== "sign_in";
}

// Send a code to the address that the field has now, because she may have corrected it.
async function sendCode() {
  const recipient = await address();
  if ((await askCode(recipient, form, language)).has_provider === false) {
    say(byId("sign-in-trouble"), t(recipient.email ? "no_provider_email" : "no_provider_sms"));
    return;
  }
  const isRepeat = isCodeSent;
  isCodeSent = true;
  draw();
  say(byId("sign-in-resent"), isRepeat ? t("code_sent_again") : "");
  byId("code").value = "";
  byId("code").focus();
}

async function go() {
  const password = byId("password").value;
  const code = byId("code").value.trim();
  if (form === "sign_in") {
    await signIn(await address(), password);
  } else if (!isCodeSent) {
    await sendCode();
    return;
  } else if (form === "sign_up") {
    await signUp(await address(), code, password, language);
  } else {
    await resetPassword(await address(), code, password);
    await signIn(await address(), password);
  }
  dialog.close("done");
}

// Do the work of a button, which is disabled meanwhile, and show why it failed.
async function attempt(button, work) {
  button.disabled = true;
  say(byId("sign-in-trouble"), "");
  say(byId("sign-in-resent"), "");
  await work().catch((error) => say(byId("sign-in-trouble"), reason(error)));
  button.disabled = false;
}

export async function offerSafetyCheck() {
  const buttons = [{ label: t("safety_check"), value: "open", isMain: true }, { label: t("not_now") }];
  if (await showDialog(t("reset_done"), make("p", {}, t("reset_remains")), buttons)) {
    location.replace("/safety");
  }
}

// Resolves to the name of the form by which somebody has signed in, or to "".
export function signInDialog(why) {
  show("sign_in");
  say(byId("sign-in-why"), why);
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      byId("password").value = byId("code").value = "";
      resolve(dialog.returnValue === "done" ? form : "");
    };
  });
}

showCallingCode(byId("address"));
byId("sign-in-other").onclick = () => (form === "sign_in" ? showSignUp() : show("sign_in"));
byId("sign-in-forgot").onclick = () => show("reset_password");
byId("sign-in-close").onclick = () => dialog.close("");
byId("sign-in-again").onclick = () => attempt(byId("sign-in-again"), sendCode);
dialog.querySelector("form").onsubmit = (event) => {
  event.preventDefault();
  attempt(byId("sign-in-go"), go);
};
