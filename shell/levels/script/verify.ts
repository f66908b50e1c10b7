import { CibError } from '../../../cib/result/error.js';
import { list, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { checkSettings } from '../../change/settings.js';
import { type Action, actionsOf, commandsOf } from '../../cluster-scripts/actions.js';
import type { Script, UserValues } from '../../cluster-scripts/model.js';
import { parseAssignments, resolve } from '../../cluster-scripts/parameters.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { SCRIPT_ARGUMENTS } from './arguments.js';
import { catalogOf } from './catalog.js';
import { replacementRefusal, stageStatements } from './replaced.js';

const ACTIONS = list(
  'action',
  object({
    name: text('Action type'),
    shortdesc: text(),
    longdesc: text(),
    text: text('Content that the action creates or uses'),
    nodes: text('Target nodes; empty for the default'),
  }),
);
type PlannedAction = ValueOf<typeof ACTIONS>[number];

export const VERIFY = command({
  name: 'verify',
  summary: 'Check parameters, and show what a script would do',
  help: 'A script that only changes the configuration is also checked as by `configure verify`.',
  examples: ['verify virtual-ip id=vip ip=10.0.0.1'],
  effect: 'inspects',
  grammar: SCRIPT_ARGUMENTS,
  async run({ name, parameters }, session) {
    const actions = await verifyScript(
      session,
      await (await catalogOf(session)).load(name),
      parseAssignments(parameters),
    );
    return {
      value: actions.map(({ kind, shortdesc, longdesc, text: content, nodes }) => ({
        name: kind,
        shortdesc,
        longdesc,
        text: content,
        nodes,
      })),
    };
  },
  output: ACTIONS,
  render: {
    text: (planned: readonly PlannedAction[]) =>
      planned.length === 0 ? 'OK (no actions)\n' : planned.map((action, at) => actionText(action, at + 1)).join(''),
  },
});

function actionText({ shortdesc, longdesc, text: content }: PlannedAction, number: number): string {
  const indented = (lines: string) => (lines === '' ? '' : `${lines.replace(/^/gm, '\t')}\n\n`);
  return `${number}. ${shortdesc}\n\n${indented(longdesc)}${indented(content)}`;
}

/**
 * The planned actions.
 * @throws CibError if the parameters or the resulting configuration are invalid
 */
export async function verifyScript(session: Session, script: Script, given: UserValues): Promise<Action[]> {
  const actions = actionsOf(script, resolve(script, given));
  if (actions.length > 0 && actions.every(({ kind }) => kind === 'cib')) await verifyConfiguration(session, actions);
  return actions;
}

/** Enters the statements as `run` does, with `load update`, and verifies the result without committing it. */
async function verifyConfiguration(session: Session, actions: readonly Action[]): Promise<void> {
  const { Transaction } = await import('../../../lib/editing/transaction.js');
  const { Workspace } = await import('../../../lib/editing/workspace.js');
  const client = await session.cib();
  const workspace = await Workspace.open(client);
  const transaction = new Transaction(client, workspace, { now: session.now, checks: await checkSettings(session) });
  const replaced = await stageStatements(session, workspace, actions.map(commandsOf).join(''));
  if (replaced.length > 0 && !session.options.force && !actions.some(({ force }) => force))
    throw new CibError('EEXIST', replacementRefusal(replaced.map(({ name }) => name)));
  const { violations, findings } = await transaction.verify();
  const problems = [...violations, ...findings.filter(({ level }) => level === 'error')].map(({ text }) => text);
  if (problems.length > 0) throw new CibError('EINVAL', problems[0] as string, {}, problems.slice(1));
}
