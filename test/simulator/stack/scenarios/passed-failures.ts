/** A monitor fails, and succeeds again before the recovery has begun. Its later cancellation erases that success. */
import assert from 'node:assert/strict';
import type { Request } from '../../../../cib/operations/request.js';
import type { Features } from '../features.js';
import { cleanUp, clusterOption, merge, targetRole } from '../operator.js';
import type { Run } from '../run.js';
import { logOf, type Scenario } from './steps.js';

/** `transition-delay` exceeds the monitor's interval. */
const SLOW_TO_RECOVER: Partial<Features> = {
  promotionScores: [90, 50, 40],
  options: { 'transition-delay': '15s' },
  resourceDefaults: {},
};

const PROMOTE_OTHER = merge(
  'constraints',
  '<rsc_location id="promote-db" rsc="db-clone" role="Promoted" node="node2" score="5000"/>',
);

async function failPrimaryOnce(run: Run): Promise<void> {
  const { site } = run;
  const { fault } = site;
  site.fault = (node, { resource, action }) => {
    if (node !== 'node1' || resource !== 'db' || action !== 'monitor') return false;
    site.fault = fault;
    return true;
  };
  const log = await logOf(run, 60_000);
  assert.match(log, /Result of monitor operation for db on node1: Error/);
  assert.doesNotMatch(log, /(demote|stop) operation for db/);
}

/** @returns the log of these changes, and of one further transition */
async function logOfChanges(run: Run, ...requests: Request[]): Promise<string> {
  const { site } = run;
  let log = '';
  for (const request of [...requests, targetRole('a', 'Started')]) {
    void site.change(site.dc, request);
    log += await logOf(run, 60_000);
  }
  return log;
}

async function demotePrimary(run: Run): Promise<void> {
  assert.doesNotMatch(await logOfChanges(run, PROMOTE_OTHER), /stop operation for db/);
  assert.equal(run.site.reality.of('node2').get('db'), 'promoted');
}

export const PASSED_FAILURES: Readonly<Record<string, Scenario>> = {
  'a failure that has passed does not restart a primary after its demotion': {
    features: SLOW_TO_RECOVER,
    async play(run) {
      const { site } = run;
      await failPrimaryOnce(run);
      await demotePrimary(run);
      const [cib] = await Promise.all([site.query(site.dc), run.pass(1000)]);
      assert.match(cib ?? '', /name="fail-count-db#monitor_9000" value="1"/);
    },
  },
  'a failure that has passed does not restart a primary after maintenance mode': {
    features: SLOW_TO_RECOVER,
    async play(run) {
      await failPrimaryOnce(run);
      const changes = [true, false].map((isOn) => clusterOption('maintenance-mode', isOn));
      assert.doesNotMatch(await logOfChanges(run, ...changes), /(demote|stop) operation for db/);
    },
  },
  'a failure that has passed and was cleaned up does not restart a primary': {
    features: SLOW_TO_RECOVER,
    async play(run) {
      await failPrimaryOnce(run);
      void cleanUp(run.site);
      assert.doesNotMatch(await logOf(run, 60_000), /(demote|stop) operation for db/);
      await demotePrimary(run);
    },
  },
  'a primary is recovered when its monitor fails again after a failure that has passed': {
    features: SLOW_TO_RECOVER,
    async play(run) {
      await failPrimaryOnce(run);
      run.site.reality.set('node1', 'db', undefined);
      assert.match(await logOf(run, 60_000), /stop operation for db on node1: OK/);
    },
  },
};
