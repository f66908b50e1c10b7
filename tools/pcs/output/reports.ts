import { LABELS, overrideAdvice } from '../../../lib/pcsd/report-text.js';
import { Refused } from '../cli/errors.js';

export interface Report {
  readonly severity: 'error' | 'warning' | 'deprecation' | 'info' | 'debug';
  readonly text: string;
}

/**
 * A command's errors, warnings and notices. Validation reports every error, and `check` then aborts the command before
 * it changes anything.
 */
export class Reports {
  private errors = 0;
  hasWarned = false;
  /** The words of the notices so far, which include the ids that they name. */
  readonly mentioned = new Set<string>();

  /**
   * @param forced whether --force was given, which turns forceable errors into warnings
   * @param emit receives each report immediately
   */
  constructor(
    readonly forced: boolean,
    private readonly emit: (report: Report) => void,
  ) {}

  error(text: string): void {
    this.errors++;
    this.emit({ severity: 'error', text });
  }

  /** Report an error, and abort the command. */
  fatal(text: string): never {
    this.error(text);
    throw new Refused();
  }

  /** An error that --force, or another option, turns into a warning. */
  forceableError(text: string, option = 'force', given = this.forced): void {
    if (given) this.warning(text);
    else this.error(`${text}, ${overrideAdvice(option)}`);
  }

  warning(text: string): void {
    this.hasWarned = true;
    this.emit({ severity: 'warning', text });
  }

  deprecation(text: string): void {
    this.emit({ severity: 'deprecation', text });
  }

  debug(text: string): void {
    this.emit({ severity: 'debug', text });
  }

  info(text: string): void {
    for (const word of text.split(/[\s',]+/)) this.mentioned.add(word);
    this.emit({ severity: 'info', text });
  }

  get failed(): boolean {
    return this.errors > 0;
  }

  /** How many errors were reported so far. */
  get count(): number {
    return this.errors;
  }

  /**
   * @param last the final error message; '' for none
   * @throws Refused if an error was reported
   */
  check(last?: string): void {
    if (this.failed) throw new Refused(last);
  }
}

export const formatReport = ({ severity, text }: Report): string =>
  `${severity === 'info' || severity === 'debug' ? '' : LABELS[severity]}${text}\n`;
