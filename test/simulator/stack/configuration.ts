import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';
import type { Random } from '../random.js';

export const REMOTE = 'far';
/** Of every operation but monitors. */
export const OPERATION_TIMEOUT_MS = 40_000;
export const SBD_WATCHDOG_TIMEOUT_MS = 5000;

/** All that varies between simulated clusters. */
export interface Features {
  readonly nodes: number;
  /** `disk` revokes a node's access to shared storage, and needs unfencing; `watchdog` is diskless SBD. */
  readonly fencing: 'power' | 'disk' | 'watchdog' | 'none';
  /** `a` and `b` are a group, instead of being ordered and colocated. */
  readonly isGrouped: boolean;
  readonly hasClone: boolean;
  /** `db`, with its promotion score on each node. */
  readonly promotionScores: readonly number[] | undefined;
  readonly notifies: boolean;
  /** `vm` migrates live. */
  readonly hasVm: boolean;
  /** `r` prefers the remote node. A pinned connection can run on node1 only. */
  readonly remote: 'movable' | 'pinned' | undefined;
  /** Parameters of the fence device. */
  readonly device: Readonly<Record<string, string>>;
  readonly options: Readonly<Record<string, string | number>>;
  readonly resourceDefaults: Readonly<Record<string, string | number>>;
  readonly operationDefaults: Readonly<Record<string, string>>;
  /** By node, how many milliseconds its clock is ahead. */
  readonly clockOffsets: readonly number[];
}

/** The base of scripted scenarios. */
export const PLAIN: Features = {
  nodes: 3,
  fencing: 'power',
  isGrouped: false,
  hasClone: false,
  promotionScores: undefined,
  notifies: false,
  hasVm: false,
  remote: undefined,
  device: {},
  options: {},
  resourceDefaults: { 'failure-timeout': '45s' },
  operationDefaults: {},
  clockOffsets: [],
};

export function drawFeatures(random: Random, hasFencing: boolean): Features {
  const fencing = hasFencing ? random.pick(['power', 'power', 'power', 'power', 'disk', 'watchdog'] as const) : 'none';
  // Without a quorum device, two nodes cannot fence each other by watchdog.
  const nodes = random.pick(fencing === 'power' || fencing === 'disk' ? [2, 3, 3, 3, 4, 5] : [3, 4, 5]);
  const perHost = (draw: () => number): number[] => Array.from({ length: nodes + 1 }, draw);
  const hasRemote = fencing === 'power' && random.chance(0.35);
  return {
    nodes,
    fencing,
    isGrouped: random.chance(0.5),
    hasClone: random.chance(0.25),
    promotionScores: random.chance(0.35) ? perHost(() => 10 + random.below(90)) : undefined,
    notifies: random.chance(0.7),
    hasVm: hasFencing && random.chance(0.35),
    remote: hasRemote ? random.pick(['movable', 'movable', 'pinned'] as const) : undefined,
    device: random.chance(0.2) ? { pcmk_delay_max: '8s' } : {},
    options: {
      'no-quorum-policy': random.pick(['stop', 'stop', 'freeze', 'demote']),
      // A low limit lets a fault fall between any two actions.
      'batch-limit': random.pick([0, 0, 0, 1, 2]),
      'transition-delay': random.pick(['0', '0', '0', '1s']),
      'priority-fencing-delay': random.pick(['0', '0', '5s']),
    },
    resourceDefaults: {
      'failure-timeout': '45s',
      'resource-stickiness': random.pick([0, 100]),
      priority: random.pick([0, 0, 1, 'INFINITY']),
    },
    operationDefaults: { 'record-pending': String(random.chance(0.7)) },
    clockOffsets: random.chance(0.3) ? perHost(() => random.between(-60_000, 60_000)) : [],
  };
}

/** A cluster's configuration, and what must hold for its resources. */
export interface Configuration extends Features {
  readonly cib: string;
  /** Each runs on at most one node. */
  readonly exclusive: readonly string[];
  /** The second runs only where the first does. */
  readonly dependencies: readonly (readonly [string, string])[];
  /** Each runs on all cluster nodes. */
  readonly cloned: readonly string[];
  /** Each is promoted on at most one node. */
  readonly promotable: readonly string[];
}

const monitor = (id: string, seconds: number, more = ''): string =>
  `<op id="${id}-${seconds}" name="monitor" interval="${seconds}s" timeout="20s" ${more}/>`;
const service = (id: string, inside = '', operations = ''): string =>
  primitive(id, `${inside}<operations>${monitor(id, 10)}${operations}</operations>`);
const prefers = (id: string, node: string, score: number | string, more = ''): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}" ${more}/>`;

function resourcesOf({ fencing, isGrouped, hasClone, promotionScores, notifies, hasVm, remote }: Features): string[] {
  const provides = fencing === 'disk' ? meta('fence', { provides: 'unfencing' }) : '';
  const promotion = meta('db-clone', { promotable: 'true', notify: String(notifies) });
  const connection = `<operations>${monitor(REMOTE, 10)}</operations>`;
  return [
    fencing !== 'watchdog' && `<primitive id="fence" class="stonith" type="fence_simulated">${provides}</primitive>`,
    isGrouped ? `<group id="g">${service('a')}${service('b')}</group>` : service('a') + service('b'),
    hasClone && `<clone id="c-clone">${service('c')}</clone>`,
    promotionScores &&
      `<clone id="db-clone">${promotion}${service('db', '', monitor('db', 9, 'role="Promoted"'))}</clone>`,
    hasVm && service('vm', meta('vm', { 'allow-migrate': 'true' })),
    remote && `<primitive id="${REMOTE}" class="ocf" provider="pacemaker" type="remote">${connection}</primitive>`,
    remote && service('r'),
  ].filter((xml) => typeof xml === 'string');
}

function constraintsOf({ nodes, isGrouped, promotionScores = [], remote }: Features): string[] {
  const others = Array.from({ length: nodes }, (_, at) => `node${at + 2}`);
  return [
    ...(isGrouped ? [] : ['<rsc_order id="after" first="a" then="b"/>']),
    ...(isGrouped ? [] : ['<rsc_colocation id="with" rsc="b" with-rsc="a" score="INFINITY"/>']),
    ...promotionScores.map((score, at) => prefers('db-clone', `node${at + 1}`, score, 'role="Promoted"')),
    ...(remote ? [prefers('r', REMOTE, 1000)] : []),
    ...(remote === 'pinned' ? others.map((node) => prefers(REMOTE, node, '-INFINITY')) : []),
  ];
}

export function configure(features: Features): Configuration {
  const { fencing, hasClone, promotionScores, hasVm, remote } = features;
  const options = {
    'stonith-enabled': String(fencing !== 'none'),
    'stonith-max-attempts': 1000,
    'dc-deadtime': '15s',
    ...(fencing === 'watchdog' && { 'stonith-watchdog-timeout': `${(3 * SBD_WATCHDOG_TIMEOUT_MS) / 1000}s` }),
    ...features.options,
  };
  const operations = meta('operations', { timeout: `${OPERATION_TIMEOUT_MS / 1000}s`, ...features.operationDefaults });
  const defaults = `<rsc_defaults>${meta('defaults', features.resourceDefaults)}</rsc_defaults><op_defaults>${operations}</op_defaults>`;
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'o', options),
    resources: resourcesOf(features).join(''),
    constraints: constraintsOf(features).join(''),
  })
    .replace('</configuration>', `${defaults}$&`)
    // Loading a schema takes real time, which would make runs irreproducible.
    .replace(/validate-with="[^"]*"/, 'validate-with="none"');
  const promotable = promotionScores ? ['db'] : [];
  return {
    ...features,
    cib,
    exclusive: ['a', 'b', ...(hasVm ? ['vm'] : []), ...(remote ? ['r'] : [])],
    dependencies: [['a', 'b']],
    cloned: [...(hasClone ? ['c'] : []), ...promotable],
    promotable,
  };
}
