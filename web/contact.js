// @ts-check
var BUTTONS = { invited: ["accept", "decline"], accepted: ["withdraw"], declined: ["accept"], withdrawn: ["accept"] };
var last = "contact_invitation";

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

var lastArguments;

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

function ask(name, given) {
  last = name;
  lastArguments = given;
  call(
    name,
    function (status, answer) {
      if (status === 200 && BUTTONS[answer.state]) {
        speak(answer.language);
        var isAccepted = answer.state === "accepted";
        document.title = fill(isAccepted ? words.title_accepted : words.title, { name: answer.from_name });
        put("title", document.title);
        element("banner").className = isAccepted ? "banner good" : "banner";
        link("connect", isAccepted ? words.connect : "", "contacts#connect=" + token);
        showPoints(answer.from_name);
        put("statement", answer.statement);
        namePolicies();
        put("outcome", answer.is_asked_again ? words.asked_again : words[answer.state] || "");
        put("blocked", answer.text_start_to ? fill(words.blocked, { number: answer.text_start_to }) : "");
        showMessengers(answer.messengers || []);
        offer(answer.is_asked_again ? ["confirm", "withdraw"] : BUTTONS[answer.state]);
      } else if (isRefusal(answer)) {
        put("outcome", words.gone);
        offer([]);
      } else {
        put("outcome", words.failed);
        offer(["retry"]);
      }
    },
    given
  );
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
// A contact who comes back from Telegram sees that the chat is connected.
document.addEventListener("visibilitychange", function () {
  if (!document.hidden && last === "connect_messenger") {
    ask("contact_invitation");
  }
});

offer([]);
if (token) {
  put("outcome", "…");
  ask("contact_invitation");
} else {
  put("outcome", words.incomplete);
}
