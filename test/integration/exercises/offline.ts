/** Exercises on a CIB file. Each table starts from the cluster of the help examples. */
import { butNot, type Exercise, type Exercises } from './exercise.js';

const PCS = 'pcs -f $HOME/cib.xml';
const xmlOf = (id: string): string => `cibadmin --query --xpath "//configuration//*[@id='${id}']"`;
const BOOTH = '--booth-conf $HOME/booth.conf --booth-key $HOME/booth.key';
const CONF = '--corosync_conf $HOME/corosync.conf';
const QUORUM = `pcs quorum config ${CONF}`;
const STATUS = 'cibadmin --query --scope status';

/** A line that is refused, and then accepted with --force. */
const forced = (line: string, error: RegExp, query: string, effect: RegExp): Exercise[] => [
  [`! ${PCS} ${line}`, error],
  [`${PCS} ${line} --force`, query, effect],
];

const duplicate = (line: string): Exercise[] => [
  `${PCS} constraint ${line} id=first`,
  ...forced(`constraint ${line} id=second`, /duplicate/i, xmlOf('second'), /^<rsc_/),
  `${PCS} constraint delete first second`,
];

const listing = (kind: string, id: string): Exercise[] => [
  [`${PCS} constraint ${kind} config`, butNot(/Constraints:/, /id:/)],
  [`${PCS} constraint ${kind} config --full`, new RegExp(`id: ?${id}`)],
  [`${PCS} constraint ${kind} show --full`, new RegExp(`id: ?${id}`)],
  [`${PCS} constraint ${kind} config --output-format=json`, new RegExp(`"constraint_id": "${id}"`)],
];

const defaults = (noun: string): Exercise[] => [
  `${PCS} ${noun} defaults set create id=past meta x=1 rule "date lt 2001-01-01"`,
  [`${PCS} ${noun} defaults config`, butNot(/^/, /past/)],
  [`${PCS} ${noun} defaults config --all --full`, /\(expired\): past.*id: ?past-rule/s],
  [`${PCS} ${noun} defaults config --no-expire-check`, butNot(/past/, /expired/)],
  `${PCS} ${noun} defaults set delete past`,
];

export const OFFLINE: Exercises = {
  'pcs acl and alert': [
    `${PCS} acl role create viewer read xpath /cib`,
    [`${PCS} acl user create joe viewer`, `${PCS} acl config`, /User: joe\n {2}Roles: viewer\nRole: viewer/],
    [`${PCS} acl role unassign viewer joe --autodelete`, `${PCS} acl show`, butNot(/Role: viewer/, /joe/)],
    `${PCS} acl user create ann viewer`,
    [`${PCS} acl role delete viewer --autodelete`, `${PCS} acl config`, butNot(/ACLs are/, /ann|viewer/)],
    [`${PCS} alert create path=/bin/true id=mail`, `${PCS} alert config`, /Alert: mail\n +Path: \/bin\/true/],
    `${PCS} alert recipient add mail value=x`,
    ...forced('alert recipient add mail value=x', /already exists/, `${PCS} alert show`, /(Value: x.*){2}/s),
    `${PCS} alert recipient add mail value=y id=y`,
    ...forced('alert recipient update y value=x', /already exists/, xmlOf('y'), /value="x"/),
    [`${PCS} alert get_all_alerts`, /"path": "\/bin\/true"/],
  ],

  'pcs constraint': [
    ...['order a then b', 'colocation add a with b', 'ticket add T a'].flatMap(duplicate),
    ...['order set a b setoptions', 'colocation set a b setoptions'].flatMap(duplicate),
    ...duplicate('ticket set a b setoptions ticket=T'),
    `${PCS} constraint order a then db id=o1`,
    `${PCS} constraint colocation add a with db id=c1`,
    ...Object.entries({ '': 'o1', order: 'o1', colocation: 'c1', location: 'dated', ticket: 'db-ticket' }).flatMap(
      ([kind, id]) => listing(kind, id),
    ),
    [`${PCS} constraint ref a`, /^Resource: a\n {2}c1\n {2}o1\n$/],
    [`${PCS} resource relations a --full`, /a \(resource: ocf:pacemaker:Dummy\)\n`- order \(o1\)/],
    `${PCS} constraint location b rule constraint-id=past "date lt 2001-01-01"`,
    [`${PCS} constraint list --full`, butNot(/dated/, /past/)],
    [`${PCS} constraint location config --full --all`, /past/],
    [`${PCS} constraint location config resources db --all --full`, butNot(/dated/, /past/)],
    [`${PCS} constraint rule delete my-rule`, `${PCS} constraint ref db`, butNot(/db-ticket/, /dated/)],
    `${PCS} resource clone c`,
    ...forced('constraint location c prefers beta', /clone/, `${PCS} constraint ref c`, /location-c-beta/),
    ...forced('constraint location c avoids alpha', /clone/, `${PCS} constraint ref c`, /location-c-alpha/),
  ],

  'pcs property, node and tag': [
    [`${PCS} property list`, /cluster-delay\W+60s/],
    [`${PCS} property config --defaults`, /no-quorum-policy\W+stop/],
    [`${PCS} property show --all`, /batch-limit.*cluster-delay\W+60s/s],
    ['pcs property defaults no-quorum-policy', /^no-quorum-policy=stop\n$/],
    ['pcs property defaults --full', /election-timeout=2min/],
    ['pcs property describe no-quorum-policy', /Allowed values: .*'freeze'/],
    ['pcs property describe --output-format=json', /"readonly_properties"/],
    ['pcs property get_cluster_properties_definition', /"batch-limit": \{/],
    ...forced('property set odd=1', /odd/, `${PCS} property config`, /odd\W+1/),
    [`${PCS} property unset odd --force`, `${PCS} property config`, butNot(/cluster-delay/, /odd/)],
    [`${PCS} node attribute beta x=1 y=2`, `${PCS} node attribute --name y`, butNot(/beta.*y=2/, /x=1/)],
    ...forced('node attribute beta z=', /doesn't exist/, `${PCS} node attribute`, /x=1\s+y=2\n$/),
    [`${PCS} node utilization beta cpu=1 ram=2`, `${PCS} node utilization --name ram`, butNot(/beta.*ram=2/, /cpu/)],
    `${PCS} tag create T a b`,
    [`${PCS} tag update T add c --after a`, `${PCS} tag config`, /^T\n {2}a\n {2}c\n {2}b\n$/],
    [`${PCS} cluster cib --config`, /^<configuration>/],
  ],

  'pcs defaults': ['resource', 'resource op', 'stonith', 'stonith op'].flatMap(defaults),

  'pcs resource': [
    ['pcs resource standards', /^ocf$/m],
    ['pcs resource providers', /^heartbeat\n/],
    ['pcs resource agents ocf:heartbeat', /^IPaddr2$/m],
    ['pcs resource list ocf:heartbeat:IPaddr2 --nodesc', /^ocf:heartbeat:IPaddr2\n$/],
    ['pcs resource describe IPaddr2 --full', /cidr_netmask.*trace_ra/s],
    ['pcs resource get_resource_agent_info ocf:heartbeat:IPaddr2', /"name": ?"cidr_netmask"/],
    `${PCS} resource group add g a b`,
    [`${PCS} resource group add g c --after a`, `${PCS} resource group list`, /^g: a c b\n$/],
    `${PCS} resource create x ocf:pacemaker:Dummy --group g --before a`,
    [`${PCS} resource create y ocf:pacemaker:Dummy --group g --after c`, `${PCS} resource group list`, /x a c y b/],
    [`${PCS} resource unmanage vip --monitor`, xmlOf('vip-monitor'), /enabled="false"/],
    [`${PCS} resource manage vip --monitor`, xmlOf('vip'), butNot(/monitor/, /false/)],
    ...forced('resource update a odd=1', /invalid resource option 'odd'/, xmlOf('a'), /name="odd"/),
    ...forced('resource meta vm1 remote-node=guest', /add-guest/, xmlOf('vm1'), /value="guest"/),
    [`${PCS} resource bundle create B container docker image=i --disabled`, xmlOf('B'), /value="Stopped"/],
    [`${PCS} resource bundle reset B container image=j`, xmlOf('B'), butNot(/image="j"/, /Stopped/)],
    [`${PCS} resource bundle reset B container image=j --disabled`, xmlOf('B'), /value="Stopped"/],
    `${PCS} resource bundle update B network control-port=3121`,
    `${PCS} resource create inner ocf:pacemaker:Dummy bundle B`,
    [`${PCS} status query resource inner is-in-bundle`, /^True\nB\n$/],
    [`${PCS} status query resource fence1 is-stonith`, /^True\n$/],
    ...['exists', 'is-type primitive', 'is-state stopped', 'is-in-group g'].map(
      (query): Exercise => [`${PCS} status query resource a ${query} --quiet`, /^$/],
    ),
    [`${PCS} cluster node add-remote far 192.0.2.9`, xmlOf('far'), /type="remote".*value="192.0.2.9"/s],
    [`${PCS} cluster node delete-remote 192.0.2.9`, 'crm_resource --list-raw', butNot(/vip/, /far/)],
  ],

  'pcs stonith': [
    ['pcs stonith list ipmilan --nodesc', /^fence_ipmilan$/m],
    ['pcs stonith describe fence_ipmilan --full', /username.*pcmk_reboot_action/s],
    [`${PCS} stonith show fence1`, /fence1.*fence_ipmilan/],
    [`${PCS} stonith create f fence_ipmilan ip=x --disabled --no-default-ops`, xmlOf('f'), butNot(/Stopped/, /start/)],
    ...forced('stonith op add f monitor interval=7', /already specified/, xmlOf('f'), /interval="7"/),
    [`${PCS} stonith level add 1 beta f`, `${PCS} stonith level verify`, /^$/],
    ...forced('stonith level add 2 beta none', /none/, `${PCS} stonith level config`, /Level 2\W+none/),
    [`! ${PCS} stonith level verify`, /'none'/],
  ],

  crm_resource: [
    ['crm_resource --list-cts', /^Resource: primitive vip vip NA heartbeat ocf IPaddr2 beta /m],
    ['crm_resource --list-options=primitive', butNot(/target-role/, /DEPRECATED/)],
    ['crm_resource --list-options=fencing --all', /pcmk_reboot_action/],
    ['crm_resource --list-ocf-alternatives Dummy', /heartbeat\s+pacemaker/],
    ['crm_resource -r vip --query-xml-raw', /<primitive id="vip"/],
    ['crm_resource -r vip --get-property type', /^IPaddr2\n$/],
    ['crm_resource -r a -t primitive --set-property description -v text', xmlOf('a'), /description="text"/],
    ['crm_resource -r a -p port -v 1 --set-name S --nvpair P', xmlOf('S'), /<nvpair id="P" name="port" value="1"/],
    ['crm_resource --xml-file $HOME/other.xml --list-raw', /^other$/m],
    ['crm_resource --xml-file $HOME/other.xml -r other -p port -v 77', 'cat $HOME/other.xml', /value="77"/],
    `${PCS} resource clone drbd meta promotable=true --force`,
    ['crm_resource -r drbd-clone --ban -N beta --promoted', xmlOf('cli-ban-drbd-clone-on-beta'), /role="Promoted"/],
  ],

  crm_mon: [
    'crm_attribute -N beta -n rack -v 4',
    ['crm_mon -1 --show-node-attributes', /Node: beta:\n +\* rack\s+: 4/],
    ['crm_mon -1 --exclude nodes', butNot(/Cluster Summary/, /Node List/)],
    ['crm_mon -1 --hide-headers', /^Node List/],
    ['crm_mon -1 --quiet', butNot(/Current DC/, /Last updated/)],
    ['crm_mon -1 --tickets', /ticketA:?\s+granted/],
    ['crm_mon -1 --neg-locations', /cli-ban-db-on-beta\s+prevents db from running on beta/],
    ['crm_mon -1 --neg-locations=other', butNot(/Node List/, /prevents/)],
    ['crm_mon -1 --show-detail', /Node beta \(2\)/],
    ['crm_mon -1 --brief', /1\s+\(ocf:heartbeat:IPaddr2\):\s+Active beta/],
    [`${PCS} resource description vip Address`, 'crm_mon -1 --show-description', /Started beta \(Address\)/],
    ['crm_mon --simple-status', /^CLUSTER OK: 9 nodes online, 22 resource instances configured/],
    ['crm_mon -1 --inactive --xml-file $HOME/other.xml', /\* other\s/],
    ['crm_mon --output-as=html --html-title T --html-stylesheet s.css', /<title>T<\/title>.*href="s.css"/s],
    ['crm_mon --output-as=html --html-cgi', /^Content-Type: text\/html/],
    ['crm_mon --web-cgi', /^Content-Type: text\/html/],
  ],

  'other tools': [
    ['crm_attribute --list-options=cluster --all', /election-timeout/],
    'crm_attribute -N beta -n count -v 1',
    ['crm_attribute -N beta -n count -v value+=2 --score', 'crm_attribute -N beta -n count -G -q', /^3\n$/],
    ['crm_standby -N beta --on', 'crm_mon -1', /Node beta: standby/],
    ['crm_standby -N alpha -v on --id own', xmlOf('own'), /name="standby" value="on"/],
    ['crm_master -r drbd -N beta -l forever -v 5 --id score', xmlOf('score'), /name="master-drbd" value="5"/],
    'crm_ticket -t ticketA --standby',
    ['crm_simulate -L -S --ticket-activate ticketA', /Start +db /],
    ['crm_ticket -t ticketA --activate', STATUS, /standby="false"/],
    ['crm_simulate -L -S --ticket-revoke ticketA', butNot(/Revoking ticket ticketA/, /Start +db /)],
    ['crm_ticket -t ticketA -G granted --quiet', /^true\n$/],
    ['crm_ticket --xml-file $HOME/other.xml --details', butNot(/ticketA/, /standby=/)],
    ['crm_simulate -L --show-attrs', /count\s+: 3/],
    ['crm_simulate -L -S --show-failcounts -i vip_monitor_10000@beta=7', /Failed Resource Actions/],
    ['crm_simulate --xml-pipe < $HOME/other.xml', /\* other\s/],
    ['crm_verify --xml-pipe --save-xml $HOME/saved.xml < $HOME/other.xml', 'cat $HOME/saved.xml', /id="other"/],
    [`! crm_diff -O '<a x="1"/>' -N '<a x="2"/>' --no-version`, butNot(/name="x" operation="set"/, /<version/)],
    [`cibadmin -M --allow-create -o nodes -X '<node id="77" uname="new"/>'`, xmlOf('77'), /uname="new"/],
    'crm_shadow --batch --create one',
    'crm_simulate -L -S --save-output $HOME/idle.xml',
    ['crm_simulate -x $HOME/idle.xml -S --all-actions -D $HOME/all.dot', 'cat $HOME/all.dot', /style=dashed/],
    ['crm_shadow --batch --switch one', /CIB_shadow=one/],
    ['corosync-keygen -k $HOME/key -s 128 -r $HOME/other.xml', 'cat $HOME/key', /^<cib .{123}$/s],
  ],

  'pcs status of a file': [
    ...[`status ${CONF}`, 'status resources'].map((line): Exercise => [`${PCS} ${line}`, /vip\s.*Started beta/]),
    ...['status cluster', 'cluster status'].map((line): Exercise => [`${PCS} ${line}`, /9 nodes configured/]),
    [`${PCS} status xml`, /<node name="beta" [^>]*resources_running="1"/],
    [`${PCS} status nodes`, /Online: alpha beta/],
    [`${PCS} config show ${CONF}`, /^Cluster Name: web\n.*Resource: vip/s],
    [`${PCS} cluster verify --full`, /^$/],
    [`${PCS} resource failcount show`, /^No failcounts/],
    [`${PCS} resource why vip --output-format=json`, /^\{.*"vip"/s],
  ],

  'pcs exports': [
    [`${PCS} tag create T a b`, `${PCS} tag config --output-format=cmd`, /^pcs -- tag create T a b\n$/],
    [`${PCS} alert create path=/p id=A`, `${PCS} alert config --output-format=cmd`, /alert create path=\/p id=A/],
    [`${PCS} node utilization n1 cpu=1`, `${PCS} node utilization --output-format=cmd`, /node utilization n1 cpu=1/],
  ],

  'pcs booth': [
    ['pcs booth ticket standby ticketA', STATUS, /standby="true"/],
    ['pcs booth ticket unstandby ticketA', STATUS, /standby="false"/],
    `pcs booth setup sites 192.0.2.1 192.0.2.2 arbitrators 192.0.2.3 ${BOOTH}`,
    [`pcs booth enable-authfile ${BOOTH}`, 'cat $HOME/booth.conf', /enable-authfile = yes/],
    [`pcs booth clean-enable-authfile ${BOOTH}`, 'cat $HOME/booth.conf', butNot(/authfile/, /enable/)],
  ],

  'pcs on corosync.conf': [
    [`pcs cluster config update totem token=7000 ${CONF}`, `pcs cluster config show ${CONF}`, /token: 7000/],
    [`pcs cluster config uuid generate ${CONF}`, 'cat $HOME/corosync.conf', /cluster_uuid: [0-9a-f]{32}\n/],
    [`! pcs cluster config uuid generate ${CONF}`, /already been set/],
    [`pcs quorum update wait_for_all=1 ${CONF}`, QUORUM, /^Options:\n {2}wait_for_all: 1\n$/],
    `pcs quorum device add model net host=arbiter algorithm=lms heuristics mode=on exec_a=/bin/true ${CONF}`,
    [`pcs quorum device update model port=5555 ${CONF}`, QUORUM, /port: 5555.*exec_a/s],
    [`pcs quorum device heuristics delete ${CONF}`, QUORUM, butNot(/arbiter/, /exec_a/)],
    [`pcs quorum device delete ${CONF}`, QUORUM, butNot(/Options/, /arbiter/)],
  ],

  crm: [
    ['crm node standby beta forever', 'crm node show beta', /standby=on/],
    ['crm node online --all', 'crm_mon -1', butNot(/beta/, /standby/)],
    ['crm node utilization beta set cpu 4', 'crm node utilization beta show cpu', /value=4/],
    ['crm node utilization beta delete cpu', 'crm node show beta', butNot(/beta/, /cpu/)],
    'crm resource utilization a set cpu 4',
    ['crm configure simulate nograph scores utilization', /(?=.*allocation score)(?=.*utilization on \w+: cpu=4)/s],
    ['crm cibstatus run nograph utilization', /utilization on \w+: cpu=4/],
    ['crm resource utilization a delete cpu', xmlOf('a'), butNot(/primitive/, /cpu/)],
    ['crm audit resources', /vip/],
    'crm site ticket standby ticketA',
    ['crm site ticket activate ticketA', STATUS, /standby="false"/],
    ['crm -F site ticket revoke ticketA', STATUS, /granted="false"/],
    ['crm -F site ticket delete ticketA', STATUS, butNot(/ticketA/, / granted=/)],
  ],
};
