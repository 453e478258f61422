"""A worker imports only its queue's tasks, and would discard any other task that it is given."""

import json
import re
import subprocess
import sys

from common.system.paths import REPOSITORY
from worker.runtime import schedule

TASKS = """
import json
from worker.app import QUEUES, app
app.loader.import_default_modules()
print(json.dumps([
    (queue, name) for queue, kind in QUEUES.items()
    for name, task in app.tasks.items() if task.__module__ in kind.modules
]))
"""
CHOSEN_AT_RUN_TIME = {
    *((queue, "send_message") for queue in ("alarm", "default")),
    *(("bulk", report) for report in ("export", "journey_report", "route_safety_bulk")),
}


def test_each_queues_worker_has_every_task_that_is_put_into_its_queue():
    functions = "".join(path.read_text() for path in (REPOSITORY / "sql").rglob("*.sql"))
    queued = set(re.findall(r"enqueue_task\(\s*'(\w+)',\s*'(\w+)'", functions))
    assert ("alarm", "deliver") in queued
    scheduled = {(entry["options"]["queue"], entry["task"]) for entry in schedule.ENTRIES.values()}
    known = json.loads(subprocess.check_output([sys.executable, "-c", TASKS]))
    assert queued | scheduled | CHOSEN_AT_RUN_TIME <= set(map(tuple, known))
