import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { define } from '../../../lib/editing/edits.js';
import type { Configuration, Workspace } from '../../../lib/editing/workspace.js';
import { object, text } from '../../../lib/shape/shape.js';
import { plainWords } from '../../grammar/words.js';
import { command } from '../../level.js';
import { readObject } from '../../syntax/read.js';
import { level } from '../define.js';
import { selection, selectionOf } from '../resource-selection.js';
import { selectResources } from '../selector.js';

const PRIMITIVES = selection({ expectation: selectionOf((sources) => sources.ids('primitive')) });

/** @throws CibError unless every id names a primitive */
function primitivesOf(configuration: Configuration, ids: readonly string[]): Element[] {
  return ids.map((id) => {
    const found = configuration.findResource(id);
    if (!found) throw new CibError('ENXIO', `Object not found: ${id}`);
    if (found.kind.name !== 'primitive') throw new CibError('EINVAL', `Object not primitive: ${id}`);
    return found.element;
  });
}

/** The first unused id among `<prefix>1`, `<prefix>2` and so on. */
function unusedId(workspace: Workspace, prefix: string): string {
  for (let count = 1; ; count++) if (!workspace.ids.has(`${prefix}${count}`)) return `${prefix}${count}`;
}

const TEMPLATE = command({
  name: 'template',
  summary: 'Create a resource template from primitives that share an agent',
  examples: ['template web1 web2'],
  effect: 'edits',
  grammar: PRIMITIVES,
  skill: 'administrator',
  async run(words, session) {
    const workspace = await session.workspace();
    const ids = selectResources(workspace, words, 'named');
    const primitives = primitivesOf(workspace, ids);
    if (primitives.every((primitive) => primitive.has('template'))) return undefined;
    const [first] = primitives as [Element];
    const agents = new Set(primitives.map((primitive) => JSON.stringify(resourceView(primitive).agent)));
    if (agents.size !== 1 || primitives.some((primitive) => primitive.has('template'))) {
      throw new CibError('EINVAL', 'Cannot template the given primitives');
    }
    const name = unusedId(workspace, `template-${first.get('type')?.toLowerCase()}-`);
    workspace.edit((editor) => {
      const template = new Element('template', { id: name });
      for (const attribute of ['class', 'provider', 'type']) {
        const value = first.get(attribute);
        if (value !== undefined) template.set(attribute, value);
      }
      editor.section('resources').append(template);
      for (const primitive of primitivesOf(editor, ids)) {
        for (const attribute of ['class', 'provider', 'type']) primitive.unset(attribute);
        primitive.set('template', name);
      }
      editor.reindex();
      return [name, ...ids];
    });
    return { messages: [{ level: 'info', text: `Template created: ${name}` }] };
  },
});

const WEAK_BOND = command({
  name: 'weak-bond',
  aliases: ['weak_bond'],
  summary: 'Colocate resources without making them depend on each other',
  help: 'Creates a dummy resource and colocates the others with it, so that none of them depends on another.',
  examples: ['weak-bond web db'],
  effect: 'edits',
  grammar: PRIMITIVES,
  skill: 'administrator',
  async run(words, session) {
    const workspace = await session.workspace();
    const ids = selectResources(workspace, words, 'named');
    if (ids.length < 2) throw new CibError('EINVAL', 'Need at least two arguments');
    primitivesOf(workspace, ids);
    const constraint = unusedId(workspace, 'place-constraint-');
    const dummy = unusedId(workspace, 'place-dummy-');
    session.narrate(
      `Create weak bond / independent colocation\nThe following elements will be created:\n   * Colocation constraint, ID: ${constraint}\n   * Dummy resource, ID: ${dummy}\n`,
    );
    if (session.canAsk && !(await session.ask('Create resources?'))) return { failed: true, reason: 'refused' };
    const statements = [
      ['primitive', dummy, 'ocf:heartbeat:Dummy'],
      ['colocation', constraint, 'inf:', '(', ...ids, ')', dummy],
    ];
    const parseContext = await session.parseContextOf(workspace);
    workspace.edit((editor) =>
      statements.flatMap((words) => define(editor, readObject(plainWords(words), parseContext)).changed),
    );
    return session.answer && { value: { constraint, dummy } };
  },
  output: object({ constraint: text('ID of the created object'), dummy: text('ID of the created object') }),
});

export const ASSIST = level({
  name: 'assist',
  edits: true,
  summary: 'Assistants for multi-step configuration changes',
  help: 'Each command stages changes to several configuration objects at once.',
  entries: [TEMPLATE, WEAK_BOND],
});
