"""Tests that the how-to guides mention the setup steps that real providers require."""

import re

import pytest

from common.system.paths import REPOSITORY

HOW_TO = REPOSITORY / "docs/how-to"


@pytest.mark.parametrize("step", ["Geo Permissions", "A2P 10DLC"])
def test_the_guide_lists_twilios_setup_steps_before_the_test_message(step: str) -> None:
    before, _ = re.split(r"(?m)^#+ Test", (HOW_TO / "message-providers.md").read_text(), maxsplit=1)
    assert step in before


@pytest.mark.parametrize("issuer", ["Auth0", "Keycloak", "Supabase", "Firebase", "Google", "Entra"])
def test_the_guide_says_which_token_to_send_for_each_issuer(issuer: str) -> None:
    assert re.search(rf"(?m)^\| {issuer} \|[^|]*token", (HOW_TO / "sign-people-in.md").read_text())


def test_anonymous_sessions_are_explained() -> None:
    assert "allow_anonymous" in (HOW_TO / "sign-people-in.md").read_text()
