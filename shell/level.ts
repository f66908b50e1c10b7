import type { Element } from '../cib/xml/element.js';
import type { Goal } from '../lib/editing/live/goals.js';
import type { Shape } from './answer/shape.js';
import type { Grammar } from './grammar/argument.js';
import type { Word } from './grammar/words.js';
import type { Help } from './help.js';
import type { Session } from './session.js';

export interface Message {
  readonly level: 'error' | 'warning' | 'info';
  readonly text: string;
}

/** A command's result, before rendering. */
export interface CommandResult<Value = unknown> {
  /** Plain data: the `result` of `-o json`. */
  readonly value?: Value;
  readonly messages?: readonly Message[];
  readonly failed?: boolean;
  /** The exit status of a single command; by default 0 or 1. */
  readonly status?: number;
  /** The command changed the level, so the previous one is not restored. */
  readonly moved?: boolean;
  /** The shell exits. */
  readonly quits?: boolean;
  /** The user has accepted any interruption of resources, and is not asked again. */
  readonly agreed?: boolean;
  /** With --wait, the command fails unless the idle cluster has reached these. */
  readonly goals?: readonly Goal[];
}

/** Renderers for a result. JSON needs none, strings print as they are, and XML defaults to the shape's rendering. */
export interface Render<Value> {
  text?(value: Value, session: Session): string;
  xml?(value: Value, session: Session): readonly Element[];
}

/** A command's table entry. */
// biome-ignore lint/suspicious/noExplicitAny: a table holds commands of every input and value
export interface Command<Input = any, Value = any> {
  readonly name: string;
  /** Other names, accepted with a deprecation warning. */
  readonly aliases?: readonly string[];
  /** One line. */
  readonly summary: string;
  /** Paragraphs of help. */
  readonly help?: string;
  /** Help on the arguments that precede `--help`; undefined for the command's own. */
  helpOn?(words: readonly string[]): Promise<Help | undefined>;
  /** Whole command lines. */
  readonly examples?: readonly string[];
  readonly grammar: Grammar<Input>;
  /** The rest of the line is one verbatim argument, including quotes. */
  readonly raw?: boolean;
  /** Split the arguments again, where shell quoting does not fit their syntax. */
  split?(words: readonly Word[], line: string): readonly Word[];
  /** It may start a transition, so --wait applies. */
  readonly waits?: boolean;
  /** Works on a running cluster only. */
  readonly needsLive?: boolean;
  /** The exit status for a usage error; 1 by default. */
  readonly misuse?: number;
  /** The minimum `core.skill_level`. */
  readonly skill?: 'administrator' | 'expert';
  /**
   * Whether these arguments make it an edit of the configuration, at a level that `edits`. By default it is one if
   * it has no `output`, or with `set`, `delete` or `edit` among its arguments.
   */
  edits?(words: readonly string[]): boolean;
  readonly hidden?: boolean;
  /** A command of the top level that also runs at any other, because it takes a command line of that level. */
  readonly everywhere?: true;
  /** It stages one statement, which is checked at once and can be typed again if it is refused. */
  readonly isStatement?: boolean;
  /** For completion: its arguments are command paths, or also help topics. */
  readonly explains?: 'commands' | 'topics';
  /** The shape of its result; absent if it prints none. */
  readonly output?: Shape;
  readonly render?: Render<Value>;
  run(input: Input, session: Session): Promise<CommandResult<Value> | undefined> | CommandResult<Value> | undefined;
}

/** A nested level, loaded when it is entered. */
export interface Sublevel {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly summary: string;
  load(): Promise<Level>;
}

export type Entry = Command | Sublevel;

export interface Level {
  readonly name: string;
  readonly summary: string;
  /** Paragraphs of help. */
  readonly help: string;
  readonly entries: readonly Entry[];
  /** Its commands edit the configuration: a shadow copy then counts as edited, even if they fail or change nothing. */
  readonly edits?: boolean;
  /** @throws CibError if the level cannot be used now */
  enter?(session: Session): Promise<void>;
  /**
   * Called on leaving the level.
   * @param passing it was entered for a single command, so do not ask whether to commit
   * @param agreed the user has accepted any interruption of resources
   * @returns false on failure
   */
  leave?(session: Session, passing: boolean, agreed?: boolean): Promise<boolean>;
}

export const isLevel = (entry: Entry): entry is Sublevel => 'load' in entry;

/** Infers the types of a table entry. */
export const command = <Input, Value>(entry: Command<Input, Value>): Command<Input, Value> => entry;
