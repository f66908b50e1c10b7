/** `crm test --live`: takes the cluster lock, and has a run checked, confirmed, executed and reverted. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { CibError } from '../../cib/result/error.js';
import { withClient } from '../clients/with-client.js';
import { revisionIn } from '../editing/journal.js';
import { runOperation, type Step } from '../hosts/driver.js';
import type { ClusterLock } from '../hosts/lock.js';
import type { Setup } from '../hosts/setup.js';
import { ownName } from '../os/accounts.js';
import { sudoerOf } from '../os/sudo.js';
import { onlineMembers } from '../patching/nodes.js';
import { readinessPlan, replicatedServices } from '../patching/replicas/readiness.js';
import type { ScenarioEvent, TestFile } from '../scenarios/scenario.js';
import { OwnChanges } from './changes.js';
import type { LiveContext } from './context.js';
import { maskOf, programOf } from './mask.js';
import { awaitReturn, canSwitchOn } from './nodes.js';
import { type ForecastCase, planLines } from './plan.js';
import { checkCluster, checkFilters, predictAll, siteOf, unreachableNodes } from './preflight.js';
import { type Header, type RunRequest, runAll } from './sequence.js';
import { readCluster, settle } from './wait.js';

export interface LiveRequest extends RunRequest {
  readonly tests: TestFile;
  readonly allowsSplit: boolean;
  /** The names of secret parameters, beyond the built-in ones. */
  readonly secrets: RegExp | undefined;
  /** Shows lines that the operator must see before `confirm`. */
  show(lines: readonly string[]): void;
  /** @throws CibError unless the operator gives this name */
  confirm(cluster: string, action: string): Promise<void>;
}

/** @throws CibError if the run is refused, or its changes cannot be taken back */
export async function testLive(live: LiveContext, request: LiveRequest): Promise<void> {
  const { setup, daemons } = live;
  const cluster = await readCluster(setup);
  const name = cluster.options.text.get('cluster-name');
  if (!name) throw new CibError('EINVAL', "The cluster has no name to confirm: set the property 'cluster-name'");
  const ownNode = (await withClient(daemons.controller(), (controller) => controller.nodes())).self.name;
  const changes = new OwnChanges(live, ownNode);
  const { allowsSplit } = request;
  const plan = async (lock: ClusterLock): Promise<Step[]> => {
    await takeBackLeftovers(live, request, cluster, name);
    const current = await readCluster(setup);
    await lock.take(onlineMembers(current));
    const mask = maskOf(current.cib, setup.context.env, request.secrets, request.probe);
    const warnings = await checkCluster(setup, current, request, mask);
    const plans = predictAll(request.tests, {
      ...(await siteOf(setup, current, ownNode)),
      unreachable: await unreachableNodes(setup, current),
      allowsSplit,
    });
    if (has(plans, 'split')) await checkFilters(live, current, ownNode);
    const replicas = readinessPlan(replicatedServices(current), request.ready);
    request.show([
      ...warnings.map((text) => `Warning: ${text}`),
      ...replicas,
      ...planLines(name, plans),
      ...(has(plans, 'fail-node') ? [await powerLine(live, current)] : []),
      ...(has(plans, 'split') ? [SPLIT_LINE] : []),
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
    const access = { live, lock, changes, ownNode, allowsSplit };
    return [{ effect: 'none', run: () => runAll(access, request, plans, header, mask) }];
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
    const off = left.off.filter((each) => cluster.nodes.some((known) => known.name === each && !hasJoined(known)));
    await left.takeBack();
    live.setup.note('The changes were taken back');
    for (const each of off) await awaitReturn(live, cluster, each, false);
    await settle(live, () => []);
  }
}

const has = (plans: readonly ForecastCase[], kind: ScenarioEvent['kind']): boolean =>
  plans.some(({ forecasts }) => forecasts.some(({ step }) => step && 'event' in step && step.event.kind === kind));

const SPLIT_LINE =
  "'split' blocks Corosync's ports on one node; the cluster fences it, so the test does not control when it returns";

const powerLine = async (live: LiveContext, cluster: Cluster): Promise<string> =>
  (await canSwitchOn(live, cluster))
    ? "'fail' switches a node off; 'return' or the end of the scenario switches it on"
    : `'fail' uses the fencing action ${cluster.options.fencingAction}, so the test does not control when the node returns`;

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
