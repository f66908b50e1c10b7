<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="18" num_updates="3" dc-uuid="1" have-quorum="1" cib-last-written="Fri Jan  1 17:39:30 2027" update-origin="node1" update-client="crm" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.2-metronome-0.6.0-dev"/>
        <nvpair id="cib-bootstrap-options-fencing-enabled" name="fencing-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-load-threshold" name="load-threshold" value="10000%"/>
        <nvpair id="cib-bootstrap-options-transition-delay" name="transition-delay" value="60s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab"/>
      <primitive id="web" class="ocf" provider="test" type="Service">
        <operations>
          <op name="monitor" interval="1s" id="web-monitor-1s"/>
        </operations>
      </primitive>
      <clone id="dbs">
        <meta_attributes id="dbs-meta_attributes">
          <nvpair name="promotable" value="true" id="dbs-meta_attributes-promotable"/>
          <nvpair name="clone-max" value="1" id="dbs-meta_attributes-clone-max"/>
          <nvpair id="dbs-meta_attributes-interleave" name="interleave" value="true"/>
          <nvpair id="dbs-meta_attributes-target-role" name="target-role" value="Unpromoted"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="metronome" type="Stateful"/>
      </clone>
      <primitive id="web2" class="ocf" provider="test" type="Service">
        <operations>
          <op name="monitor" interval="1s" id="web2-monitor-1s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="home" rsc="web" score="100" node="node2"/>
      <rsc_location id="web2-home" rsc="web2" score="100" node="node2"/>
      <rsc_location id="web2-unfinished" rsc="web2" resource-discovery="never">
        <rule score="-INFINITY" id="web2-unfinished-rule">
          <expression operation="defined" attribute="#uname" id="web2-unfinished-rule-expression"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="1798825165" crmd="1798825165" crm-debug-origin="peer_update_callback" join="member" boot-id="50473a06-f09a-4169-82ba-2bfe942072d9" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:6:7:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:7;2:6:7:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1798825165" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="test" type="Service">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:7:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;3:7:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node2" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798825165" exec-time="13" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_1000" operation_key="web_monitor_1000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:7:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;4:7:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node2" call-id="5" rc-code="0" op-status="0" interval="1000" last-rc-change="1798825165" exec-time="7" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="metronome" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="3:8:7:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:7;3:8:7:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node2" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1798825167" exec-time="27" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="1" uname="node1" in_ccm="1798825149" crmd="1798825149" crm-debug-origin="peer_update_callback" join="member" boot-id="8760d566-75c3-483f-bafc-34aef49566d2" expected="member" dc-term="90042ff0-bf2e-4acb-ba23-197f22c00060" awaiting="transition-delay 1798825170 0 0">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="7:3:0:d31f9d37-df42-4697-8acd-e06c423015bf" transition-magic="0:0;7:3:0:d31f9d37-df42-4697-8acd-e06c423015bf" exit-reason="" on_node="node1" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798825150" exec-time="97" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="test" type="Service">
            <lrm_rsc_op id="web_last_0" operation_key="web_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:3:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;4:3:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1798825164" exec-time="8" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_1000" operation_key="web_monitor_1000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="4:2:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;4:2:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="1000" last-rc-change="1798825164" exec-time="6" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="metronome" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="2:8:7:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:7;2:8:7:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node1" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1798825167" exec-time="23" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="1798825149" crmd="1798825149" crm-debug-origin="peer_update_callback" join="member" boot-id="6fbea07e-4d5c-45a0-87db-10b79da93ab9" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_lab">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="5:3:7:d31f9d37-df42-4697-8acd-e06c423015bf" transition-magic="0:7;5:3:7:d31f9d37-df42-4697-8acd-e06c423015bf" exit-reason="" on_node="node3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1798825150" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="test" type="Service">
            <lrm_rsc_op id="web_last_0" operation_key="web_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="6:6:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;6:6:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node3" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1798825165" exec-time="17" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_1000" operation_key="web_monitor_1000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="6:3:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;6:3:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node3" call-id="6" rc-code="0" op-status="0" interval="1000" last-rc-change="1798825164" exec-time="6" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="metronome" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_demote_0" operation="demote" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.5" transition-key="7:12:0:90042ff0-bf2e-4acb-ba23-197f22c00060" transition-magic="0:0;7:12:0:90042ff0-bf2e-4acb-ba23-197f22c00060" exit-reason="" on_node="node3" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1798825168" exec-time="124" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" digests-from="promote;7:12:0:90042ff0-bf2e-4acb-ba23-197f22c00060"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.20.5"/>
          <nvpair id="status-3-master-db" name="master-db" value="5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <metronome_snapshot format="1" votes="{&quot;nodes&quot;:[{&quot;name&quot;:&quot;node1&quot;,&quot;votes&quot;:1},{&quot;name&quot;:&quot;node2&quot;,&quot;votes&quot;:1},{&quot;name&quot;:&quot;node3&quot;,&quot;votes&quot;:1}],&quot;expected&quot;:3,&quot;device&quot;:0,&quot;twoNode&quot;:false,&quot;waitForAll&quot;:false}" omitted="ocf:heartbeat:AoEtarget ocf:heartbeat:AudibleAlarm ocf:heartbeat:CTDB ocf:heartbeat:ClusterMon ocf:heartbeat:Delay ocf:heartbeat:Dummy ocf:heartbeat:EvmsSCC ocf:heartbeat:Evmsd ocf:heartbeat:Filesystem ocf:heartbeat:ICP ocf:heartbeat:IPaddr ocf:heartbeat:IPaddr2 ocf:heartbeat:IPsrcaddr ocf:heartbeat:IPv6addr ocf:heartbeat:LVM ocf:heartbeat:LVM-activate ocf:heartbeat:LinuxSCSI ocf:heartbeat:MailTo ocf:heartbeat:ManageRAID ocf:heartbeat:ManageVE ocf:heartbeat:NodeUtilization ocf:heartbeat:Pure-FTPd ocf:heartbeat:Raid1 ocf:heartbeat:Route ocf:heartbeat:SAPDatabase ocf:heartbeat:SAPInstance ocf:heartbeat:SendArp ocf:heartbeat:ServeRAID ocf:heartbeat:SphinxSearchDaemon ocf:heartbeat:Squid ocf:heartbeat:Stateful ocf:heartbeat:SysInfo ocf:heartbeat:VIPArip ocf:heartbeat:VirtualDomain ocf:heartbeat:WAS ocf:heartbeat:WAS6 ocf:heartbeat:WinPopup ocf:heartbeat:Xen ocf:heartbeat:Xinetd ocf:heartbeat:ZFS ocf:heartbeat:aliyun-vpc-move-ip ocf:heartbeat:anything ocf:heartbeat:apache ocf:heartbeat:asterisk ocf:heartbeat:aws-vpc-move-ip ocf:heartbeat:aws-vpc-route53 ocf:heartbeat:awseip ocf:heartbeat:awsvip ocf:heartbeat:azure-events ocf:heartbeat:azure-events-az ocf:heartbeat:azure-lb ocf:heartbeat:clvm ocf:heartbeat:conntrackd ocf:heartbeat:corosync-qnetd ocf:heartbeat:crypt ocf:heartbeat:db2 ocf:heartbeat:dhcpd ocf:heartbeat:dnsupdate ocf:heartbeat:docker ocf:heartbeat:docker-compose ocf:heartbeat:dovecot ocf:heartbeat:dummypy ocf:heartbeat:eDir88 ocf:heartbeat:ethmonitor ocf:heartbeat:exportfs ocf:heartbeat:fio ocf:heartbeat:galera ocf:heartbeat:garbd ocf:heartbeat:gcp-ilb ocf:heartbeat:gcp-pd-move ocf:heartbeat:gcp-vpc-move-ip ocf:heartbeat:gcp-vpc-move-route ocf:heartbeat:gcp-vpc-move-vip ocf:heartbeat:iSCSILogicalUnit ocf:heartbeat:iSCSITarget ocf:heartbeat:ids ocf:heartbeat:iface-bridge ocf:heartbeat:iface-macvlan ocf:heartbeat:iface-vlan ocf:heartbeat:ipsec ocf:heartbeat:iscsi ocf:heartbeat:jboss ocf:heartbeat:jira ocf:heartbeat:kamailio ocf:heartbeat:ldirectord ocf:heartbeat:lvmlockd ocf:heartbeat:lxc ocf:heartbeat:lxd-info ocf:heartbeat:machine-info ocf:heartbeat:mariadb ocf:heartbeat:mdraid ocf:heartbeat:minio ocf:heartbeat:mpathpersist ocf:heartbeat:mysql ocf:heartbeat:mysql-proxy ocf:heartbeat:nagios ocf:heartbeat:named ocf:heartbeat:nfsnotify ocf:heartbeat:nfsserver ocf:heartbeat:nginx ocf:heartbeat:nvmet-namespace ocf:heartbeat:nvmet-port ocf:heartbeat:nvmet-subsystem ocf:heartbeat:ocivip ocf:heartbeat:openstack-cinder-volume ocf:heartbeat:openstack-floating-ip ocf:heartbeat:openstack-info ocf:heartbeat:openstack-virtual-ip ocf:heartbeat:oraasm ocf:heartbeat:oracle ocf:heartbeat:oralsnr ocf:heartbeat:ovsmonitor ocf:heartbeat:pgagent ocf:heartbeat:pgsql ocf:heartbeat:pingd ocf:heartbeat:podman ocf:heartbeat:portblock ocf:heartbeat:postfix ocf:heartbeat:pound ocf:heartbeat:proftpd ocf:heartbeat:rabbitmq-cluster ocf:heartbeat:rabbitmq-server-ha ocf:heartbeat:redis ocf:heartbeat:rkt ocf:heartbeat:rsyncd ocf:heartbeat:rsyslog ocf:heartbeat:scsi2reservation ocf:heartbeat:sfex ocf:heartbeat:sg_persist ocf:heartbeat:slapd ocf:heartbeat:smb-share ocf:heartbeat:storage-mon ocf:heartbeat:sybaseASE ocf:heartbeat:symlink ocf:heartbeat:syslog-ng ocf:heartbeat:tomcat ocf:heartbeat:varnish ocf:heartbeat:vdo-vol ocf:heartbeat:vmware ocf:heartbeat:vsftpd ocf:heartbeat:zabbixserver ocf:metronome:Dummy ocf:pacemaker:ClusterMon ocf:pacemaker:Dummy ocf:pacemaker:HealthCPU ocf:pacemaker:HealthIOWait ocf:pacemaker:HealthSMART ocf:pacemaker:Stateful ocf:pacemaker:SysInfo ocf:pacemaker:attribute ocf:pacemaker:booth-site ocf:pacemaker:controld ocf:pacemaker:ifspeed ocf:pacemaker:o2cb ocf:pacemaker:ping ocf:pacemaker:remote service:apache-htcacheclean service:apache2 service:booth service:corosync service:corosync-qdevice service:corosync-qnetd service:dbus service:haproxy service:hwclock.sh service:ipmievd service:logd service:mariadb service:openipmi service:pacemaker service:pcsd service:pcsd-ruby service:postgresql service:procps service:prometheus service:redis-server service:rsync service:sbd service:slapd service:ssh service:x11-common lsb:apache-htcacheclean lsb:apache2 lsb:booth lsb:corosync lsb:corosync-qdevice lsb:corosync-qnetd lsb:dbus lsb:haproxy lsb:hwclock.sh lsb:ipmievd lsb:logd lsb:mariadb lsb:openipmi lsb:pacemaker lsb:pcsd lsb:pcsd-ruby lsb:postgresql lsb:procps lsb:prometheus lsb:redis-server lsb:rsync lsb:sbd lsb:slapd lsb:ssh lsb:x11-common stonith:apcmaster stonith:apcmastersnmp stonith:apcsmart stonith:baytech stonith:bladehpi stonith:cyclades stonith:drac3 stonith:external/drac5 stonith:external/dracmc-telnet stonith:external/hetzner stonith:external/hmchttp stonith:external/ibmrsa stonith:external/ibmrsa-telnet stonith:external/ipmi stonith:external/ippower9258 stonith:external/kdumpcheck stonith:external/libvirt stonith:external/nut stonith:external/rackpdu stonith:external/riloe stonith:external/sbd stonith:external/ssh stonith:external/vcenter stonith:external/vmware stonith:external/xen0 stonith:external/xen0-ha stonith:ibmhmc stonith:ipmilan stonith:meatware stonith:null stonith:nw_rpc100s stonith:rcd_serial stonith:rps10 stonith:ssh stonith:suicide stonith:wti_mpc stonith:wti_nps stonith:fence_ack_manual stonith:fence_aliyun stonith:fence_alom stonith:fence_amt stonith:fence_apc stonith:fence_apc_snmp stonith:fence_aws stonith:fence_azure_arm stonith:fence_bladecenter stonith:fence_brocade stonith:fence_cdu stonith:fence_cisco_mds stonith:fence_cisco_ucs stonith:fence_compute stonith:fence_crosslink stonith:fence_cyberpower_ssh stonith:fence_docker stonith:fence_drac stonith:fence_drac5 stonith:fence_dummy stonith:fence_eaton_snmp stonith:fence_ecloud stonith:fence_emerson stonith:fence_eps stonith:fence_evacuate stonith:fence_gce stonith:fence_hds_cb stonith:fence_heuristics_ping stonith:fence_hpblade stonith:fence_ibm_powervs stonith:fence_ibm_vpc stonith:fence_ibmblade stonith:fence_ibmz stonith:fence_idrac stonith:fence_ifmib stonith:fence_ilo stonith:fence_ilo2 stonith:fence_ilo3 stonith:fence_ilo3_ssh stonith:fence_ilo4 stonith:fence_ilo4_ssh stonith:fence_ilo5 stonith:fence_ilo5_ssh stonith:fence_ilo_moonshot stonith:fence_ilo_mp stonith:fence_ilo_ssh stonith:fence_imm stonith:fence_intelmodular stonith:fence_ipdu stonith:fence_ipmilan stonith:fence_ipmilanplus stonith:fence_ironic stonith:fence_kdump stonith:fence_kubevirt stonith:fence_ldom stonith:fence_legacy stonith:fence_lindypdu stonith:fence_lpar stonith:fence_mpath stonith:fence_netio stonith:fence_openstack stonith:fence_ovh stonith:fence_powerman stonith:fence_pve stonith:fence_raritan stonith:fence_raritan_px3 stonith:fence_rcd_serial stonith:fence_redfish stonith:fence_rhevm stonith:fence_rsa stonith:fence_rsb stonith:fence_sanbox2 stonith:fence_sbd stonith:fence_scsi stonith:fence_skalar stonith:fence_tripplite_snmp stonith:fence_vbox stonith:fence_virsh stonith:fence_vmware stonith:fence_vmware_rest stonith:fence_vmware_soap stonith:fence_vmware_vcloud stonith:fence_watchdog stonith:fence_wti stonith:fence_xenapi stonith:fence_zvmip">
      <agent name="ocf:metronome:Stateful" metadata="&lt;?xml version=&quot;1.0&quot;?&gt;&#x0A;&lt;resource-agent name=&quot;Stateful&quot; version=&quot;1.0&quot;&gt;&#x0A;  &lt;version&gt;1.1&lt;/version&gt;&#x0A;  &lt;longdesc lang=&quot;en&quot;&gt;Promotable test resource that only records its role in a file.&lt;/longdesc&gt;&#x0A;  &lt;shortdesc lang=&quot;en&quot;&gt;Promotable dummy resource for testing&lt;/shortdesc&gt;&#x0A;  &lt;parameters&gt;&#x0A;    &lt;parameter name=&quot;state&quot; reloadable=&quot;0&quot;&gt;&#x0A;      &lt;longdesc lang=&quot;en&quot;&gt;File that holds the role while the resource runs&lt;/longdesc&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;State file&lt;/shortdesc&gt;&#x0A;      &lt;content type=&quot;string&quot; default=&quot;&quot;/&gt;&#x0A;    &lt;/parameter&gt;&#x0A;  &lt;/parameters&gt;&#x0A;  &lt;actions&gt;&#x0A;    &lt;action name=&quot;start&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;stop&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;promote&quot; timeout=&quot;10s&quot;/&gt;&#x0A;    &lt;action name=&quot;demote&quot; timeout=&quot;10s&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot; timeout=&quot;20s&quot; interval=&quot;10s&quot; role=&quot;Promoted&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot; timeout=&quot;20s&quot; interval=&quot;11s&quot; role=&quot;Unpromoted&quot;/&gt;&#x0A;    &lt;action name=&quot;validate-all&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;meta-data&quot; timeout=&quot;5s&quot;/&gt;&#x0A;  &lt;/actions&gt;&#x0A;&lt;/resource-agent&gt;&#x0A;"/>
      <agent name="ocf:test:Service" metadata="&lt;resource-agent name=&quot;Service&quot;&gt;&lt;parameters/&gt;&lt;actions&gt;&lt;action name=&quot;start&quot;/&gt;&lt;action name=&quot;stop&quot;/&gt;&lt;action name=&quot;monitor&quot;/&gt;&lt;/actions&gt;&lt;/resource-agent&gt;&#x0A;"/>
      <agent name="stonith:fence_lab" metadata="&lt;?xml version=&quot;1.0&quot;?&gt;&#x0A;&lt;resource-agent name=&quot;fence_lab&quot; shortdesc=&quot;Fence agent for lab nodes&quot;&gt;&#x0A;  &lt;longdesc&gt;&#x0A;    Kills and restarts all processes of a node in the lab at METRONOME_LAB.&#x0A;  &lt;/longdesc&gt;&#x0A;  &lt;parameters&gt;&#x0A;    &lt;parameter name=&quot;action&quot; unique=&quot;0&quot; required=&quot;0&quot;&gt;&#x0A;      &lt;getopt mixed=&quot;-o, --action=[action]&quot;/&gt;&#x0A;      &lt;content type=&quot;string&quot; default=&quot;reboot&quot;/&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;&#x0A;        Fencing action&#x0A;      &lt;/shortdesc&gt;&#x0A;    &lt;/parameter&gt;&#x0A;    &lt;parameter name=&quot;plug&quot; unique=&quot;0&quot; required=&quot;0&quot;&gt;&#x0A;      &lt;getopt mixed=&quot;-n, --plug=[id]&quot;/&gt;&#x0A;      &lt;content type=&quot;string&quot;/&gt;&#x0A;      &lt;shortdesc lang=&quot;en&quot;&gt;&#x0A;        Target node or port&#x0A;      &lt;/shortdesc&gt;&#x0A;    &lt;/parameter&gt;&#x0A;  &lt;/parameters&gt;&#x0A;  &lt;actions&gt;&#x0A;    &lt;action name=&quot;on&quot;/&gt;&#x0A;    &lt;action name=&quot;off&quot;/&gt;&#x0A;    &lt;action name=&quot;reboot&quot;/&gt;&#x0A;    &lt;action name=&quot;status&quot;/&gt;&#x0A;    &lt;action name=&quot;list&quot;/&gt;&#x0A;    &lt;action name=&quot;monitor&quot;/&gt;&#x0A;    &lt;action name=&quot;metadata&quot;/&gt;&#x0A;    &lt;action name=&quot;stop&quot; timeout=&quot;20s&quot;/&gt;&#x0A;    &lt;action name=&quot;start&quot; timeout=&quot;20s&quot;/&gt;&#x0A;  &lt;/actions&gt;&#x0A;&lt;/resource-agent&gt;&#x0A;"/>
    </metronome_snapshot>
  </status>
</cib>
