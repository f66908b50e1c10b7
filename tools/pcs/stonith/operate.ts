import type { NodeCommand } from '../../../lib/editing/impact.js';
import type { Noun, PcsCommand, PcsResult } from '../cli/command.js';
import { isForcedBeyondYes, requireYes } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { joinOutputs } from '../output/text.js';
import { describeAgent, listAgents } from '../resource/agents.js';
import { runTool } from '../system/tool.js';

/** Commands for fence agents, manual fencing and the fencing history. */

export const list: PcsCommand = {
  syntax: '[filter] [--nodesc]',
  help: 'List the installed fence agents with descriptions, optionally filtered by part of the name.',
  options: ['nodesc'],
  async run([filter = '', ...more], context): Promise<PcsResult> {
    if (more.length > 0) throw new CommandLineError();
    return listAgents(context, 'stonith', [{ standard: 'stonith' }], filter);
  },
};

export const describe: PcsCommand = {
  syntax: '<stonith agent> [--full]',
  help: 'Describe a fence agent and its parameters. --full includes advanced parameters.',
  options: ['full'],
  async run([type, ...more], context): Promise<PcsResult> {
    if (type === undefined || more.length > 0) throw new CommandLineError();
    return describeAgent(context, { standard: 'stonith', type });
  },
};

/**
 * @param problem the prefix of the error
 * @returns the output
 * @throws Refused on failure
 */
async function stonithAdmin(
  context: PcsContext,
  args: readonly string[],
  problem: string,
  isForced = context.has('force'),
): Promise<string> {
  const { status, output, errorOutput } = await runTool(context, 'stonith_admin', [
    ...args,
    ...(isForced ? ['--force'] : []),
  ]);
  if (status !== 0) throw new Refused(`${problem}${joinOutputs(errorOutput, output)}`);
  return output.trim();
}

const dryRun = async (context: PcsContext, command: NodeCommand): Promise<PcsResult> =>
  (await import('../cli/node-plan.js')).dryRunOnNodes(context, command);

export const fence: PcsCommand = {
  actsLive: true,
  syntax: '<node> [--off] [--force]',
  help: 'Fence a node: reboot it, or power it off with --off. While CIB_shadow or CIB_file is set, this needs --force.',
  options: ['off', 'force', 'dry-run'],
  async run([node, ...more], context): Promise<PcsResult | undefined> {
    if (node === undefined || more.length > 0) throw new Refused('must specify one (and only one) node to fence');
    if (context.has('dry-run')) return dryRun(context, { kind: context.has('off') ? 'off' : 'reboot', nodes: [node] });
    await stonithAdmin(context, [context.has('off') ? '-F' : '-B', node], `unable to fence '${node}'\n`);
    context.reports.info(`Node: ${node} fenced`);
    return undefined;
  },
};

export const confirm: PcsCommand = {
  actsLive: true,
  syntax: '<node> --yes',
  help: 'Manually confirm that a node is fenced. Make sure that it is powered off, or data can be lost. A node that is online needs both --yes and --force.',
  options: ['yes', 'force', 'dry-run'],
  async run([node, ...more], context): Promise<PcsResult> {
    if (node === undefined || more.length > 0) {
      throw new Refused('must specify one (and only one) node to confirm fenced');
    }
    if (context.has('dry-run')) return dryRun(context, { kind: 'confirm', nodes: [node] });
    requireYes(
      context,
      `If node '${node}' is not powered off or it does have access to shared resources, data corruption and/or cluster failure may occur`,
    );
    const problem = `unable to confirm fencing of node '${node}'\n`;
    await stonithAdmin(context, ['-C', node], problem, isForcedBeyondYes(context)).catch((error: unknown) => {
      throw error instanceof Refused ? new Refused(error.message.replace('--force', 'both --yes and --force')) : error;
    });
    return { text: () => [`Node: ${node} confirmed fenced`] };
  },
};

const historyCommand = (verb: string, option: string, help: string, printsToStdout: boolean): PcsCommand => ({
  ...(verb === 'update' ? {} : { syntax: '[<node>]' }),
  help,
  actsLive: verb === 'cleanup',
  async run([node, ...more], context): Promise<PcsResult | undefined> {
    if (more.length > 0 || (verb === 'update' && node !== undefined)) throw new CommandLineError();
    const text = await stonithAdmin(context, ['--history', node ?? '*', option], `Unable to ${verb} fence history: `);
    if (printsToStdout) return { text: () => [text] };
    context.reports.info(text);
    return undefined;
  },
});

export const HISTORY: Noun = {
  otherwise: 'show',
  commands: {
    show: historyCommand('show', '--verbose', 'Show the fencing history.', true),
    cleanup: historyCommand('cleanup', '--cleanup', 'Clear the fencing history.', false),
    update: historyCommand('update', '--broadcast', 'Synchronize the fencing history from all nodes.', false),
  },
};
