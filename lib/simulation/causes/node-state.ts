/** Reads and restores the parts of a `node_state`. */

import { historiesIn } from '../../../cib/cluster/model/history.js';
import { Element } from '../../../cib/xml/element.js';

const ATTRIBUTES = ['transient_attributes', 'instance_attributes'];
const HISTORIES = ['lrm', 'lrm_resources'];

const indexBy = (elements: readonly Element[] | undefined, attribute: string): Map<string, Element> =>
  new Map(elements?.map((element) => [element.get(attribute) ?? element.id ?? '', element]));

export const nodeStatesOf = (cib: Element): Map<string, Element> =>
  indexBy(cib.child('status')?.elements('node_state'), 'uname');

export const attributesOf = (state: Element | undefined): Map<string, Element> =>
  indexBy(
    state
      ?.child('transient_attributes')
      ?.elements('instance_attributes')
      .flatMap((set) => set.elements('nvpair')),
    'name',
  );

export const historiesOf = (state: Element | undefined): Map<string, Element> => indexBy(historiesIn(state), 'id');

function findOrCreate(state: Element, path: readonly string[]): Element {
  return path.reduce((at, name) => at.child(name) ?? at.append(new Element(name, { id: state.id ?? '' })), state);
}

/** Gives a transient attribute the value that it has in an earlier `node_state`. */
export function restoreAttribute(cib: Element, node: string, name: string, earlier: Element): void {
  const state = nodeStatesOf(cib).get(node);
  const former = attributesOf(earlier).get(name);
  attributesOf(state).get(name)?.remove();
  if (state && former) findOrCreate(state, ATTRIBUTES).append(former.clone());
}

/** Replaces some entries of a resource's history with the matching entries from an earlier `node_state`. */
export function restoreEntries(
  cib: Element,
  node: string,
  resource: string,
  entries: readonly Element[],
  earlier: Element,
): void {
  const state = nodeStatesOf(cib).get(node);
  if (!state || entries.length === 0) return;
  const histories = findOrCreate(state, HISTORIES);
  const former = historiesIn(earlier).find(({ id }) => id === resource);
  const history = histories.child('lrm_resource', resource) ?? (former && histories.append(former.cloneShallow()));
  for (const { id } of entries) {
    history?.child('lrm_rsc_op', id)?.remove();
    const entry = former?.child('lrm_rsc_op', id);
    if (entry) history?.append(entry.clone());
  }
  if (history?.children.length === 0) history.remove();
}
