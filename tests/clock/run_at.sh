#!/usr/bin/env bash
# run_at.sh MOMENT COMMAND...: run a command, and every server that it starts, with the clock set to a later moment.
# `date --date` reads the moment, such as '400 days' or '2028-02-29 23:55 UTC'. The machine's own clock is not changed.
set -euo pipefail
if [ $# -lt 2 ] || [ "$(id -u)" != 0 ]; then
    echo "saferoute: run this as root, with a moment and a command: $0 '400 days' make test" >&2
    exit 2
fi
here=$(dirname "$0")
"$here/../../deploy/local/packages.sh" clock
now=$(date +%s)
moment=$(date --date "$1" +%s)
shift
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
chmod 755 "$folder"
install -d "$folder/etc"
cc -O2 -shared -fPIC -DOFFSET_S=$((moment - now))L -DSTARTED_AT="$now"L -o "$folder/clock.so" "$here/clock.c"
echo "$folder/clock.so" >"$folder/etc/ld.so.preload"
chmod a+r "$folder/clock.so" "$folder/etc/ld.so.preload"
# Servers do not inherit LD_PRELOAD, so the command gets a private, read-only view of /etc with a list of preloads.
unshare --mount --propagation private bash -ec '
    cp -L /etc/hosts /etc/resolv.conf "$0/etc" # A container mounts these files, and the overlay would hide them.
    mount -t overlay overlay -o "lowerdir=$0/etc:/etc" /etc
    echo "saferoute: The clock of this run says $(date --utc "+%F %T") UTC."
    exec "$@"' "$folder" "$@"
