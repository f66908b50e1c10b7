#!/bin/sh
# Saves the OCF_* variables of the first run of each action. @DIR@ stands for the test's directory.
if [ "$1" = meta-data ]; then
  exec echo '<resource-agent name="Service"><version>1.1</version>
    <parameters><parameter name="setting" reloadable="1"><content type="string"/></parameter></parameters>
    <actions><action name="reload-agent" timeout="20s"/></actions></resource-agent>'
fi
instance=$OCF_RESKEY_CRM_meta_on_node.$OCF_RESOURCE_INSTANCE
notification=${OCF_RESKEY_CRM_meta_notify_type:+.$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation}
saved=@DIR@/env/$instance.$1.${OCF_RESKEY_CRM_meta_interval:-0}$notification
[ -e "$saved" ] || env | grep ^OCF_ > "$saved"
state=@DIR@/state/$instance
case $1 in
  start | migrate_from | demote) echo 0 > "$state" ;;
  promote) echo 8 > "$state" ;;
  stop | migrate_to) rm -f "$state" ;;
  monitor) exit "$(cat "$state" 2>/dev/null || echo 7)" ;;
esac
