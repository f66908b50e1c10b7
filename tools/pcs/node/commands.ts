import { offValue } from '../../../cib/view/view.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { nodeNamesIn } from '../../../lib/editing/edits.js';
import { type Noun, type PcsCommand, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { checkedWait } from '../cli/wait.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { runLocalRoute } from '../pcsd/local.js';
import { pcsCommand } from '../resource/why.js';
import { runTool } from '../system/tool.js';
import { attribute, utilization } from './attributes.js';
import { missingNode, nodeIn, setNodeValues } from './edit.js';

/** The selected nodes. The default is the local node. */
async function selectedNodes(context: PcsContext, names: readonly string[], all: readonly string[]): Promise<string[]> {
  if (context.has('all')) return [...all];
  if (names.length === 0) {
    const { status, output, errorOutput } = await runTool(context, 'crm_node', ['-n']);
    if (status !== 0) throw new Refused(`unable to get local node name from pacemaker: ${errorOutput.trim()}`);
    return [output.trim()];
  }
  const unknown = names.filter((name) => !all.includes(name));
  for (const name of unknown) context.reports.error(missingNode(name));
  context.reports.check('');
  return [...names];
}

/** A command that turns standby or maintenance mode on or off. */
const modeCommand = (name: 'standby' | 'maintenance', on: boolean, help: string): PcsCommand => ({
  syntax: '[--all | <node>...] [--wait[=n]]',
  help: `${help} Defaults to the local node.`,
  options: ['f', 'wait', 'all'],
  async run(words, context) {
    if (words.length > 0 && context.has('all')) {
      throw new CommandLineError('Cannot specify both --all and a list of nodes.');
    }
    if (words.length === 0 && !context.has('all') && !context.isAboutCluster) {
      throw new Refused('Node(s) must be specified if -f is used');
    }
    const wait = checkedWait(context, false);
    const workspace = await context.workspace();
    const nodes = await selectedNodes(context, words, nodeNamesIn(workspace.cib));
    await context.commitEdit(workspace, (editor) => {
      for (const node of nodes.map((each) => nodeIn(editor, each))) {
        const value = on ? 'on' : offValue(node, 'instance_attributes', name);
        setNodeValues(editor, node, 'instance_attributes', new Map([[name, value ?? '']]));
      }
    });
    const owners = nodes.map((node) => workspace.findNode(node));
    await warnOfOverrides(context, owners, 'instance_attributes', [[name, on ? 'on' : '']]);
    if (name === 'standby' && !on) {
      const { nodeNotices } = await import('../../../lib/status/notices.js');
      const cib = await queryCib(await context.cib());
      for (const text of nodeNotices(cib, nodes, context.world.now().getTime(), pcsCommand))
        context.reports.warning(text);
    }
    await wait.reached(name === 'standby' && on ? [...nodes].map((node) => ({ kind: name, node })) : []);
  },
});

/** Prints the reply that pcsd gives to other hosts. */
const pacemakerStatus: PcsCommand = {
  help: 'Show the Pacemaker status of the local node as JSON.',
  hidden: true,
  run: withoutArguments(async (context) => {
    const text = await runLocalRoute(context, 'pacemaker_node_status', {});
    return { text: () => [text] };
  }),
};

export const NODE: Noun = {
  commands: {
    'pacemaker-status': pacemakerStatus,
    attribute,
    utilization,
    standby: modeCommand('standby', true, 'Put nodes in standby; their resources move to other nodes.'),
    unstandby: modeCommand('standby', false, 'Take nodes out of standby.'),
    maintenance: modeCommand(
      'maintenance',
      true,
      'Put nodes in maintenance mode; their resources are not started, stopped or moved.',
    ),
    unmaintenance: modeCommand('maintenance', false, 'Take nodes out of maintenance mode.'),
  },
};
