"""The self-test of the alarm: an SOS of a built-in account, sent as an app would send it.

This task only calls the public address and waits. The API, the database and an alarm worker treat
the SOS like any other, and `ops.finish_self_test` judges the result.
"""

import logging
import ssl
import time
from typing import Any

import httpx
import psycopg
from tenacity import retry, retry_if_exception_type, stop_before_delay, wait_fixed

from common.security import own_tokens
from common.settings import Settings, settings
from common.system.authorities import public_context
from common.system.paths import HOME
from worker.app import app
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")
_CALL_S = 8
_RETRY_S = 15
"""How long a failed call is repeated, as an app would repeat it during a restart or a failover."""
_DELIVERY_S = 20
"""How long an alarm worker may take. With the call, a test ends within the 50 s after which
`ops.begin_self_test` may start the next.
"""
_TOKEN_S = 60


class _NotSentError(Exception):
    """The API has not accepted the SOS. The text tells the operator why, and what to do."""


@app.task(name="self_test")
def self_test() -> None:
    """Run a self-test if one is due, and call the heartbeat URL if it passes."""
    test = _begin()
    if test is None:
        return
    values, problem = settings(), None
    try:
        _raise_sos(_address(values), _token(values, test["user_id"]), test["alert_id"])
    except _NotSentError as error:
        problem = str(error)
    deadline = time.monotonic() + _DELIVERY_S
    while (
        result := database.call_retrying(
            "finish_self_test", test["alert_id"], problem, time.monotonic() < deadline
        )
    ) == "waiting":
        time.sleep(0.2)
    if result == "failed":
        _LOG.error(
            "[selftest.failed] The test SOS failed. %s", database.call("self_test")["problem"]
        )
    elif result == "passed" and values.heartbeat_url is not None:
        _call_heartbeat(values.heartbeat_url.get_secret_value())


def _begin() -> Any:
    """Return the test that is due, or None. An SQL error counts as a failed test."""
    try:
        return database.call("begin_self_test")
    except psycopg.Error as error:
        if error.sqlstate is None:  # Without a connection, nothing can be recorded.
            raise
        problem = (
            f"The test could not begin: {error.diag.message_primary} (SQLSTATE {error.sqlstate}). "
            "See what `saferoute check` says of the schema."
        )
    _LOG.error("[selftest.failed] The test SOS failed. %s", problem)
    database.call("fail_self_test", problem)
    return None


def _address(values: Settings) -> str:
    """Return the public address. The default of SAFEROUTE_ISSUER is never used, because another
    installation may be listening there.
    """
    if values.public_url is not None:
        return values.public_url
    if "issuer" in values.model_fields_set and values.issuer.startswith(("http://", "https://")):
        return values.issuer.rstrip("/")
    raise _NotSentError(
        "The workers do not know where to send the test SOS. Set SAFEROUTE_PUBLIC_URL for them."
    )


def _token(values: Settings, user_id: str) -> str:
    try:
        token = own_tokens.sign(values, {"role": "authenticated", "sub": user_id}, _TOKEN_S)
    except OSError, ValueError, KeyError:
        token = None
    if token is None:
        raise _NotSentError(
            f"The workers find no readable signing key in {values.signing_keys_directory} for the "
            "test SOS. Give them the API's keys, or make the first with `saferoute keys rotate`."
        )
    return token


@retry(
    retry=retry_if_exception_type(_NotSentError),
    stop=stop_before_delay(_RETRY_S),
    wait=wait_fixed(2),
    reraise=True,
)
def _raise_sos(address: str, token: str, alert_id: str) -> None:
    """Call `raise_sos` at the public address. Raises _NotSentError."""
    try:
        with _client() as client:
            status = client.post(
                f"{address}/rpc/raise_sos",
                json={"alert_id": alert_id},
                headers={"Authorization": f"Bearer {token}"},
            ).status_code
    except (httpx.HTTPError, httpx.InvalidURL) as error:
        advice = (
            "Renew or correct its certificate."
            if "CERTIFICATE_VERIFY_FAILED" in str(error)
            else "Check that the gateway (nginx) runs, then the DNS record and the firewall."
        )
        raise _NotSentError(
            f"The test SOS did not get through to the public address {address} "
            f"({str(error) or type(error).__name__}). {advice}"
        ) from None
    if status == 200:
        return
    if status == 401:
        advice = "Check that the API and the workers have the same signing keys, issuer and time."
    elif status >= 500:
        advice = "Check that the API processes run and reach the primary, and read their log."
    else:
        advice = "Check that the address leads to this platform, and that no proxy blocks the call."
    raise _NotSentError(
        f"The public address {address} answered the test SOS with HTTP {status}. {advice}"
    )


def _call_heartbeat(url: str) -> None:
    """Call the outside monitor. The log omits the URL, because whoever has it can fake a call."""
    try:
        with _client() as client:
            response = client.get(url, follow_redirects=True)
        failure = None if response.is_success else f"HTTP {response.status_code}"
    except (httpx.HTTPError, httpx.InvalidURL) as error:
        failure = type(error).__name__
    if failure:
        _LOG.warning(
            "[heartbeat.failed] Could not send the heartbeat (%s). Check SAFEROUTE_HEARTBEAT_URL.",
            failure,
        )


def _client() -> httpx.Client:
    logging.getLogger("httpx").setLevel(logging.WARNING)  # At INFO, httpx logs every URL.
    return httpx.Client(verify=_trust(), timeout=_CALL_S, trust_env=False)


def _trust() -> ssl.SSLContext:
    """Trust the machine's authorities, as `saferoute check` does, and the cluster's own."""
    context = public_context()
    if (authority := settings().tls_ca) is not None:
        context.load_verify_locations(HOME / authority)
    return context
