import { diff } from '../../../cib/patch/diff.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { retrying } from '../../clients/cib/retry.js';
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
    async ({ output }) =>
      () =>
        writeEdit(client, output as Element, edit),
  );
}

async function writeEdit(client: CibClient, before: Element, edit: (cib: Element) => void): Promise<boolean> {
  const after = before.clone();
  edit(after);
  const difference = (to: Element) => diff(before, to, { ignoreVersion: true, exact: true });
  const mine = difference(after);
  if (mine.changes.length === 0) return false;
  await writeChange(client, mine, (current) => [difference(current)]);
  return true;
}

/** Remove a node from the CIB, with its attributes, its state and its history. */
export function deleteNode(client: CibClient, name: string): Promise<boolean> {
  return changeCib(client, (cib) => {
    const node = nodesOf(cib).find((each) => each.get('uname') === name);
    for (const state of cib.child('status')?.elements('node_state') ?? []) {
      if (state.get('uname') === name || state.get('id') === node?.get('id')) state.remove();
    }
    node?.remove();
  });
}
