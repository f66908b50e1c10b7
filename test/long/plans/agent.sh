#!/bin/sh
# Logs its actions, and keeps the role of each active instance in a file. main.py fills in the directory.
directory=@DIRECTORY@
id=${OCF_RESOURCE_INSTANCE%%:*}
node=$OCF_RESKEY_CRM_meta_on_node
state=$directory/state/$id@$node

promotion_score() {
    [ -z "$OCF_RESKEY_CRM_meta_promoted_max" ] || crm_attribute -N "$node" -l reboot -n "master-$id" "$@"
}

case $1 in
    start | stop | promote | demote)
        echo "$1 $id $node" >>"$directory/actions"
        sleep "0.$(($(od -An -N1 -tu1 /dev/urandom) % 4))5"
        ;;
esac

case $1 in
    meta-data)
        echo '<resource-agent name="Service"><version>1.0</version>'
        echo '<parameters><parameter name="port"><content type="string"/></parameter></parameters><actions>'
        printf '<action name="%s" timeout="20s"/>' start stop promote demote monitor
        echo '</actions></resource-agent>'
        ;;
    start | demote)
        echo Started >"$state"
        promotion_score -v 5
        ;;
    promote)
        echo Promoted >"$state"
        promotion_score -v 10
        ;;
    stop)
        rm -f "$state"
        promotion_score -D
        ;;
    monitor)
        [ -e "$state" ] || exit 7
        ! grep -q Promoted "$state" || exit 8
        ;;
esac
exit 0
