#!/usr/bin/env bash
# Pin all Python packages, with hashes. Existing pins stay; arguments go to `uv pip compile`,
# for example --upgrade or --upgrade-package NAME.
set -euo pipefail
cd "$(dirname "$0")/.."
options=("$@")

# Extras stay in the locks: without them, Debian 12's pip refuses to install with hashes.
lock() {
    uv pip compile --quiet --universal --python-version "${python:-$(<.python-version)}" --generate-hashes \
        --no-strip-extras --custom-compile-command "make lock" "${options[@]}" "$@"
}

lock pyproject.toml -o requirements/runtime.lock
lock -c requirements/runtime.lock --excludes deploy/not-for-serving.txt pyproject.toml -o requirements/serving.lock
lock -c requirements/runtime.lock --extra dev pyproject.toml -o requirements/dev.lock
lock -c requirements/runtime.lock --extra bench pyproject.toml -o requirements/bench.lock
lock -c requirements/runtime.lock --group docs -o requirements/docs.lock
lock --group generator -o requirements/generator.lock
python=3.11 lock --group ha -o requirements/ha.lock # Like PostgreSQL, Patroni runs on what Debian has.
