"""The schedule of Celery beat. Every task is idempotent, so several hosts may run it at once."""

from datetime import UTC, datetime, timedelta
from typing import Any

from celery.schedules import BaseSchedule, crontab, schedule

CALL, TIMED = 0, 3
"""The priorities of a call for help and of a scheduled task, as in `core.enqueue_task`."""
LIFETIME = "lifetime_s"
"""The header from which the broker works out a task's expiry without trusting this host's clock."""


def _entry(task: str, queue: str, when: BaseSchedule, expires_s: float) -> dict[str, Any]:
    """Build a schedule entry. A queued task expires after `expires_s` seconds, so that tasks do not
    pile up while no worker is running.
    """
    options = {"queue": queue, "expires": expires_s, "headers": {LIFETIME: expires_s}}
    return {"task": task, "schedule": when, "options": options | {"priority": TIMED}}


_SWEEPING = schedule(timedelta(seconds=2))
_BACKLOG_S = 600
"""How long the periodic tasks of the alarm queue may wait behind calls for help. If they all
expired, no walk would be watched and no alert would escalate until those had been sent.
"""
# Infrequent tasks use crontab schedules, because an interval's timer would start over at every
# restart of Celery beat.
ENTRIES = {
    "sweep": _entry("sweep", "alarm", _SWEEPING, _BACKLOG_S),
    "escalate": _entry("escalate", "alarm", _SWEEPING, _BACKLOG_S),
    # This task runs every 15 s, but it polls Twilio only if `tasks.claim_reply_look` says that a
    # poll is due.
    "fetch_replies": _entry("fetch_replies", "default", schedule(timedelta(seconds=15)), 15),
    # Register the channels and language models every 30 s, because a registration expires after two
    # minutes.
    "offer_channels": _entry("offer_channels", "default", schedule(timedelta(seconds=30)), 30),
    "offer_models": _entry("offer_models", "default", schedule(timedelta(seconds=30)), 30),
    # Submit the overnight batch of risk explanations late in the UTC day, to use what is left of
    # that day's budget for language models.
    "prepare_texts": _entry("prepare_texts", "bulk", crontab(hour=23, minute=10), 1800),
    "fetch_texts": _entry("fetch_texts", "bulk", crontab(minute="*/10"), 600),
    "offer_messengers": _entry("offer_messengers", "default", crontab(minute="*/10"), 600),
    "tidy": _entry("tidy", "default", crontab(minute="*/10"), 600),
    "note_counters": _entry("note_counters", "default", crontab(hour=5, minute=0), 12 * 3600),
    "sweep_access": _entry("sweep_access", "default", crontab(), 60),
    # The database decides whether a test is due. The old `last_run_at` makes beat ask as soon as it
    # starts, so that the self-test is not overdue after the platform was stopped for a while.
    "self_test": _entry("self_test", "default", crontab(), 60)
    | {"last_run_at": datetime.fromtimestamp(0, UTC)},
    "mail_concerns": _entry("mail_concerns", "default", crontab(), 60),
    "sweep_reports": _entry("sweep_reports", "default", crontab(), 60),
    "spread_masters": _entry("spread_masters", "default", crontab(), 60),
    "rewrite_redis_files": _entry(
        "rewrite_redis_files", "default", crontab(hour=4, minute=10), 12 * 3600
    ),
    "refresh_risk": _entry("refresh_risk", "bulk", crontab(minute=40), 3600),
    # Run every minute, so that maps show new crimes soon, however they were inserted.
    "show_new_crimes": _entry("show_new_crimes", "bulk", crontab(), 60),
    # Run every hour, because each city has its own night.
    "refresh_feeds": _entry("refresh_feeds", "bulk", crontab(minute=50), 3600),
    "refresh_analytics": _entry("refresh_analytics", "bulk", crontab(hour=2, minute=20), 12 * 3600),
    "archive_wal": _entry("archive_wal", "default", schedule(timedelta(seconds=30)), 30),
    # The backup is scheduled after `maintain`, which creates new partitions and retires expired
    # ones.
    "backup": _entry("backup", "bulk", crontab(hour=4, minute=40), 12 * 3600),
    "backup_if_due": _entry("backup_if_due", "bulk", crontab(), 60),
    "maintain": _entry("maintain", "bulk", crontab(hour=3, minute=20), 12 * 3600),
}
