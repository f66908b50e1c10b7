import type { Element } from '../../xml/element.js';

/** The operation history of the whole status section: `lrm_resource` elements by node name, then id. */
export type History = ReadonlyMap<string, ReadonlyMap<string, Element>>;

/** The `lrm_resource` elements of a `node_state`. */
export const historiesIn = (state: Element | undefined): Element[] =>
  state?.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? [];

/** Index the operation history: the status section is searched once. */
export function indexHistory(status: Element | undefined): History {
  const history = new Map<string, Map<string, Element>>();
  for (const state of status?.elements('node_state') ?? []) {
    const name = state.get('uname');
    if (name === undefined) continue;
    const resources = history.get(name) ?? new Map<string, Element>();
    history.set(name, resources);
    for (const resource of historiesIn(state)) {
      if (resource.id !== undefined && !resources.has(resource.id)) resources.set(resource.id, resource);
    }
  }
  return history;
}
