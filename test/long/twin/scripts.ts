/** The shell scripts of a twin's hosts. Each host has the cluster's directory as /run/twin. */
import type { Profile } from './profile.js';

/**
 * A service is identified by its parameter `service`, so that it keeps running when its resource is renamed.
 * Pacemaker sometimes stops a deleted resource without parameters; the id then gives the name.
 * @param tools the directory of `crm_attribute`
 */
export const serviceAgent = (tools: string, { agentSeconds }: Profile): string => `#!/bin/sh
if [ "$1" = meta-data ]; then
  echo '<resource-agent name="Service"><version>1.1</version><parameters>
    <parameter name="service"><content type="string"/></parameter>
    <parameter name="setting"><content type="string"/></parameter></parameters>
    <actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/></actions></resource-agent>'
  exit
fi
read node < /proc/sys/kernel/hostname
name=\${OCF_RESKEY_service:-\${OCF_RESOURCE_INSTANCE%%[x:]*}}
mine=\${OCF_RESKEY_CRM_meta_clone:-0}
state=/run/twin/state/$node/$name
[ ! -e /run/twin/faults/$node.$name.$1 ] || . /run/twin/faults/$node.$name.$1
role=stopped
[ ! -e $state ] || read role instance < $state
[ "$OCF_RESKEY_CRM_meta_globally_unique" != true ] || [ "$instance" = $mine ] || role=stopped
log() { echo "$1 $name $node" >> /run/twin/actions; }
score() {
  [ -z "$OCF_RESKEY_CRM_meta_promoted_max" ] || '${tools}/crm_attribute' --promotion -N $node "$@" > /dev/null 2>&1
  true
}
case $1.$role in start.stopped | stop.started | stop.promoted | promote.started | demote.promoted) sleep ${agentSeconds} ;; esac
case $1 in
  start | migrate_from) [ $role != stopped ] || { echo started $mine > $state; log start; }; score -v 10 ;;
  stop) [ $role = stopped ] || { rm $state; log stop; }; score -D ;;
  migrate_to) rm -f $state; log migrate ;;
  promote) [ $role != stopped ] || exit 7; echo promoted $mine > $state; log promote ;;
  demote) [ $role != promoted ] || { echo started $mine > $state; log demote; } ;;
  monitor)
    [ $role != stopped ] || exit 7
    [ "$OCF_RESKEY_CRM_meta_interval" != 0 ] || score -v 10
    [ $role = started ] || exit 8 ;;
esac
`;

/** A host goes down only when all its supplies are off together. The test then cuts its power, and removes the request. */
export const fenceAgent = ({ devices, deviceSeconds }: Profile): string => `#!/bin/sh
while IFS== read -r key value; do
  case $key in action) action=$value ;; nodename | port) node=$value ;; supply) supply=$value ;; esac
done
cd /run/twin
[ $action = monitor ] || sleep ${deviceSeconds}
case $action in
  metadata) echo '<resource-agent name="fence_twin"><parameters>
    <parameter name="port"><content type="string"/></parameter>
    <parameter name="supply"><content type="string"/></parameter></parameters><actions>
    <action name="reboot"/><action name="off"/><action name="on"/><action name="monitor"/></actions></resource-agent>' ;;
  off | reboot)
    mkdir -p off/$node/$supply
    [ $(ls off/$node | wc -l) != ${devices.length} ] || : > requests/$node
    while [ -e requests/$node ]; do sleep 0.1; done ;;
esac
case $action in on | reboot) rm -rf off/$node/$supply ;; esac
`;

/** Mounts what survives a loss of power, and keeps the daemons from changing the kernel's settings. */
export const bootScript = (directory: string, node: string): string => `
mkdir -p /run/twin /etc/pacemaker /var/log/corosync
mount --rbind '${directory}' /run/twin
cd /run/twin
mkdir -p state/${node}
rm -rf off/${node}
cat /proc/sys/kernel/random/uuid > /run/boot_id
mount --bind -o ro /proc/sys /proc/sys
mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
mount --bind ${node}/lib /var/lib/pacemaker
mount --bind ${node}/corosync /var/lib/corosync
mount --bind ${node}/log /var/log/pacemaker
mount --bind ${node}/log /var/log/corosync
mount -t overlay overlay -o lowerdir=/run/twin/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d
cp fence_twin /usr/sbin/
cp corosync.conf /etc/corosync/
install -g haclient -m 640 authkey /etc/pacemaker/`;

export const startInBackground = (command: string): string => `setsid -f ${command} >> /var/log/pacemaker/output 2>&1`;

export const START_COROSYNC = `pgrep -x corosync || ${startInBackground('/usr/sbin/corosync -f')}
until /usr/sbin/corosync-cmapctl totem.version 2>&1; do sleep 0.1; done`;

/** Signals a daemon, and waits for its exit. A host has its own PID namespace, so `pgrep` finds no other's daemon. */
export const endDaemon = (name: string, signal: 'TERM' | 'KILL'): string => `
pid=$(pgrep -of '^[^ ]*${name}( |$)') || { echo '${name} is not running' >&2; exit 1; }
kill -${signal} $pid
while [ -d /proc/$pid ]; do sleep 0.1; done`;
