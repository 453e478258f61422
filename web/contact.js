// @ts-check
var BUTTONS = { invited: ["accept", "decline"], accepted: ["withdraw"], declined: ["accept"], withdrawn: ["accept"] };
var last = "contact_invitation";
var lastArguments;
var shown = /** @type {any} */ (null);
// Counts the requests, so that a poll which began before an answer is ignored.
var asks = 0;
var isWaiting = false;

// Translates the links to the operator's terms and privacy notice. A link is missing if the operator has not set it.
function namePolicies() {
  ["terms", "privacy"].filter(element).forEach(function (id) {
    put(id, words[id]);
  });
}

// Shows what a contact agrees to in three plain points, above the full statement.
function showPoints(name) {
  ["point_alert", "point_act", "point_free"].forEach(function (id) {
    put(id, fill(words[id], { name: name }));
  });
  element("points").hidden = false;
  put("let_ring", words.let_ring + " " + words.how_to_let_ring);
}

// Adds an element with a text to `parent`.
function append(parent, tag, text) {
  var child = parent.appendChild(document.createElement(tag));
  child.textContent = text;
  return child;
}

function showMessenger(messenger) {
  var section = element("messengers");
  var isOffered = messenger.state === "offered";
  var name = { name: words["name_" + messenger.channel] };
  var parts = (messenger.url || "").split("/");
  if (!isOffered) {
    append(section, "h2", name.name).className = "label";
    append(section, "p", fill(words[messenger.channel + "_" + messenger.state], { server: parts[2] }));
  }
  if (messenger.url && messenger.state === "connected") {
    append(section, "code", parts[parts.length - 1]);
  }
  if (messenger.url) {
    var open = append(section, "a", fill(words.open_messenger, name));
    open.className = "action";
    open.href = messenger.url;
    open.rel = "noreferrer";
  }
  append(section, "button", fill(isOffered ? words.connect_messenger : words.disconnect_messenger, name)).onclick = function () {
    ask(isOffered ? "connect_messenger" : "disconnect_messenger", { channel: messenger.channel });
  };
}

function showMessengers(messengers) {
  element("messengers").textContent = "";
  messengers.forEach(showMessenger);
  put("messengers-read", messengers.length ? words.messengers_read : "");
}

function showInvitation(invitation) {
  var isAccepted = invitation.state === "accepted";
  speak(invitation.language);
  document.body.className = "";
  document.title = fill(isAccepted ? words.title_accepted : words.title, { name: invitation.from_name });
  put("title", document.title);
  element("banner").className = isAccepted ? "banner good" : "banner";
  link("connect", isAccepted ? words.connect : "", "contacts#connect=" + token);
  showPoints(invitation.from_name);
  put("statement", invitation.statement);
  namePolicies();
  put("outcome", invitation.is_asked_again ? words.asked_again : words[invitation.state] || "");
  put("blocked", invitation.text_start_to ? fill(words.blocked, { number: invitation.text_start_to }) : "");
  showMessengers(invitation.messengers || []);
  offer(invitation.is_asked_again ? ["confirm", "withdraw"] : BUTTONS[invitation.state]);
}

// Hides the invitation, of which nothing is true any more.
function showGone() {
  document.body.className = "gone";
  document.title = texts.en.service;
  put("title", document.title);
  element("banner").className = "banner";
  put("outcome", words.gone);
  offer([]);
}

// Shows the server's answer. Returns false if the request has failed instead.
function take(status, answer) {
  if (status === 200 && BUTTONS[answer.state]) {
    shown = answer;
    showInvitation(answer);
  } else if (isRefusal(answer)) {
    shown = null;
    showGone();
  } else {
    return false;
  }
  return true;
}

function ask(name, given) {
  last = name;
  lastArguments = given;
  asks += 1;
  askedAt = Date.now();
  isWaiting = true;
  call(
    name,
    function (status, answer) {
      isWaiting = false;
      if (!take(status, answer)) {
        put("outcome", words.failed);
        offer(["retry"]);
      }
    },
    given
  );
}

// Follows what happens elsewhere: the walker removes him, he answers by SMS or with his code, or he starts the chat in Telegram.
function poll() {
  if (isWaiting) {
    return;
  }
  var number = ++asks;
  askedAt = Date.now();
  post("contact_invitation", function (status, answer) {
    // Drawing an unchanged invitation would clear the selected topic, and the notice that his last answer has failed.
    if (number === asks && JSON.stringify(answer) !== JSON.stringify(shown)) {
      take(status, answer);
    }
  });
}

function isAnswered() {
  return Boolean(shown) && shown.state !== "invited";
}

element("accept").onclick = element("confirm").onclick = function () {
  ask("accept_contact");
};
element("decline").onclick = function () {
  ask("decline_contact");
};
element("withdraw").onclick = function () {
  ask("withdraw_contact");
};
element("retry").onclick = function () {
  ask(last, lastArguments);
};

offer([]);
if (token) {
  put("outcome", "…");
  ask("contact_invitation");
  keepPolling(poll, isAnswered);
} else {
  put("outcome", words.incomplete);
}
