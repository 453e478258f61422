"""The project's files, in a clone or in an unpacked source archive."""

import subprocess
from tempfile import TemporaryDirectory

from common.system.paths import REPOSITORY


def source_files(*folders: str) -> list[str]:
    """Return the relative paths of all files, or those in `folders`, except what git ignores."""
    # An empty repository lets git apply .gitignore to a source archive too.
    with TemporaryDirectory() as empty:
        subprocess.run(["git", "init", "--quiet", "--bare", empty], check=True)
        git = ["git", f"--git-dir={empty}", "--work-tree=."]
        listing = [*git, "ls-files", "-z", "--others", "--exclude-standard", *folders]
        names = subprocess.check_output(listing, cwd=REPOSITORY, text=True).split("\0")
    return [name for name in names if (REPOSITORY / name).is_file()]
