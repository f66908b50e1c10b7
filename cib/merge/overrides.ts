/** Gives a common ancestor to the operations with which both sides override those of a template. */
import { overrideKey } from '../view/view.js';
import { Element } from '../xml/element.js';
import type { Versions } from './conflict.js';
import { objectsIn } from './objects.js';

const operationsOf = (resource: Element | undefined): Element[] => resource?.child('operations')?.elements('op') ?? [];

function resourcesIn(cib: Element): Map<string | undefined, Element> {
  const resources = objectsIn(cib).filter(({ name }) => name === 'template' || name === 'primitive');
  return new Map(resources.map((resource) => [resource.id, resource]));
}

/** With the template's operation in the base, the overrides merge value by value, and not as rival creations. */
export function withOverriddenOperations(cibs: Versions<Element>): Versions<Element> {
  if (!cibs.base.child('configuration')?.child('resources')?.child('template')) return cibs;
  const before = resourcesIn(cibs.base);
  const sides = [cibs.mine, cibs.theirs].map(resourcesIn);
  const overridden = [...before].flatMap(([id, resource]) => {
    const template = resource.get('template');
    if (template === undefined || resource.child('operations')?.has('id-ref')) return [];
    const overrides = (version: Element | undefined, op: Element): boolean =>
      version?.get('template') === template &&
      operationsOf(version).some((own) => overrideKey(own) === overrideKey(op));
    return operationsOf(before.get(template))
      .filter((op) => !overrides(resource, op) && sides.every((side) => overrides(side.get(id), op)))
      .map((op) => ({ id, op }));
  });
  if (overridden.length === 0) return cibs;
  const base = cibs.base.clone();
  const copies = resourcesIn(base);
  for (const { id, op } of overridden) {
    const resource = copies.get(id) as Element;
    if (!resource.child('operations')) resource.append(new Element('operations'));
    const copy = op.clone();
    for (const part of copy.walk()) if (part.id !== undefined) part.set('id', `${id}-inherited-${part.id}`);
    resource.child('operations')?.append(copy);
  }
  return { ...cibs, base };
}
