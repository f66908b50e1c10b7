/** The agent's advice is a default. Its actions here take longer than the configured timeout plus `cluster-delay`. */
import assert from 'node:assert/strict';
import type { ResourceAction } from '../../../../lib/clients/executor/executor.js';
import { REMOTE } from '../configuration.js';
import { merge, refresh, remove, targetRole } from '../operator.js';
import type { Run } from '../run.js';
import { apply, logOf, place, rolesOf, type Scenario, untilPerforming } from './steps.js';

const ADVISED_MS = 200_000;
const SLOW_MS = 150_000;
const ACTIONS = ['start', 'stop', 'monitor'].map((name) => `<action name="${name}" timeout="${ADVISED_MS / 1000}s"/>`);
const METADATA = `<resource-agent name="Slow"><version>1.1</version><actions>${ACTIONS.join('')}</actions></resource-agent>`;

/** Installs the agent, and records the actions of this resource from then on. */
function install({ site: { reality } }: Run, id: string): ResourceAction[] {
  const actions: ResourceAction[] = [];
  const { onBegin } = reality;
  reality.metadata = METADATA;
  reality.onBegin = (node, action) => {
    onBegin(node, action);
    if (action.resource === id) actions.push(action);
  };
  return actions;
}

function slowDown({ site: { reality } }: Run, id: string, task: string): void {
  reality.durationOf = (_, { resource, action }) => (resource === id && action === task ? SLOW_MS : undefined);
}

function assertTimeout(action: ResourceAction | undefined, ms: number): void {
  assert.deepEqual([action?.timeout, action?.parameters['CRM_meta_timeout']], [ms, String(ms)]);
}

const FAILURE = /Requesting fencing|did not send|Timed Out|timed out/;

/** @param meanwhile runs when the agent has been read, and returns what to do once the stop has begun */
const slowStop = (
  id: 'x' | 'r',
  meanwhile?: (run: Run, home: string) => Promise<unknown>,
  losesDc = false,
): Scenario => ({
  features: id === 'r' ? { remote: 'movable' } : { hasExtra: true },
  async play(run) {
    const { site } = run;
    const [dc, other] = rolesOf(site);
    if (id === 'x') await place(run, id, other);
    const home = id === 'x' ? other.name : REMOTE;
    const actions = install(run, id);
    await apply(run, targetRole(id, 'Stopped'));
    await apply(run, targetRole(id, 'Started'));
    assertTimeout(
      actions.find(({ action }) => action === 'start'),
      40_000,
    );
    await meanwhile?.(run, home);
    slowDown(run, id, 'stop');
    void site.change(site.dc, targetRole(id, 'Stopped'));
    await untilPerforming(run, home, id, 'stop');
    if (losesDc) run.faults.crash(dc.name);
    const log = await logOf(run, SLOW_MS + 10_000);
    assertTimeout(actions.at(-1), ADVISED_MS);
    assert.doesNotMatch(log, losesDc ? /did not send/ : FAILURE);
    assert.match(log, new RegExp(`Result of stop operation for ${id} on ${home}: OK`));
    site.reality.durationOf = () => undefined;
    void site.change(site.dc, targetRole(id, 'Started'));
  },
});

export const ADVISED_TIMEOUTS: Readonly<Record<string, Scenario>> = {
  'a stop gets the advised timeout although op_defaults is shorter': slowStop('x'),
  'a stop on a remote node gets the advised timeout': slowStop('r'),
  'a stop keeps the advised timeout when the DC is lost': slowStop('x', undefined, true),
  'a stop gets the advised timeout after the metadata has become unreadable': slowStop('x', async (run) => {
    run.site.reality.metadata = undefined;
    await apply(run, targetRole('x', 'Stopped'));
    await apply(run, targetRole('x', 'Started'));
    refresh(run.site, 'x');
    await run.pass(5000);
  }),
  'a stop gets the advised timeout from a new controller that cannot read the metadata': slowStop('x', async (run) => {
    const { site, faults } = run;
    const [, home, third] = rolesOf(site);
    await place(run, 'x', third);
    await place(run, 'x', home);
    site.reality.metadata = undefined;
    faults.kill(home, 'controller', 0);
    await run.pass(20_000);
  }),
  'the first start of an agent gets the advised timeout, and its monitor is not repeated': {
    async play(run) {
      const { site } = run;
      const actions = install(run, 'fresh');
      await apply(run, remove('meta_attributes', 'operations-meta'));
      slowDown(run, 'fresh', 'start');
      const operations = '<operations><op id="fresh-monitor" name="monitor" interval="10s"/></operations>';
      const xml = `<primitive id="fresh" class="ocf" provider="test" type="Slow">${operations}</primitive>`;
      void site.change(site.dc, merge('resources', xml));
      assert.doesNotMatch(await logOf(run, SLOW_MS + 10_000), FAILURE);
      await apply(run, targetRole('a', 'Started'));
      await run.pass(20_000);
      for (const action of actions) assertTimeout(action, ADVISED_MS);
      const monitors = actions.filter(({ interval }) => interval > 0).map(({ userData }) => userData);
      assert.equal(new Set(monitors).size, 1, 'its digest matches');
      await apply(run, remove('primitive', 'fresh'));
    },
  },
};
