#!/bin/sh
# gateway.sh NGINX ARGUMENT...: kills orphaned nginx workers, then execs nginx. Workers whose master was killed
# would hold the port and serve the old configuration for ever. They are identified by their executable and working
# directory.
for process in /proc/[0-9]*; do
    if [ "$process/exe" -ef "$1" ] && [ "$process/cwd" -ef . ]; then
        kill -KILL "${process#/proc/}"
    fi
done
# nginx gets a session of its own, because Linux may share the CPU between sessions. setsid(1) would fork here, since
# supervisord has made this process the leader of a group.
command -v perl >/dev/null || exec "$@"
exec perl -MPOSIX -e 'setpgrp 0, getpgrp getppid; setsid; exec @ARGV or die "$ARGV[0]: $!\n"' -- "$@"
