/** The commands that crmsh passes to one of Pacemaker's tools answer in the words of that tool. */

import type { PairPlace } from '../../lib/command/option-values.js';
import { OperationFailed, type Remark, remarkOutput } from '../../lib/editing/operations.js';
import type { CommandResult } from '../level.js';
import type { Session } from '../session.js';
import { showOutput } from '../tool.js';
import { reportingOf } from './options.js';

/** The commit's checks report only a value that is new. */
export async function warnOfValue(
  session: Session,
  program: string,
  place: PairPlace,
  name: string,
  value: string,
): Promise<void> {
  if (session.messages.hasFound('value-invalid')) return;
  const { warnOfInvalidValue } = await import('../../lib/command/option-values.js');
  warnOfInvalidValue(
    { program, warn: (text) => showOutput(session, true, { errors: [text.trimEnd()] }) },
    place,
    name,
    value,
  );
}

/** Shows the remarks of an operation. At the prompt, the actions and the verdict say what came of the request. */
export async function inWordsOf(
  session: Session,
  program: string,
  act: (remarks: Remark[]) => Promise<unknown>,
): Promise<CommandResult<never> | undefined> {
  const remarks: Remark[] = [];
  const show = (hasFailed: boolean, errors: readonly string[] = []): void => {
    const output = remarkOutput(
      reportingOf(session) === 'prompt' ? remarks.filter(({ code }) => code !== 'done') : remarks,
      { hasFailed },
    );
    showOutput(session, !hasFailed, { ...output, errors: [...output.errors, ...errors] });
  };
  try {
    await act(remarks);
  } catch (error) {
    if (!(error instanceof OperationFailed)) throw error;
    const reason = error.reason === undefined ? '' : `${error.reason}\n`;
    show(true, [`${program}: ${reason}Error performing operation: ${error.exit.description}`]);
    session.answer?.failWith(error);
    return { failed: true };
  }
  show(false);
  return undefined;
}
