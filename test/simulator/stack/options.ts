/** The options that seeds draw. `options.test.ts` checks that every other option is excluded here, with its reason. */
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import type { Random } from '../random.js';

export type Settings = Readonly<Record<string, string | number>>;
type Choices = Readonly<Record<string, readonly (string | number)[]>>;

/** Otherwise an option keeps its default. */
const DRAW_PROBABILITY = 0.25;
const BOOLEANS = ['true', 'false'];

/** By reason, the options and single values that no seed sets. */
export const EXCLUDED: Readonly<Record<string, readonly string[]>> = {
  'permits a second copy by design, so at most runs without fencing have it': [
    'no-quorum-policy=ignore',
    'startup-fencing',
    'enable-startup-probes',
  ],
  'leaves the recovery to an operator, who is not simulated': [
    'multiple-active=block',
    'multiple-active=stop_only',
    'enabled',
  ],
  'keeps a node out until an operator comes, so it has scenarios of its own': [
    'fencing-loop-limit',
    'fencing-loop-period',
  ],
  'affects only placement, which the scheduler tests cover': [
    'symmetric-cluster',
    'placement-strategy',
    'allow-unhealthy-nodes',
    'container-attribute-target',
    ...['strategy', 'base', 'green', 'yellow', 'red'].map((name) => `node-health-${name}`),
  ],
  "needs corosync.conf's two_node, which only scenarios and the fencer's own tests supply": ['fencing-race-delay'],
  'depends on CPU load, which is not simulated': ['load-threshold'],
  'is another form of one that is drawn': [
    'no-quorum-policy=suicide',
    'requires=unfencing',
    'interval-origin',
    'master-max',
    'master-node-max',
  ],
  'is accepted and has no effect': ['cluster-ipc-limit'],
  'is written by the cluster': ['dc-version', 'cluster-infrastructure', 'have-watchdog', 'clone-state'],
  'does not affect recovery': [
    'cluster-name',
    'enable-acl',
    'remote-addr',
    'remote-port',
    'description',
    ...['error', 'warn', 'input'].map((name) => `pe-${name}-series-max`),
  ],
};

/** Operators switch these during a run (`operator.ts`). */
export const SWITCHED = ['maintenance-mode', 'stop-all-resources', 'target-role', 'is-managed', 'maintenance'];

export const isExcluded = (setting: string): boolean => Object.values(EXCLUDED).some((all) => all.includes(setting));

/** Every value that the product's tables allow for these options. */
function allValuesOf(...names: string[]): Choices {
  const options = [...CLUSTER_OPTIONS.options, ...PRIMITIVE_META.options].filter(({ name }) => names.includes(name));
  return Object.fromEntries(
    options.map(({ name, values = BOOLEANS }) => [name, values.filter((value) => !isExcluded(`${name}=${value}`))]),
  );
}

export const CLUSTER_CHOICES: Choices = {
  ...allValuesOf('no-quorum-policy', 'shutdown-lock', 'start-failure-is-fatal', 'fence-remote-without-quorum'),
  ...allValuesOf('fencing-action', 'fencing-reaction', 'concurrent-fencing', 'start-interlock'),
  ...allValuesOf('stop-removed-resources', 'cancel-removed-actions'),
  'election-timeout': ['30s'],
  'join-integration-timeout': ['40s'],
  'join-finalization-timeout': ['1min'],
  'dc-deadtime': ['10s', '15s'],
  'cluster-recheck-interval': ['0', '1min'],
  'shutdown-escalation': ['5min'],
  'shutdown-lock-limit': ['20s'],
  'transition-delay': ['1s'],
  'fencing-timeout': ['30s'],
  'fencing-max-attempts': [2, 1000],
  'priority-fencing-delay': ['5s'],
  'node-pending-timeout': ['30s'],
  'cluster-delay': ['40s'],
  // A low limit lets a fault fall between any two actions.
  'batch-limit': [1, 2],
  'node-action-limit': [1],
  'migration-limit': [1],
};

export const RESOURCE_CHOICES: Choices = {
  ...allValuesOf('critical', 'multiple-active'),
  priority: [1, 'INFINITY'],
  'resource-stickiness': [100, 100, 'INFINITY'],
  'migration-threshold': [1, 2],
};

export const CLONE_CHOICES: Choices = { interleave: BOOLEANS, ordered: BOOLEANS };

/** Of the clone whose instances do not exclude each other. */
export const SHARED_CLONE_CHOICES: Choices = allValuesOf('requires');

export const GUEST_CHOICES: Choices = { ...allValuesOf('remote-allow-migrate'), 'remote-connect-timeout': ['20s'] };

export const OPERATION_CHOICES: Readonly<Record<string, Choices>> = {
  monitor: { 'on-fail': ['ignore', 'block', 'stop', 'restart', 'standby', 'fence'], 'start-delay': ['2s'] },
  start: { 'on-fail': ['block', 'stop', 'standby', 'fence'] },
  stop: { 'on-fail': ['block'] },
  promote: { 'on-fail': ['demote'] },
};

export const DEVICE_CHOICES: Choices = {
  pcmk_delay_max: ['8s'],
  pcmk_delay_base: ['2s'],
  pcmk_action_limit: [-1],
  pcmk_reboot_retries: [1],
};

export function drawSettings(random: Random, choices: Choices): Settings {
  const drawn = Object.entries(choices).filter(() => random.chance(DRAW_PROBABILITY));
  return Object.fromEntries(drawn.map(([name, values]) => [name, random.pick(values)]));
}
