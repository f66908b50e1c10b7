import { RESOURCES } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { type Finder, findElement, notFound, notOfType, typeName } from '../editing/elements.js';
import type { Reports } from '../output/reports.js';
import { cloneOrBundleOf } from '../resource/find.js';

/** Resolves the resources that constraints refer to. */

const CONSTRAINABLE = [...RESOURCES, 'tag'];

/** Constraints should refer to a clone or bundle rather than to its members. */
function memberProblem(element: Element): string | undefined {
  const outer = cloneOrBundleOf(element);
  if (!outer) return undefined;
  const kind = typeName(outer.name);
  return `${element.id} is a ${kind} resource, you should use the ${kind} id: ${outer.id} when adding constraints`;
}

/** Find an element, and report an error if a constraint cannot refer to it. */
export function findConstrainable(reports: Reports, find: Finder, id: string): void {
  const element = find(id);
  if (element?.id !== id) reports.error(notFound(id));
  else if (!CONSTRAINABLE.includes(element.name)) reports.error(notOfType(id, ...CONSTRAINABLE));
  else {
    const problem = memberProblem(element);
    if (problem !== undefined) reports.forceableError(problem);
  }
}

/**
 * Like `findConstrainable`, but with the messages of pcs's older commands.
 * @throws Refused
 */
export function checkResource(context: PcsContext, cib: Element, id: string): void {
  const element = findElement(cib, id);
  if (element?.id !== id || !CONSTRAINABLE.includes(element.name)) throw new Refused(`Resource '${id}' does not exist`);
  const problem = memberProblem(element);
  if (problem !== undefined && !context.has('force')) throw new Refused(`${problem}. Use --force to override.`);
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

/** Whether any two of the resources are members of one group. */
export function inSameGroup(find: (id: string) => Element | undefined, ids: readonly string[]): boolean {
  const groups = ids.flatMap((id) => {
    const parent = find(id)?.parent;
    return parent?.name === 'group' ? [parent] : [];
  });
  return new Set(groups).size < groups.length;
}
