/** A healthy cluster, and variations that are each broken in one way. */

import type { Trial } from '../../../cib/document/trial.js';
import { defaultVotes } from '../../../lib/corosync/votes.js';
import type { HealthCode } from '../../../lib/health/codes.js';
import type { MembershipFacts, NodeFacts, SbdFacts } from '../../../lib/health/facts.js';
import type { DeviceRehearsal, TargetRehearsal } from '../../../lib/protection/protection.js';
import { meta, pairs, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from '../scheduler/placed.js';

export interface Variation extends Partial<Situation> {
  readonly devices?: string;
  readonly topology?: string;
  readonly membership?: Partial<MembershipFacts>;
  /** Of every node. */
  readonly facts?: Partial<NodeFacts>;
  /** Of n2, where it differs from the others. */
  readonly onN2?: Partial<NodeFacts>;
  /** The status of n2 holds this result of probing web. */
  readonly probe?: number;
  /** Its `op-status`. */
  readonly execution?: number;
  readonly trial?: Trial;
  /** Elements of the status section. */
  readonly notices?: string;
  readonly acls?: string;
  readonly alerts?: string;
  /** The membership attributes in the `node_state` of n2. */
  readonly stateOfN2?: string;
}

const NODES = ['n1', 'n2', 'n3'];

export const device = (parameters: Record<string, string> = {}, type = 'fence_power', id = 'power'): string =>
  `<primitive id="${id}" class="stonith" type="${type}">${pairs('instance_attributes', `${id}-params`, parameters)}</primitive>`;

const answers = (answer: TargetRehearsal['answer'] = 'on', targets = NODES, id = 'power'): DeviceRehearsal => ({
  device: id,
  targets: targets.map((target) => ({ target, answer, reason: '', ms: 0 })),
});

const ban = (node: string, id = `cli-ban-web-on-${node}`, rsc = 'web'): string =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="-INFINITY"/>`;

const banUntil = (end: string): string => `<rsc_location id="cli-ban-web-on-n2" rsc="web">
  <rule id="rule" score="-INFINITY"><expression id="on" attribute="#uname" operation="eq" value="n2"/>
  <date_expression id="until" operation="lt" end="${end}"/></rule></rsc_location>`;

const level = (index: number, devices: string): string =>
  `<fencing-level id="level-${index}" target-pattern="n.*" index="${index}" devices="${devices}"/>`;

export const took = (subject: string, action: string, ms: number) => ({
  subject,
  action,
  intervalMs: 0,
  node: 'n1',
  ms,
  at: 1,
});

export function cibFor({
  devices = device(),
  resources = primitive('web'),
  topology,
  probe,
  notices = '',
  acls,
  alerts,
  stateOfN2,
  execution = 0,
  ...rest
}: Variation): string {
  const options = { 'fencing-enabled': 'true', ...rest.options };
  const xml = cibOf({ active: { web: 'n1' }, ...rest, resources: resources + devices, options });
  const probed = `<lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="web_last_0"
    operation="monitor" call-id="1" rc-code="${probe}" op-status="${execution}" interval="0" transition-key="1:1:7:x"/></lrm_resource>`;
  return xml
    .replace('</status>', `${notices}$&`)
    .replace('</configuration>', acls ? `<acls>${acls}</acls>$&` : '$&')
    .replace('</configuration>', alerts ? `<alerts>${alerts}</alerts>$&` : '$&')
    .replace(/<node_state id="2"[^>]*/, stateOfN2 ? `<node_state id="2" uname="n2" ${stateOfN2}` : '$&')
    .replace('<tags></tags>', topology ? `<fencing-topology>${topology}</fencing-topology>` : '')
    .replace('<lrm id="2"><lrm_resources>', probe === undefined ? '$&' : `$&${probed}`);
}

export const factsFor = ({ nodes = NODES, membership, facts, onN2 }: Variation): NodeFacts[] =>
  nodes
    .filter((node) => !node.startsWith('!'))
    .map((node) => ({
      node,
      membership: { token: 3000, consensus: 3600, detection: 6600, essential: [], twoNode: false, ...membership },
      sbd: { active: false, setup: { running: undefined, configured: undefined, headers: [] } },
      rehearsal: [answers()],
      gaps: [],
      ...facts,
      ...(node === 'n2' && onN2),
    }));

export const PAIR: Variation = {
  nodes: ['n1', 'n2'],
  membership: { twoNode: true, votes: defaultVotes(['n1', 'n2']) },
  devices: device({ pcmk_delay_max: '10s' }),
};
export const REPLICA: Variation = {
  resources: primitive('web').replace('"pacemaker" type="Dummy"', '"metronome" type="PostgreSQL"'),
  transient: { n1: { 'web-state': 'waiting', 'web-lag': 'under 4 MiB', 'web-reason': 'it is not connected' } },
};
const QDEVICE = { timeout: 10_000, syncTimeout: 30_000, voting: true };
const HEURISTICS: Variation = {
  devices: device() + device({}, 'fence_heuristics_ping', 'ping'),
  facts: { rehearsal: [answers(), answers('untested', NODES, 'ping')] },
};

const MONITORING = { pacemaker: true, hasWatcher: true, hasWatchdog: true };
const DISK = { path: '/dev/sdb', watchdog: 5, msgwait: 10 };

function runningSbd(watchdog: number, headers: readonly (typeof DISK)[]): SbdFacts['setup'] {
  const running = { name: undefined, disks: headers.map(({ path }) => path), watchdog, debugLevel: 0 };
  return { running, configured: running, headers };
}

export const diskless = (timeout: string, watchdog = 5, more: Partial<SbdFacts> = {}): Variation => ({
  devices: '',
  options: { 'have-watchdog': 'true', 'stonith-watchdog-timeout': timeout, 'stonith-timeout': '84s' },
  facts: { rehearsal: [], sbd: { active: true, setup: runningSbd(watchdog, []), monitoring: MONITORING, ...more } },
});

export const disk = (watchdog: number, msgwait: number, monitoring = MONITORING): Variation => ({
  devices: device({}, 'fence_sbd'),
  facts: { sbd: { active: true, setup: runningSbd(watchdog, [{ ...DISK, watchdog, msgwait }]), monitoring } },
});

const SETUP = { name: undefined, disks: ['/dev/sdb'], watchdog: 5, debugLevel: 0 };
const HEADERS = [
  { ...DISK, uuid: 'b' },
  { ...DISK, path: '/dev/disk/by-id/b', uuid: 'b' },
];

/** Each node runs sbd on /dev/sdb, unless `running` or `configured` say otherwise. */
function sbdWith(
  parameters: Record<string, string>,
  running = {},
  configured: object | false = running,
  more = {},
): Variation {
  const setup = {
    running: { ...SETUP, ...running },
    configured: configured ? { ...SETUP, ...configured } : undefined,
    headers: HEADERS,
    ...more,
  };
  return {
    devices: device(parameters, 'fence_sbd'),
    facts: { sbd: { active: true, monitoring: MONITORING, setup } },
  };
}

const votes = (weights: number[], expected: number, more = {}) => ({
  nodes: weights.map((votes, at) => ({ name: `n${at + 1}`, votes })),
  expected,
  device: 0,
  twoNode: false,
  waitForAll: false,
  ...more,
});

function crashDumps(watchdog: number): Variation {
  const running = { ...SETUP, disks: [], watchdog, debugLevel: 1 };
  const { options, ...rest } = diskless('120s', watchdog, { setup: { running, configured: running, headers: [] } });
  return { ...rest, options: { ...options, 'stonith-timeout': '150s' }, membership: { qdevice: QDEVICE } };
}

const unit = (state: 'enabled' | 'masked' | 'missing'): Variation => ({
  resources: `${primitive('web')}<primitive id="proxy" class="systemd" type="nginx"/>`,
  facts: { agents: [{ agent: 'systemd:nginx', state }] },
});

const VERSIONS = { manager: 'metronome-1.0.0', corosync: '3.1.7' };
const dummy = (digest?: string): Partial<NodeFacts> => ({
  agents: [{ agent: 'ocf:pacemaker:Dummy', state: 'installed', digest }],
});
const resolves = (name: string, ...addresses: string[]): Partial<NodeFacts> => ({ names: [{ name, addresses }] });

const health = (strategy: string, colour: string): Variation => ({
  options: { 'node-health-strategy': strategy },
  transient: { n2: { '#health_disk': colour } },
});

const missingAlert = (enabled: string): Variation => ({
  alerts: `<alert id="pager" path="/page">${meta('pager', { enabled })}</alert>`,
  onN2: { missingAlertAgents: ['/page'] },
});

const COROSYNC_ONLY = 'in_ccm="true" crmd="offline" join="down" expected="down"';

export const HEALTHY: Readonly<Record<string, Variation>> = {
  'three nodes': {},
  'a node that is joining': {
    stateOfN2: 'in_ccm="true" crmd="online" join="pending" expected="down"',
    resources: '',
    active: {},
  },
  'red health without a strategy': health('none', 'red'),
  'a disabled alert without its agent': missingAlert('false'),
  'an alert on nodes of an older release': { ...missingAlert('true'), onN2: {} },
  'two nodes with a random delay': PAIR,
  'two nodes with the built-in delays': { ...PAIR, devices: device() },
  'two nodes with equal delays': { ...PAIR, devices: device({ pcmk_delay_base: '20s' }) },
  'two nodes with a delay for one': { ...PAIR, devices: device({ pcmk_delay_base: 'n1:5s' }) },
  'two nodes with a priority delay': {
    ...PAIR,
    devices: device(),
    resources: primitive('web', meta('web', { priority: 1 })),
    options: { 'priority-fencing-delay': '15s' },
  },
  'SBD on a disk, as set up': disk(5, 10),
  'SBD on a disk, without a Pacemaker watcher': disk(5, 10, { ...MONITORING, pacemaker: false, hasWatcher: false }),
  'a priority delay of twice the random one': { ...PAIR, options: { 'priority-fencing-delay': '20s' } },
  'diskless SBD, as set up': diskless('15s'),
  'diskless SBD with a qdevice, as set up': {
    ...diskless('70s', 35),
    nodes: ['n1', 'n2'],
    membership: { qdevice: QDEVICE, votes: votes([1, 1], 3, { device: 1 }) },
  },
  'heuristics on the level of a real device': { ...HEURISTICS, topology: level(1, 'ping,power') },
  'an SBD disk by another of its names': sbdWith({ devices: '/dev/disk/by-id/b' }),
  'crash dumps with a long watchdog timeout': crashDumps(59),
  'weighted votes': { membership: { configuredVotes: votes([3, 1, 1], 5) } },
  'diskless SBD on two nodes with a tie breaker': {
    ...diskless('15s'),
    nodes: ['n1', 'n2'],
    membership: { votes: votes([1, 1], 2, { tieBreaker: 'n1' }) },
    resources: '',
    active: {},
  },
  'a single link': { membership: { hasSingleLink: true } },
  'a version that a node could not read': {
    facts: { versions: VERSIONS, basic: { checks: [] } },
    onN2: { versions: {} },
  },
  'an agent that a node could not read': { facts: dummy('a'), onN2: dummy() },
  "a node's own name on loopback": { facts: resolves('n2', '10.0.0.2'), onN2: resolves('n2', '127.0.1.1') },
  'a name that only its own node knows': { facts: resolves('n2'), onN2: resolves('n2', '10.0.0.2') },
  'a further address': { facts: resolves('n1', '10.0.0.1'), onN2: resolves('n1', 'fd00::1', '10.0.0.1') },
  'an expired ban': { constraints: banUntil('2020-01-01') },
  'a fail count below the threshold': { transient: { n2: { 'fail-count-web#monitor_10000': '1' } } },
  'software missing where the resource may not run': { probe: 5, constraints: ban('n2', 'never') },
  'software missing where a colocation keeps the resource away': {
    probe: 5,
    resources: primitive('web') + primitive('disk'),
    constraints: `${ban('n2', 'never', 'disk')}<rsc_colocation id="with" rsc="web" with-rsc="disk" score="INFINITY"/>`,
  },
};

type Broken = Readonly<Record<string, readonly [Variation, ...HealthCode[]]>>;

/** The printed fixes of these change only the CIB. */
export const BROKEN_IN_CIB: Broken = {
  'fencing disabled': [{ options: { 'fencing-enabled': 'false' } }, 'fencing-disabled'],
  'two nodes without a delay': [{ ...PAIR, devices: device(), options: { 'fencing-race-delay': '0' } }, 'fencing-race'],
  'a device that is slower than the race delay': [
    { ...PAIR, devices: device(), facts: { durations: [{ ...took('n1', 'stonith', 35_000), agentMs: 20_000 }] } },
    'fencing-race',
  ],
  'two nodes with only equal delays': [
    { ...PAIR, devices: device({ pcmk_delay_base: '20s' }), options: { 'fencing-race-delay': '0' } },
    'fencing-race',
  ],
  'a priority delay below twice the random one': [
    { ...PAIR, options: { 'priority-fencing-delay': '19s', 'fencing-race-delay': '0' } },
    'priority-delay-short',
  ],
  'a priority delay below the random one': [
    { ...PAIR, options: { 'priority-fencing-delay': '5s', 'fencing-race-delay': '0' } },
    'priority-delay-short',
  ],
  'heuristics without a topology': [HEURISTICS, 'fencing-heuristics-alone'],
  'status mapped to reboot': [{ devices: device({ pcmk_status_action: 'reboot' }) }, 'fencing-action-unsafe'],
  'recovery before the watchdog fires': [diskless('5s'), 'watchdog-timeout-short'],
  'recovery just after the watchdog fires': [diskless('8s'), 'watchdog-timeout-tight'],
  'self-fencing close to the fencing timeout': [diskless('80s'), 'fencing-timeout-tight'],
  'msgwait above the fencing timeout': [disk(60, 120), 'fencing-timeout-short'],
  "an agent's delay above its timeout": [
    { devices: device({ delay: '30', pcmk_reboot_timeout: '20s' }) },
    'fencing-timeout-short',
  ],
  'a start close to the default timeout': [
    { facts: { durations: [took('web', 'start', 18_000)] } },
    'operation-timeout-tight',
  ],
  'a stop timeout below the last stop': [
    {
      resources: primitive(
        'web',
        '<operations><op id="web-stop" name="stop" interval="0" timeout="30s"/></operations>',
      ),
      facts: { durations: [took('web', 'stop', 45_000)] },
    },
    'operation-timeout-short',
  ],
  'a slow probe of a monitored resource': [
    {
      resources: primitive('web', '<operations><op id="check" name="monitor" interval="10s"/></operations>'),
      facts: { durations: [took('web', 'monitor', 18_000)] },
    },
    'operation-timeout-tight',
  ],
  'a start close to pcmk_monitor_timeout': [
    { devices: device({ pcmk_monitor_timeout: '20s' }), facts: { durations: [took('power', 'start', 18_000)] } },
    'operation-timeout-tight',
  ],
  'a slow connection to a guest node': [
    {
      resources: primitive('web', meta('web', { 'remote-node': 'vm' })),
      facts: { durations: [took('vm', 'start', 55_000)] },
    },
    'operation-timeout-tight',
  ],
  'an unmanaged guest node': [
    { resources: primitive('web', meta('web', { 'remote-node': 'vm', 'is-managed': 'false' })) },
    'maintenance',
    'node-offline',
    'recovery-blocked',
  ],
  'a ban from an aborted patch run': [{ constraints: ban('n2', 'cluster-patch-ban-web-on-n2') }, 'leftover-constraint'],
  'a ban from one of two spare nodes': [{ constraints: banUntil('2100-01-01') }, 'leftover-constraint'],
  'a ban from the only spare node': [{ ...PAIR, constraints: ban('n2') }, 'leftover-constraint', 'recovery-blocked'],
  'the spare node in standby': [{ ...PAIR, attributes: { n2: { standby: 'on' } } }, 'node-standby', 'recovery-blocked'],
  'the spare node in maintenance': [
    { ...PAIR, attributes: { n2: { maintenance: 'true' } } },
    'maintenance',
    'recovery-blocked',
  ],
  'the cluster in maintenance': [{ options: { 'maintenance-mode': 'true' } }, 'maintenance', 'recovery-blocked'],
  'an unmanaged resource': [
    { resources: primitive('web', meta('web', { 'is-managed': 'false' })) },
    'maintenance',
    'recovery-blocked',
  ],
  'a group in maintenance': [
    { resources: `<group id="site">${meta('site', { maintenance: 'true' })}${primitive('web')}</group>` },
    'maintenance',
    'recovery-blocked',
  ],
};

export const BROKEN: Broken = {
  ...BROKEN_IN_CIB,
  'a node that lacks a secret': [
    {
      ...PAIR,
      probe: 1,
      execution: 11,
      stateOfN2: 'in_ccm="true" crmd="online" join="member" expected="member" dc-term="1"',
    },
    'secret-missing',
  ],
  'yellow health that the strategy tolerates': [health('migrate-on-red', 'yellow'), 'node-unhealthy'],
  'a node that has been joining for long': [
    { stateOfN2: 'in_ccm="1700000000" crmd="1700000000" join="pending" expected="down"', resources: '', active: {} },
    'long-wait',
  ],
  'an abandoned restart': [
    {
      resources: primitive(
        'web',
        '<meta_attributes id="m"><nvpair id="r.held-for-restart-4-was-unset" name="target-role" value="STOPPED"/></meta_attributes>',
      ),
      active: {},
    },
    'hold-abandoned',
  ],
  'a node that runs only Corosync': [{ stateOfN2: COROSYNC_ONLY, resources: '', active: {} }, 'corosync-only'],
  'red health': [health('migrate-on-red', 'red'), 'node-unhealthy'],
  'an unhealthy spare node': [{ ...PAIR, ...health('only-green', 'yellow') }, 'node-unhealthy', 'recovery-blocked'],
  'an alert without its agent': [missingAlert('true'), 'agent-missing'],
  'an unconfirmed commit': [{ trial: { revision: '0.2.0', user: 'root', deadline: 0 } }, 'commit-unconfirmed'],
  'a denial with an invalid XPath': [
    { acls: '<acl_role id="r"><acl_permission id="p" kind="deny" xpath="//primitive[@id=]]"/></acl_role>' },
    'permission-invalid',
  ],
  'a dropped configuration': [
    { notices: '<dropped_change id="d" revision="0.2.0" node="a" scope="configuration"/>' },
    'change-dropped',
  ],
  'provisional changes': [
    { notices: '<provisional_changes id="p" absent="n2" until="return"/>' },
    'changes-provisional',
  ],
  'a failed rollback': [{ notices: '<failed_rollback id="f" revision="0.2.0"/>' }, 'rollback-failed'],
  'a failed drill': [{ facts: { drill: [{ resource: 'web', verdict: 'failed', reason: 'no file' }] } }, 'drill-failed'],
  'a missing mount point': [
    { facts: { drill: [{ resource: 'web', verdict: 'no-mount-point', reason: '/srv' }] } },
    'mount-point-missing',
  ],
  'a newer release': [
    { facts: { versions: VERSIONS }, onN2: { versions: { ...VERSIONS, manager: 'metronome-1.1.0' } } },
    'version-differs',
  ],
  'a device with a fixed plug and no target': [
    {
      devices: `${device()}<primitive id="stray" class="stonith" type="fence_pdu">${pairs('instance_attributes', 'stray-i', { plug: 3 })}</primitive>`,
    },
    'fencing-target-missing',
  ],
  'two devices for one outlet': [
    {
      devices:
        device() +
        ['n1', 'n2'].map((node) => device({ plug: '3', pcmk_host_list: node }, 'fence_pdu', `of-${node}`)).join(''),
    },
    'fencing-switch-shared',
  ],
  'a newer Corosync': [
    { facts: { versions: VERSIONS }, onN2: { versions: { ...VERSIONS, corosync: '3.1.9' } } },
    'version-differs',
  ],
  'a patched agent': [{ facts: dummy('a'), onN2: dummy('b') }, 'agent-differs'],
  'a service in a login session': [
    { onN2: { sessions: [{ resource: 'web', scope: 'session-c1.scope' }] } },
    'login-session',
  ],
  'a disconnected link': [
    { membership: { disconnected: [{ peer: 'n2', number: 1, source: '10.1.0.1', destination: '10.1.0.2' }] } },
    'link-disconnected',
  ],
  'an outdated address': [{ facts: resolves('n1', '10.0.0.1'), onN2: resolves('n1', '10.0.0.9') }, 'name-differs'],
  "a node's own name on another address": [
    { facts: resolves('n2', '10.0.0.2'), onN2: resolves('n2', '10.0.0.9') },
    'name-differs',
  ],
  'a name that one node does not know': [{ facts: resolves('n1', '10.0.0.1'), onN2: resolves('n1') }, 'name-differs'],
  'a short token': [{ membership: { token: 300 } }, 'token-short'],
  'consensus below token': [{ membership: { consensus: 2000 } }, 'consensus-short'],
  'a short sync_timeout': [{ membership: { qdevice: { ...QDEVICE, syncTimeout: 5000 } } }, 'qdevice-sync-short'],
  'qnetd down': [{ membership: { qdevice: { ...QDEVICE, voting: false } } }, 'qdevice-no-vote'],
  'a qdevice added to diskless SBD': [
    { ...diskless('15s'), membership: { qdevice: QDEVICE } },
    'watchdog-below-qdevice',
  ],
  'msgwait equal to the watchdog timeout': [disk(10, 10), 'msgwait-short'],
  'a replaced SBD disk': [sbdWith({ devices: '/dev/sda' }), 'sbd-wrong-disk'],
  'an SBD disk that a restart replaces': [
    sbdWith({ devices: '/dev/sdb' }, {}, { disks: ['/dev/sdc'] }),
    'sbd-wrong-disk',
  ],
  'the same without the parameter': [sbdWith({}, {}, { disks: ['/dev/sdc'] }), 'sbd-wrong-disk'],
  'a second SBD disk that only the device has': [sbdWith({ devices: '/dev/sdb,/dev/sdc' }), 'sbd-disks-differ'],
  "one node's SBD name on all": [sbdWith({}, { name: 'n1' }), 'sbd-wrong-name'],
  'sbd disabled': [sbdWith({}, {}, false), 'sbd-disabled'],
  'one path of a multipath disk': [
    sbdWith({}, {}, {}, { singlePaths: [{ path: '/dev/sdb', map: 'mpatha' }] }),
    'sbd-single-path',
  ],
  'sbd with -Z twice': [sbdWith({}, {}, { debugLevel: 2 }), 'sbd-debug-mode'],
  'a header that was shortened under a running sbd': [sbdWith({}, { watchdog: 60 }, {}), 'msgwait-short'],
  'crash dumps with a qdevice': [crashDumps(35), 'watchdog-below-qdevice'],
  'expected votes that count nodes': [{ membership: { configuredVotes: votes([3, 1, 1], 3) } }, 'quorum-on-both-sides'],
  'two_node on three': [
    { membership: { configuredVotes: votes([1, 1, 1], 3, { twoNode: true }) } },
    'quorum-on-both-sides',
  ],
  'diskless SBD on four nodes': [
    { ...diskless('15s'), nodes: [...NODES, 'n4'], membership: { votes: votes([1, 1, 1, 1], 4) } },
    'sbd-even-split',
  ],
  'sbd stopped': [
    diskless('15s', 5, { active: false, setup: { running: undefined, configured: undefined, headers: [] } }),
    'sbd-inactive',
  ],
  'a watcher that keeps failing': [
    diskless('15s', 5, { monitoring: { ...MONITORING, hasWatcher: false } }),
    'sbd-not-watching',
  ],
  'SBD_PACEMAKER=no': [
    diskless('15s', 5, { monitoring: { ...MONITORING, pacemaker: false, hasWatcher: false } }),
    'sbd-pacemaker-off',
  ],
  'diskless SBD without a watchdog': [
    diskless('15s', 5, { monitoring: { ...MONITORING, hasWatchdog: false } }),
    'sbd-no-watchdog',
  ],
  'SBD on a disk without a watchdog': [disk(5, 10, { ...MONITORING, hasWatchdog: false }), 'sbd-no-watchdog'],
  'a watchdog timeout with disks': [
    diskless('15s', 5, { setup: runningSbd(5, [DISK]) }),
    'sbd-disk-with-watchdog-timeout',
  ],
  'diskless SBD whose monitoring could not be read': [diskless('15s', 5, { monitoring: undefined }), 'not-checked'],
  'diskless SBD on two nodes': [{ ...PAIR, ...diskless('15s') }, 'no-failover', 'sbd-two-node'],
  'two nodes without two_node': [{ ...PAIR, membership: { essential: ['n1', 'n2'] } }, 'quorum-at-risk'],
  'one of three nodes offline': [
    { nodes: ['n1', 'n2', '!n3'], membership: { essential: ['n1', 'n2'] } },
    'node-offline',
    'quorum-at-risk',
  ],
  'a node that is held, and would return for quorum': [
    {
      stateOfN2: 'in_ccm="false" crmd="offline" join="down" expected="down"',
      notices: '<fencing_record id="2-b" node="2" boot="b" time="1" outcome="held" count="2"/>',
    },
    'node-held',
  ],
  'a lost node that is not fenced yet': [
    { active: { web: 'n2' }, stateOfN2: 'in_ccm="false" crmd="offline" join="down" expected="member"' },
    'no-failover',
    'node-unclean',
    'resource-down',
  ],
  'a node missing from the host list': [{ facts: { rehearsal: [answers('on', ['n1', 'n2'])] } }, 'fencing-impossible'],
  'a device that only its target may use': [
    { ...PAIR, constraints: ban('n2', 'never', 'power') },
    'fencing-impossible',
  ],
  'a level with a deleted device': [{ topology: level(1, 'power,gone') }, 'fencing-impossible'],
  'kdump as the only device': [{ devices: device({}, 'fence_kdump') }, 'fencing-impossible'],
  'a wrong password': [{ facts: { rehearsal: [answers('failed')] } }, 'fencing-device-failed', 'fencing-impossible'],
  'a wrong plug': [{ facts: { rehearsal: [answers('off')] } }, 'fencing-target-off'],
  'heuristics on a level of its own': [
    { ...HEURISTICS, topology: level(1, 'ping') + level(2, 'power') },
    'fencing-heuristics-alone',
  ],
  'a missing unit': [unit('missing'), 'agent-missing'],
  'a masked unit': [unit('masked'), 'agent-missing'],
  'a unit enabled at boot': [unit('enabled'), 'unit-enabled'],
  'a replica that waits': [REPLICA, 'replica-not-ready'],
  'a replica with a warning': [
    { ...REPLICA, transient: { n1: { 'web-state': 'streaming', 'web-warning': 'settings await a restart: port' } } },
    'replica-warning',
  ],
  'a stopped former primary that owes the archive WAL': [
    { ...REPLICA, transient: { n1: { 'web-state': 'primary' }, n2: { 'web-warning': 'the archive lacks 05' } } },
    'replica-warning',
  ],
  'a database without a primary': [
    { ...REPLICA, resources: `<clone id="webs">${meta('webs', { promotable: 'true' })}${REPLICA.resources}</clone>` },
    'database-unwritable',
    'replica-not-ready',
    'resource-down',
  ],
  'a primary with logical slots': [
    { ...REPLICA, transient: { n1: { 'web-state': 'primary', 'web-logical-slots': 'audit' } } },
    'replica-slots-lost',
  ],
  'a probe that misses software': [{ probe: 5 }, 'software-missing'],
  'a service whose recovery is pending': [{ probe: 1, active: {} }, 'resource-down', 'resource-failed'],
  'a service that a probe finds on a second node': [{ probe: 0 }, 'resource-multi-active'],
  'a failed start on the spare node': [
    { ...PAIR, transient: { n2: { 'fail-count-web#start_0': 'INFINITY' } } },
    'fail-count',
    'recovery-blocked',
  ],
  'an ordering cycle': [
    {
      resources: primitive('web') + primitive('a') + primitive('b'),
      constraints: '<rsc_order id="ab" first="a" then="b"/><rsc_order id="ba" first="b" then="a"/>',
    },
    'ordering-cycle',
    'resource-down',
    'transition-stalled',
  ],
  'a resource tied to one node': [{ ...PAIR, constraints: ban('n2', 'never') }, 'no-failover'],
  'a device that cannot be queried': [{ facts: { rehearsal: [answers('untested')] } }, 'not-checked'],
  'unreachable nodes': [
    { facts: { rehearsal: undefined, gaps: [{ subject: 'this node', reason: 'no ssh' }] } },
    'not-checked',
  ],
};
