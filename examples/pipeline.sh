#!/bin/sh
# Plans and deploys conf/*.crm from a CI runner that is no cluster node. See docs/configuration-in-git.md.
#
#   pipeline.sh plan        prints the plan and its id
#   pipeline.sh deploy ID   commits that plan, and rolls it back unless it works
set -eu
: "${NODE:?the login on a node, such as deploy@node1}" "${SOAK:=1min}"

# The resources of an empty or unreadable file would be deleted.
for file in conf/*.crm; do
    grep -q '[^[:space:]]' "$file" || { echo "$0: $file is empty or unreadable" >&2; exit 1; }
done

# The node's shell reads the arguments again, so give this no free text.
apply() {
    awk 1 conf/*.crm | ssh "$NODE" crm configure apply - --keep-operations "$@"
}

deploy() {
    apply --if-plan "$1" --rollback-on-failure --queue --soak "$SOAK" --comment "$(git rev-parse --short HEAD)"
}

case ${1-} in
    plan)
        apply --plan 2>&1 || [ $? = 2 ]
        ;;
    deploy)
        deploy "$2" && exit
        status=$?
        # If an earlier job has applied the change, deploy the empty plan. That checks that the services run.
        [ $status = 1 ] && nothing=$(apply --plan -o json) || exit $status
        deploy "$(echo "$nothing" | sed -n 's/.*"plan_id": "\([0-9a-f]*\)".*/\1/p')"
        ;;
    *)
        echo "usage: $0 plan | deploy ID" >&2
        exit 64
        ;;
esac
