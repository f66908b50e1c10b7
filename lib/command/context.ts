import type { Sleep } from '../clients/cib/changes.js';
import type { CibClient } from '../clients/cib/client.js';
import type { ask } from '../clients/pcsd/request.js';
import type { PcsdHost } from '../pcsd/host.js';
import type { Daemons } from './daemons.js';

/** What a command may know of the world: handed in, so that commands run in-process under test. */
export interface Context extends Daemons {
  /** Name it was called by, for messages. */
  readonly program: string;
  /** The same with the path that was given, if any. */
  readonly invoked?: string;
  /** Words as given, for the `request` of XML output. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly format: 'text' | 'xml' | 'json' | 'html' | 'console' | 'none';
  /** Times -V was given. */
  readonly verbosity: number;
  /** Standard output is a terminal: colours and tables are welcome. */
  readonly terminal: boolean;
  now(): Date;
  /** Let so many milliseconds pass; real ones, if this is absent. */
  sleep?: Sleep;
  /** Sends a request to pcsd; over HTTPS, if this is absent. */
  readonly askPcsd?: typeof ask | undefined;
  /** This host as pcsd's handlers see it; the real one, if this is absent. */
  readonly pcsdHost?: PcsdHost | undefined;
  /** Replaces the line of progress; an empty text erases it. Absent unless standard error is a terminal. */
  readonly progress?: ((text: string) => void) | undefined;
  /** Command line of the program that runs this one, where that can be told. */
  caller?(): readonly string[];
  /** All of standard input. */
  stdin(): Promise<string>;
  /** Immediate output, for what must appear before the outcome (progress, prompts, log lines). */
  write(text: string): void;
  warn(text: string): void;
  /**
   * A log line on stderr, in Pacemaker's form `(SOURCE) 	LEVEL: TEXT`, shown when PCMK_stderr or -V ask for
   * its level.
   */
  log(level: LogLevel, source: string, text: string): void;
  /** The CIB this process is to work on: CIB_file, CIB_shadow or the live daemon. */
  cib(): Promise<CibClient>;
}

export const LOG_LEVELS = ['critical', 'error', 'warning', 'notice', 'info', 'debug', 'trace'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];
