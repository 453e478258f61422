#!/usr/bin/env bash
# run.sh [--write]: lint, format and type-check the scripts of web/ that begin with "// @ts-check".
# --write applies the formatter and the linter's safe fixes. Only the scripts in unchecked.txt may lack that line.
set -euo pipefail
cd "$(dirname "$0")/.."

readonly tools=../.venv/script-checks
if ! cmp -s lint/package-lock.json "$tools/installed.json"; then
    mkdir -p "$tools"
    cp lint/package.json lint/package-lock.json "$tools"
    npm ci --prefix "$tools" --no-audit --no-fund --loglevel error
    cp lint/package-lock.json "$tools/installed.json"
fi
PATH=$PWD/$tools/node_modules/.bin:$PATH

# The console takes its types from the TypeScript client, which this builds and so type-checks.
(cd .. && .venv/bin/python -c "from tests.support.node import built_client; built_client()")

status=0
(cd ../clients/typescript && biome check --error-on-warnings "$@" .) || status=1
modules=() inline=()
for script in *.js api-page/*.js console/*/*.js playground/*.js manual/theme/*.js; do
    if [ "$(head -n 1 "$script")" = "// @ts-check" ]; then
        if [[ $script == */* ]]; then modules+=("$script"); else inline+=("$script"); fi
    elif ! grep -qxF "$script" lint/unchecked.txt; then
        echo "web/$script: a new script must begin with the line // @ts-check" >&2
        status=1
    fi
done

biome check --error-on-warnings "$@" "${modules[@]}" "${inline[@]}" || status=1
biome lint --only=suspicious/noImportCycles console || status=1

# Each file's first line turns on checkJs for it, so older scripts can be imported without being checked.
types() {
    tsc --allowJs --noEmit --strict --noImplicitAny false --useUnknownInCatchVariables false --skipLibCheck \
        --typeRoots lint "$@" || status=1
}
types --target es2023 --module esnext --moduleResolution bundler --lib es2023,dom,dom.iterable recheck.js "${modules[@]}"
# A page behind a link is recheck.js, shared.js and one more script, and may use only the library of ECMAScript 5.
for script in "${inline[@]}"; do
    [[ $script =~ ^(recheck|shared)\.js$ ]] || types --target es2015 --lib es5,dom recheck.js shared.js "$script"
done
exit $status
