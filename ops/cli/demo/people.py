"""The people of the demo: they sign up and call the platform over HTTP, as an app does."""

import hashlib
import hmac
import re
import time
from pathlib import Path
from typing import Any, Self

import httpx

from common.providers.senders import senders
from common.settings import Settings, settings
from ops.shared.errors import OperatorError

_CODE = re.compile(r"\b[0-9]{6}\b")
_CONSISTENCY = "X-Consistency-Token"
_MAIL_TIMEOUT_S = 30


class Mail:
    """Reads the outbox folder, to which a development installation writes its messages."""

    def __init__(self, folder: Path) -> None:
        """Read from `folder`, which need not exist yet."""
        self._folder = folder

    @classmethod
    def of(cls, values: Settings) -> Self:
        """Return the installation's outbox. Refuse if the demo's SMS would really be sent."""
        if values.outbox_directory is None:
            raise OperatorError(
                "the demo reads sign-in codes from SAFEROUTE_OUTBOX_DIRECTORY, which is not set: "
                "run `saferoute stack up`"
            )
        if real := [each.provider for each in senders(values, "sms") if each.provider != "outbox"]:
            raise OperatorError(
                f"The demo would send SMS to made-up numbers through {real[0]}. Run it on an "
                "installation without an SMS provider."
            )
        return cls(values.outbox_directory)

    def wait(self, address: str, since: float) -> str:
        """Wait for a message to this address that was written after `since`, and return it.

        Notices about access are skipped, because that of a sign-in may arrive at any moment.
        """
        deadline = time.monotonic() + _MAIL_TIMEOUT_S
        while time.monotonic() < deadline:
            for path in sorted(self._folder.glob("[!.]*.txt")):
                if path.stat().st_mtime >= since - 0.01:
                    text = path.read_text()
                    if text.startswith(f"To: {address}\n") and "/safety" not in text:
                        return text
            time.sleep(0.05)
        raise OperatorError(
            f"the demo's message did not arrive in {self._folder}: check with `saferoute status` "
            "that the workers are running"
        )


class Person:
    """A simulated user of the platform at `url`."""

    def __init__(self, name: str, phone: str, url: str, mail: Mail) -> None:
        self.name, self.phone = name, phone
        self.token = self.user_id = ""
        self._mail = mail
        self._client = httpx.Client(base_url=url, timeout=30)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        """Close the connection."""
        self._client.close()

    def sign_in(self) -> None:
        """Sign in, or sign up with a code if the account does not exist yet."""
        proof = {"phone": self.phone, "password": self._password()}
        answer = self._client.post("/auth/sign-in", json=proof)
        if answer.status_code == 401:
            since = time.time()
            asked = {"phone": self.phone, "purpose": "sign_up"}
            self._checked(self._client.post("/auth/codes", json=asked))
            found = _CODE.search(self._mail.wait(self.phone, since))
            code = found[0] if found else ""
            answer = self._client.post("/auth/sign-up", json={**proof, "code": code})
        tokens = self._checked(answer)
        self.token, self.user_id = tokens["access_token"], tokens["user_id"]

    def call(self, function: str, **arguments: Any) -> Any:
        """Call an API function and return its result. Raises OperatorError if it fails."""
        headers = {"Authorization": f"Bearer {self.token}"}
        return self._checked(self._client.post(f"/rpc/{function}", json=arguments, headers=headers))

    def _checked(self, answer: httpx.Response) -> Any:
        if answer.is_error:
            path = answer.request.url.path
            raise OperatorError(
                f"the demo's call to {path} failed with HTTP {answer.status_code}: {answer.text}"
            )
        if written := answer.headers.get(_CONSISTENCY):
            # Send the consistency token with later requests, so that they see this write even if a
            # replica serves them.
            self._client.headers[_CONSISTENCY] = written
        return answer.json() if answer.content else None

    def _password(self) -> str:
        """Derive a password that is the same on every run, but differs between installations."""
        secret = settings().session_secret
        if secret is None:
            raise OperatorError("SAFEROUTE_SESSION_SECRET is not set: run `saferoute stack up`")
        key = secret.get_secret_value().encode()
        return hmac.new(key, self.phone.encode(), hashlib.sha256).hexdigest()[:32]
