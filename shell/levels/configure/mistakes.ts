/** Checks the objects that a line has just staged, so that a mistake is reported there and not only by `commit`. */

import {
  type CheckFinding,
  checkObjects,
  checkTypos,
  retiredOptions,
  schemaFaults,
  withHint,
  withoutRepeats,
} from '../../../lib/editing/checks.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { isSideEffect } from '../../change/findings.js';
import { checkSettings } from '../../change/settings.js';
import type { Session } from '../../session.js';

/** Whether no later statement can fix the finding. */
const isMistake = ({ level, hint, isIncomplete }: CheckFinding): boolean =>
  !isIncomplete && (level === 'error' || hint !== undefined);

/**
 * Report the problems that the last staged edit introduced. At the prompt, a statement with a mistake is undone, so that
 * it can be corrected and entered again. A script only gets warnings: its exit status is up to `commit`.
 * @returns false if the step was undone
 */
export async function acceptStaged(session: Session, ids: ReadonlySet<string>, isStatement: boolean): Promise<boolean> {
  const { openWorkspace: workspace, options } = session;
  const isAtPrompt = session.audience.isAtPrompt;
  if (!workspace || !(isAtPrompt || (session.line > 0 && isStatement))) return true;
  const after = await findingsOn(session, workspace, ids);
  if (after.length === 0) return true;
  workspace.undo();
  const before = await findingsOn(session, workspace, ids).finally(() => workspace.redo());
  const known = new Set(before.map(({ text }) => text));
  const found = [...new Map(after.map((each) => [each.text, each])).values()].filter(({ text }) => !known.has(text));
  const mistakes = found.filter(isMistake);
  const { strict } = await checkSettings(session);
  if (!isAtPrompt || !isStatement || mistakes.length === 0 || options.force || !strict) {
    for (const finding of withoutRepeats(isAtPrompt ? found.filter((each) => !isSideEffect(each)) : mistakes))
      session.tell({ level: 'warning', code: finding.code, text: withHint(finding) });
    return true;
  }
  workspace.undo();
  session.answer?.failWith('invalid');
  for (const finding of mistakes) session.say('error', withHint(finding));
  session.say('info', 'the line was not staged; `redo` stages it anyway');
  return false;
}

async function findingsOn(session: Session, workspace: Workspace, ids: ReadonlySet<string>): Promise<CheckFinding[]> {
  const settings = await checkSettings(session);
  if (settings.frequency !== 'always') return [];
  const objects = [...ids].flatMap((id) => workspace.named(id));
  const invalid = objects.flatMap(({ element }) => [
    ...retiredOptions(element),
    ...schemaFaults(workspace.cib, element),
  ]);
  const isLocal = session.prompter === undefined;
  return [
    ...invalid,
    ...(await checkObjects({ workspace, objects, settings, isLocal })),
    ...objects.flatMap(checkTypos).map((typo) => ({ ...typo, level: 'error' as const })),
  ];
}
