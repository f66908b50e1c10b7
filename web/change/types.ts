import { resourceView, settingsOf } from '../../cib/view/view.js';
import { findAgent } from '../../lib/agents/read.js';
import { agentOf } from '../../lib/editing/checks.js';
import { changedObjects, PRIMITIVE } from '../../lib/editing/objects.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { ownValues, typeMistake } from '../../shell/source/parameters.js';

/** The new values that the editor marks, because their agent takes an integer, or lists the values. */
export async function mistypedValues({ base, cib, renames }: Edits): Promise<string[]> {
  const mistakes: string[] = [];
  for (const { id, kind, change, element, earlier } of changedObjects(base, cib, renames)) {
    const agent = kind === PRIMITIVE && change !== 'delete' && agentOf(resourceView(element));
    const parameters = agent ? (await findAgent(agent, process.env))?.parameters : undefined;
    const before = new Map(earlier && settingsOf(earlier.element, 'instance_attributes').values());
    for (const { name, value } of parameters ? ownValues(element) : []) {
      const parameter = parameters?.find(
        (each) => each.name === name && (each.type === 'integer' || each.type === 'select'),
      );
      const mistake = before.get(name) !== value && typeMistake({ id, name, value, parameter });
      if (mistake) mistakes.push(mistake);
    }
  }
  return mistakes;
}
