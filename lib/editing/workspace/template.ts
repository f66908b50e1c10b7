import type { Element } from '../../../cib/xml/element.js';
import type { Configuration } from './configuration.js';

const AGENT = ['class', 'provider', 'type'];

/**
 * A copy of a primitive merged with its template, or the primitive itself if it uses none. Undefined if the template is
 * missing.
 */
export function withTemplate(configuration: Configuration, primitive: Element): Element | undefined {
  const name = primitive.get('template');
  if (!name) return primitive;
  const template = configuration.findResource(name)?.element;
  if (template?.name !== 'template') return undefined;
  const whole = primitive.cloneShallow();
  whole.parent = primitive.parent;
  for (const attribute of AGENT) {
    const value = template.get(attribute);
    if (value !== undefined) whole.set(attribute, value);
  }
  for (const child of primitive.elements()) whole.append(child.clone());
  for (const child of template.elements()) mergeInto(whole, child);
  return whole;
}

/** The primitive's own settings override the template's. */
function mergeInto(primitive: Element, child: Element): void {
  const own = primitive.child(child.name);
  if (!own || child.has('id-ref')) {
    primitive.append(child.clone());
    return;
  }
  const known = new Set([...own.elements()].map(keyOf));
  for (const part of child.elements()) if (!known.has(keyOf(part))) own.append(part.clone());
}

const keyOf = (part: Element): string =>
  [part.name, part.get('name'), part.name === 'op' ? part.get('interval') : ''].join(' ');

export function templateOf(primitive: Element): Element | undefined {
  const name = primitive.get('template');
  if (name === undefined) return undefined;
  let section = primitive;
  while (section.parent && section.name !== 'resources') section = section.parent;
  return section.elements('template').find(({ id }) => id === name);
}
