/** The commands that crmsh passes to one of Pacemaker's tools answer in the words of that tool. */
import { CibError } from '../../cib/result/error.js';
import { OperationFailed, type Remark } from '../../lib/editing/operation.js';
import { Report } from '../../tools/crm_resource/report.js';
import type { CommandResult } from '../level.js';
import type { Session } from '../session.js';
import { showOutput } from '../tool.js';

/** A failure of the operation itself, and not of its commit. */
class ToolFailure extends Error {
  constructor(readonly error: CibError) {
    super(error.message);
  }
}

/** Marks the errors of a step as the tool's. */
export async function asTool<T>(step: () => Promise<T> | T): Promise<T> {
  try {
    return await step();
  } catch (error) {
    throw error instanceof CibError ? new ToolFailure(error) : error;
  }
}

/** Shows the remarks of an operation. At the prompt, the actions and the verdict say what came of the request. */
export async function inWordsOf(
  session: Session,
  program: string,
  act: (remarks: Remark[]) => Promise<unknown>,
): Promise<CommandResult<never> | undefined> {
  const remarks: Remark[] = [];
  const show = (hasFailed: boolean, errors: readonly string[] = []): void => {
    const isAtPrompt = session.prompter !== undefined && session.isOnTerminal;
    const report = new Report(false);
    report.add(isAtPrompt ? remarks.filter(({ code }) => code !== 'done') : remarks, hasFailed);
    showOutput(session, !hasFailed, {
      text: report.text,
      elements: report.elements,
      errors: [...report.errors, ...errors],
    });
  };
  try {
    await act(remarks);
  } catch (thrown) {
    const error = thrown instanceof ToolFailure ? thrown.error : thrown;
    if (!(error instanceof CibError) || !(error !== thrown || error instanceof OperationFailed)) throw thrown;
    const reason = error instanceof OperationFailed ? `${error.message}\n` : '';
    show(true, [`${program}: ${reason}Error performing operation: ${error.exit.description}`]);
    session.answer?.failWith(error);
    return { failed: true };
  }
  show(false);
  return undefined;
}
