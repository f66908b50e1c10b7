import type { Cib } from '../document/cib.js';
import type { Editor } from '../document/editor.js';
import { sectionOf } from '../document/sections.js';
import { CibError } from '../result/error.js';
import type { Element, Node } from '../xml/element.js';
import { dropText } from '../xml/text.js';
import { type Match, select } from '../xpath/select.js';
import type { Access } from './environment.js';
import type { Request } from './request.js';

/** One request being performed. */
export interface OperationContext {
  readonly cib: Cib;
  readonly request: Request;
  /** The user's permissions; undefined if unrestricted. */
  readonly access?: Access | undefined;
}

/** Evaluate an XPath on the part of the CIB that the user may read. */
export const selectFor = ({ cib, access }: OperationContext, xpath: string): Match[] =>
  access ? access.select(xpath) : select(cib, xpath);

export interface UpdateContext extends OperationContext {
  readonly editor: Editor;
}

/** A read-only operation. Its result may share nodes with the CIB. */
export interface QueryOperation {
  readonly changes: false;
  run(work: OperationContext): Element | undefined;
}

/** An operation that edits the CIB. */
export interface UpdateOperation {
  readonly changes: true;
  /** May be part of a transaction. */
  readonly transaction: boolean;
  /** The CIB takes the input's version, which is not incremented. */
  readonly keepsVersion?: true;
  run(change: UpdateContext): void;
}

/** The input of a request. If that is a whole CIB, only the requested section. */
export function inputOf({ input, section }: Request): Element {
  const part = input?.name === 'cib' && section !== undefined ? sectionOf(input, section) : input;
  if (!part) throw new CibError('EINVAL');
  return part;
}

/** Copy a node for insertion into a CIB, without text nodes. */
export function copyOf<T extends Node>(node: T): T {
  const copy = node.clone();
  return (copy.kind === 'element' ? dropText(copy) : copy) as T;
}

/** Ignores the case of ASCII letters only. */
export function equalIgnoringCase(a: string, b: string | undefined): boolean {
  return a === b || (b !== undefined && a.length === b.length && foldCase(a) === foldCase(b));
}

/** Convert ASCII letters to lower case. */
export const foldCase = (text: string): string => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
