/** Runs the confirmed scenarios in order, until one does not pass. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, ignoreCode } from '../../cib/result/error.js';
import { INTERRUPTED } from '../hosts/interruption.js';
import { scoreDelayMs } from '../patching/services.js';
import type { Access } from './events.js';
import { type Mask, maskedResult } from './mask.js';
import { type ForecastCase, interruptedBy, planCase } from './plan.js';
import { refuse, siteOf } from './preflight.js';
import { statusProblems } from './readiness.js';
import type { LiveRecord, LiveResult, TestVerdict } from './result.js';
import { type Checks, runLive } from './scenario.js';
import { titleOf } from './text.js';
import { nowOf, settle, waitFor } from './wait.js';

export interface RunRequest extends Checks {
  onResult(result: LiveResult): void;
  /** Called once a confirmed run has ended, also after Ctrl-C. */
  onEnd(record: LiveRecord): void;
}

export type Header = Omit<LiveRecord, 'end' | 'results' | 'verdict'>;

export async function runAll(
  access: Access,
  request: RunRequest,
  plans: readonly ForecastCase[],
  header: Header,
  mask: Mask,
): Promise<void> {
  const { setup } = access.live;
  const results: LiveResult[] = [];
  const approved = new Set(plans.flatMap(interruptedBy));
  let stop: string | undefined;
  for (const [at, plan] of plans.entries()) {
    const { scenario, node } = plan;
    const about = { name: scenario.name, file: header.file, line: scenario.line, ...(node !== undefined && { node }) };
    const skipped = plan.skipped ?? stop;
    if (skipped === undefined) setup.note(`Scenario ${at + 1} of ${plans.length}: ${titleOf(about)}`);
    const followsAnother = results.some(({ passed }) => passed);
    const outcome =
      skipped === undefined
        ? await runCase(access, request, plan, approved, followsAnother)
        : { skipped, failures: [] };
    const passed = !('skipped' in outcome) && outcome.failures.length === 0;
    const result = maskedResult({ ...about, passed, assumptions: [], ...outcome }, mask);
    results.push(result);
    request.onResult(result);
    if (result.failures.length > 0) stop = 'an earlier scenario did not pass';
    else if (result.needsOperator) stop = 'a node needs an operator first';
  }
  request.onEnd({ ...header, end: setup.context.now().toISOString(), results, verdict: verdictOf(plans, results) });
}

function verdictOf(plans: readonly ForecastCase[], results: readonly LiveResult[]): TestVerdict {
  if (results.some(({ failures }) => failures.some(({ problem }) => problem !== INTERRUPTED))) return 'failed';
  const planned = results.filter((_, at) => plans[at]?.skipped === undefined);
  return planned.length > 0 && planned.every(({ passed }) => passed) ? 'passed' : 'incomplete';
}

/**
 * Predicts the scenario again, since the cluster may not be where the plan expected it.
 * @param approved the services whose interruption the operator has confirmed
 */
async function runCase(
  access: Access,
  checks: Checks,
  planned: ForecastCase,
  approved: ReadonlySet<string>,
  followsAnother: boolean,
): Promise<Pick<LiveResult, 'skipped' | 'failures'>> {
  const { live, ownNode, allowsSplit } = access;
  try {
    const since = nowOf(live);
    // A promotion score may date from before the previous scenario.
    const isFresh = (cluster: Cluster): boolean => !followsAnother || nowOf(live) - since >= scoreDelayMs(cluster);
    await waitFor(live, (cluster) => (isFresh(cluster) ? undefined : 'the monitors to confirm the replicas')).catch(
      ignoreCode('ETIME'),
    );
    const cluster = await settle(live, () => []);
    refuse('the cluster is not healthy', statusProblems(cluster));
    const plan = planCase(planned, { ...(await siteOf(live.setup, cluster, ownNode)), allowsSplit });
    const added = [...new Set(interruptedBy(plan))].filter((service) => !approved.has(service));
    if (added.length > 0) return { skipped: `it would now also interrupt ${added.join(', ')}`, failures: [] };
    return plan.skipped === undefined ? await runLive(access, plan, checks) : { skipped: plan.skipped, failures: [] };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const problem = [error.message, ...error.details].join(': ');
    return { failures: [{ line: planned.scenario.line, statement: 'check the cluster', problem }] };
  }
}
