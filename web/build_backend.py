"""The package's build backend: setuptools, after downloading the browser libraries."""

from typing import Any

from setuptools import build_meta
from setuptools.build_meta import *  # noqa: F403

from common import browser_libraries


def build_wheel(*arguments: Any, **options: Any) -> str:
    browser_libraries.fetch()
    return build_meta.build_wheel(*arguments, **options)


def build_editable(*arguments: Any, **options: Any) -> str:
    browser_libraries.fetch()
    return build_meta.build_editable(*arguments, **options)
