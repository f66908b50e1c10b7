import type { Element } from '../../cib/xml/element.js';
import type { ObjectKind } from '../../lib/editing/objects.js';
import type { Reader } from '../grammar/reader.js';
import type { PrintOptions } from './text.js';
import type { Vocabulary } from './vocabulary.js';

/** The information about the CIB and the host that the parser needs. */
export interface ParseContext {
  readonly vocabulary: Vocabulary;
  /** The default provider for an OCF agent type. */
  provider(type: string): string;
  /** Names of the configured nodes, sorted. */
  nodes(): readonly string[];
  /** Whether the id belongs to an existing set of operation defaults. */
  isOperationDefaults(id: string): boolean;
  /** The existing primitive with this id. The caller must not modify it. */
  primitive?(id: string): Element | undefined;
  /** Returns a function that looks up the current crm syntax of an object, unless that cannot be the statement. */
  currentTexts?(): (kind: ObjectKind, id: string, statement: string) => string | undefined;
  /** The statement is a command, not part of a file, so an option without a value is an error. */
  readonly typed?: boolean;
}

/** The printer and parser for one kind of object. A statement starts with the kind's name. */
export interface ObjectSyntax {
  readonly kind: ObjectKind;
  /** Alternative keywords. */
  readonly aliases?: readonly string[];
  /** The keywords of its own that can follow the first word, for editors. */
  readonly keywords?: readonly string[];
  readonly minArguments: number;
  /** The statement's first line and continuation lines; undefined if crm syntax cannot express the element. */
  write(element: Element, printOptions: PrintOptions): string[] | undefined;
  /** Parse the words after the keyword. Members are returned as `REFERENCE` elements. */
  read(reader: Reader, context: ParseContext): Element;
}
