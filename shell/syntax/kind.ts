import type { Element } from '../../cib/xml/element.js';
import type { ObjectKind } from '../../lib/editing/kinds.js';
import type { Reader } from '../grammar/reader.js';
import type { PrintOptions } from './text.js';
import type { Vocabulary } from './vocabulary.js';

/** What reading crm syntax needs to know of the CIB and the host. */
export interface ParseContext {
  readonly vocabulary: Vocabulary;
  /** The provider meant by an OCF agent of that type when none is named. */
  provider(type: string): string;
  /** Names of the configured nodes, sorted. */
  nodes(): readonly string[];
  /** The object of this id, if there is one, belongs to the defaults of operations. */
  isOperationDefaults(id: string): boolean;
  /** The primitive of this id, if there is one; to be looked at only. */
  primitive?(id: string): Element | undefined;
  /** Gives the text of each object as it is configured now. */
  currentTexts?(): (kind: ObjectKind, id: string) => string | undefined;
  /** Somebody types it as a command: options without a value are mistakes then. */
  readonly typed?: boolean;
}

/** The way from a configured object to a command of crm syntax, and back. Its first word is the name of the kind. */
export interface ObjectSyntax {
  readonly kind: ObjectKind;
  /** Other words it may be read by. */
  readonly aliases?: readonly string[];
  /** It takes at least so many words. */
  readonly least: number;
  /**
   * The command as its parts: the head, then what stands on lines of its own. Undefined if crm
   * syntax has no words for it.
   */
  write(element: Element, writing: PrintOptions): string[] | undefined;
  /** Read the words after the first. Resources that it holds come as elements named `REFERENCE`. */
  read(reader: Reader, reading: ParseContext): Element;
}
