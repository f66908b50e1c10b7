/** From schema 4.0 a location has one rule, so a statement `l` with several is stored as `l-1`, `l-2` and so on. */
import { resourcesOf } from '../../../cib/references/constraints.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfiguredObject, DraftObject } from '../objects/configured.js';
import { LOCATION } from '../objects/kinds.js';
import type { Configuration } from './configuration.js';

const subjectOf = (location: Element): string => location.get('rsc-pattern') ?? resourcesOf(location).join(' ');

/** The constraint of this id, if it may be a part of an earlier version of a location. */
function formerPart(configuration: Configuration, location: Element, id: string): ConfiguredObject | undefined {
  const found = configuration.findResource(id);
  return found?.kind === LOCATION && found.element.child('rule') && subjectOf(found.element) === subjectOf(location)
    ? found
    : undefined;
}

/** Whether a new location seems to have been stored in parts. They may also be constraints in their own right. */
export const hasFormerParts = (configuration: Configuration, location: Element): boolean =>
  !configuration.findResource(location.id ?? '') &&
  [1, 2].every((number) => formerPart(configuration, location, `${location.id}-${number}`));

/**
 * Number the parts of a location so that they overwrite no other object.
 * @param stated the ids of the other statements in the text
 * @returns the existing constraints that store this location
 * @throws CibError `EEXIST` if it is unclear whether an existing constraint belongs to this location
 */
export function numberParts(
  configuration: Configuration,
  location: Element,
  parts: readonly DraftObject[],
  stated: ReadonlySet<string | undefined>,
): ConfiguredObject[] {
  const { id = '' } = location;
  const former: ConfiguredObject[] = [];
  const free: string[] = [];
  for (let number = 1; free.length < parts.length || configuration.ids.has(`${id}-${number}`); number++) {
    const candidate = `${id}-${number}`;
    if (stated.has(candidate)) continue;
    const part = formerPart(configuration, location, candidate);
    if (part) former.push(part);
    if (part || !configuration.ids.has(candidate)) free.push(candidate);
  }
  const whole = configuration.findResource(id);
  if (former[0] && (whole || former.length === 1)) {
    const problem = `location ${id} needs one constraint for each rule, but ${former[0].id} exists: rename or delete it`;
    throw new CibError('EEXIST', problem, { object: id });
  }
  for (const [at, { element }] of parts.entries()) element.set('id', free[at] as string);
  return whole?.kind === LOCATION ? [whole] : former;
}
