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

/** What a command found or did, before it is shown. */
export interface CommandResult<Value = unknown> {
  /** Plain data: the `result` of `-o json`. */
  readonly value?: Value;
  readonly messages?: readonly Message[];
  /** It did not do what was asked. */
  readonly failed?: boolean;
  /** Exit status if this is all that is done; 0 or 1 if absent. */
  readonly status?: number;
  /** The session stays at the level that the command went to; after others it is where it was. */
  readonly moved?: boolean;
  /** The shell is to be left. */
  readonly quits?: boolean;
  /** The user has said that it is to be done whatever it interrupts: nobody is asked again. */
  readonly agreed?: boolean;
  /** With --wait, the command fails unless the idle cluster has reached these. */
  readonly goals?: readonly Goal[];
}

/** How a value looks; JSON is the value itself. Strings need no text renderer, and XML can be made by the shape. */
export interface Render<Value> {
  text?(value: Value, session: Session): string;
  xml?(value: Value, session: Session): readonly Element[];
}

/** One command: everything about it is in its table entry. */
// biome-ignore lint/suspicious/noExplicitAny: a table holds commands of every input and value
export interface Command<Input = any, Value = any> {
  readonly name: string;
  /** Other names; those in `old` are accepted with a remark. */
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
  /** The rest of the line is taken as it is, quotes and all. */
  readonly raw?: boolean;
  /** Split the arguments again, where shell quoting does not fit their syntax. */
  split?(words: readonly Word[], line: string): readonly Word[];
  /** Takes its effect in the cluster, so that --wait applies. */
  readonly waits?: boolean;
  /** Works on a running cluster only. */
  readonly needsLive?: boolean;
  /** Exit status if its words cannot be understood; 1 if absent. */
  readonly misuse?: number;
  /** For users of at least this much skill, where options make a difference; all if absent. */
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
  /** What its arguments name: commands with the levels they are in, or topics, too. */
  readonly explains?: 'commands' | 'topics';
  /** What its value is made of; a command without has none, and does not print. */
  readonly output?: Shape;
  readonly render?: Render<Value>;
  run(input: Input, session: Session): Promise<CommandResult<Value> | undefined> | CommandResult<Value> | undefined;
}

/** A level below another: loaded when it is entered. */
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
   * The level is left.
   * @param passing for a single command, so that nobody is asked whether to commit
   * @param agreed the user has said that whatever is interrupted may be
   * @returns false if something went wrong
   */
  leave?(session: Session, passing: boolean, agreed?: boolean): Promise<boolean>;
}

export const isLevel = (entry: Entry): entry is Sublevel => 'load' in entry;

/** Lets an entry be written down with its types inferred. */
export const command = <Input, Value>(entry: Command<Input, Value>): Command<Input, Value> => entry;
