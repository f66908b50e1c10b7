#!/bin/sh
# An alert agent that appends each event to the file that its recipient names.
echo "$CRM_alert_kind $CRM_alert_node: $CRM_alert_task $CRM_alert_rsc $CRM_alert_desc" >> "$CRM_alert_recipient"
