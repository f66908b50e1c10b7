/** `crm test --live`: checks, plans and confirms a run under the cluster lock, then runs its scenarios. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, ignoreCode } from '../../cib/result/error.js';
import { SecretStore } from '../agents/secrets.js';
import { withClient } from '../clients/with-client.js';
import { revisionIn } from '../editing/journal.js';
import { healthReport } from '../health/report.js';
import { hostsOf } from '../health/survey.js';
import { timedBaseline } from '../health/timed-baseline.js';
import { runOperation, type Step } from '../hosts/driver.js';
import { onEach } from '../hosts/fanout.js';
import { INTERRUPTED } from '../hosts/interruption.js';
import type { ClusterLock } from '../hosts/lock.js';
import type { Setup } from '../hosts/setup.js';
import { ownName } from '../os/accounts.js';
import { sudoerOf } from '../os/sudo.js';
import { addressOf, isUp, onlineMembers } from '../patching/nodes.js';
import { readinessPlan, replicatedServices } from '../patching/replicas/readiness.js';
import { scoreDelayMs } from '../patching/services.js';
import { runScenarios } from '../scenarios/run.js';
import type { Scenario, TestFile } from '../scenarios/scenario.js';
import { OwnChanges } from './changes.js';
import type { LiveContext } from './context.js';
import type { Access } from './events.js';
import { type Mask, maskedResult, maskOf, programOf } from './mask.js';
import { awaitReturn, canSwitchOn } from './nodes.js';
import { interruptedBy, type Plan, planCase, planCases, planLines, type Site } from './plan.js';
import { runProbe } from './probe.js';
import { findingText, isBlocking, replicaProblem, statusProblems } from './readiness.js';
import type { LiveRecord, LiveResult, Verdict } from './result.js';
import { type Checks, runLive } from './scenario.js';
import { titleOf } from './text.js';
import { nowOf, readCluster, settle, waitFor } from './wait.js';

export interface LiveRequest extends Checks {
  readonly tests: TestFile;
  /** The names of secret parameters, beyond the built-in ones. */
  readonly secrets: RegExp | undefined;
  /** Shows lines that the operator must see before `confirm`. */
  show(lines: readonly string[]): void;
  /** @throws CibError unless the operator gives this name */
  confirm(cluster: string, action: string): Promise<void>;
  onResult(result: LiveResult): void;
  /** Called once a confirmed run has ended, also after Ctrl-C. */
  onEnd(record: LiveRecord): void;
}

type Header = Omit<LiveRecord, 'end' | 'results' | 'verdict'>;

/** @throws CibError if the run is refused, or its changes cannot be taken back */
export async function testLive(live: LiveContext, request: LiveRequest): Promise<void> {
  const { setup, daemons } = live;
  const cluster = await readCluster(setup);
  const name = cluster.options.text.get('cluster-name');
  if (!name) throw new CibError('EINVAL', "The cluster has no name to confirm: set the property 'cluster-name'");
  const ownNode = (await withClient(daemons.controller(), (controller) => controller.nodes())).self.name;
  const changes = new OwnChanges(live, ownNode);
  const plan = async (lock: ClusterLock): Promise<Step[]> => {
    await takeBackLeftovers(live, request, cluster, name);
    const current = await readCluster(setup);
    await lock.take(onlineMembers(current));
    const mask = maskOf(current.cib, SecretStore.of(setup.context.env), request.secrets, request.probe);
    const warnings = await checkCluster(setup, current, request, mask);
    const plans = predictAll(request.tests, {
      ...(await siteOf(setup, current, ownNode)),
      unreachable: await unreachableNodes(setup, current),
    });
    const replicas = readinessPlan(replicatedServices(current), request.ready);
    request.show([
      ...warnings.map((text) => `Warning: ${text}`),
      ...replicas,
      ...planLines(name, plans),
      ...(await powerLines(live, current, plans)),
    ]);
    if (plans.some(({ skipped }) => skipped === undefined)) await request.confirm(name, 'run these scenarios');
    const { tests, probe } = request;
    const header = {
      cluster: name,
      file: tests.file,
      node: ownNode,
      probe: probe && mask(programOf(probe)),
      warnings,
      ...(await describeRun(setup, current)),
    };
    return [{ effect: 'none', run: () => runAll({ live, lock, changes, ownNode }, request, plans, header, mask) }];
  };
  await runOperation(setup, {
    name: 'test',
    nodes: onlineMembers(cluster),
    ownNode,
    plan,
    advice: async () => [],
    cleanUp: () =>
      changes.takeBack().catch((error: Error) => {
        throw new CibError('EIO', `Cannot take back the test's changes: ${error.message}`, {}, [
          ...changes.texts,
          'Run the command again to take them back',
        ]);
      }),
  });
}

async function takeBackLeftovers(
  live: LiveContext,
  request: LiveRequest,
  cluster: Cluster,
  name: string,
): Promise<void> {
  for (const node of onlineMembers(cluster)) {
    const left = await OwnChanges.leftOn(live, node);
    for (const text of await left.dropOverwritten())
      live.setup.note(`Not taking back '${text}' of an earlier test: someone has changed that setting since`);
    if (left.texts.length === 0) continue;
    request.show([
      `An earlier test on ${node} was killed, and left these changes:`,
      ...left.texts.map((text) => `  ${text}`),
    ]);
    await request.confirm(name, 'take them back');
    const off = left.off.filter((each) => cluster.nodes.some((known) => known.name === each && !isUp(known)));
    await left.takeBack();
    live.setup.note('The changes were taken back');
    for (const each of off) await awaitReturn(live, cluster, each, false);
    await settle(live, () => []);
  }
}

function refuse(reason: string, details: readonly string[]): void {
  if (details.length > 0) throw new CibError('EBUSY', `Not testing, because ${reason}`, {}, details);
}

/** @returns the warnings that do not prevent a test @throws CibError */
async function checkCluster(setup: Setup, cluster: Cluster, { probe, ready }: Checks, mask: Mask): Promise<string[]> {
  const names = replicatedServices(cluster).map(({ service }) => service);
  const unknown = [...ready.keys()].find((each) => !names.includes(each));
  if (unknown !== undefined)
    throw new CibError(
      'EINVAL',
      `Invalid resource '${unknown}' in --ready: expected a promoted primitive or bundle (${names.join(', ') || 'there is none'})`,
    );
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
async function unreachableNodes({ runner }: Setup, cluster: Cluster): Promise<string[]> {
  const addresses = new Map(
    hostsOf(cluster).flatMap((node) => (node.remote && isUp(node) ? [[node.name, addressOf(node)]] : [])),
  );
  const results = await onEach([...addresses.keys()], (node) => runner.run(addresses.get(node), ['true']));
  return results.flatMap(({ ok, node }) => (ok ? [] : node));
}

async function powerLines(live: LiveContext, cluster: Cluster, plans: readonly Plan[]): Promise<string[]> {
  if (!plans.some(({ forecasts }) => forecasts.some(({ outcome }) => outcome.fenced.length > 0))) return [];
  return (await canSwitchOn(live, cluster))
    ? ["'fail' switches a node off; 'return' or the end of the scenario switches it on"]
    : [
        `'fail' uses the fencing action ${cluster.options.fencingAction}, so the test does not control when the node returns`,
      ];
}

const siteOf = async ({ context }: Setup, { cib }: Cluster, ownNode: string): Promise<Site> => ({
  ...(await timedBaseline(context, cib)),
  ownNode,
});

/** @throws CibError if a scenario is predicted to fail */
function predictAll(tests: TestFile, site: Site): Plan[] {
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

const VERSIONS = 'crm_resource --version; corosync -v';

async function describeRun(
  { context, runner }: Setup,
  cluster: Cluster,
): Promise<Pick<Header, 'operator' | 'start' | 'revision' | 'versions'>> {
  const sudoer = sudoerOf(context.env);
  const versions = onlineMembers(cluster).map(async (node) => {
    const { stdout } = await runner.run(node, ['sh', '-c', VERSIONS]);
    const manager = (/metronome \S+/.exec(stdout) ?? /^Pacemaker \S+/m.exec(stdout))?.[0] ?? 'unknown';
    const corosync = /version '([^']+)'/.exec(stdout)?.[1];
    return { node, text: corosync ? `${manager}, Corosync ${corosync}` : manager };
  });
  return {
    operator: sudoer ? `${ownName()} (through sudo: ${sudoer}, unverified)` : ownName(),
    start: context.now().toISOString(),
    revision: revisionIn(cluster.cib).replace(/\d+$/, '0'),
    versions: await Promise.all(versions),
  };
}

async function runAll(
  access: Access,
  request: LiveRequest,
  plans: readonly Plan[],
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

function verdictOf(plans: readonly Plan[], results: readonly LiveResult[]): Verdict {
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
  planned: Plan,
  approved: ReadonlySet<string>,
  followsAnother: boolean,
): Promise<Pick<LiveResult, 'skipped' | 'failures'>> {
  const { live, ownNode } = access;
  try {
    const since = nowOf(live);
    // A promotion score may date from before the previous scenario.
    const isFresh = (cluster: Cluster): boolean => !followsAnother || nowOf(live) - since >= scoreDelayMs(cluster);
    await waitFor(live, (cluster) => (isFresh(cluster) ? undefined : 'the monitors to confirm the replicas')).catch(
      ignoreCode('ETIME'),
    );
    const cluster = await settle(live, () => []);
    refuse('the cluster is not healthy', statusProblems(cluster));
    const plan = planCase(planned, await siteOf(live.setup, cluster, ownNode));
    const added = [...new Set(interruptedBy(plan))].filter((service) => !approved.has(service));
    if (added.length > 0) return { skipped: `it would now also interrupt ${added.join(', ')}`, failures: [] };
    return plan.skipped === undefined ? await runLive(access, plan, checks) : { skipped: plan.skipped, failures: [] };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const problem = [error.message, ...error.details].join(': ');
    return { failures: [{ line: planned.scenario.line, statement: 'check the cluster', problem }] };
  }
}
