#!/bin/bash
# A service is a process that holds two locks: one on its node, and one that all nodes share.
# The agent logs a VIOLATION if the shared lock is taken, or if the group `first second` runs out of order.
shared=$METRONOME_LAB/../shared
node=$METRONOME_NODE
name=${OCF_RESOURCE_INSTANCE%:*}
clone_max=${OCF_RESKEY_CRM_meta_clone_max:-}

log() {
    echo "$(date +%T.%3N) $node $*" >>"$shared/agent.log"
}

is_running() {
    ! flock -ns "/run/$1.lock" true
}

# start_service SERVICE SHARED_LOCK
start_service() {
    is_running "$1" && return
    exec 8>"/run/$1.lock" 9>"$shared/$2.lock"
    flock 8
    flock -n 9 || log "VIOLATION $1 is active twice"
    setsid bash -c "exec -a service:$1 sleep infinity" <&- >/dev/null 2>&1 &
    echo $! >"/run/$1.pid"
    exec 8>&- 9>&-
}

stop_service() {
    is_running "$1" && kill -9 "$(<"/run/$1.pid")"
    flock "/run/$1.lock" rm -f "/run/$1.pid"
}

set_promotion_score() {
    [[ -z $clone_max ]] || crm_attribute --promotion -v 10
}

case $1 in
    start | stop | promote | demote) log "$1 $name" ;;
esac

case $1 in
    meta-data)
        echo '<resource-agent name="Lock"><version>1.1</version><parameters/><actions>'
        printf '<action name="%s" timeout="20s"/>' start stop monitor promote demote notify
        echo '</actions></resource-agent>'
        ;;
    start)
        [[ $name = second && ! -e /run/first.pid ]] && log 'VIOLATION second starts before first'
        start_service "$name" "$name${clone_max:+.$node}"
        set_promotion_score
        [[ $name = slow ]] && sleep 3
        ;;
    stop)
        [[ $name = first ]] && is_running first && is_running second && log 'VIOLATION first stops before second'
        [[ $name = slow ]] && sleep 3
        stop_service "$name-promoted"
        stop_service "$name"
        ;;
    promote)
        is_running "$name" || exit 7
        start_service "$name-promoted" "$name-promoted"
        sleep 1
        ;;
    demote)
        sleep 1
        stop_service "$name-promoted"
        ;;
    monitor)
        if ! is_running "$name"; then
            is_running "$name-promoted" && exit 9
            exit 7
        fi
        [[ ${OCF_RESKEY_CRM_meta_interval:-0} = 0 ]] && set_promotion_score
        is_running "$name-promoted" && exit 8
        ;;
esac
exit 0
