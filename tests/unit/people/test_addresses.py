import pytest

from api.endpoints.accounts import addresses


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("+351 912 345 678", "+351912345678"),
        ("+44 (0)20 7946 0000", "+442079460000"),
        ("0044 (0)20 7946 0000", "+442079460000"),
        ("tel:+44-20-7946-0000", "+442079460000"),
        ("\u202a+44\u00a020 7946 0000\u202c", "+442079460000"),
        ("+1-202-555-0123", "+12025550123"),
        ("+34 (0) 612 34 56 78", "+34612345678"),
        ("+1 (0)212 555 2368", "+12125552368"),
        ("+52 1 55 1234 5678", "+525512345678"),
        ("+39 (0)347 123 4567", "+393471234567"),
        ("+39 (0)331 123 4567", "+3903311234567"),
        ("+49 (0)030 123456", None),
        ("+44 20 7946 0000 ext. 5", None),
        ("+1 800 FLOWERS", None),
        ("٠٣٥١", None),
        ("912345678", None),
        ("+351 601 234 567", None),
        ("+44 909 8790 000", None),
        ("+999123456789", None),
        ("", None),
        ("+" + "1" * 100, None),
        ("+351912345678; drop table", None),
    ],
)
def test_phone_numbers_are_normalised_or_rejected(text: str, expected: str | None) -> None:
    found = addresses.phone(text)
    assert (found and found.text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Anna@Example.COM", "anna@example.com"),
        ("anna+walks@example.com", "anna+walks@example.com"),
        ("anna@münchen.example.com", "anna@münchen.example.com"),
        ("anna", None),
        ("anna@", None),
        ("a@b@example.com", None),
        ("anna@example", None),
        ("anna@example.com\r\nBcc: x@example.com", None),
        ("x" * 300 + "@example.com", None),
    ],
)
def test_email_addresses_are_normalised_or_rejected(text: str, expected: str | None) -> None:
    found = addresses.email(text)
    assert (found and found.text) == expected
