import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { requireCapability } from '../../../lib/clients/cib/capabilities.js';
import { liveSource } from '../../../lib/clients/cib/client.js';
import { nodeNamed, nodesOf } from '../../../lib/editing/edits.js';
import type { NodeCommand } from '../../../lib/editing/impact.js';
import { askFencer, purgeNodeFromCaches } from '../../../lib/hosts/controller.js';
import { admit } from '../../admit.js';
import { operate } from '../../change/immediate.js';
import { optional, word } from '../../grammar/argument.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { saysYes } from '../../questions.js';
import { failure, rejection, remarks, unconfirmed } from '../../result.js';
import type { Session } from '../../session.js';
import { node } from '../arguments.js';
import { clean } from '../resource/cleanup.js';
import { wholeCib } from '../schedule.js';
import { DRY_RUN } from '../shared-options.js';
import { changeTransient } from './attribute-change.js';
import { nodeName } from './names.js';
import { UNCLEAN_FIRST } from './relevant.js';

const TRUE = /^(true|online|[1-9]\d*)$/;

/** A running node would rejoin at once, so it is removed from the hosts too. Only the cluster's state shows that. */
async function removeRunning(session: Session, name: string): Promise<CommandResult<never>> {
  admit(session, 'acts');
  const { setupFor } = await import('../cluster/host-engine.js');
  const { removeFromCluster } = await import('../../../lib/setup/bootstrap/remove.js');
  await session.withEffect('acts', async () =>
    removeFromCluster(await setupFor(session, { quiet: false, yes: true }), [name], true),
  );
  await session.disconnect();
  return remarks(`node ${name} deleted`);
}

export const DELETE = command({
  name: 'delete',
  summary: 'Remove a node from the cluster',
  help: 'Also deletes its attributes, state and history. Stop the cluster on the node first. With --force, a running node is removed as by `cluster remove`.',
  effect: 'edits',
  grammar: node,
  async run(given, session) {
    const name = await nodeName(session, given);
    const cib = await wholeCib(session);
    if (!nodesOf(cib).some((each) => each.get('uname') === name))
      throw new CibError('ENXIO', `node ${name} not found in the CIB`, { object: name });
    const { unpack } = await import('../../../cib/cluster/unpack.js');
    const isOnline = unpack(cib, { now: session.now().getTime() }).nodes.some(
      (each) => each.name === name && each.online,
    );
    if (isOnline && !session.options.force) {
      throw new CibError('EBUSY', `node ${name} is still active`);
    }
    const client = await session.cib();
    requireCapability(client, 'nodeRemoval');
    if (isOnline && liveSource(client)) return removeRunning(session, name);
    const purge = async (): Promise<void> => {
      const [problem, ...rest] =
        client.backend === 'live' ? await purgeNodeFromCaches(session, name, session.options.force) : [];
      if (problem !== undefined) session.say('warning', problem);
      for (const line of rest) session.say('info', line);
    };
    const { removeNode } = await import('../../../lib/editing/operations.js');
    // The daemons remove a node even without quorum.
    await operate(session, removeNode(name, purge), { settings: { withoutQuorum: true } });
    return remarks(`node ${name} deleted`);
  },
});

const PLAN_OPTIONS = { dryRun: { ...DRY_RUN, summary: 'show what would happen to the services' } };

const operatesUnlessDry = ({ options }: { readonly options: { readonly dryRun: boolean } }): 'inspects' | 'operates' =>
  options.dryRun ? 'inspects' : 'operates';

type Result = Promise<CommandResult<never> | undefined>;

/** Shows the plan, and acts once the user has agreed. */
async function withPlan(
  session: Session,
  command: NodeCommand,
  question: string | undefined,
  act: () => Result,
): Result {
  const { followingNodes, nodePlan, showNodePlan } = await import('../../change/nodes.js');
  const { force, follow } = session.options;
  const isDryRun = question === undefined;
  // A forced command may be an emergency.
  const isNeeded = isDryRun || (saysYes(session.options) ? follow : session.canAsk);
  const plan = isNeeded ? showNodePlan(session, await nodePlan(session, command), isDryRun) : undefined;
  if (isDryRun) return remarks('Dry run: nothing was changed');
  if (!force && !(await session.ask(question))) return unconfirmed(session);
  return followingNodes(session, plan, act);
}

async function cleanUpNode(session: Session, name: string, isDryRun: boolean): Result {
  const cleanUp = (each: Session): Result => clean(each, { ids: [], node: name });
  if (isDryRun) {
    const { dryRunOf } = await import('../../dry-run/line.js');
    const { ok } = await dryRunOf(session, async (other) => {
      admit(other, 'edits');
      const failed = (await other.withEffect('edits', () => cleanUp(other)))?.failed === true;
      return { ok: !failed, status: Number(failed) };
    });
    return { failed: !ok };
  }
  const question = `${name} is online, so this only cleans up its resources. Do you want to go on?`;
  return session.options.force || (await session.ask(question)) ? cleanUp(session) : unconfirmed(session);
}

export const CLEARSTATE = command({
  name: 'clearstate',
  summary: 'Confirm that a node is down, and clear its state',
  help: 'Use only for a node that is powered off but could not be fenced. If it is still running, data can be lost. It shows what would start elsewhere, and asks; a script needs --yes. For an online node, it only cleans up the resources.',
  effect: operatesUnlessDry,
  grammar: optionsAnd(PLAN_OPTIONS, optional(word(UNCLEAN_FIRST))),
  async run({ options: { dryRun }, input: given }, session) {
    const name = await nodeName(session, given);
    if (!dryRun && !saysYes(session.options) && !session.canAsk) return unconfirmed(session);
    const cib = await wholeCib(session);
    if (!nodeNamed(cib, name)) {
      throw new CibError('ENXIO', `Node '${name}' not found in CIB`);
    }
    const state = stateOf(cib, name);
    // A remote node has no controller: it is online while it is connected.
    if (TRUE.test(state?.get(state.get('remote_node') === 'true' ? 'in_ccm' : 'crmd') ?? '')) {
      return cleanUpNode(session, name, dryRun);
    }
    // Refuse a Corosync member, as crmsh does. A node that was lost unexpectedly is exempt: it may have rebooted and
    // started only Corosync.
    if (TRUE.test(state?.get('in_ccm') ?? '') && state?.get('expected') !== 'member') {
      const text = `Node is offline according to Pacemaker, but online according to corosync. First shut down node '${name}'`;
      return { messages: [{ level: 'warning', text }], failed: true, reason: 'refused' };
    }
    // The status in a file or shadow copy may be stale, so a running node could be recorded as fenced.
    if ((await session.cib()).backend !== 'live') {
      throw new CibError('ENOTCONN', 'confirming that a node is down needs a running cluster, not a copy of the CIB');
    }
    const question = `If ${name} still runs, its resources will run twice, and data can be lost. Is ${name} powered off?`;
    return withPlan(session, { kind: 'confirm', nodes: [name] }, dryRun ? undefined : question, () =>
      runFencerCommand(session, ['--confirm', name], 'confirming that a node is down'),
    );
  },
});

const stateOf = (cib: Element, name: string): Element | undefined =>
  (cib.child('status')?.elements('node_state') ?? []).find((state) => state.get('uname') === name);

async function runFencerCommand(
  session: Session,
  args: readonly string[],
  what: string,
): Promise<CommandResult<never> | undefined> {
  const { status, output, errorOutput } = await askFencer(session, args, what);
  if (status === 0 && session.answer) session.answer.changed = true;
  const message = (errorOutput || output).trim();
  return status === 0 ? undefined : failure(message || `the fencer returned status ${status}`);
}

const isRemote = (node: Element): boolean => ['remote', 'guest'].includes(node.get('type') ?? '');

export const FENCE = command({
  name: 'fence',
  summary: 'Fence a node',
  help: 'Its resources are then recovered on other nodes. Returns once the fencing is requested; `crm --follow` waits for it. Requires a running fence device. Shows the plan and asks on a terminal; otherwise --yes is required.',
  effect: operatesUnlessDry,
  grammar: optionsAnd(PLAN_OPTIONS, node),
  async run({ options: { dryRun }, input: given }, session) {
    const name = await nodeName(session, given);
    const found = nodeNamed(await wholeCib(session), name);
    if (!found) throw new CibError('ENXIO', `Node '${name}' not found in CIB`);
    if ((await session.cib()).backend !== 'live') {
      throw new CibError('ENOTCONN', 'fencing needs a running cluster on this node');
    }
    const { currentState } = await import('../../../lib/waiting/waiting.js');
    const { cluster } = await currentState(await session.cib(), session.now());
    // A request that cannot be carried out would leave the node unclean, and fence it whenever fencing is set up.
    if (!cluster.haveFencing) return rejection('refused', 'fence command requires fence device configured and running');
    if (!isRemote(found) && !cluster.options.fencingEnabled) {
      return rejection(
        'refused',
        `cannot fence ${name}: fencing is disabled (fencing-enabled=false); stonith_admin --reboot works regardless`,
      );
    }
    const warning = `Fencing ${name} will shut down the node and migrate any resources that are running on it! Do you want to fence ${name}?`;
    const kind = isRemote(found) ? 'off' : 'terminate';
    return withPlan(session, { kind, nodes: [name] }, dryRun ? undefined : warning, () =>
      kind === 'off'
        ? runFencerCommand(session, ['-F', name], 'fencing a remote node')
        : // The scheduler fences a node that has the `terminate` attribute.
          changeTransient(session, name, new Map([['terminate', 'true']]), { isApproved: true }),
    );
  },
});
