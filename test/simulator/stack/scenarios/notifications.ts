/** A notification leaves no history, so aborts must not make it start over for ever. */
import assert from 'node:assert/strict';
import { attributesOver } from '../../../../lib/clients/attributes/live.js';
import { pairs } from '../../../harness/cib.js';
import { OPERATION_TIMEOUT_MS } from '../configuration.js';
import { merge } from '../operator.js';
import type { Site } from '../site.js';
import type { Scenario } from './steps.js';

const CHANGE_INTERVAL_MS = 10_000;
/** A monitor, a demotion and a stop time out, and so do the notifications around them. */
const RECOVERY_MS = 12 * OPERATION_TIMEOUT_MS;

type Change = (site: Site, count: number) => unknown;

const setAttribute =
  (name: string): Change =>
  async ({ dc }, count) => {
    const connection = await dc?.connect(dc.system, 'attributes', 'attrd_updater');
    return connection && attributesOver(connection).update([{ name, value: String(count), node: 'node3' }]);
  };

function keepChanging(site: Site, change: Change, count = 1): void {
  void Promise.resolve(change(site, count)).catch(() => {});
  site.timeline.after(CHANGE_INTERVAL_MS, () => keepChanging(site, change, count + 1));
}

const FEATURES = { promotionScores: [300, 200, 100, 10], promotableMeta: { notify: 'true' } };

const replacesFrozenPrimary = (change: Change): Scenario => ({
  features: FEATURES,
  async play(run) {
    const { site, oracle, faults } = run;
    faults.rebootsFencedNodes = false;
    oracle.fencing.blame('node1');
    site.fault = (node, { resource }) => node === 'node1' && resource === 'db' && 'hangs';
    keepChanging(site, change);
    await run.until('the primary has moved', () => site.reality.of('node2').get('db') === 'promoted', RECOVERY_MS);
  },
});

export const NOTIFICATIONS: Readonly<Record<string, Scenario>> = {
  'a frozen primary is replaced while an unused attribute changes': replacesFrozenPrimary(setAttribute('cpu_load')),
  'a frozen primary is replaced while a promotion score changes': replacesFrozenPrimary(setAttribute('master-db')),
  'a frozen primary is replaced while the configuration changes': replacesFrozenPrimary((site, count) =>
    site.change(
      site.dc,
      merge('crm_config', pairs('cluster_property_set', 'o', { 'cluster-recheck-interval': 900 + count })),
    ),
  ),
  'a switchover with slow notifications ends while an attribute changes, and announces each step': {
    features: { ...FEATURES, agentSetsScores: true },
    async play(run) {
      const { site } = run;
      const received = new Set<string>();
      site.fault = (node, { action, parameters }) => {
        if (action !== 'notify') return false;
        if (node === 'node3')
          received.add(`${parameters['CRM_meta_notify_type']}-${parameters['CRM_meta_notify_operation']}`);
        return 'is slow';
      };
      await run.pass(15_000);
      keepChanging(site, setAttribute('cpu_load'));
      site.scores.set('node2', 1000);
      await run.until('the promotion is announced', () => received.has('post-promote'), RECOVERY_MS);
      assert.equal(site.reality.of('node2').get('db'), 'promoted');
      assert.deepEqual([...received], ['pre-demote', 'post-demote', 'pre-promote', 'post-promote']);
    },
  },
};
