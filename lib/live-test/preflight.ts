/** The checks that can refuse a live test before it changes anything. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { CibError } from '../../cib/result/error.js';
import { healthReport } from '../health/report.js';
import { hostsOf } from '../health/survey.js';
import { timedBaseline } from '../health/timed-baseline.js';
import { onEach } from '../hosts/fanout.js';
import type { Setup } from '../hosts/setup.js';
import { addressOf, onlineMembers } from '../patching/nodes.js';
import { checkReadyNames, replicatedServices } from '../patching/replicas/readiness.js';
import { runScenarios } from '../scenarios/run.js';
import type { Scenario, TestFile } from '../scenarios/scenario.js';
import type { LiveContext } from './context.js';
import type { Mask } from './mask.js';
import { type ForecastCase, planCases, type Site } from './plan.js';
import { runProbe } from './probe.js';
import { findingText, isBlocking, replicaProblem, statusProblems } from './readiness.js';
import type { Checks } from './scenario.js';

export function refuse(reason: string, details: readonly string[]): void {
  if (details.length > 0) throw new CibError('EBUSY', `Not testing, because ${reason}`, {}, details);
}

/**
 * @returns the warnings that do not prevent a test
 * @throws CibError
 */
export async function checkCluster(
  setup: Setup,
  cluster: Cluster,
  { probe, ready }: Checks,
  mask: Mask,
): Promise<string[]> {
  checkReadyNames(replicatedServices(cluster), ready);
  setup.note('Checking the health of the cluster');
  const findings = await healthReport(setup.context, {
    local: false,
    cibOnly: false,
    fix: false,
    drill: false,
    progress() {},
  });
  setup.interruption.check();
  refuse(
    'the cluster is not healthy',
    [...statusProblems(cluster), ...findings.filter(isBlocking).map(findingText)].map(mask),
  );
  const behind = await replicaProblem(setup, cluster, ready);
  refuse('a replica is behind', behind ? [mask(behind), 'To replace this check, use --ready RSC=COMMAND'] : []);
  const problem = probe && (await runProbe(setup.context, probe)).problem;
  refuse('the probe fails already', problem ? [mask(`It ${problem}`)] : []);
  return findings
    .filter(({ state }) => state === 'warning')
    .map(findingText)
    .map(mask);
}

/** The lock and the health check have covered the cluster nodes. */
export async function unreachableNodes({ runner }: Setup, cluster: Cluster): Promise<string[]> {
  const addresses = new Map(
    hostsOf(cluster).flatMap((node) => (node.remote && hasJoined(node) ? [[node.name, addressOf(node)]] : [])),
  );
  const results = await onEach([...addresses.keys()], (node) => runner.run(addresses.get(node), ['true']));
  return results.flatMap(({ ok, node }) => (ok ? [] : node));
}

/**
 * Checks every other node, since an earlier scenario can change the one that a split names.
 * @throws CibError
 */
export async function checkFilters({ filter }: LiveContext, cluster: Cluster, ownNode: string): Promise<void> {
  const others = onlineMembers(cluster).filter((node) => node !== ownNode);
  const results = await onEach(others, (node) => filter.check(node));
  refuse(
    'a split needs nft or iptables on the other nodes',
    results.flatMap((result) => (result.ok ? [] : result.error.message)),
  );
}

export const siteOf = async ({ context }: Setup, { cib }: Cluster, ownNode: string): Promise<Site> => ({
  ...(await timedBaseline(context, cib)),
  ownNode,
});

/** @throws CibError if a scenario is predicted to fail */
export function predictAll(tests: TestFile, site: Site): ForecastCase[] {
  const results = [...runScenarios(tests, site.start)];
  refuse(
    'a scenario is predicted to fail',
    results.flatMap(({ file, failures }) =>
      failures.map(({ line, statement, problem }) => `${file}:${line}: ${statement}: ${problem}`),
    ),
  );
  const scenarioAt = (line: number) => tests.scenarios.find((each) => each.line === line) as Scenario;
  return planCases(
    results.map(({ line, node }) => ({ scenario: scenarioAt(line), node })),
    site,
  );
}
