"""`saferoute token`, which prints the token that an operator uses in the console."""

from pathlib import Path

import pytest

from api.callers.tokens import Tokens
from common.security import signing_keys
from common.settings import Settings
from ops.people.token import sign
from ops.shared.errors import OperatorError

SECRET = "a-secret-of-more-than-32-characters-0123"


@pytest.mark.parametrize("settings", [{"jwt_secret": SECRET}, {}, {"jwt_audience": "walks"}])
async def test_the_api_accepts_the_token(settings: dict[str, str], tmp_path: Path) -> None:
    """If no JWT secret is set, as in production, the token is signed with the same key as users'
    access tokens.
    """
    known = Settings(_env_file=None, signing_keys_directory=tmp_path, **settings)
    signing_keys.add(tmp_path)
    token = sign(known, "web_operator", None, "Kim")
    caller = await Tokens(known).caller(f"Bearer {token}".encode())
    assert caller.role == "web_operator"
    assert '"name":"Kim"' in caller.claims


def test_signing_without_a_key_fails_with_a_clear_error(tmp_path: Path) -> None:
    with pytest.raises(OperatorError, match="cannot sign a token without a key"):
        sign(Settings(_env_file=None, signing_keys_directory=tmp_path), "web_operator", None)
