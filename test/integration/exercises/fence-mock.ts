/** A fence agent for node3 that only appends each action and its target to the file that `log` names. */
export const FENCE_MOCK = `#!/bin/sh
if [ $# -gt 0 ]; then action=$2; else
  while IFS='=' read -r name value || [ -n "$name" ]; do
    case "$name" in action) action=$value ;; nodename) node=$value ;; log) log=$value ;; esac
  done
fi
case "$action" in
metadata) echo '<resource-agent name="fence_mock" shortdesc="Logs its actions"><longdesc>Logs.</longdesc><parameters>
  <parameter name="log"><content type="string"/><shortdesc lang="en">Log file</shortdesc></parameter></parameters>
  <actions><action name="on"/><action name="off"/><action name="reboot"/><action name="list"/><action name="monitor"/>
  <action name="validate-all"/></actions></resource-agent>' ;;
list) echo node3 ;;
validate-all) [ -n "$log" ] || { echo 'no log' >&2; exit 1; } ;;
on | off | reboot) echo "$action $node" >> "$log" ;;
esac
`;
