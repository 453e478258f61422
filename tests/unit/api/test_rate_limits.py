import itertools
import math
from types import SimpleNamespace

import pytest
from pydantic import ValidationError

from api.callers.limits import LocalCounts, network, wait
from api.catalogue.policies import Policy
from common.settings import Settings


@pytest.mark.parametrize(
    ("client", "counted"),
    [
        ("192.0.2.1", "192.0.2.1"),
        ("::ffff:192.0.2.1", "192.0.2.1"),
        ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::/64"),
        ("2001:db8:1:2:ffff::", "2001:db8:1:2::/64"),
        ("::1", "::/64"),
        ("", "unknown"),
        ("a host}{", "unknown"),
        ("192.0.2.1, 192.0.2.2", "unknown"),
    ],
)
def test_ipv4_clients_are_rate_limited_by_address_and_ipv6_clients_by_network(
    client: str, counted: str
) -> None:
    assert network(client) == counted


@pytest.mark.parametrize("proxies", ["*", "proxy.example", "10.0.0.0/8;192.0.2.1", "10.0.0.1,"])
def test_trusted_proxies_that_are_not_a_list_of_ip_addresses_are_rejected(proxies: str) -> None:
    with pytest.raises(ValidationError):
        Settings(trusted_proxies=proxies)


def test_no_proxy_is_trusted_by_default() -> None:
    assert Settings().trusted_proxies == ""


@pytest.mark.parametrize("amount", [1, 3, 100])
def test_the_reported_wait_time_ends_exactly_when_a_call_would_be_admitted(amount: int) -> None:
    """The wait time that a rate-limited caller is given is exact: a request just before it ends is
    refused, and a request just after is admitted.
    """
    window = 60
    policy = Policy(
        {
            "class": "reads",
            "subject": "user",
            "amount": amount,
            "window_s": window,
            "is_hard": False,
        }
    )

    def is_admitted(last: int, current: int, left: float) -> bool:
        if left < 0:
            last, current, left = current, 0, left + window
        return math.floor(last * left / window) + current < amount

    for last, current, left in itertools.product(
        range(0, amount + 1), range(0, amount + 1), (0.5, 17, 42.3, 60)
    ):
        if not is_admitted(last, current, left):
            waited = wait(policy, last, current, left)
            assert 0 <= waited <= 2 * window
            assert not is_admitted(last, current, left - waited + 0.001)
            assert is_admitted(last, current, left - waited - 0.001)


def test_in_memory_counters_expire_on_time_but_are_deleted_only_periodically(monkeypatch) -> None:
    counts = LocalCounts()
    counts.timer.join()

    def call(caller, at):
        clock = SimpleNamespace(time=lambda: at, monotonic=lambda: at)
        for module in ("api.callers.limits", "limits.storage.memory"):
            monkeypatch.setattr(f"{module}.time", clock)
        count = counts.incr(caller, expiry=1)
        counts.timer.join()
        return count

    call("gone", at=100)
    assert [call("back", at) for at in (100, 100.5, 105)] == [1, 2, 1]
    assert set(counts.storage) == {"gone", "back"}
    call("back", at=111)
    assert set(counts.storage) == {"back"}
