import { configuredPrimitives, resolved, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { nodeNamed, nodeNamesIn, spelledAsIn } from '../../../lib/editing/edits.js';
import { byName, flag, list, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { many, optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { PLAIN } from '../../syntax/paint.js';
import { pair } from '../../syntax/text.js';
import { node } from '../arguments.js';
import { wholeCib } from '../schedule.js';

const NODE_SUMMARY = object({
  name: text(),
  id: text(),
  type: text('member, remote or guest'),
  online: flag(),
  further: byName(text(), 'Other XML attributes of the node'),
  sets: list('set', list('attribute', object({ name: text(), value: text() })), 'Node attributes, by set'),
});

/** A node in the output of `node show`. */
export type NodeSummary = ValueOf<typeof NODE_SUMMARY>;

const STANDARD_ATTRIBUTES = ['id', 'uname', 'type'];

function summarizeNode(element: Element, online: ReadonlySet<string>): NodeSummary {
  const name = element.get('uname') ?? '';
  const { reachable } = settingsOf(element, 'instance_attributes');
  return {
    name,
    id: element.get('id') ?? '',
    type: element.get('type') || 'member',
    online: online.has(name),
    further: Object.fromEntries(element.attributes().filter(([key]) => !STANDARD_ATTRIBUTES.includes(key))),
    sets: element.elements('instance_attributes').flatMap((set) => {
      const pairs = reachable.filter((each) => each.set === resolved(set));
      return pairs.length > 0 || set.children.length === 0 ? [pairs.map(({ name, value }) => ({ name, value }))] : [];
    }),
  };
}

/** The `node` elements for `names`, or for all nodes. Missing remote and guest node elements are added to `cib`. */
function nodesNamed(cib: Element, names: readonly string[]): Element[] {
  const wanted = nodeNamesIn(cib).filter((name) => names.length === 0 || spelledAsIn(names, name));
  return wanted.flatMap((name) => nodeNamed(cib, name) ?? []);
}

export const SHOW = command({
  name: 'show',
  aliases: ['list'],
  summary: 'Show the nodes and their attributes',
  help: 'Defaults to all nodes.',
  examples: ['show', 'show alpha'],
  effect: 'reads',
  grammar: optional(node),
  async run(name, session) {
    const [cib, { onlineNodes }] = await Promise.all([
      wholeCib(session),
      import('../../../lib/status/online-nodes.js'),
    ]);
    const online = onlineNodes(cib, session.now().getTime());
    const nodes = nodesNamed(cib, name === undefined ? [] : [name]);
    return { value: nodes.map((element) => summarizeNode(element, online)) };
  },
  output: list('node', NODE_SUMMARY),
  render: { text: (nodes: readonly NodeSummary[]) => nodes.map(nodeText).join('') },
});

function nodeText({ name, id, type, online, further, sets }: NodeSummary): string {
  const title = name === id ? name : `${name}(${id})`;
  const lines = [
    `${title}: ${type}${online ? '' : '(offline)'}`,
    ...Object.entries(further).map(([key, value]) => `\t${key}: ${value}`),
    ...sets.map((pairs) => `\t${pairs.map(({ name, value }) => pair(name, value, PLAIN)).join(' ')}`),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

export const SERVER = command({
  name: 'server',
  summary: 'Show the host names or addresses of nodes',
  help: 'The name of a cluster node; the server parameter of a remote node.',
  effect: 'reads',
  printsData: true,
  grammar: many(node),
  async run(names, session) {
    const cib = await wholeCib(session);
    const primitives = configuredPrimitives(cib);
    return {
      value: nodesNamed(cib, names).flatMap((element) => {
        const name = element.get('uname') ?? element.get('id') ?? '';
        if (element.get('type') !== 'remote') return [name];
        return [primitives.find(({ id }) => id === name)?.parameters.usual('server') ?? name];
      }),
    };
  },
  output: list('name', text()),
});
