/** Scripts with every command that works with `--host`, for node1 and node2. `AGENTS` stands for the provider of Dummy. `RUN` differs between the two sides, since a load consults the journal. */

export const FILES: Readonly<Record<string, string>> = {
  'more.crm': 'primitive moreRUN AGENTS:Dummy \\\n    op monitor interval=20s\n',
  'failover.test': 'scenario "app survives"\n  shutdown node of app\n  expect no resource active twice\n',
};

/** `seasonal` may run only by the node's clock: the workstation's is 400 days ahead. */
export const setup = (now: Date): string => `property stonith-enabled=false load-threshold=10000%
primitive app AGENTS:Dummy op monitor interval=60s
primitive web AGENTS:Dummy
primitive db AGENTS:Stateful op monitor interval=60s role=Promoted op monitor interval=61s role=Unpromoted
clone dbs db meta promotable=true
location dbs-on-node1 dbs role=Promoted 100: node1
location app-on-node1 app 100: node1
location web-on-node2 web 100: node2
primitive seasonal AGENTS:Dummy
location seasonal-on-node1 seasonal 100: node1
location season seasonal rule -inf: date gt ${new Date(now.getTime() + 30 * 86_400_000).toISOString().slice(0, 10)}
`;

/** They change no cluster, so both sides see the same one. */
export const READS = `status
status full
get services
get nodes
get resources
describe app
describe node2
expect app started on node1
verify
audit full
test failover.test
check more.crm
fmt --check more.crm
schema status
snapshot snapshot.xml configured
help dummy
ra classes
ra list ocf
ra providers Dummy
ra info AGENTS:Dummy
ra validate AGENTS:Dummy
resource status app
resource locate app
resource why seasonal --full
resource logs app
resource operations app
resource constraints app
resource scores
resource failcount app show node1
node show
node server
node standby node1 --dry-run
node fence node2 --dry-run
node clearstate node2 --dry-run
configure show
configure get_property stonith-enabled
configure xpath show //primitive/@id
configure blame app
configure verify
configure simulate scores
configure graph dot graph.dot
configure save all.crm
configure schema
configure audit
configure test failover.test
configure apply all.crm more.crm --plan
configure primitive typo AGENTS:Dummy params stat=1
configure primitive absent ocf:workstation:Only
configure primitive unit systemd:no-such-unit --dry-run
cib log
cib show live
options show core.wait
cibstatus
load live
origin
quorum false
node node2 offline
ticket licence grant
op monitor app 7 0 node1
show changed
simulate
run
save status.xml
up
configure
primitive staged AGENTS:Dummy
rsc_template base AGENTS:Dummy
group pair staged web
tag both app staged
colocation near 10: web app
order first Optional: app web
rsc_ticket licensed licence: staged
rsc_defaults resource-stickiness=1
op_defaults timeout=30s
role reader read xpath:/cib
acl_target alice reader
acl_group staff reader
user bob role:reader
alert mail /bin/true
node node2 attributes rack=4
xml <primitive id="raw" class="ocf" provider="pacemaker" type="Dummy"/>
monitor raw 30s
ms raws raw
clone apps app
bundle box podman image=none
fencing_topology
modgroup pair remove web
assist weak-bond staged web
assist template staged web
default-timeouts base
diff
undo
redo
rebase
plan
impact
refresh --force
erase
refresh --force
resume
up
`;

/** `NEXT` is the revision of its first line. */
export const WRITES = `configure property batch-limit=6
cib undo NEXT
configure primitive queue AGENTS:Dummy op monitor interval=60s
configure location queue-on-node2 queue 100: node2
configure set queue.description "a b'c $HOME"
configure unset queue.description
configure copy queue spare
configure rename spare other
configure filter "sed s/60s/70s/" other
configure edit other
configure delete other
configure load update more.crm
configure apply more.crm moreRUN
configure delete moreRUN
resource stop queue
resource start queue
resource restart queue
resource move queue node1
resource clear queue
resource ban queue node2
resource clear queue
resource meta queue set resource-stickiness 200
resource move queue node1 --clear
resource relocate queue
resource unmanage queue
resource manage queue
resource maintenance queue on
resource maintenance queue off
resource param queue set extra 1 --override parameter-unknown
resource meta queue set priority 1
resource utilization queue set cpu 1
resource trace queue monitor
resource untrace queue monitor
resource cleanup queue
resource refresh queue node2
resource demote dbs
resource promote dbs
node standby node2
node online node2
node maintenance node2
node ready node2
node attribute node2 set rack 4
node utilization node2 set cpu 4
node status-attr node2 set load 7
node status-attr node2 show load
node status-attr node2 delete load
cib new draft
configure property batch-limit=7
cib use live
cib list
cib status draft
cib diff draft
cib rebase draft
cib plan draft
cib export draft draft.txt
cib commit draft
cib reset draft
cib import draft.txt imported
cib use live
cib delete imported
cib delete draft
configure upgrade
`;

/** They need metronome's daemons. */
export const OWN_WRITES = `configure property batch-limit=8 --rollback-on-failure --comment "it's text"
cib new kept
cib use live
configure property batch-limit=12
cib restore kept
cib delete kept
configure
property batch-limit=9
commit confirm 5
confirm
property batch-limit=10
commit confirm 5
rollback
up
cib new trial
configure property batch-limit=11
cib use live
cib commit trial confirm 5
cib confirm
cib delete trial
resource secret queue set extra s3cret-value
resource secret queue show extra
resource secret queue delete extra
cib redo 0.1.0
cib dismiss all
cib accept
`;

/** The other lines must succeed, since two equal usage errors would show nothing. */
export const MAY_FAIL =
  /^(?:node fence|configure primitive (?:typo|absent|unit)|user |resume|cib (?:redo|dismiss|accept)|configure upgrade)/;
