"""Read the commands and the sample output of a tutorial, and run the commands."""

import os
import re
import subprocess
from pathlib import Path

from common.system.paths import REPOSITORY


def blocks(tutorial: str, language: str, folder: str = "tutorials") -> list[str]:
    """Return the tutorial's code blocks of one language: `sh` for commands, `text` for output."""
    page = (REPOSITORY / "docs" / folder / f"{tutorial}.md").read_text()
    return re.findall(rf"^```{language}\n(.*?)^```$", page, re.S | re.M)


def with_variables(script: str, **values: object) -> str:
    """Replace the values that the script assigns to these shell variables."""
    for name, value in values.items():
        script, count = re.subn(rf"(?<!\S){name}=\S+", f"{name}={value}", script)
        assert count == 1, f"the tutorial sets {name} {count} times"
    return script


def run(script: str, folder: Path, **environment: str) -> str:
    """Run the script in bash and return its output. The first command that fails ends it."""
    done = subprocess.run(
        ["bash", "-ec", script],
        cwd=folder,
        env={"PATH": os.environ["PATH"], **environment},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def assert_shows(output: str, samples: list[str]) -> None:
    """Assert that the output contains the samples in order. `...` in a sample matches any text."""
    assert samples
    position = 0
    for sample in samples:
        pattern = ".*?".join(re.escape(part) for part in sample.split("..."))
        match = re.compile(pattern, re.S).search(output, position)
        assert match, f"the tutorial shows\n{sample}\nbut the output goes on\n{output[position:]}"
        position = match.end()
