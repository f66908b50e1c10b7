import { agentOf } from '../rules/agent.js';
import { isExplicitDefault } from '../rules/nvpairs.js';
import { addPairs, evaluate } from './context.js';
import { warnDeprecated } from './log.js';
import type { Cluster } from './model/cluster.js';
import type { Pairs } from './model/configuration-cache.js';
import type { Node } from './model/node.js';
import type { Resource } from './model/resource.js';

type WithMeta = Pick<Resource, 'xml' | 'parent'>;

/**
 * A resource's meta-attributes. In order of precedence: the instance number, its XML attributes, its own sets, its
 * ancestors' sets, rsc_defaults, and its parent's remaining meta-attributes.
 */
export function metaAttributes(
  cluster: Cluster,
  resource: WithMeta,
  instance: string | undefined,
): Map<string, string> {
  const { parent } = resource;
  const configured = configuredMeta(cluster, resource, instance !== undefined);
  if (!parent) return new Map(configured);
  const meta = new Map<string, string>();
  if (instance !== undefined) meta.set('clone', instance);
  configured.forEach((value, name) => {
    addUnlessDefault(cluster, meta, name, value);
  });
  parent.meta.forEach((value, name) => {
    addUnlessDefault(cluster, meta, name, value);
  });
  return meta;
}

/** Cached across the instances of a clone, so that each finding is also reported once. */
function configuredMeta(cluster: Cluster, resource: WithMeta, shared: boolean): Pairs {
  const { xml, parent } = resource;
  const { configurationCache, runCache } = cluster;
  const known = configurationCache.meta.get(xml) ?? (shared ? runCache.meta.get(xml) : undefined);
  if (known && known.parent === parent?.xml) return known.pairs;
  const { value: pairs, cacheable } = evaluate(cluster, () => readMeta(cluster, resource));
  (cacheable ? configurationCache : runCache).meta.set(xml, { parent: parent?.xml, pairs });
  return pairs;
}

function readMeta(cluster: Cluster, { xml, parent }: WithMeta): Map<string, string> {
  const criteria = { agent: agentOf(xml) };
  const meta = new Map<string, string>();
  const { flat } = xml;
  for (let i = 0; i < flat.length; i += 2) addUnlessDefault(cluster, meta, flat[i] as string, flat[i + 1] as string);
  addPairs(meta, cluster, xml, 'meta_attributes', criteria);
  if (parent) {
    const inherited = new Map<string, string>();
    for (let up: Resource | undefined = parent; up; up = up.parent) {
      addPairs(inherited, cluster, up.xml, 'meta_attributes', criteria);
    }
    for (const [name, value] of inherited) addUnlessDefault(cluster, meta, name, value);
  }
  addPairs(meta, cluster, cluster.resourceDefaults, 'meta_attributes', criteria);
  return meta;
}

function addUnlessDefault(cluster: Cluster, meta: Map<string, string>, name: string, value: string): void {
  if (isExplicitDefault(value)) {
    const text = `Support for setting meta-attributes (such as ${name}) to the explicit value '#default' is deprecated and will be removed in a future release`;
    warnDeprecated(cluster, 'dup_attr', text, { word: value, option: name });
  } else if (!meta.has(name)) meta.set(name, value);
}

/** A resource's parameters, including inherited ones. Rules are evaluated for `node`, if given. */
export function parameters(resource: Resource, node?: Node): ReadonlyMap<string, string> {
  const { cluster, xml, parent, parameterCache } = resource;
  const cached = cluster.configurationCache.parameters.get(xml);
  if (cached && cached.parent === parent?.xml) return cached.pairs;
  const key = node?.name ?? '';
  const known = parameterCache.get(key);
  if (known) return known;
  const { value: pairs, cacheable } = evaluate(cluster, () => {
    const values = new Map<string, string>();
    for (let at: Resource | undefined = resource; at; at = at.parent) {
      addPairs(values, cluster, at.xml, 'instance_attributes', { node });
    }
    return values;
  });
  if (cacheable) cluster.configurationCache.parameters.set(xml, { parent: parent?.xml, pairs });
  else parameterCache.set(key, pairs);
  return pairs;
}
