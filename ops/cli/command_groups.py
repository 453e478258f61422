"""Group the commands by task, for `saferoute --help` and for the page commands.md."""

from typing import Any

from typer.core import TyperGroup

TASKS = {
    "Every day": ("status", "check", "stack", "psql", "backup", "upgrade"),
    "Run the platform": ("install", "run", "roll", "demo"),
    "Load data": (
        *("import", "cities", "feeds", "crime-names", "crime-precision"),
        *("refresh-risk", "quarantine", "incidents"),
    ),
    "Operate the database": ("migrate", "restore", "repair", "partitions", "replicas", "pooler"),
    "Operate a cluster": ("ha",),
    "People, keys and alerts": (
        *("users", "retention", "api-keys", "keys", "token", "alerts", "messages"),
    ),
    "Serve analysts": ("export", "refresh-analytics"),
    "Plan and limit costs": ("plan", "ai"),
    "Develop": ("reference",),
}
"""Maps each heading to the top-level commands listed under it."""


def by_task(command: Any) -> dict[str, list[str]]:
    """Return the names of the top-level commands under each heading, in order.

    Commands that `TASKS` does not list appear under `More`.
    """
    listed = {name for names in TASKS.values() for name in names}
    tasks = {**TASKS, "More": tuple(name for name in command.commands if name not in listed)}
    return {task: [n for n in names if n in command.commands] for task, names in tasks.items()}


class GroupedByTask(TyperGroup):
    """The root command, whose help has one panel for each task."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        ordered: dict[str, Any] = {}
        for task, names in by_task(self).items():
            for name in names:
                ordered[name] = self.commands[name]
                ordered[name].rich_help_panel = task
        self.commands = ordered
