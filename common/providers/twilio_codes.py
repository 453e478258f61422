"""The Twilio error codes that we handle: https://www.twilio.com/docs/api/errors."""

import phonenumbers

PASSING_ANSWERS = frozenset({20429, 21611, 22005})
"""Retryable API errors: too many concurrent requests, or a full queue of messages or calls."""
PASSING_REPORTS = frozenset({14107, 30001, 30003, 30017, 30022})
"""Retryable values of `ErrorCode` in the status callback of an SMS that Twilio had accepted. They
mean too many messages between two numbers, a full queue, a phone that is off or out of reach, a
congested network, or a carrier's rate limit.
"""
DEAD_NUMBER = frozenset({21211, 21614})
"""API errors which say that the number is invalid, or takes no SMS."""
BLOCKED = 21610
"""The recipient has opted out by texting STOP. Twilio rejects messages to them from that sender
until they text START.
"""
WRONG_SENDER = frozenset({21606, 21612, 21659})
"""This sender cannot reach this number, but another of our senders may."""
ACCOUNT_RETRY_S = 60
"""Seconds between attempts to send a message that fails because of a problem with our Twilio
account, such as missing credit. Only an operator can fix such a problem.
"""
_UNREGISTERED = "the sender is not registered for {country}: "
_UNREACHABLE = (
    "the sender cannot reach {country}: set SAFEROUTE_TWILIO_CODES_NUMBER to a number that can, "
    "or add a provider for that country"
)
_DAILY_CAP = "a carrier's daily cap is used up: have it raised, and state it in ops.senders"
_FRAUD_FILTER = "the fraud filter blocks this number for now: add it to Twilio's Global Safe List"
_ACCOUNT_PROBLEMS = {
    **dict.fromkeys(map(str, WRONG_SENDER), _UNREACHABLE),
    "10004": "too many calls at once: add a business profile, or state the limit in ops.senders",
    "20005": "the account is not active: add credit, or ask Twilio's support",
    "30002": "the account is suspended: add credit, or ask Twilio's support",
    "21215": "calls to {country} are blocked: allow them in Twilio's Voice Geo Permissions",
    "21408": "SMS to {country} are blocked: allow them in Twilio's Messaging Geo Permissions",
    "21608": "a trial account reaches verified numbers only: upgrade the account",
    "30024": _UNREGISTERED + "complete its registration with the carriers",
    "30032": _UNREGISTERED + "complete its toll-free verification",
    "30034": _UNREGISTERED + "add it to an approved A2P 10DLC campaign",
    "30023": _DAILY_CAP,
    "30027": _DAILY_CAP,
    "30036": "the SMS has expired in Twilio's queue: state the sender's rate in ops.senders",
    "30450": _FRAUD_FILTER,
    "30453": _FRAUD_FILTER,
    "63038": "the account's daily limit of messages is used up: wait, or have Twilio raise it",
}


def account_problem(code: object, number: str) -> str | None:
    """Describe the cause and remedy if `code` means a problem with our Twilio account, or return
    None.

    The description may name the country of the recipient's `number`, but never the number itself.
    """
    problem = _ACCOUNT_PROBLEMS.get(str(code))
    if problem is None:
        return None
    return f"twilio: error {code}: {problem.format(country=_country(number))}"


def _country(number: str) -> str:
    try:
        parsed = phonenumbers.parse(number)
    except phonenumbers.NumberParseException:
        return "the recipient's country"
    region = phonenumbers.region_code_for_number(parsed)
    return f"{region} (+{parsed.country_code})" if region else f"+{parsed.country_code}"


def region_of(number: str) -> str | None:
    """Return the country of a phone number, such as US or CA, or None if it is not a number."""
    try:
        parsed = phonenumbers.parse(number)
    except phonenumbers.NumberParseException:
        return None
    region = phonenumbers.region_code_for_number(parsed)
    return region or phonenumbers.region_code_for_country_code(parsed.country_code or 0)
