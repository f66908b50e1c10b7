import type { Random } from '../random.js';
import { drawNodeSettings, type NodeSettings } from './node-settings.js';
import {
  CLONE_CHOICES,
  CLUSTER_CHOICES,
  DEVICE_CHOICES,
  drawSettings,
  GUEST_CHOICES,
  OPERATION_CHOICES,
  RESOURCE_CHOICES,
  type Settings,
  SHARED_CLONE_CHOICES,
} from './options.js';
import { OUTLETS } from './outlets.js';
import { drawTimings, LAB_TIMINGS, type Timings } from './timings.js';

/** All that varies between simulated clusters. */
export interface Features {
  readonly timings: Timings;
  readonly nodes: number;
  /** `disk` revokes a node's access to shared storage, and needs unfencing; `watchdog` is diskless SBD. */
  readonly fencing: 'power' | 'disk' | 'watchdog' | 'none';
  /** The devices of each fencing level. */
  readonly levels: readonly (readonly string[])[];
  /** Parameters of the device `fence`. */
  readonly device: Settings;
  /** The longest that a fence agent takes to print its metadata, and to switch. */
  readonly fenceAgentMs: { readonly metadata: number; readonly switching: number };
  readonly hasQdevice: boolean;
  /** The fencers read `two_node`, and so decide a race. Only scenarios set it, so random runs have the race. */
  readonly hasTwoNode?: boolean;
  /** The longest that a daemon takes to learn of a new membership. Only scenarios set it. */
  readonly viewLagMs?: number;
  /** By node, how many milliseconds its clock is ahead. */
  readonly clockOffsets: readonly number[];
  /** `a` and `b` are a group, instead of being ordered and colocated. */
  readonly isGrouped: boolean;
  /** Meta attributes of the clone of `c`, if there is one. */
  readonly clone: Settings | undefined;
  /** Meta attributes of the clone of `u`, if there is one. They set its numbers of instances. */
  readonly instances: Settings | undefined;
  /** `x` is a resource that operators delete, rename and move by hand. */
  readonly hasExtra: boolean;
  /** `s` is a systemd unit. Only scenarios have it. */
  readonly hasUnit?: boolean;
  /** The actions of fence devices go through the fencer, not to a simulated agent. Only scenarios have that. */
  readonly runsDevices?: boolean;
  /** Clients can read the event logs and the scheduler's inputs. Only scenarios have that. */
  readonly hasEventLogs?: boolean;
  /** The fencers follow changes of the configuration. Only scenarios have that. */
  readonly followsDevices?: boolean;
  /** `db`, with its promotion score on each node. */
  readonly promotionScores: readonly number[] | undefined;
  /** Its agent sets these scores as node attributes. Otherwise they are constraints. */
  readonly agentSetsScores: boolean;
  readonly promotableMeta: Settings;
  /** `vm` migrates live. */
  readonly hasVm: boolean;
  /** `r` prefers the remote node. A pinned connection can run on node1 only. */
  readonly remote: 'movable' | 'pinned' | undefined;
  /** Meta attributes of `box`, if there is that guest node's virtual machine. `w` prefers the guest node. */
  readonly guest: Settings | undefined;
  /** The bundle `pod` runs `q` in two containers. Only `slow-shapes.ts` draws it. */
  readonly bundle?: { readonly isPromotable: boolean; readonly notifies: boolean };
  /** An unfencing can last as long as any other action. Only `slow-shapes.ts` draws that. */
  readonly hasLongUnfencing?: boolean;
  /** There is a ticket with this loss policy. With `demote` the promotion of `db` needs it, otherwise `t`. */
  readonly lossPolicy: 'stop' | 'fence' | 'freeze' | 'demote' | undefined;
  /** Agents outlive their executor. */
  readonly agentsSurvive: boolean;
  /** A probe finds a resource only once its start has ended. */
  readonly hidesStarts: boolean;
  /** Of the attribute `pingd`; 0 if there is none. */
  readonly dampeningMs: number;
  /** By node, its environment. */
  readonly nodeSettings: readonly NodeSettings[];
  /** The longest that the alert agent takes, if there is one. */
  readonly alertMs: number | undefined;
  readonly options: Settings;
  readonly resourceDefaults: Settings;
  readonly operationDefaults: Settings;
  /** By action, the attributes of every service's `op`. */
  readonly operations: Readonly<Record<string, Settings>>;
}

/** The base of scripted scenarios. */
export const PLAIN: Features = {
  timings: LAB_TIMINGS,
  nodes: 3,
  fencing: 'power',
  levels: [],
  device: {},
  fenceAgentMs: { metadata: 0, switching: 2000 },
  hasQdevice: false,
  clockOffsets: [],
  isGrouped: false,
  clone: undefined,
  instances: undefined,
  hasExtra: false,
  promotionScores: undefined,
  agentSetsScores: false,
  promotableMeta: {},
  hasVm: false,
  remote: undefined,
  guest: undefined,
  lossPolicy: undefined,
  agentsSurvive: false,
  hidesStarts: false,
  dampeningMs: 0,
  nodeSettings: [],
  alertMs: undefined,
  options: { 'dc-deadtime': '15s' },
  resourceDefaults: { 'failure-timeout': '45s' },
  operationDefaults: {},
  operations: {},
};

const TOPOLOGIES: Readonly<Record<Features['fencing'], readonly Features['levels'][]>> = {
  power: [[], [], [], [], [OUTLETS], [OUTLETS], [['fence'], OUTLETS], [OUTLETS, ['fence']]],
  watchdog: [[], [], [['fence'], ['watchdog']]],
  disk: [[]],
  none: [[]],
};

type Hardware = Pick<Features, 'nodes' | 'fencing' | 'levels' | 'device' | 'hasQdevice' | 'clockOffsets'>;

/** Some clocks are off by little, so that times in whole seconds can tie or differ by one. */
function drawClockOffsets(random: Random, hosts: number): number[] {
  const maxMs = random.chance(0.15) ? 1500 : 60_000;
  return random.chance(0.3) ? Array.from({ length: hosts }, () => random.between(-maxMs, maxMs)) : [];
}

function drawHardware(random: Random, hasFencing: boolean): Hardware {
  const fencing = hasFencing ? random.pick(['power', 'power', 'power', 'power', 'disk', 'watchdog'] as const) : 'none';
  const nodes = random.pick(hasFencing ? [2, 2, 3, 3, 3, 3, 4, 5] : [3, 4, 5]);
  // Without a quorum device, two nodes cannot fence each other by watchdog.
  const needsQdevice = fencing === 'watchdog' && nodes === 2;
  return {
    nodes,
    fencing,
    levels: random.pick(TOPOLOGIES[fencing]),
    device: drawSettings(random, DEVICE_CHOICES),
    hasQdevice: needsQdevice || (hasFencing && nodes % 2 === 0 && random.chance(0.4)),
    clockOffsets: drawClockOffsets(random, nodes + 1),
  };
}

function drawInstances(random: Random): Settings {
  const isUnique = random.chance(0.6);
  const isPromotable = random.chance(0.5);
  const perNode = isUnique ? random.pick([1, 1, 2]) : 1;
  return {
    'globally-unique': String(isUnique),
    'clone-max': random.pick([2, 3]),
    'clone-node-max': perNode,
    'clone-min': random.pick([1, 2]),
    promotable: String(isPromotable),
    ...(isPromotable && { 'promoted-max': random.pick([1, 1, 2]), 'promoted-node-max': random.pick([1, perNode]) }),
  };
}

export function drawFeatures(random: Random, hasFencing: boolean): Features {
  const hardware = drawHardware(random, hasFencing);
  const { fencing, nodes } = hardware;
  const draw = (choices: Parameters<typeof drawSettings>[1]) => drawSettings(random, choices);
  const isPromotable = random.chance(0.35);
  const hasRemote = fencing === 'power' && random.chance(0.3);
  const hasGuest = (fencing === 'power' || fencing === 'watchdog') && !hasRemote && random.chance(0.2);
  const policies = ['stop', 'fence', 'freeze', isPromotable ? 'demote' : 'stop'] as const;
  return {
    ...hardware,
    fenceAgentMs: { metadata: random.pick([0, 5000, 15_000]), switching: random.pick([2000, 2000, 8000]) },
    timings: drawTimings(random),
    isGrouped: random.chance(0.5),
    clone: random.chance(0.2) ? draw({ ...CLONE_CHOICES, ...SHARED_CLONE_CHOICES }) : undefined,
    instances: hasFencing && random.chance(0.15) ? drawInstances(random) : undefined,
    hasExtra: hasFencing && random.chance(0.25),
    promotionScores: isPromotable ? Array.from({ length: nodes + 1 }, () => 10 + random.below(90)) : undefined,
    agentSetsScores: random.chance(0.5),
    promotableMeta: { ...draw(CLONE_CHOICES), notify: String(random.chance(0.6)) },
    hasVm: hasFencing && random.chance(0.3),
    remote: hasRemote ? random.pick(['movable', 'movable', 'pinned'] as const) : undefined,
    guest: hasGuest ? { ...draw(GUEST_CHOICES), 'allow-migrate': String(random.chance(0.3)) } : undefined,
    lossPolicy: hasFencing && random.chance(0.15) ? random.pick(policies) : undefined,
    agentsSurvive: random.chance(0.8),
    hidesStarts: random.chance(0.7),
    dampeningMs: random.pick([0, 5000, 30_000, 120_000]),
    options: { ...draw(CLUSTER_CHOICES), ...(!hasFencing && random.chance(0.5) && { 'no-quorum-policy': 'ignore' }) },
    resourceDefaults: { ...draw(RESOURCE_CHOICES), 'failure-timeout': random.pick(['45s', '0']) },
    operationDefaults: { 'record-pending': String(random.chance(0.7)) },
    operations: Object.fromEntries(Object.entries(OPERATION_CHOICES).map(([name, choices]) => [name, draw(choices)])),
    nodeSettings: random.chance(0.4) ? Array.from({ length: nodes + 1 }, () => drawNodeSettings(random)) : [],
    alertMs: random.pick([undefined, 100, 10_000]),
  };
}
