import { Refused } from '../cli/errors.js';

export interface Report {
  readonly severity: 'error' | 'warning' | 'deprecation' | 'info' | 'debug';
  readonly text: string;
}

const LABELS: Readonly<Record<Report['severity'], string>> = {
  error: 'Error: ',
  warning: 'Warning: ',
  deprecation: 'Deprecation Warning: ',
  info: '',
  debug: '',
};

/**
 * What a command has to say beside its answer. All that is wrong is said at once: checks report it, and
 * `check` ends the command before anything is changed.
 */
export class Reports {
  private errors = 0;

  /**
   * @param forced --force was given: what it overrides is a warning
   * @param say is told of each report as it comes
   */
  constructor(
    readonly forced: boolean,
    private readonly say: (report: Report) => void,
  ) {}

  error(text: string): void {
    this.errors++;
    this.say({ severity: 'error', text });
  }

  /** Something that --force overrides, or another option. */
  objection(text: string, option = 'force', given = this.forced): void {
    if (given) this.warning(text);
    else this.error(`${text}, use --${option} to override`);
  }

  warning(text: string): void {
    this.say({ severity: 'warning', text });
  }

  /** What was typed will be gone one day. */
  deprecation(text: string): void {
    this.say({ severity: 'deprecation', text });
  }

  debug(text: string): void {
    this.say({ severity: 'debug', text });
  }

  info(text: string): void {
    this.say({ severity: 'info', text });
  }

  get failed(): boolean {
    return this.errors > 0;
  }

  /** How many errors were reported so far. */
  get count(): number {
    return this.errors;
  }

  /**
   * @param last what is said then; '' if the errors say it all
   * @throws Refused if an error was reported
   */
  check(last?: string): void {
    if (this.failed) throw new Refused(last);
  }
}

export const lineOf = ({ severity, text }: Report): string => `${LABELS[severity]}${text}\n`;
