/**
 * Copies the order of the `node_state` elements. It determines clone instance numbers, which break ties between
 * promotion scores.
 */
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { retrying } from '../../clients/cib/retry.js';

const statesOf = (cib: Element): Element[] => cib.child('status')?.elements('node_state') ?? [];

export function copyStateOrder(client: CibClient, original: Element): Promise<void> {
  return retrying(
    () => client.call({ operation: 'query' }),
    async ({ output, version: { adminEpoch, epoch, numUpdates } }) => {
      const current = output as Element;
      const ordered = current.clone();
      for (const wanted of statesOf(original)) {
        const state = statesOf(ordered).find((each) => each.get('uname') === wanted.get('uname'));
        if (!state) continue;
        state.remove();
        ordered.child('status')?.append(state);
      }
      const changes = diff(current, ordered)?.changes ?? [];
      const input = writePatchset({
        source: [adminEpoch, epoch, numUpdates],
        target: [adminEpoch, epoch, numUpdates + 1],
        changes,
      });
      return async () => {
        if (changes.length > 0) await client.call({ operation: 'patch', input });
      };
    },
  );
}
