"""A client generated from the OpenAPI document can do every step from sign-up to
account deletion.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from common.system.paths import REPOSITORY
from tests.contract.people.person import Person
from tests.support.answers import WALKER, assert_error
from tests.support.serving import bearer

EXPORT_IS_READY = """
update core.reports
set state = 'ready', media_type = 'application/zip', content = 'PK', ended_at = now()
where kind = 'export' and state = 'queued'
"""


@pytest.fixture(scope="module")
def generator() -> Path:
    """Install the generator in its own virtual environment, because it needs an older typer than we
    do. Return that environment's bin folder.
    """
    folder, lock = Path(sys.prefix) / "generator", REPOSITORY / "requirements/generator.lock"
    installed = folder / lock.name
    if not installed.exists() or installed.read_bytes() != lock.read_bytes():
        subprocess.run([sys.executable, "-m", "venv", "--clear", folder], check=True)
        subprocess.run([folder / "bin" / "pip", "install", "-q", "-r", lock], check=True)
        shutil.copy(lock, installed)
    return folder / "bin"


def test_a_generated_client_signs_up_and_deletes_its_account(
    api, client, person: Person, generator: Path, tmp_path: Path
) -> None:
    document = client.get("/", headers=bearer(sub=WALKER)).content
    (tmp_path / "openapi.json").write_bytes(document)
    (tmp_path / "config.json").write_text('{"post_hooks": []}')
    generated = subprocess.run(
        [
            *(generator / "openapi-python-client", "generate", "--path", "openapi.json"),
            *("--meta", "none", "--output-path", "generated", "--config", "config.json"),
            "--fail-on-warning",
        ],
        cwd=tmp_path,
        capture_output=True,
        text=True,
    )
    assert generated.returncode == 0, generated.stdout + generated.stderr

    script = Path(__file__).with_name("generated_story.py")
    with subprocess.Popen(
        [generator / "python", "-u", script, api.url, person.phone],
        cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": str(tmp_path)},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as story:
        for needed in story.stdout:
            if needed == "export\n":  # No worker runs here, so mark the export as ready.
                person.database.execute(EXPORT_IS_READY)
            print(person.text()[1], file=story.stdin, flush=True)
    assert story.returncode == 0
    assert_error(person.sign_in("staple battery horse"), 401, "SR040")
