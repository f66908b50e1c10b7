/** Clusters as people run them, typed as guides have them: what is kept highly available, and what of it starts at once. */
export interface Published {
  readonly name: string;
  readonly lines: string;
  /** Resources, and groups that are cloned, that run after one transition. What waits for a promotion does not: agents ask for that. */
  readonly runs: readonly string[];
}

const MONITOR = 'op monitor interval=10s timeout=20s';
const DRBD =
  'op monitor interval=15s role=Promoted timeout=30s op monitor interval=30s role=Unpromoted timeout=30s op start timeout=240s interval=0s op stop timeout=100s interval=0s';

export const PUBLISHED: readonly Published[] = [
  {
    name: 'MySQL on DRBD, as it was written for Pacemaker 1.0',
    lines: `primitive drbd_mysql ocf:linbit:drbd params drbd_resource="mysql" op monitor interval="15s" role=Master op monitor interval="30s" role=Slave
primitive fs_mysql ocf:heartbeat:Filesystem params device="/dev/drbd/by-res/mysql" directory="/var/lib/mysql" fstype="ext3"
primitive ip_mysql ocf:heartbeat:IPaddr2 params ip="10.9.42.1" nic="eth0"
primitive ping ocf:pacemaker:ping params host_list="10.9.42.254" multiplier=1000 op monitor interval=10s
clone pings ping meta globally-unique=false
group mysql fs_mysql ip_mysql
ms ms_drbd_mysql drbd_mysql meta master-max="1" master-node-max="1" clone-max="2" clone-node-max="1" notify="true"
location reachable ms_drbd_mysql rule $id="r1" $role="Master" -inf: pingd lte 0 rule $id="r2" $role="Master" 10: #uname eq alpha
colocation mysql_on_drbd inf: mysql ms_drbd_mysql:Master
order mysql_after_drbd inf: ms_drbd_mysql:promote mysql:start
property $id="cib-bootstrap-options" stonith-enabled="false" no-quorum-policy="ignore" stonith-action=poweroff crmd-transition-delay=0s`,
    runs: ['fs_mysql', 'ip_mysql', 'ping', 'ping'],
  },
  {
    name: 'MariaDB on a file system on DRBD',
    lines: `primitive drbd_db ocf:linbit:drbd params drbd_resource=db ${DRBD}
clone drbd_db_clone drbd_db meta promotable=true promoted-max=1 clone-max=2 notify=true
primitive db_fs ocf:heartbeat:Filesystem params device="/dev/drbd/by-res/db/0" directory="/var/lib/mysql" fstype=xfs
primitive db_ip ocf:heartbeat:IPaddr2 params ip=192.168.7.10 cidr_netmask=24 ${MONITOR}
primitive mariadb systemd:mariadb ${MONITOR}
group db db_fs db_ip mariadb
colocation db_with_drbd inf: db drbd_db_clone:Promoted
order drbd_before_db Mandatory: drbd_db_clone:promote db:start`,
    runs: ['drbd_db', 'drbd_db'],
  },
  {
    name: 'NFS exports with their address last',
    lines: `primitive nfs_fs ocf:heartbeat:Filesystem params device=/dev/vg_nfs/export directory=/srv/nfs fstype=ext4
primitive nfs_server ocf:heartbeat:nfsserver params nfs_shared_infodir=/srv/nfs/info nfs_ip=10.1.1.30
primitive export_home ocf:heartbeat:exportfs params clientspec="10.1.1.0/24" options="rw,no_root_squash" directory=/srv/nfs/home fsid=1
primitive nfs_ip ocf:heartbeat:IPaddr2 params ip=10.1.1.30 cidr_netmask=24 ${MONITOR}
group nfs nfs_fs nfs_server export_home nfs_ip meta resource-stickiness=100
location nfs_home nfs 50: alpha`,
    runs: ['nfs_fs', 'nfs_server', 'export_home', 'nfs_ip'],
  },
  {
    name: 'PostgreSQL by PAF',
    lines: `primitive pgsqld ocf:heartbeat:pgsqlms params bindir=/usr/lib/postgresql/15/bin pgdata=/var/lib/postgresql/15/main op start timeout=60s interval=0 op stop timeout=60s interval=0 op promote timeout=30s interval=0 op demote timeout=120s interval=0 op monitor interval=15s timeout=10s role=Promoted op monitor interval=16s timeout=10s role=Unpromoted op notify timeout=60s interval=0
clone pgsqld-clone pgsqld meta promotable=true notify=true
primitive pgsql-pri-ip ocf:heartbeat:IPaddr2 params ip=192.168.122.50 cidr_netmask=24 ${MONITOR}
colocation ip-with-pgsql inf: pgsql-pri-ip pgsqld-clone:Promoted
order promote-then-ip Mandatory: pgsqld-clone:promote pgsql-pri-ip:start symmetrical=false
order demote-then-stop-ip Mandatory: pgsqld-clone:demote pgsql-pri-ip:stop symmetrical=false`,
    runs: ['pgsqld', 'pgsqld'],
  },
  {
    name: 'SAP HANA that is replicated',
    lines: `primitive rsc_top_HA1 ocf:suse:SAPHanaTopology params SID=HA1 InstanceNumber=10 op monitor interval=10 timeout=600 op start interval=0 timeout=600 op stop interval=0 timeout=300
clone cln_top_HA1 rsc_top_HA1 meta clone-node-max=1 interleave=true
primitive rsc_hdb_HA1 ocf:suse:SAPHana params SID=HA1 InstanceNumber=10 PREFER_SITE_TAKEOVER=true DUPLICATE_PRIMARY_TIMEOUT=7200 AUTOMATED_REGISTER=false op start interval=0 timeout=3600 op stop interval=0 timeout=3600 op promote interval=0 timeout=3600 op monitor interval=60 role=Promoted timeout=700 op monitor interval=61 role=Unpromoted timeout=700
clone msl_hdb_HA1 rsc_hdb_HA1 meta clone-max=2 clone-node-max=1 interleave=true promotable=true notify=true
primitive rsc_ip_HA1 ocf:heartbeat:IPaddr2 params ip=192.168.178.188 cidr_netmask=32 nic=eth0 ${MONITOR}
primitive rsc_lb_HA1 ocf:heartbeat:azure-lb params port=62510
group g_ip_HA1 rsc_ip_HA1 rsc_lb_HA1
colocation col_ip_HA1 4000: g_ip_HA1:Started msl_hdb_HA1:Promoted
order ord_HA1 Optional: cln_top_HA1 msl_hdb_HA1
rsc_defaults rsc-options: resource-stickiness=1000 migration-threshold=5000`,
    runs: ['rsc_top_HA1', 'rsc_top_HA1', 'rsc_hdb_HA1', 'rsc_hdb_HA1', 'rsc_ip_HA1', 'rsc_lb_HA1'],
  },
  {
    name: 'Galera behind HAProxy',
    lines: `primitive galera ocf:heartbeat:galera params wsrep_cluster_address="gcomm://alpha,beta" enable_creation=true op promote timeout=300s interval=0s op monitor interval=10s timeout=30s op monitor interval=5s role=Promoted timeout=30s
clone galera-clone galera meta promotable=true promoted-max=2 notify=true
primitive haproxy systemd:haproxy ${MONITOR}
clone haproxy-clone haproxy meta interleave=true
primitive proxy-ip ocf:heartbeat:IPaddr2 params ip=172.16.0.100 ${MONITOR}
colocation ip-with-proxy inf: proxy-ip haproxy-clone
order proxy-then-ip Mandatory: haproxy-clone proxy-ip`,
    runs: ['galera', 'galera', 'haproxy', 'haproxy', 'proxy-ip'],
  },
  {
    name: 'iSCSI target with two units',
    lines: `primitive target ocf:heartbeat:iSCSITarget params iqn="iqn.2026-01.example:storage" tid=1 ${MONITOR}
primitive lun1 ocf:heartbeat:iSCSILogicalUnit params target_iqn="iqn.2026-01.example:storage" lun=1 path=/dev/vg0/lun1 ${MONITOR}
primitive lun2 ocf:heartbeat:iSCSILogicalUnit params target_iqn="iqn.2026-01.example:storage" lun=2 path=/dev/vg0/lun2 ${MONITOR}
primitive portal ocf:heartbeat:IPaddr2 params ip=10.9.9.180 cidr_netmask=24 ${MONITOR}
primitive block ocf:heartbeat:portblock params ip=10.9.9.180 portno=3260 protocol=tcp action=block
primitive unblock ocf:heartbeat:portblock params ip=10.9.9.180 portno=3260 protocol=tcp action=unblock
group iscsi block portal target lun1 lun2 unblock`,
    runs: ['block', 'portal', 'target', 'lun1', 'lun2', 'unblock'],
  },
  {
    name: 'GFS2 on a shared volume',
    lines: `primitive power stonith:fence_xvm params pcmk_host_list="alpha beta"
property stonith-enabled=true
primitive dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence
primitive lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence
group locking dlm lvmlockd
clone locking-clone locking meta interleave=true
primitive shared_vg ocf:heartbeat:LVM-activate params vgname=shared lvname=data activation_mode=shared vg_access_mode=lvmlockd
primitive shared_fs ocf:heartbeat:Filesystem params device=/dev/shared/data directory=/mnt/gfs fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence
group storage shared_vg shared_fs
clone storage-clone storage meta interleave=true
order locking-then-storage Mandatory: locking-clone storage-clone
colocation storage-with-locking inf: storage-clone locking-clone`,
    runs: ['power', 'locking', 'locking', 'storage', 'storage'],
  },
  {
    name: 'Virtual machines that move alive, where the network is reached',
    lines: `node alpha utilization cpu=8 hv_memory=16384
node beta utilization cpu=8 hv_memory=16384
primitive ping ocf:pacemaker:ping params host_list="192.168.1.1 192.168.1.2" multiplier=1000 dampen=5s ${MONITOR}
clone ping-clone ping
primitive vm1 ocf:heartbeat:VirtualDomain params config=/etc/libvirt/qemu/vm1.xml migration_transport=ssh meta allow-migrate=true priority=10 utilization cpu=2 hv_memory=2048
primitive vm2 ocf:heartbeat:VirtualDomain params config=/etc/libvirt/qemu/vm2.xml migration_transport=ssh meta allow-migrate=true utilization cpu=2 hv_memory=2048
location vm1-connected vm1 rule -inf: defined pingd and pingd lte 0
colocation apart -100: vm1 vm2
property placement-strategy=balanced`,
    runs: ['ping', 'ping', 'vm1', 'vm2'],
  },
  {
    name: 'a web server with fencing in two levels',
    lines: `primitive ipmi_a stonith:fence_ipmilan params ip=10.0.0.101 username=admin password=geheim pcmk_host_list=alpha
primitive ipmi_b stonith:fence_ipmilan params ip=10.0.0.102 username=admin password=geheim pcmk_host_list=beta
primitive pdu stonith:fence_apc_snmp params ip=10.0.0.110 pcmk_host_map="alpha:1;beta:2"
location ipmi_a_elsewhere ipmi_a -inf: alpha
location ipmi_b_elsewhere ipmi_b -inf: beta
fencing_topology alpha: ipmi_a pdu beta: ipmi_b pdu
primitive web_ip ocf:heartbeat:IPaddr2 params ip=203.0.113.80 ${MONITOR}
primitive apache ocf:heartbeat:apache params configfile=/etc/apache2/apache2.conf statusurl="http://127.0.0.1/server-status" op monitor interval=1min
group web web_ip apache
property stonith-enabled=true stonith-timeout=60s`,
    runs: ['ipmi_a', 'ipmi_b', 'pdu', 'web_ip', 'apache'],
  },
  {
    name: 'RabbitMQ and Redis, and a job for nights',
    lines: `primitive rabbitmq ocf:heartbeat:rabbitmq-cluster params set_policy='ha-all ^(?!amq\\.).* {"ha-mode":"all"}' meta notify=true ${MONITOR}
clone rabbitmq-clone rabbitmq meta interleave=true ordered=true
primitive redis ocf:heartbeat:redis params wait_last_known_master=true op monitor interval=20s role=Promoted op monitor interval=60s role=Unpromoted
clone redis-clone redis meta promotable=true notify=true interleave=true
primitive backup systemd:backup.timer
location backup-by-night backup rule inf: date spec hours=0-6
tag queues rabbitmq-clone redis-clone`,
    runs: ['rabbitmq', 'rabbitmq', 'redis', 'redis', 'backup'],
  },
];
