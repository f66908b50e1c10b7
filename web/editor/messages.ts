/** What the page's editor and its server exchange. Lines and characters count from 0. */
import type { Position, Range } from 'vscode-languageserver';
import type { Choices, DraftConflict } from '../change/request.js';

/** A text as it was opened. */
export interface OpenedText {
  /** Names the configuration that the text was printed from. */
  readonly version: string;
  /** Passwords are masked. */
  readonly text: string;
}

export interface EditedText extends OpenedText {
  /** The object that was opened, with its members and constraints; absent for the whole configuration. */
  readonly id?: string | undefined;
  /** The cursor, for completion and help. */
  readonly position?: Position;
  /** For the conflicts with the changes since the text was opened. */
  readonly choices?: Choices | undefined;
}

export interface TextFinding {
  readonly range: Range;
  readonly severity: 'error' | 'warning' | 'note';
  readonly message: string;
  /** The text that was probably meant. */
  readonly replacement?: string | undefined;
}

export interface Marks {
  readonly colours: readonly (readonly [line: number, character: number, length: number, type: string])[];
  readonly findings: readonly TextFinding[];
}

export interface Suggestion {
  readonly label: string;
  /** It replaces the text from here to the cursor. */
  readonly start: Position;
  readonly text: string;
  readonly about?: string | undefined;
  readonly help?: string | undefined;
}

/** A kind of statement, from the shell's help. */
export interface StatementHelp {
  readonly name: string;
  readonly summary: string;
  readonly examples: readonly string[];
}

export interface TextError {
  readonly text: string;
  readonly line?: number;
}

export type Saved =
  | {
      readonly kind: 'saved';
      readonly remarks: readonly string[];
      /** The new id of the opened object, or an empty one if it was deleted. */
      readonly successor?: string;
    }
  | { readonly kind: 'invalid'; readonly errors: readonly TextError[] }
  | { readonly kind: 'conflict'; readonly conflicts: readonly DraftConflict[] };
