import { readAgent } from '../agents/agent.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { prepareWait } from '../cli/wait.js';
import { parsePrimitive } from '../resource/create-words.js';
import {
  checkedPrimitive,
  primitiveElement,
  setDisabled,
  startsDisabled,
  withUnfencing,
} from '../resource/primitive.js';

/** `pcs stonith create` */
export async function create([id, type, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined || type === undefined) throw new CommandLineError();
  const given = parsePrimitive(words);
  const { reports } = context;
  const wait = prepareWait(context);
  if (type.includes(':')) {
    reports.fatal(
      `Invalid stonith agent name '${type}'. Agent name cannot contain the ':' character, do not use the 'stonith:' prefix. List of agents can be obtained by using command 'pcs stonith list'.`,
    );
  }
  const agent = await readAgent(context, { standard: 'stonith', type });
  if (agent.problem !== undefined) reports.forceableError(agent.problem);
  reports.check();
  wait.check();
  const meta = withUnfencing(agent, given.meta);
  const workspace = await context.workspace();
  const device = await checkedPrimitive(context, workspace.cib, { id, agent, ...given, meta });
  await context.commitEdit(workspace, (editor) => {
    const element = editor.section('resources').append(primitiveElement(editor, device));
    if (context.has('disabled')) setDisabled(editor, element, true);
    return [id];
  });
  await wait.done([id], !startsDisabled(context, meta));
}
