import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { CIB_DIRECTORY, CIB_FILE } from '../../../cib/store/disk.js';
import { admitLiveAction } from '../../../lib/command/live-notice.js';
import { parseLeniently } from '../../../lib/corosync/document.js';
import { QDEVICE, type Unit, unitsToStart, unitsToStop } from '../../../lib/corosync/stack.js';
import { runOperation, type Step, waitUntil } from '../../../lib/hosts/driver.js';
import { ifReachable, nodeError, onEach } from '../../../lib/hosts/fanout.js';
import { corosyncNodes } from '../../../lib/hosts/members.js';
import { riskOfStopping } from '../../../lib/hosts/quorum.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { type Fanout, startStep, stopSteps } from '../../../lib/hosts/steps/stack.js';
import { isLab } from '../../../lib/os/lab.js';
import { isActive, isStopped } from '../../../lib/os/processes/services.js';
import { type Grammar, mapGrammar } from '../../grammar/argument.js';
import { fromSources, orAnyName } from '../../grammar/expectation.js';
import { type OptionTable, withOptions } from '../../grammar/options.js';
import { type Command, type CommandResult, command, type Message } from '../../level.js';
import type { Session } from '../../session.js';
import { ALL_NODES, DRY_RUN, hostEffect } from '../shared-options.js';
import { setupFor } from './host-engine.js';

/** The target nodes of a command. */
interface NodeChoice {
  readonly all: boolean;
  /** Also start or stop the services immediately. */
  readonly now: boolean;
  readonly dryRun: boolean;
  readonly nodes: readonly string[];
}

const NODES = orAnyName(fromSources('<node>', (sources) => sources.nodes()));
const NOW = { flags: ['--now'], summary: 'also start or stop the services at once' } as const;

/**
 * `[--now] [--all | <node> ...]`
 * @param withNow accept --now instead of --dry-run
 */
function nodeChoice(withNow = false): Grammar<NodeChoice> {
  const table: OptionTable = { ...(withNow ? { now: NOW } : { dryRun: DRY_RUN }), all: ALL_NODES };
  const usage = `${withNow ? '[--now]' : '[--dry-run]'} [--all | <node> ...]`;
  return mapGrammar(withOptions(table, NODES, usage), ({ options, words }) => ({
    all: options['all'] === true,
    now: options['now'] === true,
    dryRun: options['dryRun'] === true,
    nodes: words,
  }));
}

/**
 * The selected nodes; by default the local one.
 * @throws CibError `EINVAL` for --all together with names, `ENXIO` for an unknown node
 */
async function chosenNodes(session: Session, { all, nodes }: NodeChoice): Promise<string[]> {
  if (all && nodes.length > 0) throw new CibError('EINVAL', 'Should either use --all or specific node(s)');
  if (!all && nodes.length === 0) return [session.host];
  const known = await corosyncNodes(session);
  const unknown = nodes.find((node) => !known.includes(node));
  if (unknown !== undefined) throw new CibError('ENXIO', `Node "${unknown}" is not a cluster node`);
  return all ? known : [...new Set(nodes)];
}

/** A command on several nodes, which skips failed nodes in later steps and continues with the rest. */
class NodeRun {
  private readonly failures = new Map<string, CibError>();
  private readonly messages: Message[] = [];

  private constructor(
    readonly setup: Setup,
    readonly nodes: readonly string[],
  ) {}

  static async create(session: Session, choice: NodeChoice): Promise<NodeRun> {
    const { dryRun } = choice;
    const setup = await setupFor(session, {
      quiet: !dryRun && !session.canAsk,
      yes: true,
      inLab: true,
      dryRun,
      sharesConnection: true,
    });
    const nodes = await chosenNodes(session, choice);
    const otherNodes = nodes.filter((node) => node !== session.host);
    if (otherNodes.length > 0 && !isLab(session.env) && (await session.preferences()).isOn('core.no_ssh'))
      throw new CibError(
        'ENOTCONN',
        `Cannot reach ${otherNodes.join(', ')}: ssh is disabled by the option core.no_ssh`,
      );
    return new NodeRun(setup, nodes);
  }

  readonly fanout: Fanout = async (nodes, task) => {
    const results = await onEach(
      nodes.filter((node) => !this.failures.has(node)),
      task,
    );
    this.setup.interruption.check();
    for (const result of results) if (!result.ok) this.failures.set(result.node, result.error);
  };

  async filterNodes(test: (node: string) => Promise<boolean>): Promise<string[]> {
    const found = new Set<string>();
    await this.fanout(this.nodes, async (node) => (await test(node)) && found.add(node));
    return this.nodes.filter((node) => found.has(node));
  }

  /**
   * Runs the steps without taking the cluster lock: an operator must be able to start and stop nodes while another
   * operation hangs.
   */
  async perform(outcome: string, pending: readonly string[], steps: readonly Step[]): Promise<void> {
    if (pending.length > 0) await runOperation(this.setup, { name: outcome, nodes: [], plan: () => steps });
    for (const node of this.nodes.filter((each) => !this.failures.has(each))) {
      const wasDone = !pending.includes(node);
      if (wasDone || !this.setup.isDryRun)
        this.messages.push({
          level: 'info',
          text: `Cluster services ${wasDone ? 'already ' : ''}${outcome} on ${node}`,
        });
    }
  }

  get result(): CommandResult<never> {
    const errors = [...this.failures].map(
      ([node, error]): Message => ({ level: 'error', text: [nodeError(node, error), ...error.details].join('\n') }),
    );
    return { messages: [...this.messages, ...errors], failed: errors.length > 0 };
  }
}

const unitsOf = async ({ hosts }: Setup, node: string): Promise<Unit[]> =>
  unitsToStart(parseLeniently(await hosts.readConfiguration(node)));

async function start(run: NodeRun, isRestart = false): Promise<void> {
  const { setup } = run;
  const pending = await run.filterNodes(async (node) => {
    if (isRestart) return true;
    for (const unit of await unitsOf(setup, node)) if (!(await isActive(setup.services, node, unit))) return true;
    return false;
  });
  const edited = pending.length > 1 ? await run.filterNodes((node) => hasEditedCib(setup, node)) : [];
  // A running cluster would drop the edit.
  const inTurn: Fanout = async (nodes, task) => {
    for (const isEdited of [true, false])
      await run.fanout(
        nodes.filter((node) => edited.includes(node) === isEdited),
        task,
      );
  };
  await run.perform('started', pending, [startStep(setup, pending, inTurn)]);
}

/** Whoever edits the file by hand has to delete its signature. */
async function hasEditedCib({ runner }: Setup, node: string): Promise<boolean> {
  const has = async (name: string) =>
    (await runner.read(node, `${CIB_DIRECTORY}/${name}`).catch(ignoreCibError)) !== undefined;
  return !(await has(`${CIB_FILE}.sig`)) && has(CIB_FILE);
}

/** A node shuts down through the DC, so without one the stop could hang. */
async function waitForDc(run: NodeRun): Promise<void> {
  const { context, runner, services } = run.setup;
  await waitUntil(run.setup, async () => {
    const running = await run.filterNodes((node) => isActive(services, node, 'pacemaker'));
    const [first] = running;
    if (first === undefined) return undefined;
    const hasDc = running.includes(context.host)
      ? (await context.currentDc()) !== undefined
      : (await ifReachable(runner.run(first, ['crmadmin', '--dc_lookup', '--timeout=5s'])))?.status === 0;
    return hasDc ? undefined : 'No DC found currently, please wait if the cluster is still starting';
  });
}

async function stop(session: Session, run: NodeRun, kind: 'stop' | 'restart' = 'stop'): Promise<void> {
  const { setup } = run;
  const pending = await run.filterNodes(async (node) => {
    const units = await unitsToStop(async (unit) => !isStopped(await setup.services.state(node, unit)));
    return units.length > 0;
  });
  if (pending.length > 0 && !setup.isForced && !setup.isDryRun)
    await admitLiveAction(session.env, 'crm', {
      act: `${kind} the live cluster on ${pending.join(', ')}`,
      force: '--force',
    });
  if (!setup.isForced) await waitForDc(run);
  const { commandOnHosts, followingStop, reviewStop } = await import('./stop-plan.js');
  const command = commandOnHosts(session, kind, pending);
  const plan = await reviewStop(session, setup, command, await riskOfStopping(setup, pending));
  await followingStop(session, setup, command, plan, async () => {
    await run.perform('stopped', pending, stopSteps(setup, pending, run.fanout));
    if (kind === 'restart') await start(run, true);
    return !run.result.failed;
  });
}

const onNodes =
  (task: (run: NodeRun, session: Session, choice: NodeChoice) => Promise<void>) =>
  async (choice: NodeChoice, session: Session): Promise<CommandResult<never>> => {
    const run = await NodeRun.create(session, choice);
    await task(run, session, choice);
    return run.result;
  };

const bootSettingCommand = (name: 'enable' | 'disable', summary: string, extra: string): Command<NodeChoice> =>
  command({
    name,
    summary,
    help: `Defaults to the local node. With \`--now\`, ${extra}.`,
    examples: [name, `${name} --all`],
    effect: hostEffect,
    grammar: nodeChoice(true),
    skill: 'administrator',
    run: onNodes(async (run, session, { now }) => {
      const { setup, nodes } = run;
      const switchUnits = async (node: string): Promise<void> => {
        await setup.services[name](node, 'pacemaker');
        // Switch Corosync too. If left enabled, it would start sbd and vote without Pacemaker. If left disabled,
        // nothing would start it on a host without systemd.
        if ((await setup.hosts.state(node, 'corosync')).enabled !== (name === 'enable'))
          await setup.services[name](node, 'corosync');
        const { enabled } = await setup.services.state(node, QDEVICE);
        if (enabled !== '' && (name === 'disable' || (await unitsOf(setup, node)).includes(QDEVICE)))
          await setup.services[name](node, QDEVICE);
      };
      await run.perform(`${name}d`, nodes, [{ name, effect: 'none', run: () => run.fanout(nodes, switchUnits) }]);
      if (now && !run.result.failed) await (name === 'enable' ? start(run) : stop(session, run));
    }),
  });

export const START = command({
  name: 'start',
  summary: 'Start the cluster on nodes',
  help: 'Defaults to the local node. `crm --follow` waits until the nodes have joined and the cluster is idle, and gives a verdict.',
  examples: ['start', 'start --all', 'start alpha beta'],
  effect: hostEffect,
  grammar: nodeChoice(),
  skill: 'administrator',
  run: onNodes(async (run, session) => {
    if (!session.options.follow || run.setup.isDryRun) return start(run);
    const { followingStart } = await import('./start-verdict.js');
    await followingStart(session, run.setup, run.nodes, () => start(run).then(() => !run.result.failed));
  }),
});

export const STOP = command({
  name: 'stop',
  summary: 'Stop the cluster on nodes',
  help: 'Defaults to the local node. Its resources are moved or stopped first, except unmanaged ones. `--dry-run` shows that plan, and `crm --follow` gives a verdict. The prompt asks if a service would stay down. If the other nodes would lose quorum, it asks on a terminal, and a script needs `--force`. It also needs that while a shadow copy or a CIB file is in use.',
  examples: ['stop', 'stop --all'],
  effect: hostEffect,
  grammar: nodeChoice(),
  skill: 'administrator',
  run: onNodes((run, session) => stop(session, run)),
});

export const RESTART = command({
  name: 'restart',
  summary: 'Restart the cluster on nodes',
  help: 'Defaults to the local node. It has the plan, the verdict and the refusals of `stop`. A script also needs `--force` if the nodes could not regain quorum, as when the only other node is down.',
  effect: hostEffect,
  grammar: nodeChoice(),
  skill: 'administrator',
  run: onNodes((run, session) => stop(session, run, 'restart')),
});

export const ENABLE = bootSettingCommand('enable', 'Enable the cluster services at boot', 'also starts the services');
export const DISABLE = bootSettingCommand('disable', 'Disable the cluster services at boot', 'also stops the services');
