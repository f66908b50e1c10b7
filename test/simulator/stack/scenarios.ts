/** Faults at moments that random seeds rarely hit. They run under the oracle, and throw if the cluster is wrong. */

import assert from 'node:assert/strict';
import { PLAIN } from './features.js';
import { Run } from './run.js';
import { ADVISED_TIMEOUTS } from './scenarios/advised-timeouts.js';
import { AVAILABILITY } from './scenarios/availability.js';
import { BUILT_IN } from './scenarios/built-in.js';
import { BUNDLES } from './scenarios/bundles.js';
import { CARRIED_ACTIONS } from './scenarios/carried-actions.js';
import { CHANGED_MIGRATIONS } from './scenarios/changed-migrations.js';
import { DESTINATIONS } from './scenarios/destinations.js';
import { FENCER } from './scenarios/fencer.js';
import { FENCING } from './scenarios/fencing.js';
import { LATE_FENCING } from './scenarios/late-fencing.js';
import { LATE_MIGRATIONS } from './scenarios/late-migrations.js';
import { LAUNCHER } from './scenarios/launcher.js';
import { LIMITS } from './scenarios/limits.js';
import { LOOP_LIMIT } from './scenarios/loop-limit.js';
import { NOTIFICATIONS } from './scenarios/notifications.js';
import { OFFLINE_EDITS } from './scenarios/offline-edits.js';
import { OPERATIONS } from './scenarios/operations.js';
import { PASSED_FAILURES } from './scenarios/passed-failures.js';
import { REMOTE_NODES } from './scenarios/remote-nodes.js';
import { RESPAWN } from './scenarios/respawn.js';
import { SLOW_ACTIONS } from './scenarios/slow-actions.js';
import { SPLITS } from './scenarios/splits.js';
import { STALLS } from './scenarios/stalls.js';
import { START_STATE } from './scenarios/start-state.js';
import type { Scenario } from './scenarios/steps.js';
import { SURVIVORS } from './scenarios/survivors.js';
import { TIES } from './scenarios/ties.js';
import { TRIGGERS } from './scenarios/triggers.js';
import { UNCERTAIN_STOPS } from './scenarios/uncertain-stops.js';
import { UNSEEN_RESULTS } from './scenarios/unseen-results.js';

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  ...REMOTE_NODES,
  ...FENCING,
  ...FENCER,
  ...LATE_FENCING,
  ...LATE_MIGRATIONS,
  ...CHANGED_MIGRATIONS,
  ...OPERATIONS,
  ...PASSED_FAILURES,
  ...AVAILABILITY,
  ...RESPAWN,
  ...LAUNCHER,
  ...BUILT_IN,
  ...BUNDLES,
  ...START_STATE,
  ...LOOP_LIMIT,
  ...OFFLINE_EDITS,
  ...SURVIVORS,
  ...UNCERTAIN_STOPS,
  ...ADVISED_TIMEOUTS,
  ...TRIGGERS,
  ...NOTIFICATIONS,
  ...SPLITS,
  ...UNSEEN_RESULTS,
  ...STALLS,
  ...SLOW_ACTIONS,
  ...TIES,
  ...CARRIED_ACTIONS,
  ...DESTINATIONS,
  ...LIMITS,
};

export async function playScenario(name: string, seed: number): Promise<void> {
  const scenario = SCENARIOS[name];
  assert(scenario, `unknown scenario: ${name}`);
  const run = new Run(seed, { ...PLAIN, ...scenario.features });
  if (!scenario.violation) return run.play(scenario.play);
  await assert.rejects(run.play(scenario.play), `SEED=${seed} does not show the limit`);
  assert.match(run.oracle.violation ?? '', scenario.violation);
  assert.deepEqual([...run.oracle.limitsMet], scenario.limit ? [scenario.limit] : []);
}
