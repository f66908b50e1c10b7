/** What operations such as `cleanup` and `param` have in common. See docs/design/transaction.md. */

import { CibError, type ErrorCode } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { Edits } from '../workspace/merge.js';

export type RemarkCode =
  /** It only repeats the request. */
  | 'done'
  | 'note'
  | 'several-matches'
  /** A clone was changed instead of its member, or the reverse. */
  | 'other-target'
  /** A setting keeps the resource from starting. */
  | 'stays-down'
  /** Another value remains in effect. */
  | 'overridden'
  /** The reason for a refusal that force overrides. */
  | 'needs-force'
  /** The cluster was not changed, or only in part. */
  | 'skipped';

/** Something that an operation has to say, in the words of Pacemaker's tools. */
export interface Remark {
  readonly code: RemarkCode;
  /** Empty if it has only XML. */
  readonly text: string;
  readonly xml?: readonly Element[];
}

export interface OperationEdits extends Pick<Edits, 'cib' | 'erased' | 'restarted' | 'writtenStatus'> {
  /**
   * Makes the change by small requests, or through other daemons. By default, the edits are written as one patch.
   * @param wasPlanned a reviewer or a safeguard has seen the plan
   * @returns whether another daemon has changed anything, if the edits may not show that
   */
  readonly send?: ((client: CibClient, wasPlanned: boolean) => Promise<unknown>) | undefined;
}

/**
 * Derives the edits of a command from the whole CIB, which it leaves as it is. It runs again if the CIB changes before
 * the write.
 * @throws CibError if the command does not apply
 */
export type Operation = (base: Element, remarks: Remark[]) => Promise<OperationEdits> | OperationEdits;

/** A failure of the operation itself, and not of its commit. */
export class OperationFailed extends CibError {
  /** @param reason if there is more to say than the code */
  constructor(
    code: ErrorCode,
    readonly reason?: string,
  ) {
    super(code, reason);
  }
}

export interface RemarkOutput {
  readonly text: string;
  readonly errors: readonly string[];
  readonly elements: readonly Element[];
}

/** @param hasFailed leave out what the operation would have done */
export function remarkOutput(remarks: readonly Remark[], { quiet = false, hasFailed = false }): RemarkOutput {
  const hidden: RemarkCode[] = [];
  if (hasFailed && remarks.some(({ code }) => code === 'done')) hidden.push('done', 'overridden');
  if (quiet) hidden.push('needs-force', 'stays-down');
  const shown = remarks.filter(({ code }) => !hidden.includes(code));
  const isError = ({ code }: Remark): boolean => ['overridden', 'needs-force', 'skipped'].includes(code);
  const linesOf = ({ code, text }: Remark): string =>
    (quiet || text === '' ? '' : `${text}\n`) + (code === 'several-matches' ? '\n' : '');
  return {
    text: shown
      .filter((each) => !isError(each))
      .map(linesOf)
      .join(''),
    errors: shown.filter(isError).map(({ code, text }) => (code === 'overridden' ? `warning: ${text}` : text)),
    elements: shown.flatMap(({ xml = [] }) => xml),
  };
}
