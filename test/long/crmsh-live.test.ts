/** The resource, node and maintenance commands on a running cluster with a remote node, as crmsh's users know them. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../harness/lab-shell.js';

t.setTimeout(1_200_000);
const { directory, env, sh } = await startLab(t, 2);

const AGENT = `#!/bin/sh
state=${directory}/$OCF_RESOURCE_INSTANCE.$METRONOME_NODE
[ $1 = meta-data ] && exec echo '<resource-agent name="Spy"><parameters><parameter name="p"><content type="string"/></parameter></parameters><actions><action name="start"/><action name="stop"/><action name="monitor"/></actions></resource-agent>'
echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_CRM_meta_timeout" >>${directory}/log
[ -e ${directory}/fail-$1 ] && exit 1
case $1 in start) touch $state;; stop) rm -f $state;; monitor) [ -e $state ] || exit 7;; esac
`;

const HELPERS = `
has() { pattern=$1; shift; "$@" 2>&1 | tee $T/last | tr '\\n' ' ' | grep -qE -- "$pattern" || { cat $T/last; false; }; }
no() { if "$@"; then false; fi; }
on() { has "running on: $2" crm resource locate $1; }
soon() { for _ in $(seq 50); do "$@" && return; sleep 0.2; done; false; }
r() { timeout 60 crm -w resource "$@"; }
n() { timeout 60 crm -w node "$@"; }
stuck() { r stop $1 && return 1; [ $? = 1 ]; }
count() { attrd_updater -N node1 -n "fail-count-$1" -U $2; soon has "$1" cibadmin -Q; }
`;

const CASES: Readonly<Record<string, string>> = {
  'stop and start several': 'r stop a b; no on a; r start a b; on b',
  'stop a tag': 'r stop both; no on b',
  'stop by a glob pattern': "r stop 'm*'; no on m1",
  'stop a cloned primitive': 'r stop d; no on c',
  'with --keep-going, later commands run after a failed stop':
    "printf 'resource stop a nope\\nresource stop b\\n' | crm -w --keep-going || :; no on b; on a",
  'restart a running resource': 'r restart a; has "stop a.*start a" cat $T/log',
  'restart a stopped resource': 'r stop a; r restart a; on a',
  'restart a tag': 'r restart both; has "start b" cat $T/log',
  'restart stops all before it starts any': 'r restart a b; has "stop.*stop.*start.*start" cat $T/log',
  'restart a group': 'r restart g; has "stop m2.*stop m1.*start m1.*start m2" cat $T/log',
  'restart a cloned primitive': 'r restart d; has "start d.*start d" cat $T/log',
  'demote and promote': 'r demote p; no has Promoted r locate p; r promote p; soon has Promoted r locate p',
  'unmanage and manage': 'r unmanage a; stuck a; on a; r manage a; soon no on a',
  'resource maintenance': 'r maintenance a ON; stuck a; on a; r maintenance a off; no on a',
  'move and clear': 'r move a node2 PT1H; on a node2; r clear a; on a node1',
  'move away with force': 'no r move a; r move a force; no on a node1',
  'move forever': 'r move a node2 forever; on a node2',
  'move to a name in another case': 'r move a NODE2; on a node2',
  'move to a remote node and ban from it': 'r move a far; on a far; r ban a far; on a node1',
  'an invalid lifetime keeps the earlier move': 'r move a node2; no r move a node1 P1X; has cli-prefer-a cibadmin -Q',
  'ban again with a lifetime': 'r ban a node2; r ban a node2 PT1H',
  'cleanup and refresh':
    'count a#monitor_1000 2; r cleanup a node1; soon has value=0 r failcount a show node1; r refresh a; soon has "monitor a" cat $T/log',
  'failcount set and delete':
    'r failcount a set node1 2 monitor 10; soon has value=2 r failcount a show node1; r failcount a delete node1; soon has value=0 r failcount a show node1',
  'failcount set 0 touches one resource':
    'for id in a b; do count $id#monitor_1000 1; count $id#monitor_2000 1; done; r failcount a set node1 0; soon has value=0 r failcount a show node1; has value=2 r failcount b show node1',
  'failcount on a remote node': 'has value=0 r failcount a show far',
  'param set, show and delete': 'r param a set p 7; has ^7 r param a show p; r param a delete p',
  'param get': 'r param a set p 7; has ^7 r param a get p',
  'meta set name=value': 'r meta a set target-role=Stopped; no on a',
  'resource utilization': 'r utilization a set cpu 2; has ^2 r utilization a show cpu',
  'trace and untrace':
    'r trace a start; has trace_ra crm configure show a; r untrace a; no has trace_ra crm configure show a',
  'status, scores, operations and constraints':
    'has Started r status; has score r scores; has a_ r operations a node1; has la r constraints a',
  'standby and online': 'n standby; no on a node1; n online; on a node1',
  'standby --all': 'n standby --all; no on a; n online --all; on a',
  'standby in another case': 'n standby NODE1; no on a node1',
  'standby of a remote node': 'n standby far; has "far: standby" crm_mon -1',
  'the local node is not named after the host': 'METRONOME_NODE=host crm -w node standby; no on a node1',
  'standby until reboot': 'n standby node1 reboot; no on a node1; n online node1; on a node1',
  'online outlasts the attribute manager':
    'attrd_updater -n standby -U on; soon no on a node1; n online node1; soon no has value=.on attrd_updater -n standby -Q; on a node1',
  'node maintenance and ready': 'n maintenance; stuck a; on a; n ready; no on a',
  'maintenance of a remote node': 'n maintenance far; has "far: maintenance" crm_mon -1; n ready far',
  'maintenance in another case': 'n maintenance NODE2',
  'node attributes':
    'for kind in attribute utilization status-attr; do n $kind node2 set k 4; soon has value=4 n $kind node2 show k; n $kind node2 delete k; done',
  'show a remote node': 'has "far: remote" n show far; has 127.0.0.1 n server far',
  'clearstate of an online node': 'crm -F node clearstate node2; on b',
  'delete refuses an active node': 'no n delete node2',
  'fence needs a device': 'no crm -F node fence node2',
  'fence knows remote nodes': 'has "requires fence device" crm -F node fence far',
  'maintenance on and off': 'crm maintenance on; stuck a; on a; crm maintenance off; soon no on a',
  'an action needs maintenance':
    'no crm maintenance action a monitor; crm maintenance on a; crm maintenance action a monitor',
  'an action sees maintenance that the session ended':
    "printf 'maintenance\\non a\\naction a monitor\\noff a\\naction a monitor\\n' >$T/script; has 'Not in maint' crm -f $T/script",
  'an action on a cloned primitive': 'crm maintenance on d; crm maintenance action d monitor',
  'stop by hand only where it runs': 'crm maintenance on b; no crm maintenance action b stop',
  'start with ssh starts on this node only':
    'crm maintenance on a; no has node2 crm maintenance action a start ssh; has "start a" cat $T/log',
  'an action gets its timeout': 'crm maintenance on a; crm maintenance action a start; has "start a 20000" cat $T/log',
  'a location on a remote node is not doubted': 'no has WARNING crm configure location lf a 1: far',
  'delete and rename warn of a running resource':
    'has "WARNING.*a is running" crm configure delete a; has "WARNING.*b is running" crm configure rename b z',
  'a blocked resource is not deleted':
    'touch $T/fail-stop; stuck a; no timeout 60 pcs resource delete a; no crm configure delete a',
};

const probe = createServer().listen(0, '127.0.0.1');
await once(probe, 'listening');
const { port } = probe.address() as AddressInfo;
await once(probe.close(), 'close');

const ocf = join(env.METRONOME_LAB, 'ocf');
const far = join(directory, 'far');
for (const path of [join(ocf, 'resource.d/test'), far]) mkdirSync(path, { recursive: true });
writeFileSync(join(ocf, 'resource.d/test/Spy'), AGENT, { mode: 0o755 });
writeFileSync(env.PCMK_authkey_location, randomBytes(64), { mode: 0o600 });
writeFileSync(join(directory, 'helpers'), HELPERS);
// No command under test may reach another host.
mkdirSync(join(directory, 'bin'));
writeFileSync(join(directory, 'bin/ssh'), '#!/bin/sh\nexit 255\n', { mode: 0o755 });
writeFileSync(
  join(directory, 'start.crm'),
  `property stonith-enabled=false node-action-limit=8 load-threshold=1000%
  primitive far ocf:pacemaker:remote server=127.0.0.1 port=${port}
  ${['a', 'b', 'd', 'm1', 'm2'].map((id) => `primitive ${id} ocf:test:Spy`).join('\n')}
  primitive s ocf:metronome:Stateful
  group g m1 m2
  clone c d
  clone p s meta promotable=true clone-max=1
  tag both a b
  location la a 5: node1
  location lb b 5: node2
  location lp p 5: node2
  location lr far 5: node2`,
);
const remote = spawn('pacemaker-remoted', {
  stdio: 'ignore',
  env: {
    ...env,
    METRONOME_DIR: far,
    METRONOME_NODE: 'far',
    OCF_ROOT: ocf,
    PCMK_remote_address: '127.0.0.1',
    PCMK_remote_port: String(port),
    PCMK_logfile: join(far, 'log'),
    PCMK_logfacility: 'none',
  },
});
t.teardown(() => remote.kill('SIGKILL'));
remote.unref();

const RESET =
  'rm -f $T/fail-*; attrd_updater -N node2 -n terminate -D; attrd_updater -n standby -D; crm cib commit start replace; crm_resource --cleanup; crm_resource --wait --timeout 60s; : >$T/log';

t.test('each case starts from the same cluster', async (t) => {
  t.match(await sh('crm -F -w configure load update $T/start.crm; crm cib new start'), { status: 0 });
  for (const [name, script] of Object.entries(CASES)) {
    const { status, output } = await sh(`PATH=$T/bin:$PATH; . $T/helpers; ${script}`);
    t.equal(status, 0, name, { output: output.slice(-1000) });
    await sh(RESET);
  }
});
