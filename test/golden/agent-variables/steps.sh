set -e
settle() { crm_resource --wait; }
crm_attribute -n stonith-enabled -v false
crm_attribute -N node1 -n master-db -v 10
crm_attribute -n stop-all-resources -v true
crm --force configure load update - <<'END'
primitive plain ocf:twin:Service params setting=1 meta custom-thing=x \
  op monitor interval=60s on-fail=restart description=deep OCF_CHECK_LEVEL=10 op start interval=0 timeout=1min
primitive vm ocf:twin:Service meta allow-migrate=true
primitive member ocf:twin:Service
group members member meta priority=3
primitive anonymous ocf:twin:Service
clone anonymous-clone anonymous meta clone-max=1 notify=true interleave=true
primitive unique ocf:twin:Service
clone unique-clone unique meta globally-unique=true clone-max=2 clone-node-max=2
primitive db ocf:twin:Service op monitor interval=60s role=Promoted op promote interval=0 timeout=33s
clone db-clone db meta promotable=true clone-max=1 notify=true
location only-node1 { plain members anonymous-clone unique-clone db-clone } resource-discovery=never -inf: node2
location vm-home vm 100: node1
END
settle
crm_attribute -n stop-all-resources -v false
settle
crm_resource -r plain -p setting -v 2
settle
crm_attribute -N node1 -n standby -v on
settle
