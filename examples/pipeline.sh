#!/bin/sh
# Plans and deploys conf/*.crm from a CI runner that is no cluster node. See docs/configuration-in-git.md.
#
#   pipeline.sh plan        prints the plan and its id
#   pipeline.sh deploy ID   commits that plan, and rolls it back unless it works
set -eu
: "${NODE:?the login on a node, such as deploy@node1}" "${CONF:=conf}" "${VARS:=}" "${SOAK:=1min}"

# The node's shell parses the command again, so every word is quoted for it.
quote() {
    for word; do
        printf " '%s'" "$(printf %s "$word" | sed "s/'/'\\\\''/g")"
    done
}

# shellcheck disable=SC2086 # CONF and VARS are split at white space, and VARS may be empty.
apply() (
    # tar shortens such a name, so the node would read a file of its own.
    for file in $CONF $VARS; do
        case /$file/ in
            //* | */../*) echo "$0: $file must be a relative path without .." >&2; exit 64 ;;
        esac
    done
    archive=$(mktemp) || exit 1
    trap 'rm "$archive"' EXIT
    tar -czhf "$archive" $CONF $VARS || exit 1
    # The options come first, so that a command without them has no files either.
    words=$(quote "$@" --keep-operations; for file in $VARS; do quote --vars "$file"; done; quote $CONF)
    # The key goes through standard input, because other users can see a command line.
    printf '%s\n' "${METRONOME_PLAN_KEY-}" | cat - "$archive" |
        ssh -o ConnectTimeout=30 -o ServerAliveInterval=10 "$NODE" "$ON_NODE
            crm configure apply$words"
)

# ssh keeps no order between stdout and stderr, and an ordinary login's PATH may lack sbin.
# shellcheck disable=SC2016 # The node expands these.
ON_NODE='exec 2>&1
    PATH=$PATH:/usr/local/sbin:/usr/sbin
    IFS= read -r key
    [ -z "$key" ] || export METRONOME_PLAN_KEY="$key"
    files=$(mktemp -d) || exit 1
    trap "rm -rf \"\$files\"" EXIT
    cd "$files" && tar -xzmf - || exit 1'

case ${1-} in
    plan)
        apply --plan || { status=$?; [ $status = 2 ] || exit $status; }
        ;;
    deploy)
        # A plan without changes has no id.
        apply --if-plan "${2:-0}" --rollback-on-failure --queue --soak "$SOAK" --comment "$(git rev-parse --short HEAD)"
        ;;
    *)
        echo "usage: $0 plan | deploy ID" >&2
        exit 64
        ;;
esac
