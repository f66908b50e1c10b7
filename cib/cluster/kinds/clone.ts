import { intAtLeast } from '../../number/int.js';
import { isTrue } from '../../options/boolean.js';
import type { Element } from '../../xml/element.js';
import { configError, warnOnce } from '../log.js';
import { within } from '../model/relations.js';
import type { Clone, Resource } from '../model/resource.js';
import { BlankResource } from '../resource-base.js';
import { type Build, checkInstances, type KindReader } from './kind.js';

class CloneResource extends BlankResource implements Clone {
  readonly kind = 'clone';
  cloneMax = 0;
  cloneNodeMax = 1;
  promotedMax = 0;
  promotedNodeMax = 0;
  promotedInstances = 0;
  ordered = false;
  interleave = false;
  totalClones = 0;
  promotionAdded = false;
  promotionConstrained = false;
  readonly notifications: Clone['notifications'] = new Map();
  childXml: Element = this.xml;
}

export const cloneReader: KindReader<Clone> = {
  create: (fields) => new CloneResource(fields),

  unpack(clone, build) {
    readOptions(clone);
    const cloned = childOf(clone.xml);
    if (!cloned) {
      configError(clone.cluster, 'clone_unpack', `${clone.id} has nothing to clone`, { code: 'resource-ignored' });
      return false;
    }
    clone.childXml = cloned;
    if (!clone.meta.has('resource-stickiness')) clone.meta.set('resource-stickiness', '1');
    clone.meta.set('globally-unique', String(clone.unique));
    checkInstances(clone.id, clone.cloneMax);
    // With clone-max=0 there is still one instance, which is never started.
    for (let count = 0; count < Math.max(1, clone.cloneMax); count++) {
      if (!addInstance(clone, build)) return false;
    }
    return true;
  },
};

const childOf = (xml: Element): Element | undefined => {
  for (const child of xml.elements()) if (child.name === 'primitive' || child.name === 'group') return child;
  return undefined;
};

function readOptions(clone: Clone): void {
  const { meta, cluster } = clone;
  if (clone.promotable) {
    clone.promotedMax = parseNonNegative(
      meta.get('promoted-max') ?? readLegacyOption(clone, 'promoted-max', 'master-max'),
      1,
    );
    const perNode = meta.get('promoted-node-max') ?? readLegacyOption(clone, 'promoted-node-max', 'master-node-max');
    clone.promotedNodeMax = parseNonNegative(perNode, 1);
  }
  clone.cloneNodeMax = parseNonNegative(meta.get('clone-node-max'), 1);
  clone.cloneMax = parseNonNegative(meta.get('clone-max'), Math.max(1, cluster.nodes.length));
  clone.ordered = isTrue(meta.get('ordered'));
  clone.interleave = isTrue(meta.get('interleave'));
  if (!clone.unique && clone.cloneNodeMax > 1) {
    const text = `Ignoring clone-node-max of ${clone.cloneNodeMax} for ${clone.id} because anonymous clones support only one instance per node`;
    configError(cluster, 'clone_unpack', text, { code: 'setting-ignored', word: 'clone-node-max' });
    clone.cloneNodeMax = 1;
  }
}

function readLegacyOption({ meta, id, cluster }: Clone, name: string, oldName: string): string | undefined {
  const value = meta.get(oldName);
  if (value === undefined) return undefined;
  const text = `Support for the ${oldName} meta-attribute (such as in ${id}) is deprecated and will be removed in a future release. Use the ${name} meta-attribute instead.`;
  warnOnce(cluster, 'unpack_meta_int', oldName, text, { word: oldName });
  return value;
}

/** Parses an integer. A negative or invalid value gives 0, and an absent one the default. */
function parseNonNegative(text: string | undefined, defaultValue: number): number {
  return text === undefined ? defaultValue : intAtLeast(0, text);
}

/** Creates another instance. Instances beyond clone-max are marked as removed. */
export function addInstance(clone: Clone, build: Build): Resource | undefined {
  const removed = clone.totalClones >= clone.cloneMax;
  const instance = build(clone.childXml, clone, String(clone.totalClones));
  if (!instance) return undefined;
  clone.totalClones++;
  clone.children.push(instance);
  if (removed) for (const each of within(instance)) each.removed = true;
  instance.meta.set('clone-max', String(clone.cloneMax));
  return instance;
}
