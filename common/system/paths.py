"""File locations, which differ between a git clone and a `pip install`."""

from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
"""The folder that contains our Python packages: the clone's root, or site-packages."""
IS_CLONE = (REPOSITORY / "pyproject.toml").exists()
FILES = REPOSITORY if IS_CLONE else REPOSITORY / "saferoute_files"
"""The folder with the data files that ship with the code: SQL, pages and templates."""
HOME = REPOSITORY if IS_CLONE else Path.cwd()
"""The folder against which relative paths in settings are resolved."""
STATE = HOME / (".local" if IS_CLONE else ".saferoute")
"""The folder of the local installation, unless SAFEROUTE_ENV_FILE points into another folder."""
