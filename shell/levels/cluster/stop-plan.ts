/** The plan, the question and the verdict of `cluster stop` and `cluster restart`. */

import { isReachable } from '../../../cib/cluster/placement/instances.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { ownNameIn } from '../../../lib/clients/node/own-name.js';
import { parseLeniently } from '../../../lib/corosync/document.js';
import type { NodeCommand, NodePlan } from '../../../lib/editing/impact.js';
import { checkShutdown } from '../../../lib/hosts/blocked-shutdown.js';
import { configurationText } from '../../../lib/hosts/corosync/file.js';
import type { QuorumRisk } from '../../../lib/hosts/quorum.js';
import { refuseUnlessForced } from '../../../lib/hosts/refusal.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { ResultLog } from '../../../lib/outcome/result-log.js';
import { ClusterAccess } from '../../../lib/patching/cluster.js';
import { membersOf } from '../../../lib/protection/protection.js';
import { waitForJoin } from '../../../lib/waiting/waiting.js';
import { followingNodes, nodePlan, showNodePlan } from '../../change/nodes.js';
import { reportingOf } from '../../change/options.js';
import { questionAbout } from '../../change/question.js';
import type { Session } from '../../session.js';
import { waiterOf } from '../../wait.js';

/** corosync.conf may set the node name apart from the host name. It is read instead of a daemon, which may hang. */
export function localNode({ env, host }: Session): string {
  if (env['METRONOME_NODE'] !== undefined) return host;
  try {
    return ownNameIn(parseLeniently(configurationText(env)), host) ?? host;
  } catch (error) {
    return ignoreCibError(error) ?? host;
  }
}

export const commandOnHosts = (session: Session, kind: NodeCommand['kind'], hosts: readonly string[]): NodeCommand => ({
  kind,
  nodes: hosts.map((host) => (host === session.host ? localNode(session) : host)),
});

const leavesNodes = ({ present, nodes }: NodePlan): boolean =>
  present !== undefined && membersOf(present).some((node) => isReachable(node) && !nodes.includes(node.name));

/** Without quorum, services stop and sbd resets its node. A cluster that has neither loses nothing. */
const needsQuorum = ({ present }: NodePlan): boolean =>
  !present || present.options.haveWatchdog || present.resources.some(({ fenceDevice }) => !fenceDevice);

/**
 * Shows the plan. It asks if quorum would be lost, which refuses a script, and at the prompt if a service would stay down.
 * @param risk to quorum, as the nodes' votes show it
 * @returns undefined for a forced command that needs no plan
 * @throws CibError `ECANCELED` or `EBUSY`
 */
export async function reviewStop(
  session: Session,
  { isForced, isDryRun, warn }: Setup,
  command: NodeCommand,
  risk: QuorumRisk | undefined,
): Promise<NodePlan | undefined> {
  const found = command.nodes.length > 0 ? await nodePlan(session, command) : undefined;
  const blocked = found?.present && checkShutdown(found.present, found.nodes, session.gateEnv, isForced);
  if (blocked) warn(blocked);
  const plan = !isForced || isDryRun || session.options.follow ? found : undefined;
  const outages = plan?.impact.outages;
  const loss = plan?.lastingLoss ?? risk?.text;
  // A node whose Corosync hangs must be able to stop, unless the CIB shows that its vote is needed.
  const isLost = plan && (plan.lastingLoss !== undefined || risk?.isCertain || plan.takesQuorum) && needsQuorum(plan);
  const isNews = plan && (isDryRun || leavesNodes(plan) || outages || plan.impact.notices);
  const shown = isNews ? showNodePlan(session, plan, isDryRun) : plan;
  if (loss !== undefined && isLost && !session.canAsk && !isDryRun) {
    const all = command.kind === 'stop' ? ', stop the whole cluster with --all' : '';
    refuseUnlessForced({ isForced, warn }, loss, `start the missing nodes first${all}`);
  } else if (loss !== undefined) warn(loss);
  const asks = (loss !== undefined && session.canAsk) || (outages && session.prompter && !isForced);
  const question = questionAbout({ effects: [] }, { outages: outages ?? [], interruptions: [] });
  if (asks && !isDryRun && !(await session.ask(question))) throw new CibError('ECANCELED', 'No node was stopped');
  return shown;
}

/** Carries out the command, and prepares its verdict if one is wanted and a node is left to give it. */
export async function followingStop(
  session: Session,
  setup: Setup,
  { kind, nodes }: NodeCommand,
  plan: NodePlan | undefined,
  act: () => Promise<boolean>,
): Promise<void> {
  const reporting = reportingOf(session);
  const isLocal = nodes.includes(localNode(session));
  const isWanted = reporting === 'follow' || (reporting === 'prompt' && kind === 'stop' && !isLocal);
  if (reporting === 'follow' && plan && !plan.present && !setup.isDryRun)
    setup.warn(`there will be no verdict: ${plan.impact.unknown}`);
  if (!isWanted || setup.isDryRun || !plan?.present || (kind === 'stop' && !leavesNodes(plan))) {
    await act();
    return;
  }
  const { change } = session;
  if (isLocal) change.watch = { log: await ResultLog.open(new ClusterAccess(setup).client(), plan.present.cib) };
  const hasWorked = await followingNodes(session, plan, act);
  if (!hasWorked || kind !== 'restart' || !change.watch) return;
  await waitForJoin(change.watch.log.client, await waiterOf(session), plan.nodes);
}
