#!/usr/bin/env bash
# Install Dart, Java and OpenAPI Generator into build/native, and test the generated client. Needs micromamba.
set -euo pipefail
cd "$(dirname "$0")/../../.."
tools=$PWD/build/native
[ -x "$tools/bin/dart" ] || micromamba create -q -y -p "$tools" -c conda-forge dart-sdk=3.12 openjdk pip
"$tools/bin/pip" install --quiet openapi-generator-cli==7.26.0
PATH=$PATH:$tools/bin .venv/bin/pytest -m servers tests/contract/native "$@"
