"""Verification of Twilio's request signatures."""

import pytest

from common.providers.twilio import is_signed
from tests.fixtures.webhooks import signature

URL = "https://mycompany.com/myapp.php?foo=1&bar=2"
FORM = {
    "CallSid": "CA1234567890ABCDE",
    "Caller": "+14158675310",
    "Digits": "1234",
    "From": "+14158675310",
    "To": "+18005551212",
}
# The example token and signature from Twilio's documentation.
TOKEN, SIGNATURE = "12345", "GvWf1cFY/Q7PnoempGyD5oXAezc="


def test_the_signature_matches_twilios_example() -> None:
    assert signature(TOKEN, URL, FORM) == SIGNATURE
    assert is_signed(TOKEN, URL, FORM.items(), SIGNATURE)


@pytest.mark.parametrize("other", ["https://mycompany.com:443", "https://mycompany.com"])
def test_a_signature_is_valid_with_or_without_port_443_in_the_url(other: str) -> None:
    signed = signature(TOKEN, URL.replace("https://mycompany.com", other), FORM)
    assert is_signed(TOKEN, URL, FORM.items(), signed)
    assert is_signed(TOKEN, URL.replace(".com/", ".com:443/"), FORM.items(), signed)


def test_a_custom_port_may_be_omitted_but_not_changed() -> None:
    own, other = (URL.replace(".com/", f".com:{port}/") for port in (8443, 8444))
    assert is_signed(TOKEN, own, FORM.items(), signature(TOKEN, own, FORM))
    assert is_signed(TOKEN, own, FORM.items(), SIGNATURE)
    for refused in (other, other.replace("8444", "443")):
        assert not is_signed(TOKEN, own, FORM.items(), signature(TOKEN, refused, FORM))
    assert not is_signed(TOKEN, URL, FORM.items(), signature(TOKEN, own, FORM))


@pytest.mark.parametrize(
    ("token", "url", "form", "signed"),
    [
        ("12346", URL, FORM, SIGNATURE),
        (TOKEN, URL.replace("bar=2", "bar=3"), FORM, SIGNATURE),
        (TOKEN, URL.replace("https", "http"), FORM, SIGNATURE),
        (TOKEN, URL, {**FORM, "Digits": "1"}, SIGNATURE),
        (TOKEN, URL, {**FORM, "More": ""}, SIGNATURE),
        (TOKEN, URL, FORM, ""),
        (TOKEN, URL, FORM, "é"),
    ],
)
def test_any_change_invalidates_the_signature(token, url, form, signed) -> None:
    assert not is_signed(token, url, form.items(), signed)
