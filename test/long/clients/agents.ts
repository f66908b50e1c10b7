/** Agents that keep their records in /run/clients, which all hosts share. */

export const SERVICE_AGENT = `#!/bin/sh
if [ "$1" = meta-data ]; then
  echo '<resource-agent name="Service"><version>1.1</version><parameters>
    <parameter name="size"><content type="string"/></parameter>
    <parameter name="password"><content type="string"/></parameter></parameters>
    <actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
    <action name="monitor" timeout="20s" interval="10s"/>
    <action name="promote" timeout="20s"/><action name="demote" timeout="20s"/></actions></resource-agent>'
  exit
fi
cd /run/clients || exit 1
read node < /proc/sys/kernel/hostname
name=\${OCF_RESOURCE_INSTANCE%:*}@$node
[ ! -e faults/$name.$1 ] || . faults/$name.$1
role=
[ ! -e state/$name ] || read role _ < state/$name
case $1 in
  start | promote) echo $1 $OCF_RESKEY_size $OCF_RESKEY_password > state/$name ;;
  demote) echo start > state/$name; echo demote $name >> actions ;;
  stop) [ -z "$role" ] || { rm state/$name; echo stop $name >> actions; } ;;
  monitor) [ -n "$role" ] || exit 7; [ $role = start ] || exit 8 ;;
esac
`;

/** No case should fence a node, so an attempt is recorded and fails. */
export const FENCE_AGENT = `#!/bin/sh
action=$2
[ "$action" = metadata ] || while IFS== read -r key value; do
  case $key in action) action=$value ;; nodename) node=$value ;; esac
done
case $action in
  metadata) echo '<resource-agent name="fence_test">
    <parameters><parameter name="delay"><content type="string"/></parameter></parameters>
    <actions><action name="reboot"/><action name="off"/><action name="monitor"/></actions></resource-agent>' ;;
  off | reboot) echo $action $node >> /run/clients/actions; exit 1 ;;
esac
`;
