import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { type Finder, findElement, notOfType, notThere, RESOURCES, typeName } from '../editing/elements.js';
import type { Reports } from '../output/reports.js';

/** What constraints are about. */

const CONSTRAINABLE = [...RESOURCES, 'tag'];
/** Resources that run more than once; constraints are about them, not about what is in them. */
const MULTIPLE = ['clone', 'master', 'bundle'];

function outerOf(element: Element): Element | undefined {
  let at = element.parent;
  while (at && !MULTIPLE.includes(at.name)) at = at.parent;
  return at ?? undefined;
}

/** What has that id; reported if a constraint cannot be about it. */
export function constrained(reports: Reports, find: Finder, id: string): Element | undefined {
  const element = find(id);
  if (!element) reports.error(notThere(id));
  else if (!CONSTRAINABLE.includes(element.name)) reports.error(notOfType(id, ...CONSTRAINABLE));
  else if (!MULTIPLE.includes(element.name)) {
    const outer = outerOf(element);
    if (outer) {
      const kind = typeName(outer.name);
      const advice = `you should use the ${kind} id: ${outer.id} when adding constraints`;
      reports.objection(`${id} is a ${kind} resource, ${advice}`);
    }
  }
  return element;
}

/** The same for commands that say so in their own way. @throws Refused */
export function checkResource(context: PcsContext, cib: Element, id: string): void {
  const element = findElement(cib, id);
  if (!element || !RESOURCES.includes(element.name)) throw new Refused(`Resource '${id}' does not exist`);
  const outer = MULTIPLE.includes(element.name) ? undefined : outerOf(element);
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
