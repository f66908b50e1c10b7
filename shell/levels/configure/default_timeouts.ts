import { isTrue } from '../../../cib/options/boolean.js';
import { agentText } from '../../../cib/view/agent.js';
import { mayBe, resourceView } from '../../../cib/view/view.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { type AgentMetadata, advised } from '../../../lib/agents/metadata.js';
import { findAgent } from '../../../lib/agents/read.js';
import { dropTemplateCopies, ownOperations, type Remark } from '../../../lib/editing/edits.js';
import { assignIds, makeId, noSuchObject } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { command, type Message } from '../../level.js';
import { selection } from '../resource-selection.js';
import { resourceIds } from '../selector.js';

const BASIC_OPERATIONS = ['start', 'stop'];
const PROMOTABLE = ['promote', 'demote'];
const MIGRATABLE = ['migrate_to', 'migrate_from'];

export const DEFAULT_TIMEOUTS = command({
  name: 'default-timeouts',
  aliases: ['default_timeouts'],
  summary: 'Set operation timeouts to the values that the agent advises',
  help: 'Missing operations are added with their advised timeouts. A group, clone, tag or pattern selects its primitives.',
  examples: ['default-timeouts vip web'],
  effect: 'edits',
  grammar: selection(),
  async run(ids, session) {
    const workspace = await session.workspace();
    const messages: Message[] = [];
    const advice = new Map<string, AgentMetadata>();
    for (const id of resourceIds(workspace, ids, 'primitives')) {
      const found = workspace.findResource(id);
      if (!found) messages.push({ level: 'error', text: `object ${id} does not exist` });
      else if (found.kind.name !== 'primitive') {
        messages.push({ level: 'warning', text: `element ${id} is not a primitive` });
      } else {
        const { agent } = resourceView(found.element);
        const metadata = agent && (await findAgent(agent, session.env));
        if (metadata) advice.set(id, metadata);
        else if (!agent) messages.push({ level: 'warning', text: `template for ${id} not defined` });
        else messages.push({ level: 'error', text: `${agentText(agent)}: no resource agent found for ${id}` });
      }
    }
    if (messages.length > 0) return { messages, failed: true, reason: 'not-found' };
    const remark = (text: string): void => session.say('info', text);
    workspace.edit((editor) =>
      [...advice].flatMap(([id, metadata]) => (setTimeouts(editor, id, metadata, remark) ? [id] : [])),
    );
    return undefined;
  },
});

/** @returns whether anything was changed */
function setTimeouts(editor: ConfigurationEditor, id: string, metadata: AgentMetadata, remark: Remark): boolean {
  const primitive = editor.findResource(id)?.element;
  if (!primitive) throw noSuchObject(id);
  const before = primitive.clone();
  const needed = new Set(neededOperations(primitive));
  const operations = ownOperations(editor, primitive, undefined, remark);
  const inherited = operations.elements('op').filter((op) => op.id === undefined);
  for (const op of operations.elements('op')) {
    const name = op.get('name') ?? '';
    if (!needed.delete(name) && name !== 'monitor') continue;
    const timeout = advised(metadata, name, 'timeout', { role: op.get('role') }) ?? advised(metadata, name, 'timeout');
    if (timeout !== undefined) op.set('timeout', timeout);
  }
  for (const name of needed) {
    const timeout = advised(metadata, name, 'timeout');
    if (timeout === undefined) continue;
    const op = new Element('op', { name, timeout, interval: '0' });
    op.flat.unshift('id', makeId(op, id, editor.ids));
    operations.append(op);
  }
  dropTemplateCopies(editor, primitive, inherited);
  if (operations.children.length === 0 && !before.child('operations')) operations.remove();
  assignIds(primitive, undefined, editor.ids);
  return !equal(before, primitive);
}

function neededOperations(primitive: Element): string[] {
  const { meta, isInPromotable } = resourceView(primitive);
  const migratable = mayBe(meta.get('allow-migrate'), isTrue);
  return [...BASIC_OPERATIONS, ...(isInPromotable ? PROMOTABLE : []), ...(migratable ? MIGRATABLE : [])];
}
