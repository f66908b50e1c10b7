import { inheritedOperations } from '../view/operation.js';
import type { Element } from '../xml/element.js';
import { configError } from './log.js';
import type { Cluster } from './model/cluster.js';

const SOURCE = 'unpack_template';

/**
 * Expands a resource's template, which supplies the XML attributes and the first children. Returns the element itself
 * if it has no template, and undefined if the reference is invalid (which is logged).
 */
export function withTemplate(cluster: Cluster, original: Element): Element | undefined {
  const name = original.get('template');
  if (name === undefined) return original;
  const id = original.id ?? '';
  if (name === id) {
    configError(cluster, SOURCE, `The resource object '${id}' should not reference itself`, {
      code: 'resource-ignored',
    });
    return undefined;
  }
  const template = cluster.find('template', name);
  if (template?.parent?.name !== 'resources') {
    configError(cluster, SOURCE, `No template named '${name}'`, { code: 'reference-missing', word: name });
    return undefined;
  }
  const expanded = template.clone();
  expanded.name = original.name;
  expanded.set('id', id);
  const inherited = expanded.child('operations');
  const children = original.children.map((child) => expanded.append(child.clone()));
  const own = children.find((child): child is Element => child.kind === 'element' && child.name === 'operations');
  if (inherited && own) mergeOperations(inherited, own);
  return expanded;
}

function mergeOperations(inherited: Element, own: Element): void {
  for (const operation of inheritedOperations(inherited.elements(), own.elements())) own.append(operation);
  inherited.remove();
}
