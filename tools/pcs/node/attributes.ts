import { sectionEntries, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsCommand, PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pairs } from '../cli/words.js';
import { exportedUtilization, exportedValues } from '../editing/export.js';
import { type SetData, setLines, setsOf } from '../editing/nvset-text.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { indented, shellPairs, shellWord } from '../output/text.js';
import { checkUtilization, warnIfUnused } from '../resource/utilization.js';
import { nodeIn, setNodeValues } from './edit.js';

/** A node as in the JSON output. */
interface NodeData {
  readonly id: string;
  readonly uname: string;
  readonly description: string | null;
  readonly score: string | null;
  readonly type: string | null;
  readonly instance_attributes: readonly SetData[];
  readonly utilization: readonly SetData[];
}

const nodeData = (node: Element): NodeData => ({
  id: node.id ?? '',
  uname: node.get('uname') ?? '',
  description: node.get('description') ?? null,
  score: node.get('score') ?? null,
  type: node.get('type') ?? null,
  instance_attributes: setsOf(node, 'instance_attributes'),
  utilization: setsOf(node, 'utilization'),
});

/** Describes node attributes or node utilization. */
interface AttributeKind {
  readonly command: 'attribute' | 'utilization';
  readonly set: 'instance_attributes' | 'utilization';
  readonly title: string;
}

const ATTRIBUTES: AttributeKind = { command: 'attribute', set: 'instance_attributes', title: 'Attributes' };
const UTILIZATION: AttributeKind = { command: 'utilization', set: 'utilization', title: 'Utilization' };

async function show(
  context: PcsContext,
  words: readonly string[],
  { command, set, title }: AttributeKind,
): Promise<PcsResult> {
  const nameFilter = context.value('name');
  const isText = (context.value('output-format') ?? 'text') === 'text';
  if (!isText && (words.length > 0 || nameFilter !== undefined)) {
    throw new CommandLineError('filtering is not supported with --output-format=cmd|json');
  }
  const { cib } = await context.workspace();
  const all = sectionEntries(cib, 'nodes', 'node').map(nodeData);
  const nodes = all.filter(({ uname }) => words.length === 0 || words[0] === uname);
  if (words.length > 0 && nodes.length === 0) throw new CommandLineError(`Unable to find a node: ${words[0]}`);
  if (isText && set === 'utilization') warnIfUnused(context, cib);
  const lines = (node: NodeData): string[] => {
    const sets = node[set].flatMap((each) => {
      const nvpairs = each.nvpairs.filter(({ name }) => nameFilter === undefined || name === nameFilter);
      return nvpairs.length > 0 ? setLines({ ...each, nvpairs }, title) : [];
    });
    const description = node.description ? [`Description: ${node.description}`] : [];
    return sets.length > 0 ? [`Node: ${node.uname}`, ...indented([...description, ...sets])] : [];
  };
  const commandFor = (node: NodeData): string[] => {
    const given = (set === 'utilization' ? exportedUtilization : exportedValues)(node[set], context.reports);
    return given.length > 0 ? [`pcs -- node ${command} ${shellWord(node.uname)} ${shellPairs(given)}`] : [];
  };
  return { text: () => nodes.flatMap(lines), cmd: () => nodes.flatMap(commandFor), json: () => ({ nodes }) };
}

function rejectDisplayOptions({ given }: PcsContext): void {
  if (given.has('name') || given.has('output-format')) throw new CommandLineError();
}

/** The exit status for removing an attribute that does not exist. */
const EXIT_NO_ATTRIBUTE = 2;

export const attribute: PcsCommand = {
  syntax: '[[<node>] [--name <name>] | <node> <name>=<value> ...] [--output-format text|cmd|json]',
  help: 'Show or set node attributes, for use in rules. An empty value removes one.',
  options: ['f', 'force', 'name'],
  formats: ['cmd', 'json'],
  async run(words, context) {
    const [node = '', ...options] = words;
    if (options.length === 0) {
      if (context.has('force')) throw new CommandLineError();
      return show(context, words, ATTRIBUTES);
    }
    rejectDisplayOptions(context);
    const values = pairs(options);
    const workspace = await context.workspace();
    await context.commitEdit(workspace, (editor) => {
      const [first = ''] = values.keys();
      const element = nodeIn(editor, node, `unable to set attribute ${first}\nNode '${node}' is not in the cluster`);
      const known = settingsOf(element, 'instance_attributes').names();
      for (const [name, value] of values) {
        if (value !== '' || context.has('force') || known.includes(name)) continue;
        throw new Refused(`attribute: '${name}' doesn't exist for node: '${node}'`, EXIT_NO_ATTRIBUTE);
      }
      setNodeValues(editor, element, 'instance_attributes', values);
      return [element.id ?? ''];
    });
    await warnOfOverrides(context, [workspace.findNode(node)], 'instance_attributes', values);
    return undefined;
  },
};

export const utilization: PcsCommand = {
  syntax: '[[<node>] [--name <name>] | <node> <name>=<value> ...] [--output-format text|cmd|json]',
  help: 'Show or set the utilization capacity of nodes, as integers. An empty value removes an attribute.',
  options: ['f', 'name'],
  formats: ['cmd', 'json'],
  async run(words, context) {
    const [node = '', ...options] = words;
    if (options.length === 0) return show(context, words, UTILIZATION);
    rejectDisplayOptions(context);
    const workspace = await context.workspace();
    warnIfUnused(context, workspace.cib);
    const values = pairs(options);
    await context.commitEdit(workspace, (editor) => {
      const element = nodeIn(editor, node, `Unable to find a node: ${node}`);
      checkUtilization(values);
      setNodeValues(editor, element, 'utilization', values);
      return [element.id ?? ''];
    });
    await warnOfOverrides(context, [workspace.findNode(node)], 'utilization', values);
    return undefined;
  },
};
