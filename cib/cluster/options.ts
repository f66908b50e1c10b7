/** Parses and validates the cluster options. Declare new options in `cib/options/cluster.ts`. */

import { type HealthScores, parseScore } from '../number/score.js';
import { booleanValue, isTrue } from '../options/boolean.js';
import { CLUSTER_OPTIONS } from '../options/cluster.js';
import type { Option } from '../options/option.js';
import type { Element } from '../xml/element.js';
import { intervalMs } from './interval.js';
import { type ClusterLog, configError, note, noteLegacy, warnOnce } from './log.js';
import type { ClusterOptions, HealthStrategy, NoQuorumPolicy, PlacementStrategy } from './model/cluster.js';

const SOURCE = 'unpack_config';
const INTEGER = /^(?:[+-]?INFINITY|[ \t\n\v\f\r]*[+-]?\d+.*)$/s;

/** Validators by option type. Other types accept any value. */
const VALIDATORS: Partial<Record<Option['type'], (value: string, option: Option, logger: ClusterLog) => boolean>> = {
  boolean: (value) => booleanValue(value) !== undefined,
  integer: (value) => INTEGER.test(value),
  score: (value, { name }) =>
    name === 'fencing-max-attempts'
      ? /^\+?INFINITY$/.test(value) || Number.parseInt(value, 10) > 0
      : INTEGER.test(value),
  duration: (value, _, logger) => {
    const before = logger.log.length;
    return intervalMs(value, logger) > 0 || logger.log.length === before;
  },
  select: (value, { name, values }) =>
    name === 'fencing-reaction' || values?.includes(name === 'fencing-action' ? value : value.toLowerCase()) === true,
  percentage: (value) => /^[ \t]*\+?(?:\d+\.?\d*|\.\d+)%/.test(value),
};

/** Each option's configured value if it is valid, otherwise its default. */
function effectiveOptions(configured: ReadonlyMap<string, string>, logger: ClusterLog): Map<string, string> {
  const values = new Map(configured);
  for (const option of CLUSTER_OPTIONS.options) {
    const { name, alias } = option;
    const current = values.get(name);
    const old = alias === undefined || current !== undefined ? undefined : values.get(alias);
    if (old !== undefined) {
      const text = `Support for legacy name '${alias}' for cluster option '${name}' is deprecated and will be removed in a future release`;
      noteLegacy(logger, 'cluster_option_value', text);
    }
    const value = current ?? old;
    if (value !== undefined && VALIDATORS[option.type]?.(value, option, logger) !== false) {
      values.set(name, value);
      continue;
    }
    if (value !== undefined) {
      const text = `Using default value for cluster option '${name}' because '${value}' is invalid`;
      configError(logger, 'cluster_option_value', text, { code: 'setting-ignored', word: value, option: name });
    }
    values.delete(name);
    if (option.default !== undefined) values.set(name, option.default);
  }
  return values;
}

/** The CIB state that affects the options. */
export interface OptionContext {
  readonly cib: Element;
  readonly quorate: boolean;
}

/** Parses the cluster options, whose rules have already been evaluated. */
export function unpackOptions(
  configured: ReadonlyMap<string, string>,
  context: OptionContext,
  logger: ClusterLog,
): ClusterOptions {
  const text = effectiveOptions(configured, logger);
  const isEnabled = (name: string): boolean => isTrue(text.get(name));
  const time = (name: string): number => intervalMs(text.get(name), logger);
  warnOfDeprecated(isEnabled, logger);
  const fencingEnabled = isEnabled('fencing-enabled');
  const haveWatchdog = isEnabled('have-watchdog');
  if (haveWatchdog) {
    const when = 'if fencing is required and fencing-watchdog-timeout is nonzero';
    note(logger, 'info', SOURCE, `Watchdog-based self-fencing will be performed via SBD ${when}`);
  }
  const noQuorumPolicy = quorumPolicy(text.get('no-quorum-policy') ?? '', fencingEnabled, context, logger);
  const lost = { fence: 'Fence all remaining nodes', ignore: 'Ignore' }[noQuorumPolicy as string];
  if (lost !== undefined) note(logger, 'notice', SOURCE, `On loss of quorum: ${lost}`);
  const shutdownLock = isEnabled('shutdown-lock');
  const healthStrategy = (text.get('node-health-strategy') ?? 'none').toLowerCase() as HealthStrategy;
  return {
    text,
    symmetric: isEnabled('symmetric-cluster'),
    maintenanceMode: isEnabled('maintenance-mode'),
    fencingEnabled,
    fencingAction: text.get('fencing-action') ?? 'reboot',
    fencingTimeoutMs: time('fencing-timeout'),
    concurrentFencing: isEnabled('concurrent-fencing'),
    startupFencing: startupFencing(fencingEnabled && isEnabled('startup-fencing'), logger),
    haveWatchdog,
    priorityFencingDelayMs: time('priority-fencing-delay'),
    nodePendingTimeoutMs: time('node-pending-timeout'),
    shutdownLock,
    shutdownLockLimitMs: shutdownLock ? time('shutdown-lock-limit') : 0,
    noQuorumPolicy,
    stopAll: isEnabled('stop-all-resources'),
    stopRemovedResources: isEnabled('stop-removed-resources'),
    cancelRemovedActions: isEnabled('cancel-removed-actions'),
    startupProbes: isEnabled('enable-startup-probes'),
    startFailureIsFatal: isEnabled('start-failure-is-fatal'),
    placementStrategy: (text.get('placement-strategy') ?? 'default').toLowerCase() as PlacementStrategy,
    healthStrategy,
    healthScores: healthScores(healthStrategy, text),
    clusterDelay: text.get('cluster-delay') ?? '60s',
    fenceRemoteWithoutQuorum: isEnabled('fence-remote-without-quorum'),
  };
}

function startupFencing(wanted: boolean, logger: ClusterLog): boolean {
  if (!wanted) note(logger, 'warning', SOURCE, 'Blind faith: not fencing unseen nodes');
  return wanted;
}

const DEPRECATED = [
  [
    'enable-startup-probes',
    ' Use a location constraint with resource-discovery=never instead to disable probes where desired.',
  ],
  ['concurrent-fencing', ''],
  ['stop-removed-resources', ''],
  ['cancel-removed-actions', ''],
] as const;

function warnOfDeprecated(isEnabled: (name: string) => boolean, logger: ClusterLog): void {
  for (const [name, advice] of DEPRECATED) {
    if (isEnabled(name)) continue;
    const text = `Support for the ${name} cluster property is deprecated and will be removed (and behave as true) in a future release.`;
    warnOnce(logger, SOURCE, name, text + advice, { word: name });
  }
}

function quorumPolicy(
  value: string,
  fencingEnabled: boolean,
  { cib, quorate }: OptionContext,
  logger: ClusterLog,
): NoQuorumPolicy {
  const policy = value.toLowerCase();
  if (policy === 'ignore' || policy === 'freeze' || policy === 'demote') return policy;
  if (policy !== 'fence' && policy !== 'suicide') return 'stop';
  if (!fencingEnabled) {
    configError(logger, SOURCE, "Resetting no-quorum-policy to 'stop' because fencing is disabled", {
      code: 'fencing-disabled',
      word: value,
      option: 'no-quorum-policy',
    });
    return 'stop';
  }
  if (quorate || (Number.parseInt(cib.get('no-quorum-panic') ?? '', 10) || 0) !== 0) return 'fence';
  note(logger, 'notice', SOURCE, "Resetting no-quorum-policy to 'stop': cluster has never had quorum");
  return 'stop';
}

function healthScores(strategy: HealthStrategy, text: ReadonlyMap<string, string>): HealthScores {
  const score = (color: string): number => parseScore(text.get(`node-health-${color}`) ?? '') ?? 0;
  switch (strategy) {
    case 'none':
      return { red: 0, yellow: 0, green: 0 };
    case 'migrate-on-red':
      return { red: -1_000_000, yellow: 0, green: 0 };
    case 'only-green':
      return { red: -1_000_000, yellow: -1_000_000, green: 0 };
    default:
      return { red: score('red'), yellow: score('yellow'), green: score('green') };
  }
}
