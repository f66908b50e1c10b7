import { CibError } from '../../../cib/result/error.js';
import { controllerNodeName } from '../../../lib/command/daemons.js';
import { admitLiveAction } from '../../../lib/command/live-notice.js';
import { nodeSections } from '../../../lib/hosts/corosync/edit.js';
import { readConfiguration } from '../../../lib/hosts/corosync/file.js';
import { labelsOf } from '../../../lib/hosts/corosync/nodes.js';
import { longestStallMs } from '../../../lib/hosts/corosync/timing.js';
import { Interruption } from '../../../lib/hosts/interruption.js';
import { clusterNodes } from '../../../lib/hosts/members.js';
import { excuseDrill } from '../../../lib/live-test/excuse.js';
import { portFilter } from '../../../lib/live-test/filter.js';
import { isLab } from '../../../lib/os/lab.js';
import { isActive, servicesBy } from '../../../lib/os/processes/services.js';
import { mapGrammar } from '../../grammar/argument.js';
import { type GivenOptions, type OptionTable, withOptions } from '../../grammar/options.js';
import { withOwnInterruption } from '../../interruption.js';
import { type CommandResult, command } from '../../level.js';
import { remarks, succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { showTool } from '../../tool.js';

/** Fault injection on a real cluster. */

const OPTIONS = {
  sbd: { flags: ['--kill-sbd'], summary: 'kill sbd: this node is fenced, or sbd is restarted' },
  corosync: { flags: ['--kill-corosync'], summary: 'kill corosync: this node is fenced, or corosync is restarted' },
  pacemakerd: { flags: ['--kill-pacemakerd'], summary: 'kill pacemakerd: it is restarted' },
  fence: { flags: ['--fence-node'], value: 'NODE', summary: 'fence a node' },
  split: {
    flags: ['--split-brain-iptables'],
    summary: 'block the Corosync ports (split brain): one partition is fenced',
  },
  loop: { flags: ['-l', '--kill-loop'], summary: 'kill the daemon repeatedly, until it is no longer restarted' },
  force: { flags: ['-f', '--force'], summary: 'do not ask for confirmation' },
} as const satisfies OptionTable;

type Options = GivenOptions<typeof OPTIONS>['options'];

const DAEMONS = ['sbd', 'corosync', 'pacemakerd'] as const;
const selectedTests = (options: Options): boolean[] =>
  [...DAEMONS.map((name) => options[name]), options.fence !== undefined, options.split].filter(Boolean);

const MAX_KILLS = 20;
const FENCING_TIMEOUT_MS = 60_000;
const POLL_INTERVAL_MS = 2000;

export const CRASH_TEST = command({
  name: 'crash_test',
  summary: 'Inject a failure to test recovery and fencing',
  help: `Do not use on a production cluster. Runs one test at a time, waits until the cluster is idle, and reports each service's downtime. It fails if a service does not come back, and cannot report if this node is fenced. For a planned test with checks and a record, see \`test --live\`.`,
  examples: ['crash_test --kill-corosync', 'crash_test --fence-node beta'],
  effect: 'acts',
  grammar: mapGrammar(withOptions(OPTIONS), ({ options }) => {
    if (selectedTests(options).length > 1) throw new CibError('EINVAL', 'specify only one test');
    return options;
  }),
  usageExitStatus: 2,
  async run(options, session): Promise<CommandResult<never> | undefined> {
    const kill = DAEMONS.find((name) => options[name]);
    if (selectedTests(options).length === 0) throw new CibError('EINVAL', 'no test specified: see `help crash_test`');
    if (options.loop && !kill) throw new CibError('EINVAL', '--kill-loop applies only to tests that kill a process');
    // A lab shares the process table and the firewall with the host and other labs.
    if (options.fence === undefined && isLab(session.env)) {
      throw new CibError('ENOTSUP', "not available in a lab: use 'crm lab kill', 'freeze' or 'cut'");
    }
    // A script needs --yes or --force anyway, so that does not override this.
    await admitLiveAction(session.env, 'crm', { act: 'crash a live node' });
    const services = servicesBy(await session.runner());
    for (const service of ['corosync', 'pacemaker', ...(kill === 'sbd' ? ['sbd'] : [])]) {
      if (!(await isActive(services, undefined, service))) {
        throw new CibError('ENOTCONN', `Cluster not running! ${service}.service is not active on this node`);
      }
    }
    if (kill) return killDaemon(session, kill, options);
    if (options.fence !== undefined) return fenceNode(session, options.fence, options);
    return isolateNode(session, options);
  },
});

async function confirm(session: Session, { force }: Options, consequence: string): Promise<boolean> {
  return force || session.options.force || session.ask(`${consequence} Run?`);
}

/** A file does not show the recovery. */
async function withRecovery(session: Session, cause: () => Promise<void>): Promise<CommandResult<never>> {
  await excuseDrill(await session.cib(), session.now());
  if ((await session.cib()).backend === 'live')
    return (await import('./crash-report.js')).reportRecovery(session, cause);
  await cause();
  return {};
}

/** sbd has several processes. */
async function pidsOf(session: Session, name: string): Promise<string[]> {
  const { stdout } = await (await session.runner()).run(undefined, ['pidof', name]);
  return stdout.match(/\d+/g) ?? [];
}

async function killDaemon(session: Session, name: string, options: Options): Promise<CommandResult<never>> {
  const consequence = options.loop ? 'This node will be fenced.' : 'This node may be fenced.';
  if (!(await confirm(session, options, `Kill ${name}. ${consequence}`))) return { failed: true };
  const result = await withRecovery(session, () => killRepeatedly(session, name, options.loop ? MAX_KILLS : 1));
  return {
    ...result,
    ...remarks(options.loop ? `${name} was restarted all ${MAX_KILLS} times` : `${name} was restarted`),
  };
}

async function killRepeatedly(session: Session, name: string, count: number): Promise<void> {
  const runner = await session.runner();
  for (let times = 0; times < count; times++) {
    const before = await pidsOf(session, name);
    if (before.length === 0) throw new CibError('ESRCH', `Process ${name} is not running!`);
    session.say('info', `Trying to run "kill -9 ${before.join(' ')}"`);
    await runner.run(undefined, ['kill', '-9', ...before]);
    const after = await waitForRestart(session, name, before);
    session.say('info', `Success! Process ${name}(pid ${after}) is restarted!`);
  }
}

/**
 * Waits for the process to restart, and returns its new pid.
 * @throws CibError `ETIME`
 */
async function waitForRestart(session: Session, name: string, before: readonly string[]): Promise<string> {
  const deadline = session.now().getTime() + longestStallMs(session.env) + FENCING_TIMEOUT_MS;
  for (;;) {
    const restarted = (await pidsOf(session, name)).find((pid) => !before.includes(pid));
    if (restarted !== undefined) return restarted;
    if (session.now().getTime() >= deadline) throw new CibError('ETIME', `Process ${name} is not restarted!`);
    await session.sleep(POLL_INTERVAL_MS);
  }
}

async function fenceNode(session: Session, node: string, options: Options): Promise<CommandResult<never> | undefined> {
  if (!(await clusterNodes(session)).includes(node)) throw new CibError('ENXIO', `Node "${node}" not in cluster!`);
  if (!(await confirm(session, options, `Node ${node} will be fenced.`))) return { failed: true };
  const isOther = node !== (await controllerNodeName(session.daemons('crm')));
  if (isOther && (await session.cib()).backend === 'live') {
    const { fenceAndReport } = await import('./crash-report.js');
    return fenceAndReport(session, node);
  }
  // The DC completes the request, although this node does not survive it.
  const request = ['-t', 'status', '-N', node, '-n', 'terminate', '-v', 'true'];
  return succeeded(await showTool(session, 'crm_attribute', request));
}

async function isolateNode(session: Session, options: Options): Promise<CommandResult<never>> {
  const peers = nodeSections(readConfiguration(session.env)).filter((node) => !labelsOf(node).includes(session.host));
  if (peers.length === 0) throw new CibError('ENXIO', 'a split brain test requires at least two nodes');
  if (!(await confirm(session, options, 'This node will be isolated from the others. One partition will be fenced.'))) {
    return { failed: true };
  }
  const filter = portFilter(await session.runner(), session.env);
  await filter.check(undefined);
  const interruption = new Interruption(withOwnInterruption);
  const isolate = async (): Promise<void> => {
    try {
      const seconds = Math.ceil((longestStallMs(session.env) + FENCING_TIMEOUT_MS) / 1000);
      await filter.cut(undefined, seconds);
      session.say('info', `Isolated from ${peers.map((node) => labelsOf(node)[0]).join(', ')} for ${seconds} seconds`);
      for (let elapsed = 0; elapsed < seconds; elapsed++) {
        await session.sleep(1000);
        interruption.check();
      }
    } finally {
      await filter.heal(undefined);
    }
  };
  const result = await withRecovery(session, () => interruption.during(isolate));
  return { ...result, ...remarks('Connectivity restored; this node was not fenced') };
}
