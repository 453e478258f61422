"""Checks of Redis nodes with TLS slow down during long trouble, but not during a failover."""

from common.redis.failures import Backoff


def checks(backoff, since, until):
    """Return the moments of the checks while every one of them fails."""
    moments = [since]
    while moments[-1] < until:
        moments.append(moments[-1] + 0.15 + backoff.pause_s(moments[-1]))
    return moments


def test_checks_become_rare_and_are_quick_again_after_a_calm():
    backoff = Backoff()
    first_minute = checks(backoff, 0, 60)
    assert len([at for at in first_minute if at > 30]) < 30
    assert len(checks(backoff, 65, 69)) < 6, "a node that was up for a moment is still spared"
    assert len(checks(backoff, 100, 104)) > 12
