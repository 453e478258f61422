"""A user's own packages that have the same names as ours."""

from pathlib import Path


def write_shadowing_packages(folder: Path) -> None:
    """Fill a folder with packages that end any program that imports them."""
    for name in ("api", "common", "ops", "routing", "worker"):
        (folder / name).mkdir()
        (folder / name / "__init__.py").write_text("raise SystemExit(f'imported {__file__}')")
