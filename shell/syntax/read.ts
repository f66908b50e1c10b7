import { CibError, throwAll } from '../../cib/result/error.js';
import { Comment, Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { kindOf, type ObjectKind, OP_DEFAULTS, PRIMITIVE, RSC_DEFAULTS } from '../../tools/configuration/kinds.js';
import type { DraftObject, PlacedDraft } from '../../tools/configuration/objects.js';
import { located, SyntaxFault } from '../grammar/fault.js';
import { Reader } from '../grammar/reader.js';
import { logicalLines, splitWords, type Word } from '../grammar/words.js';
import type { ParseContext } from './kind.js';
import { syntaxOfWord } from './kinds.js';
import { newMonitor, readMonitor } from './monitor.js';

/** Read `primitive d Dummy …`. @throws SyntaxFault */
export function readObject(words: readonly Word[], reading: ParseContext): DraftObject {
  const keyword = words[0]?.text.toLowerCase() ?? '';
  if (keyword === 'xml') return readXml(words, reading);
  const syntax = syntaxOfWord(keyword);
  if (!syntax) throw new SyntaxFault('Unknown command', words, 0, '');
  const reader = new Reader(words);
  reader.any({ title: keyword });
  if (reader.left < syntax.least) reader.fail(`Expected at least ${syntax.least} arguments`, 0);
  const element = syntax.read(reader, reading);
  reader.finish();
  return { kind: syntax.kind, element };
}

function readXml(words: readonly Word[], reading: ParseContext): DraftObject {
  if (words.length < 2) throw new SyntaxFault('Expected XML data', words, 1);
  const text = words
    .slice(1)
    .map((word) => word.text)
    .join(' ');
  try {
    const parsed = parseXml(text);
    const wrapped = ['rsc_defaults', 'op_defaults'].includes(parsed.name) ? parsed.child('meta_attributes') : parsed;
    const kind = wrapped && (kindOf(wrapped) ?? kindOfDefaults(wrapped, reading));
    if (!kind) throw new CibError('EINVAL', `Element ${parsed.name} not recognized`);
    return { kind, element: wrapped };
  } catch (error) {
    if (error instanceof CibError) throw new SyntaxFault(error.message, words, 1);
    throw error;
  }
}

/** Sets of defaults are shown without what they are in: it is told by what is there, or by the attributes. */
function kindOfDefaults(set: Element, { isOperationDefaults, vocabulary }: ParseContext): ObjectKind | undefined {
  if (set.name !== 'meta_attributes') return undefined;
  const names = [...set.elements('nvpair')].map((nvpair) => nvpair.get('name') ?? '');
  const ofOperations = isOperationDefaults(set.id ?? '') || names.some((name) => vocabulary.opAttributes.has(name));
  return ofOperations ? OP_DEFAULTS : RSC_DEFAULTS;
}

/**
 * Read a whole text of commands. Lines that start with `#` are comments on the command after them.
 * @param file names the text in errors
 * @throws CibError with line and column; what is wrong in other lines is in its details
 */
export function readText(text: string, reading: ParseContext, file?: string): PlacedDraft[] {
  const drafts: PlacedDraft[] = [];
  const primitives = new Map<string | undefined, Element>();
  const errors: CibError[] = [];
  let comments: string[] = [];
  for (const line of logicalLines(text)) {
    if (line.text.startsWith('#')) {
      comments.push(line.text);
      continue;
    }
    try {
      const words = wordsOf(line.text);
      if (words[0]?.text.toLowerCase() === 'monitor') {
        const element = addMonitor(primitives, words, reading);
        if (!primitives.has(element.id)) drafts.push({ kind: PRIMITIVE, element, line: line.place(0).line });
        primitives.set(element.id, element);
        continue;
      }
      const draft = readObject(words, reading);
      for (const [at, comment] of comments.entries()) draft.element.insert(new Comment(comment), at);
      comments = [];
      drafts.push({ ...draft, line: line.place(0).line });
      if (draft.kind === PRIMITIVE) primitives.set(draft.element.id, draft.element);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.push(located(error, line, file));
    }
  }
  throwAll(errors);
  return drafts;
}

/**
 * A monitor belongs to a resource that the text has, or that is configured already.
 * @returns that resource; a copy if it is a configured one
 */
function addMonitor(
  primitives: ReadonlyMap<string | undefined, Element>,
  words: readonly Word[],
  reading: ParseContext,
): Element {
  const reader = new Reader(words);
  reader.any({ title: 'monitor' });
  const monitor = readMonitor(reader, reading.vocabulary);
  reader.finish();
  const { resource } = monitor;
  const element = primitives.get(resource) ?? reading.primitive?.(resource)?.clone();
  if (!element) throw new CibError('ENXIO', `monitor: primitive ${resource} not found`);
  const op = newMonitor(element, monitor);
  (element.child('operations') ?? element.append(new Element('operations'))).append(op);
  return element;
}

/** XML is split at blanks only: its quotes are its own. */
function wordsOf(line: string): Word[] {
  if (!/^xml\s/.test(line)) return splitWords(line);
  return [...line.matchAll(/\S+/g)].map(({ 0: text, index }) => ({ text, start: index, end: index + text.length }));
}
