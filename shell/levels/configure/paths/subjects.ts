/** The selectors or the XPath expression that `set` and `unset` may start with. */

import { CONTAINERS } from '../../../../cib/document/elements.js';
import { CibError } from '../../../../cib/result/error.js';
import { pathOf } from '../../../../cib/xml/path.js';
import { isPlain, loadEngine } from '../../../../cib/xpath/select.js';
import { elementOfMatch, matchesOf } from '../../../../lib/editing/edits.js';
import { type ConfiguredObject, enclosingObject, objectAt, scopesOf } from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import { withSelectedMembers } from '../../selector.js';
import { select } from '../selection.js';

/** A selected object, or a part of one, such as an operation. */
export interface Subject {
  readonly object: ConfiguredObject;
  /** The start of the part's paths; empty for the whole object. */
  readonly prefix: string;
}

export const isXpath = (word: string): boolean => /^\(*\//.test(word);

/** How many of the first words select objects. The words of a path and a value never look like these. */
export function countSelectors(workspace: Workspace, words: readonly string[]): number {
  const isSelector = (word: string, at: number): boolean =>
    isXpath(word) ||
    /^(type|related):[^=]*$|^changed$|^[^=]*[*?[][^=]*$/.test(word) ||
    (word.startsWith('tag:') && workspace.find(word.slice('tag:'.length)) !== undefined) ||
    /^tag:[^.=]*$/.test(word) ||
    (at > 0 && (word === 'and' || word === 'or')) ||
    workspace.find(word) !== undefined;
  const count = words.findIndex((word, at) => !isSelector(word, at));
  return count < 0 ? words.length : count;
}

/** @throws CibError `ENXIO` if nothing is selected */
export async function subjectsOf(workspace: Workspace, selectors: readonly string[]): Promise<Subject[]> {
  const [first = ''] = selectors;
  if (selectors.some(isXpath)) {
    if (selectors.length > 1) throw new CibError('EINVAL', 'an XPath expression cannot be combined with a selector');
    return subjectsAt(workspace, first);
  }
  const objects = select(workspace, selectors);
  if (objects.length === 0) throw new CibError('ENXIO', `${selectors.join(' ')} selects no object`);
  return objects.map((object) => ({ object, prefix: '' }));
}

const OPERATION_PATH = /^(monitor|start|stop|promote|demote|notify|reload|reload-agent|migrate_to|migrate_from)(\.|$)/;

/**
 * The subjects that a path applies to. A tag stands for its resources, and for an operation so does a container. A
 * pattern such as `shop*` also matches constraints, which the paths of resources skip.
 */
export function subjectsFor(
  workspace: Workspace,
  subjects: readonly Subject[],
  selectors: readonly string[],
  path: string,
): readonly Subject[] {
  // The other members of a related or changed tag are not meant.
  if (selectors.some((word) => isXpath(word) || /^related:|^changed$/.test(word))) return subjects;
  // `notify` alone is a clone's meta attribute.
  const isOperation = OPERATION_PATH.test(path) && path !== 'notify';
  const isExpanded = ({ element: { name } }: ConfiguredObject): boolean =>
    name === 'tag' || (isOperation && CONTAINERS.has(name));
  const isForResources = isOperation || /^(meta|params|utilization)\./.test(path);
  const isSkipped = ({ id, kind }: ConfiguredObject): boolean =>
    isForResources && kind.section === 'constraints' && !selectors.includes(id);
  const selected = subjects.map(({ object }) => object);
  const objects = withSelectedMembers(workspace, selectors, isExpanded, selected).filter(
    (object) => !isExpanded(object) && !isSkipped(object),
  );
  return objects.length > 0 ? objects.map((object) => ({ object, prefix: '' })) : subjects;
}

async function subjectsAt(workspace: Workspace, expression: string): Promise<Subject[]> {
  if (!isPlain(expression)) await loadEngine();
  return [...new Set(matchesOf(workspace.cib, expression).map(elementOfMatch))].map((element) => {
    const object = enclosingObject(element);
    if (object && objectAt(element)) return { object, prefix: '' };
    const scope = object && scopesOf(object).find((each) => each.element === element);
    if (object && scope) return { object, prefix: scope.prefix };
    const problem = `${pathOf(element)} is not an object or an operation`;
    throw new CibError('EINVAL', `${problem}: select those, or use \`xpath set\` or \`xpath delete\``);
  });
}
