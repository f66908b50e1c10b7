import { Element } from '../../../cib/xml/element.js';
import { type AgentMetadata, advised } from '../../../lib/agents/metadata.js';
import { agentText } from '../../../lib/agents/name.js';
import { agentOf, metadataOf } from '../../../lib/editing/checks/agents.js';
import { makeId } from '../../../lib/editing/identity.js';
import { noSuchObject } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace/configuration.js';
import { isPromotable } from '../../../lib/editing/workspace/meta.js';
import { withTemplate } from '../../../lib/editing/workspace/template.js';
import { many, word } from '../../grammar/argument.js';
import { fromWorld } from '../../grammar/expectation.js';
import { command, type Message } from '../../level.js';

const ALWAYS = ['start', 'stop'];
const PROMOTABLE = ['promote', 'demote'];
const MIGRATABLE = ['migrate_to', 'migrate_from'];

export const DEFAULT_TIMEOUTS = command({
  name: 'default-timeouts',
  aliases: ['default_timeouts'],
  summary: 'Set operation timeouts to the values that the agent advises',
  help: 'Missing operations are added with their advised timeouts.',
  examples: ['default-timeouts vip web'],
  grammar: many(word(fromWorld('<primitive>', (world) => world.ids('primitive'))), 1),
  async run(ids, session) {
    const workspace = await session.workspace();
    const messages: Message[] = [];
    const advice = new Map<string, AgentMetadata>();
    for (const id of ids) {
      const found = workspace.findResource(id);
      if (!found) messages.push({ level: 'error', text: `object ${id} does not exist` });
      else if (found.kind.name !== 'primitive') {
        messages.push({ level: 'warning', text: `element ${id} is not a primitive` });
      } else {
        const resource = withTemplate(workspace, found.element);
        const metadata = resource && (await metadataOf(agentOf(resource), session.env));
        if (metadata) advice.set(id, metadata);
        else if (!resource) messages.push({ level: 'warning', text: `template for ${id} not defined` });
        else {
          const text = `${agentText(agentOf(resource))}: no resource agent found for ${id}`;
          messages.push({ level: 'error', text });
        }
      }
    }
    if (advice.size > 0) {
      workspace.editInPlace((editor) =>
        [...advice].flatMap(([id, metadata]) => (takeAdvice(editor, id, metadata) ? [id] : [])),
      );
    }
    return { messages, failed: messages.length > 0 };
  },
});

/** @returns whether anything was changed */
function takeAdvice(editor: ConfigurationEditor, id: string, metadata: AgentMetadata): boolean {
  const primitive = editor.findResource(id)?.element;
  if (!primitive) throw noSuchObject(id);
  const needed = new Set(neededOperations(primitive));
  let changed = false;
  const own = primitive.child('operations');
  for (const op of own?.elements('op') ?? []) {
    const name = op.get('name') ?? '';
    if (!needed.delete(name) && name !== 'monitor') continue;
    const timeout = advised(metadata, name, 'timeout', { role: op.get('role') }) ?? advised(metadata, name, 'timeout');
    if (timeout === undefined || op.get('timeout') === timeout) continue;
    editor.set(op, 'timeout', timeout);
    changed = true;
  }
  for (const name of needed) {
    const timeout = advised(metadata, name, 'timeout');
    if (timeout === undefined) continue;
    const op = new Element('op', { name, timeout, interval: '0' });
    op.flat.unshift('id', makeId(op, id, editor.ids));
    editor.insert(editor.childOf(primitive, 'operations'), op);
    changed = true;
  }
  return changed;
}

const metaOf = (resource: Element, name: string): string | undefined =>
  [...resource.elements('meta_attributes')]
    .flatMap((set) => [...set.elements('nvpair')])
    .find((pair) => pair.get('name') === name)
    ?.get('value');

function neededOperations(primitive: Element): string[] {
  const { parent } = primitive;
  const promotable = parent !== null && isPromotable(parent);
  const migratable = metaOf(primitive, 'allow-migrate') === 'true';
  return [...ALWAYS, ...(promotable ? PROMOTABLE : []), ...(migratable ? MIGRATABLE : [])];
}
