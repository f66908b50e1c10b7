/** A notification leaves no history, so an abort must neither lose it, nor make it start over for ever. */
import assert from 'node:assert/strict';
import { attributesOver } from '../../../../lib/clients/attributes/live.js';
import { meta, pairs } from '../../../harness/cib.js';
import { OPERATION_TIMEOUT_MS, service } from '../configuration.js';
import { merge, parameter } from '../operator.js';
import type { Settings } from '../options.js';
import type { Run } from '../run.js';
import type { Site } from '../site.js';
import { apply, beginLongAction, LONG_TIMINGS, place, rolesOf, type Scenario } from './steps.js';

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

const listIn = (parameters: Readonly<Record<string, string>>, name: string): string[] =>
  (parameters[`CRM_meta_notify_${name}`] ?? '').split(' ').filter(Boolean);

/** The next calculation has no other cause than the end of this action. */
const beginUnrelatedAction = (run: Run) =>
  beginLongAction(run, { resource: 'x', task: 'start' }, () => void run.site.change(run.site.dc, parameter('x', 1)));

const CLONE_CHANGES: Readonly<Record<string, readonly [before: Settings, after: Settings]>> = {
  start: [{ 'clone-max': 1 }, { 'clone-max': 3 }],
  stop: [{ 'clone-max': 3 }, { 'clone-max': 1 }],
  promote: [{ 'promoted-max': 0 }, { 'promoted-max': 2 }],
  demote: [{ 'promoted-max': 2 }, { 'promoted-max': 0 }],
};

/** Two instances have the action, one after the other, and the transition ends during the first. */
const reportsEach = (task: string, interruption: 'slow action' | 'change'): Scenario => ({
  features: { timings: LONG_TIMINGS, hasExtra: true },
  async play(run) {
    const { site } = run;
    const [before, after] = CLONE_CHANGES[task] as readonly [Settings, Settings];
    const settings = { notify: 'true', ordered: 'true', promotable: String(task.endsWith('mote')) };
    const metas = meta('db-clone', settings) + meta('db-size', before);
    const scores = site.nodelist.map(
      ({ name }) => `<rsc_location id="db-${name}" rsc="db-clone" role="Promoted" node="${name}" score="10"/>`,
    );
    const clone = `<clone id="db-clone">${metas}${service(site.configuration, 'db')}</clone>`;
    await apply(run, merge('resources', `<resources>${clone}</resources>`));
    if (settings.promotable === 'true')
      await apply(run, merge('constraints', `<constraints>${scores.join('')}</constraints>`));
    const changed: string[] = [];
    const received: { node: string; reported: string[]; changed: string[]; isActive: boolean }[] = [];
    site.reality.onEnd((node, { resource, action, parameters }) => {
      if (resource !== 'db') return;
      if (action === task) changed.push(node);
      if (action !== 'notify' || `${listIn(parameters, 'type')}-${listIn(parameters, 'operation')}` !== `post-${task}`)
        return;
      const reported = listIn(parameters, `${task}_uname`);
      received.push({ node, reported, changed: [...changed], isActive: site.reality.of(node).has('db') });
    });
    if (interruption === 'slow action') await beginUnrelatedAction(run);
    await run.pass(60_000);
    site.longActions.prolong({ resource: 'db', task });
    void site.change(site.dc, merge('resources', `<clone id="db-clone">${meta('db-size', after)}</clone>`));
    await run.pass(10_000);
    if (interruption === 'change') void site.change(site.dc, parameter('x', 1));
    await run.until('all has ended', () => site.longActions.areOver && site.isIdle, 2 * LONG_TIMINGS.longAction);
    assert.equal(changed.length, 2);
    for (const { node, reported, changed, isActive } of received) {
      assert(isActive, `${node} is notified without an instance`);
      for (const each of reported) assert(changed.includes(each), `the ${task} on ${each} is reported too early`);
    }
    const witness = site.reality.places('db').find((name) => !changed.includes(name));
    for (const name of task === 'stop' ? [witness] : [witness, changed[0]]) {
      const reported = received.flatMap((each) => (each.node === name ? each.reported : []));
      assert.deepEqual(reported, changed, `${name} misses a post-${task} notification`);
    }
  },
});

export const NOTIFICATIONS: Readonly<Record<string, Scenario>> = {
  ...Object.fromEntries(
    Object.keys(CLONE_CHANGES).flatMap((task) => [
      [`each ${task} of an ordered clone is reported, although a slow action ends`, reportsEach(task, 'slow action')],
      [`each ${task} of an ordered clone is reported, although the configuration changes`, reportsEach(task, 'change')],
    ]),
  ),
  'the loss of a primary is reported, although a slow action ends during its fencing': {
    features: { ...FEATURES, timings: LONG_TIMINGS, hasExtra: true },
    async play(run) {
      const { site, faults } = run;
      const [dc, other, victim] = rolesOf(site);
      const lead = `<rsc_location id="lead" rsc="db-clone" role="Promoted" node="${victim.name}" score="5000"/>`;
      await apply(run, merge('constraints', lead));
      for (const id of ['x', 'fence']) await place(run, id, other);
      const { endsAt } = await beginUnrelatedAction(run);
      await run.pass(endsAt - site.timeline.now - 25_000);
      const received: string[] = [];
      site.reality.onEnd((node, { action, parameters }) => {
        if (node !== dc.name || action !== 'notify' || listIn(parameters, 'type')[0] !== 'post') return;
        const [task] = listIn(parameters, 'operation');
        const isVictim = listIn(parameters, `${task}_uname`).includes(victim.name);
        received.push(`${task} of the ${isVictim ? 'victim' : 'successor'}`);
      });
      faults.rebootsFencedNodes = false;
      site.power.answerDelay = 45_000;
      faults.crash(victim.name);
      await run.pass(120_000);
      const expected = ['demote of the victim', 'stop of the victim', 'promote of the successor'];
      assert.deepEqual(received, expected, `the DC's instance receives: ${received.join(', ')}`);
    },
  },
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
