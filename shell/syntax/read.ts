import { pastedReportAdvice } from '../../cib/document/pasted.js';
import { CibError, inFile, throwAll } from '../../cib/result/error.js';
import { Comment, Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import {
  type DraftObject,
  FENCING_TOPOLOGY,
  idOf,
  kindOf,
  NODE,
  type ObjectKind,
  OP_DEFAULTS,
  type PlacedDraft,
  PRIMITIVE,
  RSC_DEFAULTS,
} from '../../lib/editing/objects.js';
import { asWritten, located, SyntaxFault } from '../grammar/fault.js';
import { KEYWORD_FROM_VARIABLE, Reader } from '../grammar/reader.js';
import {
  checkExpansion,
  mapAttributes,
  mayUseVariables,
  substituteAttributes,
  substituteWords,
  unescaped,
  type Variables,
} from '../grammar/variables.js';
import { type LogicalLine, logicalLines, splitWords, type Word } from '../grammar/words.js';
import { storedComment } from './comment.js';
import { refuseDetached, type SourceLine, withoutDetached } from './detached.js';
import type { ParseContext } from './kind.js';
import { syntaxOfWord } from './kinds.js';
import { newMonitor, readMonitor } from './monitor.js';
import { vocabularyOf } from './vocabulary.js';

/**
 * Read `primitive d Dummy …`.
 * @throws SyntaxFault
 */
export function readObject(words: readonly Word[], context: ParseContext, reader = new Reader(words)): DraftObject {
  const keyword = words[0]?.text.toLowerCase() ?? '';
  if (keyword === 'xml') return readXml(words, context);
  const syntax = syntaxOfWord(keyword);
  if (!syntax) throw new SyntaxFault('Unknown command', words, 0, '');
  reader.any({ title: keyword });
  if (reader.left < syntax.minArguments) reader.fail(`Expected at least ${syntax.minArguments} arguments`, 0);
  const element = syntax.read(reader, context);
  reader.finish();
  return { kind: syntax.kind, element };
}

/** The layout does not depend on the cluster, so any node and provider will do. */
export const ANY_CLUSTER: ParseContext = {
  vocabulary: vocabularyOf(undefined),
  provider: () => 'heartbeat',
  nodes: () => ['node'],
  isOperationDefaults: () => false,
};

function readXml(words: readonly Word[], context: ParseContext): DraftObject {
  if (words.length < 2) throw new SyntaxFault('Expected XML data', words, 1);
  const text = words
    .slice(1)
    .map((word) => word.text)
    .join(' ');
  try {
    const parsed = parseXml(text);
    const wrapped = ['rsc_defaults', 'op_defaults'].includes(parsed.name) ? parsed.child('meta_attributes') : parsed;
    const kind = wrapped && (kindOf(wrapped) ?? kindOfDefaults(wrapped, context));
    if (!kind) throw new CibError('EINVAL', `Element ${parsed.name} not recognized`);
    if (wrapped !== parsed && parsed.elements().length > 1) {
      throw new CibError('EINVAL', `Expected one set in ${parsed.name}: write an xml statement for each`);
    }
    return { kind, element: wrapped };
  } catch (error) {
    if (error instanceof CibError) throw new SyntaxFault(error.message, words, 1);
    throw error;
  }
}

/** Defaults are shown without their section, so infer it from the existing set or from the attribute names. */
export function kindOfDefaults(
  set: Element,
  { isOperationDefaults, vocabulary }: ParseContext,
): ObjectKind | undefined {
  if (set.name !== 'meta_attributes') return undefined;
  const names = [...set.elements('nvpair')].map((nvpair) => nvpair.get('name') ?? '');
  const isOpDefaults = isOperationDefaults(set.id ?? '') || names.some((name) => vocabulary.opAttributes.has(name));
  return isOpDefaults ? OP_DEFAULTS : RSC_DEFAULTS;
}

/** A text of statements. A line that starts with `#` is a comment on the next statement. */
export interface SourceText {
  readonly text: string;
  /** The name to use in errors. */
  readonly file?: string | undefined;
  /** The values for `${NAME}`. Without them, that is ordinary text. */
  readonly variables?: Variables | undefined;
}

/** @throws CibError with line and column; its details list the errors in other lines */
export const readText = (text: string, context: ParseContext, file?: string): PlacedDraft[] =>
  readTexts([{ text, file }], context);

/**
 * Parse several texts as one configuration.
 * @throws CibError as `readText` does
 */
export function readTexts(sources: readonly SourceText[], context: ParseContext): PlacedDraft[] {
  const { drafts, errors } = parseStatements(sources.flatMap(splitStatements), context);
  for (const { text, file } of errors.length > 0 && drafts.length === 0 ? sources : []) {
    const advice = pastedReportAdvice(text);
    if (advice) throw new CibError('EINVAL', advice, file === undefined ? {} : { file });
  }
  throwAll(errors);
  return drafts;
}

/** @returns a draft for each valid statement, and an error with its place for each other one */
export function parseStatements(
  statements: readonly Statement[],
  context: ParseContext,
): { drafts: PlacedDraft[]; errors: CibError[] } {
  const drafts: PlacedDraft[] = [];
  const primitives = new Map<string | undefined, Element>();
  const monitored = new Set<Element>();
  const errors = new Map<Statement, CibError>();
  const currentText = context.currentTexts?.();
  const nodes = (): string[] => [...new Set([...context.nodes(), ...declaredNodes(statements, context)])].sort();
  const withNewNodes = { ...context, nodes };
  // A monitor may precede its primitive, or be in another file.
  for (const statement of [
    ...statements.filter((each) => !isMonitor(each.line)),
    ...statements.filter((each) => isMonitor(each.line)),
  ]) {
    const place = { line: statement.line.place(0).line, ...(statement.file !== undefined && { file: statement.file }) };
    try {
      refuseDetached(statement.line);
      const words = wordsOf(statement.line.text);
      if (words[0]?.text.toLowerCase() === 'monitor') {
        const { element } = withValues(statement, words, (each) => ({
          element: addMonitor(primitives, each, context),
        }));
        if (!primitives.has(element.id)) drafts.push({ kind: PRIMITIVE, element, ...place, isImplied: true });
        primitives.set(element.id, element);
        monitored.add(element);
        continue;
      }
      const { kind, element } = withValues(statement, words, (each) => readObject(each, withNewNodes));
      for (const [at, comment] of statement.comments.entries()) element.insert(new Comment(storedComment(comment)), at);
      // Levels without a target also apply to the nodes that the text adds.
      const hasNewTargets = kind === FENCING_TOPOLOGY && nodes().length > context.nodes().length;
      const isUnchanged =
        !hasNewTargets && isSameText(statement, currentText?.(kind, idOf(kind, element), statement.line.text));
      drafts.push({ kind, element, ...place, isUnchanged });
      if (kind === PRIMITIVE) primitives.set(element.id, element);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.set(statement, located(error, statement.line, statement.file));
    }
  }
  return {
    drafts: drafts.map((draft) => (monitored.has(draft.element) ? { ...draft, isUnchanged: false } : draft)),
    errors: statements.flatMap((statement) => errors.get(statement) ?? []),
  };
}

export interface Statement {
  readonly comments: readonly string[];
  readonly line: SourceLine;
  readonly file?: string | undefined;
  readonly variables?: Variables | undefined;
}

/**
 * Runs a grammar on the words of a statement, with its variables replaced.
 * @throws CibError
 */
function withValues<T extends { readonly element: Element }>(
  { line, variables }: Statement,
  written: readonly Word[],
  read: (words: readonly Word[]) => T,
): T {
  if (!variables || !written.some(({ text }) => mayUseVariables(text))) return read(written);
  if (written[0]?.text.toLowerCase() === 'xml') {
    const result = read(written);
    substituteAttributes(result.element, variables, (use) => ({ column: Math.max(0, line.text.indexOf(use)) + 1 }));
    return result;
  }
  const words = substituteWords(line.text, written, variables);
  if (words[0]?.isSubstituted) throw new SyntaxFault(KEYWORD_FROM_VARIABLE, written, 0, '');
  try {
    const result = read(words);
    mapAttributes(result.element, unescaped);
    return result;
  } catch (error) {
    if (error instanceof SyntaxFault) throw asWritten(error, written);
    throw error instanceof CibError ? new CibError(error.code, unescaped(error.message), error.place) : error;
  }
}

const isMonitor = ({ text }: LogicalLine): boolean => /^monitor\s/i.test(text);

/**
 * The statements and comments of a text.
 * @throws CibError if it is too large
 */
export const linesIn = ({ text, file }: SourceText): SourceLine[] =>
  withoutDetached(file === undefined ? logicalLines(text) : inFile(file, () => logicalLines(text)));

export function splitStatements({ text, file, variables }: SourceText): Statement[] {
  const check = (): void => checkExpansion(text, variables);
  if (file === undefined) check();
  else inFile(file, check);
  const statements: Statement[] = [];
  const comments: string[] = [];
  for (const line of linesIn({ text, file })) {
    if (line.text.startsWith('#')) comments.push(line.text);
    else statements.push({ line, file, variables, comments: isMonitor(line) ? [] : comments.splice(0) });
  }
  return statements;
}

/** Ignores indentation and line continuations. */
function isSameText({ comments, line, variables }: Statement, current: string | undefined): boolean {
  if (current === undefined || (variables && mayUseVariables(line.text))) return false;
  const unindented =
    comments.length === 0
      ? current
      : current
          .split('\n')
          .map((each) => each.trim())
          .join('\n');
  return unindented.replace(/\\\n\s*/g, '').trim() === [...comments, line.text].join('\n');
}

function declaredNodes(statements: readonly Statement[], context: ParseContext): string[] {
  return statements.flatMap((statement) => {
    const { text } = statement.line;
    try {
      const draft = /^(node|xml)\s/i.test(text)
        ? withValues(statement, wordsOf(text), (words) => readObject(words, context))
        : undefined;
      return (draft?.kind === NODE && draft.element.get('uname')) || [];
    } catch (error) {
      // `readText` reports the error when it reaches this statement.
      if (error instanceof CibError) return [];
      throw error;
    }
  });
}

/**
 * Adds a monitor to a primitive that is defined in the text or is already configured.
 * @returns the primitive, copied if it comes from the existing configuration
 */
function addMonitor(
  primitives: ReadonlyMap<string | undefined, Element>,
  words: readonly Word[],
  context: ParseContext,
): Element {
  const reader = new Reader(words);
  reader.any({ title: 'monitor' });
  const monitor = readMonitor(reader, context.vocabulary);
  reader.finish();
  const { resource } = monitor;
  const element = primitives.get(resource) ?? context.primitive?.(resource)?.clone();
  if (!element) throw new CibError('ENXIO', `monitor: primitive ${resource} not found`, { word: resource });
  const op = newMonitor(element, monitor);
  (element.child('operations') ?? element.append(new Element('operations'))).append(op);
  return element;
}

/** XML is kept as one word, to preserve its quotes and spaces. */
export function wordsOf(line: string): Word[] {
  const start = /^xml\s+/i.exec(line)?.[0].length;
  if (start === undefined) return splitWords(line);
  return [
    { text: 'xml', start: 0, end: 'xml'.length },
    { text: line.slice(start), start, end: line.length },
  ];
}
