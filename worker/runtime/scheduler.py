"""Celery beat's scheduler, changed to survive a step of this host's clock."""

import logging
import time
from typing import Any

from celery import beat

from worker.runtime import heartbeat

_LOG = logging.getLogger("saferoute.worker")
_STEP_S = 2
"""A smaller step delays a task by less than the time between two sweeps."""


def _clock_offset_s() -> float:
    """Return a number that changes only if the time of day steps. A suspension is no step."""
    return time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)


class Scheduler(beat.Scheduler):
    """Begins the schedule anew after a step, as a restart would.

    Celery compares each task's last run with the time of day. After a step back it would queue
    nothing until the clock had caught up, and after a step ahead every nightly job at once.
    """

    def __init__(self, *arguments: Any, **options: Any) -> None:
        self._offset_s = _clock_offset_s()
        super().__init__(*arguments, **options)

    def tick(self, *arguments: Any, **options: Any) -> Any:
        """Queue the next task if it is due, and return the seconds until the next call."""
        heartbeat.note_turn()
        step_s = _clock_offset_s() - self._offset_s
        self._offset_s += step_s
        if abs(step_s) > _STEP_S:
            _LOG.warning(
                "[clock.stepped] This host's clock has stepped by %+.0f s, so the schedule begins "
                "anew. Check its time service.",
                step_s,
            )
            self.schedule.clear()
            self.setup_schedule()
            self.populate_heap()
        return super().tick(*arguments, **options)
