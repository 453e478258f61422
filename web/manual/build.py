"""`make docs`: build the manual's site with Zensical, and its search index with Pagefind."""

import json
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from common import manual
from web.manual.navigation import navigation
from web.manual.staging import Stage

HERE = Path(__file__).parent


def build(work: Path) -> None:
    """Build the site in an empty folder, and replace the former site only if that succeeds."""
    digest = manual.digest()
    if broken := Stage(work / "docs").write():
        sys.exit("\n".join(broken))
    shutil.copytree(HERE / "theme", work / "theme")
    shutil.copy(HERE.parent / "console" / "icon.svg", work / "docs")
    settings = work / "zensical.yml"
    settings.write_text(f"{(HERE / settings.name).read_text()}nav: {json.dumps(navigation())}\n")
    _run(work, "zensical", "build", "--strict", "--config-file", str(settings))
    _run(
        work, "pagefind", "--site", "site", "--keep-index-url", "--exclude-selectors", ".headerlink"
    )
    (work / "site" / manual.STAMP).write_text(digest)
    if manual.SITE.exists():
        manual.SITE.rename(work / "former")
    (work / "site").rename(manual.SITE)


def _run(work: Path, *command: str) -> None:
    """Run a Python program, and exit with its output if it fails."""
    done = subprocess.run([sys.executable, "-m", *command], cwd=work, capture_output=True)
    if done.returncode:
        sys.exit((done.stdout + done.stderr).decode())


if __name__ == "__main__":
    print(f"saferoute: building the manual's site in {manual.SITE}", flush=True)
    manual.SITE.parent.mkdir(exist_ok=True)
    with TemporaryDirectory(dir=manual.SITE.parent) as folder:
        build(Path(folder))
