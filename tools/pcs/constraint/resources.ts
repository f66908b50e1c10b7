import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { type Finder, findElement, notFound, notOfType, RESOURCES, typeName } from '../editing/elements.js';
import type { Reports } from '../output/reports.js';

/** Resolves the resources that constraints refer to. */

const CONSTRAINABLE = [...RESOURCES, 'tag'];
/** Multi-instance resources. Constraints should refer to them rather than to their members. */
const MULTI_INSTANCE = ['clone', 'master', 'bundle'];

function multiInstanceAncestor(element: Element): Element | undefined {
  let at = element.parent;
  while (at && !MULTI_INSTANCE.includes(at.name)) at = at.parent;
  return at ?? undefined;
}

/** Find an element, and report an error if a constraint cannot refer to it. */
export function findConstrainable(reports: Reports, find: Finder, id: string): Element | undefined {
  const element = find(id);
  if (element?.id !== id) reports.error(notFound(id));
  else if (!CONSTRAINABLE.includes(element.name)) reports.error(notOfType(id, ...CONSTRAINABLE));
  else if (!MULTI_INSTANCE.includes(element.name)) {
    const outer = multiInstanceAncestor(element);
    if (outer) {
      const kind = typeName(outer.name);
      const advice = `you should use the ${kind} id: ${outer.id} when adding constraints`;
      reports.forceableError(`${id} is a ${kind} resource, ${advice}`);
    }
  }
  return element;
}

/** Like `findConstrainable`, but with the messages of pcs's older commands. @throws Refused */
export function checkResource(context: PcsContext, cib: Element, id: string): void {
  const element = findElement(cib, id);
  if (element?.id !== id || !CONSTRAINABLE.includes(element.name)) throw new Refused(`Resource '${id}' does not exist`);
  const outer = MULTI_INSTANCE.includes(element.name) ? undefined : multiInstanceAncestor(element);
  if (!outer || context.has('force')) return;
  const kind = typeName(outer.name);
  const advice = `you should use the ${kind} id: ${outer.id} when adding constraints`;
  throw new Refused(`${id} is a ${kind} resource, ${advice}. Use --force to override.`);
}

/** `resource%id`, `regexp%pattern`, or an id alone. */
export interface Target {
  readonly attribute: 'rsc' | 'rsc-pattern';
  readonly value: string;
}

const TYPES: Readonly<Record<string, Target['attribute']>> = { '': 'rsc', resource: 'rsc', regexp: 'rsc-pattern' };

/** @throws CommandLineError */
export function parseTarget(word: string): Target {
  const at = word.indexOf('%');
  if (at < 0) return { attribute: 'rsc', value: word };
  const type = word.slice(0, at);
  const attribute = Object.hasOwn(TYPES, type) ? TYPES[type] : undefined;
  if (!attribute) throw new CommandLineError(`'${type}' is not an allowed type for '${word}', use regexp, resource`);
  return { attribute, value: word.slice(at + 1) };
}
