"""Moves tasks from the PostgreSQL queues to Redis, if Redis is the broker.

SQL functions always queue tasks in PostgreSQL, in the transaction that causes them. The periodic
`sweep` task then forwards them, so the database need not know which broker is in use.
"""

import base64
import json
from typing import Any

from common.settings import settings
from worker.app import QUEUES, app
from worker.runtime import database

_AT_ONCE = 500


def forward_tasks() -> None:
    """Forward the queued tasks to Redis. If a task is lost on the way, a later run of `sweep`
    queues it again.
    """
    if settings().is_broker_postgresql:
        return
    for queue in QUEUES:
        for message in database.queued(queue, _AT_ONCE):
            arguments, *_ = json.loads(base64.b64decode(message["body"]))
            headers: dict[str, Any] = message["headers"]
            priority = message["properties"]["priority"]
            app.send_task(
                headers["task"], arguments, task_id=headers["id"], queue=queue, priority=priority
            )
