// @ts-check
var BUTTONS = { invited: ["accept", "decline"], accepted: ["withdraw"], declined: ["accept"], withdrawn: ["accept"] };
var last = "contact_invitation";

// Translates the links to the operator's terms and privacy notice. A link is missing if the operator has not set it.
function namePolicies() {
  ["terms", "privacy"].filter(element).forEach(function (id) {
    put(id, words[id]);
  });
}

function ask(name) {
  last = name;
  call(name, function (status, answer) {
    if (status === 200 && BUTTONS[answer.state]) {
      speak(answer.language);
      var isAccepted = answer.state === "accepted";
      document.title = fill(isAccepted ? words.title_accepted : words.title, { name: answer.from_name });
      put("title", document.title);
      element("banner").className = isAccepted ? "banner good" : "banner";
      link("connect", isAccepted ? words.connect : "", "contacts#connect=" + token);
      put("statement", answer.statement);
      namePolicies();
      put("outcome", answer.is_asked_again ? words.asked_again : words[answer.state] || "");
      put("blocked", answer.text_start_to ? fill(words.blocked, { number: answer.text_start_to }) : "");
      offer(answer.is_asked_again ? ["confirm", "withdraw"] : BUTTONS[answer.state]);
    } else if (answer.code === "SR054") {
      put("outcome", words.gone);
      offer([]);
    } else {
      put("outcome", words.failed);
      offer(["retry"]);
    }
  });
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
  ask(last);
};

offer([]);
if (token) {
  put("outcome", "…");
  ask("contact_invitation");
} else {
  put("outcome", words.incomplete);
}
