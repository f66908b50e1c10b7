import { RESOURCES } from '../../../cib/document/elements.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import { resourceView } from '../../../cib/view/view.js';
import { constraintsOn } from '../../../lib/editing/edits.js';
import type { Configuration } from '../../../lib/editing/workspace.js';
import { isAgentConstraint } from '../../plan/maintained.js';
import { idReplacer, namesIn, stemsOf } from './copy/ids.js';

/** No id contains it, so as a prefix it marks the ids that lack the name. */
const UNMATCHED = ' ';

/** The old and new ids of the members and constraints that are named after a renamed object. */
export function derivedIds(configuration: Configuration, from: string, to: string): [string, string][] {
  const element = configuration.findResource(from)?.element;
  const resources = element && RESOURCES.has(element.name) ? resourceView(element).within() : [{ id: from }];
  // Tools and agents find their constraints by id. Moves and bans follow any rename.
  const constraints = resources
    .flatMap(({ id }) => constraintsOn(configuration, id))
    .filter((each) => !isRelocation(each.element) && !isAgentConstraint(each.element));
  const names = new Map([stemsOf(from, to), [from, to]]);
  const ids = new Map(resources.map(({ id }) => [id, idReplacer(names, UNMATCHED)(id)]));
  const members = new Set(ids.keys());
  for (const { id, element: constraint } of constraints) {
    const kept = namesIn(configuration, constraint).filter((name) => !members.has(name));
    ids.set(id, idReplacer(names, UNMATCHED, kept)(id));
  }
  return [...ids].filter(([old, fresh]) => old !== from && !fresh.startsWith(UNMATCHED));
}
