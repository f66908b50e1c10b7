import { diff } from '../../../cib/patch/diff.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { retrying } from '../../clients/cib/retry.js';
import type { Edits } from './merge.js';
import { nodesOf } from './nodes.js';
import { writeChange } from './write.js';

/**
 * Edit the whole CIB, including the status, in one write. Concurrent changes are kept. Nothing is verified: this is
 * for the low-level tools and for steps on hosts. A user's edits go through a `Transaction`.
 * @param edit is given a copy of the CIB to change, and a new copy if a concurrent change touched the same elements
 * @returns false if there was nothing to write
 */
export async function changeCib(client: CibClient, edit: (cib: Element) => void): Promise<boolean> {
  return retrying(
    () => client.call({ operation: 'query' }),
    async ({ output }) => {
      const base = output as Element;
      const cib = base.clone();
      edit(cib);
      return () => writeEdits(client, { base, cib });
    },
  );
}

/**
 * Write edits of the whole CIB.
 * @returns false if there was nothing to write
 * @throws CibError `old_data` if a concurrent change has touched the same elements
 */
export async function writeEdits(client: CibClient, { base, cib }: Edits): Promise<boolean> {
  const difference = (to: Element) => diff(base, to, { ignoreVersion: true, exact: true });
  const mine = difference(cib);
  if (mine.changes.length === 0) return false;
  await writeChange(client, mine, (current) => [difference(current)]);
  return true;
}

/** Remove a node, with its attributes, its state and its history. */
export function withoutNode(cib: Element, name: string): Element {
  const node = nodesOf(cib).find((each) => each.get('uname') === name);
  for (const state of cib.child('status')?.elements('node_state') ?? []) {
    if (state.get('uname') === name || state.get('id') === node?.get('id')) state.remove();
  }
  node?.remove();
  return cib;
}

export const deleteNode = (client: CibClient, name: string): Promise<boolean> =>
  changeCib(client, (cib) => withoutNode(cib, name));
