import type { Element } from '../cib/xml/element.js';
import type { Shape, ValueOf } from '../lib/shape/shape.js';
import type { Goal } from '../lib/waiting/waiting.js';
import type { Reason } from './answer/reason.js';
import type { Effect } from './effect.js';
import type { Grammar } from './grammar/argument.js';
import type { Word } from './grammar/words.js';
import type { Help } from './help.js';
import type { Session } from './session.js';

export interface Message {
  readonly level: 'error' | 'warning' | 'info';
  readonly text: string;
  /** For a finding of verification: its code, and the id of its object. */
  readonly code?: string | undefined;
  readonly object?: string | undefined;
  /** Absent if everybody gets it. */
  readonly only?: 'terminal' | 'program';
}

/** A command's result, before rendering. */
export interface CommandResult<Value = unknown> {
  /** Plain data: the `result` of `-o json`. */
  readonly value?: Value;
  /** The text that a terminal gets instead of the value's. */
  readonly onTerminal?: (() => string | Promise<string>) | undefined;
  readonly messages?: readonly Message[];
  readonly failed?: boolean;
  /** Why it failed, if it did and no reported CibError or tool says so. */
  readonly reason?: Reason;
  /** The exit status of a single command; by default 0 or 1. */
  readonly status?: number;
  /** The command changed the level, so the previous level is not restored. */
  readonly changedLevel?: boolean;
  /** The shell exits. */
  readonly quits?: boolean;
  /** The user has accepted any interruption of resources, and is not asked again. */
  readonly acceptsInterruption?: boolean;
  /** With --wait or --follow, the command fails unless these goals are met once the cluster is idle. */
  readonly goals?: readonly Goal[];
  /** The verdict requires these primitives to run, also those that the line does not change. */
  readonly declared?: readonly string[];
}

/** Renderers for a result. By default, a string prints as it is, a list one item per line, and XML by its shape. */
export interface Render<Value> {
  text?(value: Value, session: Session): string;
  /** Follows the text on stderr. */
  note?(value: Value): string | undefined;
  xml?(value: Value, session: Session): readonly Element[];
}

/** A value that no output or record may show. Neither do they show the words after it. */
export interface SecretArgument {
  readonly name: string;
  /** Absent if the command asks for it. */
  readonly value: string | undefined;
  /** `NAME`, or `NAME=VALUE`. */
  readonly nameWord: Word;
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
  /** Help on the arguments that precede `--help`; undefined selects the command's general help. */
  helpOn?(words: readonly string[]): Promise<Help | undefined>;
  /** Whole command lines. */
  readonly examples?: readonly string[];
  readonly grammar: Grammar<Input>;
  /** What it does. It gets only the CIB, daemons and hosts that this allows. */
  readonly effect: Effect | ((input: Input) => Effect);
  /** Its argument is XML, JSON or a command, in which crm colours nothing and finds no pipe. */
  readonly raw?: boolean;
  /** The secret among its arguments. A faulty line then shows none of them, so the grammar's problems must quote none. */
  secretIn?(input: Input): SecretArgument | undefined;
  /** The journal has only its name if it runs in a script or at the prompt. */
  readonly recordsNoArguments?: true;
  /** Split the arguments again, where shell quoting does not fit their syntax. */
  split?(words: readonly Word[], line: string): readonly Word[];
  /** Works on a running cluster only. */
  readonly needsLive?: boolean;
  /** Its result depends on the status section, which is outdated in a shadow copy. */
  readonly readsStatus?: boolean;
  /** The exit status for a usage error; 1 by default. */
  readonly usageExitStatus?: number;
  /** The minimum `core.skill_level`. */
  readonly skill?: 'administrator' | 'expert';
  readonly hidden?: boolean;
  /** Not in crmsh, whose commands keep their abbreviations. The commands of a level that has this mark need none. */
  readonly later?: true;
  /** A top-level command that is available at every level, because its argument is a command of the current level. */
  readonly everywhere?: true;
  /** The command stages one statement, which is checked immediately and can be re-entered if rejected. */
  readonly isStatement?: boolean;
  /** For completion: its arguments are command paths, or also help topics. */
  readonly argumentCompletion?: 'commands' | 'topics';
  /** The shape of its result; absent if it prints none. */
  readonly output?: Shape;
  readonly render?: Render<Value>;
  /** Its result is stored text, or is masked by name. It is then not searched for secrets, and stays byte for byte. */
  readonly printsData?: true | ((input: Input) => boolean);
  /** Corrects the result for JSON and XML if the edit is then rejected, or its commit fails. */
  ifRejected?(value: Value): Value;
  run(input: Input, session: Session): Promise<CommandResult<Value> | undefined> | CommandResult<Value> | undefined;
}

/** A nested level, loaded when it is entered. */
export interface Sublevel {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly summary: string;
  /** As for a command. */
  readonly later?: true;
  load(): Promise<Level>;
}

export type Entry = Command | Sublevel;

export interface Level {
  readonly name: string;
  readonly summary: string;
  /** Paragraphs of help. */
  readonly help: string;
  readonly entries: readonly Entry[];
  /**
   * Its commands are expected to edit the CIB. So a mistyped one marks a shadow copy as edited, and a document says
   * whether anything has changed.
   */
  readonly edits?: boolean;
  /** @throws CibError if the level cannot be used now */
  enter?(session: Session): Promise<void>;
  /**
   * Called on leaving the level.
   * @param isSingleCommand the level was entered for a single command, so do not ask whether to commit
   * @param acceptsInterruption the user has accepted any interruption of resources
   * @returns false on failure
   */
  leave?(session: Session, isSingleCommand: boolean, acceptsInterruption?: boolean): Promise<boolean>;
}

export const isLevel = (entry: Entry): entry is Sublevel => 'load' in entry;

export const effectOf = <Input>({ effect }: Command<Input>, input: Input): Effect =>
  typeof effect === 'string' ? effect : effect(input);

/** Infers the types of a table entry, and checks that its value has the shape of `output`, or is text to print. */
export const command = <Input, Value extends ValueOf<Output> | string, Output extends Shape = Shape>(
  entry: Command<Input, Value> & { readonly output?: Output },
): Command<Input, Value> => entry;

/** Whether a dry run of the command can have a plan as its result. */
export const mayEdit = ({ effect }: Pick<Command, 'effect'>): boolean =>
  effect === 'edits' || typeof effect === 'function';
