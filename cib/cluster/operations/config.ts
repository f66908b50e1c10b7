import { booleanValue } from '../../options/boolean.js';
import type { Element } from '../../xml/element.js';
import { evaluate } from '../context.js';
import { intervalMs } from '../interval.js';
import type { ClusterLog } from '../log.js';
import type { Pairs } from '../model/configuration-cache.js';
import type { Resource } from '../model/resource.js';

/** A configured operation. */
export interface OperationConfig {
  readonly xml: Element;
  readonly name: string | undefined;
  readonly intervalMs: number;
  readonly enabled: boolean;
  readonly role: string | undefined;
  readonly onFail: string | undefined;
  /** The attributes as a cache key, built lazily. */
  content: string | undefined;
  /** Cached meta-attributes, if they are the same for every resource that uses this operation. */
  meta: Pairs | undefined;
}

const NONE: readonly OperationConfig[] = [];

/** Configured operations of a resource, in order; read once for all instances of a clone. */
export function configuredOperations(resource: Resource): readonly OperationConfig[] {
  // Cached, because each of the resource's actions needs it.
  resource.configured ??= readOperations(resource);
  return resource.configured;
}

function readOperations({ operations, cluster }: Resource): readonly OperationConfig[] {
  if (!operations) return NONE;
  const { configurationCache, runCache } = cluster;
  const known = configurationCache.operations.get(operations) ?? runCache.operations.get(operations);
  if (known) return known;
  const { value, cacheable } = evaluate(cluster, () =>
    operations.elements('op').map((xml) => readConfig(xml, cluster)),
  );
  (cacheable ? configurationCache : runCache).operations.set(operations, value);
  return value;
}

function readConfig(xml: Element, logger: ClusterLog): OperationConfig {
  return {
    xml,
    name: xml.get('name'),
    intervalMs: intervalMs(xml.get('interval'), logger),
    enabled: booleanValue(xml.get('enabled')) !== false,
    role: xml.get('role'),
    onFail: xml.get('on-fail'),
    content: undefined,
    meta: undefined,
  };
}

/** Finds the configured operation with this name and interval. `migrate` applies to both halves of a migration. */
export function findConfig(
  resource: Resource,
  name: string,
  interval: number,
  includeDisabled = true,
): OperationConfig | undefined {
  const configs = configuredOperations(resource);
  const found = findExact(configs, name, interval, includeDisabled);
  if (found || (name !== 'migrate_to' && name !== 'migrate_from')) return found;
  return findExact(configs, 'migrate', 0, includeDisabled);
}

function findExact(
  configs: readonly OperationConfig[],
  name: string,
  interval: number,
  includeDisabled: boolean,
): OperationConfig | undefined {
  for (let i = 0; i < configs.length; i++) {
    const config = configs[i] as OperationConfig;
    if (config.name === name && config.intervalMs === interval && (includeDisabled || config.enabled)) return config;
  }
  return undefined;
}

const PROMOTED = /^(?:promoted|master)$/i;
export const isForPromoted = ({ role }: OperationConfig): boolean => PROMOTED.test(role ?? '');

/** Whether it is an enabled recurring monitor. */
export const isRecurringMonitor = ({ name, intervalMs: interval, enabled }: OperationConfig): boolean =>
  name === 'monitor' && interval > 0 && enabled;
