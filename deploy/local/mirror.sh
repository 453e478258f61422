#!/bin/sh
# mirror.sh claim|fetch|copy|follow: mirrors ./repository to another machine. See ops/database/backups/destination.py.
#   claim   takes the remote folder if it holds no other server's backups
#   fetch   copies the remote folder here, for a restore
#   copy    copies once
#   follow  copies every minute
set -eu
remote=mirror:$(cat mirror.path)/
export RSYNC_RSH="ssh -F mirror.ssh -i mirror.key -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=10 \
-o LogLevel=error -o UserKnownHostsFile=mirror.hosts -o StrictHostKeyChecking=accept-new"

transfer() {
    rsync --recursive --links --times --timeout=120 "$@"
}

# A copy deletes remote files that are missing here. Without this check, an empty or different repository would
# delete all remote backups.
is_ours() {
    transfer --ignore-times "${remote}server.id" mirror.id && cmp -s mirror.id repository/server.id
}

copy() (
    flock 9
    remote=mirror:$(cat mirror.path)/ # it may have changed since the start
    is_ours || { echo "The backup folder $remote cannot be reached, or holds the backups of another server. Check the SSH access and the path." >&2; exit 1; }
    # Exit code 24 means that a file expired during the copy.
    transfer --delay-updates --delete-after repository/ "$remote" || [ $? = 24 ] || exit 1
    touch mirrored
) 9>mirror.lock

case $1 in
claim)
    # This creates the folder. Listing it shows one line for the folder itself, and one for each entry.
    transfer --exclude='*' repository/ "$remote"
    entries=$(rsync --list-only "$remote")
    if [ "$(echo "$entries" | wc -l)" -gt 1 ] && ! is_ours 2>/dev/null; then
        echo "The backup folder is not empty. Choose an empty one, or restore from it with --from-backup." >&2
        exit 1
    fi
    transfer repository/server.id "$remote"
    ;;
fetch) transfer "$remote" repository/ ;;
copy) copy ;;
follow) while true; do copy || true; sleep 60; done ;;
esac
