import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { byCharacters } from '../output/text.js';

/** Finds configuration elements by id, and names their types in messages. */

/** Elements whose id is a reference, or belongs to a separate namespace. */
const WITHOUT_ID = new Set(['acl_target', 'role', 'obj_ref', 'resource_ref']);

/**
 * Find a configuration element by id. A guest node's name finds its resource, because the cluster creates a connection
 * resource with that id.
 */
export function findElement(cib: Element, id: string): Element | undefined {
  for (const element of searchOrder(cib)) if (namesOf(element).includes(id)) return element;
  return undefined;
}

/** Nodes come last, because the entry of a remote node has the same id as its connection resource. */
function* searchOrder(cib: Element): IterableIterator<Element> {
  const configuration = cib.child('configuration');
  for (const element of configuration?.walk() ?? []) if (element.name !== 'node') yield element;
  yield* configuration?.child('nodes')?.elements('node') ?? [];
}

export type Finder = (id: string) => Element | undefined;

/** An indexed `findElement` for repeated lookups. The CIB must not change while the index is in use. */
export function finderIn(cib: Element): Finder {
  const elements = new Map<string, Element>();
  for (const element of searchOrder(cib)) {
    for (const name of namesOf(element)) if (!elements.has(name)) elements.set(name, element);
  }
  return (id) => elements.get(id);
}

function namesOf(element: Element): string[] {
  const { id, name } = element;
  const names = id === undefined || WITHOUT_ID.has(name) ? [] : [id];
  const guest = name === 'primitive' ? resourceView(element).guestNode : undefined;
  return guest === undefined ? names : [...names, guest];
}

const NAMES: Readonly<Record<string, string>> = {
  acl_group: 'ACL group',
  acl_permission: 'ACL permission',
  acl_role: 'ACL role',
  acl_target: 'ACL user',
  'fencing-level': 'fencing level',
  master: 'clone',
  primitive: 'resource',
  recipient: 'alert recipient',
  resource_set: 'resource set',
  rsc_colocation: 'colocation constraint',
  rsc_location: 'location constraint',
  rsc_order: 'order constraint',
  rsc_ticket: 'ticket constraint',
};

/** The element types as named in messages: `clone / resource`. */
export const typeName = (...names: readonly string[]): string =>
  [...new Set(names.map((name) => NAMES[name] ?? name))].sort(byCharacters).join(' / ');

/** `typeName` with an article: `an ACL role`. */
export const typeWithArticle = (...names: readonly string[]): string => {
  const text = typeName(...names);
  return `${/^(?:ACL|options set)/.test(text) ? 'an' : 'a'} ${text}`;
};

/** @param expected the accepted element names */
export const notFound = (id: string, ...expected: readonly string[]): string =>
  `${expected.length === 0 ? '' : `${typeName(...expected)} `}'${id}' does not exist`;

export const notOfType = (id: string, ...expected: readonly string[]): string =>
  `'${id}' is not ${typeWithArticle(...expected)}`;

/** The error for a failed lookup: the id is missing, has the wrong type, or is outside `context`. */
export function searchProblem(
  cib: Element,
  id: string,
  context: Element | undefined,
  ...expected: readonly string[]
): string {
  const found = findElement(cib, id);
  const inside = context?.id === undefined ? undefined : `${typeName(context.name)} '${context.id}'`;
  if (!found) {
    return inside === undefined
      ? notFound(id, ...expected)
      : `there is no ${typeName(...expected)} '${id}' in the ${context?.name} '${context?.id}'`;
  }
  if (!expected.includes(found.name)) return notOfType(id, ...expected);
  return `${typeName(found.name)} '${id}' exists but does not belong to ${inside ?? `'${typeName(context?.name ?? '')}'`}`;
}
