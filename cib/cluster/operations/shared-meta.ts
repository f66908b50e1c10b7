import type { Element } from '../../xml/element.js';
import { evaluate } from '../context.js';
import type { Cluster } from '../model/cluster.js';
import type { ConfigurationCache, OperationKey, Pairs } from '../model/configuration-cache.js';
import type { Node } from '../model/node.js';
import type { Resource } from '../model/resource.js';
import type { OperationConfig } from './config.js';
import { taskKey } from './key.js';
import { operationMeta } from './meta.js';

/**
 * `operationMeta`, cached across clone instances, nodes and most identically configured operations. A result with
 * findings is not cached, so that they are logged for each use.
 */
export function metaOf(
  resource: Resource,
  node: Node | undefined,
  task: string,
  intervalMs: number,
  config: OperationConfig | undefined,
): Pairs {
  const { cluster, xml, fenceDevice } = resource;
  if (fenceDevice) return operationMeta(resource, node, task, intervalMs, config);
  const { configurationCache, runCache } = cluster;
  configurationCache.plainOperationDefaults ??= isPlain(cluster.operationDefaults);
  const own = configurationCache.plainOperationDefaults && isExactMatch(config, task, intervalMs) ? config : undefined;
  if (own?.meta) return own.meta;
  const key = keyOf(task, intervalMs, config);
  const known = configurationCache.operationMeta.get(xml)?.get(key) ?? runCache.operationMeta.get(xml)?.get(key);
  if (known) return known;
  const content = contentKey(cluster, resource, task, intervalMs, config);
  const shared = content === undefined ? undefined : configurationCache.metaByContent.get(content);
  if (shared) {
    if (own) own.meta = shared;
    else cacheMeta(configurationCache, resource, key, shared);
    return shared;
  }
  const findings = cluster.findings.length;
  const { value, cacheable } = evaluate(cluster, () => operationMeta(resource, node, task, intervalMs, config));
  if (cluster.findings.length > findings) return value;
  if (content !== undefined && cacheable) configurationCache.metaByContent.set(content, value);
  return cacheMeta(cacheable ? configurationCache : runCache, resource, key, value);
}

const isPlain = (defaults: Element | undefined): boolean =>
  defaults?.elements().every((block) => !block.has('id-ref') && block.child('rule') === undefined) !== false;

/** Whether `config` is this exact operation, rather than a fallback such as `migrate`. */
const isExactMatch = (config: OperationConfig | undefined, task: string, intervalMs: number): boolean =>
  config !== undefined && config.name === task && config.intervalMs === intervalMs;

/** Prefers the config object as the key, which is faster than building a string. */
function keyOf(task: string, intervalMs: number, config: OperationConfig | undefined): OperationKey {
  if (!config) return taskKey(task, intervalMs);
  return isExactMatch(config, task, intervalMs) ? config : `${taskKey(task, intervalMs)} ${config.xml.id ?? ''}`;
}

function cacheMeta(
  { operationMeta: all }: ConfigurationCache,
  { xml }: Resource,
  key: OperationKey,
  value: Pairs,
): Pairs {
  const own = all.get(xml) ?? new Map<OperationKey, Pairs>();
  all.set(xml, own.set(key, value));
  return value;
}

/** A key that covers all inputs of an operation's meta-attributes; undefined if there is no cheap one. */
function contentKey(
  { configurationCache }: Cluster,
  { xml }: Resource,
  task: string,
  intervalMs: number,
  config: OperationConfig | undefined,
): string | undefined {
  // A demote's on-fail and a probe's timeout can come from other operations.
  if (task === 'demote' || (task === 'monitor' && intervalMs === 0)) return undefined;
  let key = taskKey(task, intervalMs);
  if (!configurationCache.plainOperationDefaults)
    key += ` ${xml.get('class')}:${xml.get('provider')}:${xml.get('type')}`;
  if (!config) return key;
  return config.xml.children.length > 0 ? undefined : key + contentOf(config);
}

function contentOf(config: OperationConfig): string {
  if (config.content !== undefined) return config.content;
  const { flat } = config.xml;
  let content = '';
  for (let i = 0; i < flat.length; i += 2) if (flat[i] !== 'id') content += `\n${flat[i]}=${flat[i + 1]}`;
  config.content = content;
  return content;
}
