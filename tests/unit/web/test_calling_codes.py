"""Tests the table of country calling codes that the web console uses to complete local phone
numbers.
"""

import re

import phonenumbers

from api.endpoints.pages.files import FOLDER


def test_calling_codes_match_libphonenumber() -> None:
    listed = re.findall(r"\b([A-Z]{2})(\d+)\b", (FOLDER / "console/account/phone.js").read_text())
    assert {country: int(code) for country, code in listed} == {
        country: phonenumbers.country_code_for_region(country)
        for country in phonenumbers.SUPPORTED_REGIONS
    }
