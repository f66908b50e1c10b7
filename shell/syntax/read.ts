import { CibError, throwAll } from '../../cib/result/error.js';
import { Comment, type Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { kindOf, type ObjectKind, OP_DEFAULTS, PRIMITIVE, RSC_DEFAULTS } from '../../tools/configuration/kinds.js';
import type { DraftObject, PlacedDraft } from '../../tools/configuration/objects.js';
import { SyntaxFault } from '../grammar/fault.js';
import { Reader } from '../grammar/reader.js';
import { logicalLines, splitWords, type Word } from '../grammar/words.js';
import type { ParseContext } from './kind.js';
import { syntaxOfWord } from './kinds.js';
import { addMonitor, readMonitor } from './monitor.js';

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
 * @throws CibError with line and column; what is wrong in other lines is in its details
 */
export function readText(text: string, reading: ParseContext): PlacedDraft[] {
  const drafts: PlacedDraft[] = [];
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
        monitorIn(drafts, words, reading, line.place(0).line);
        continue;
      }
      const draft = readObject(words, reading);
      for (const [at, comment] of comments.entries()) draft.element.insert(new Comment(comment), at);
      comments = [];
      drafts.push({ ...draft, line: line.place(0).line });
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      const offset = error instanceof SyntaxFault ? error.offset : (error.place.column ?? 1) - 1;
      errors.push(new CibError(error.code, error.message, line.place(offset), error.details));
    }
  }
  throwAll(errors);
  return drafts;
}

/** A monitor belongs to a resource that the text has, or that is configured already. */
function monitorIn(drafts: PlacedDraft[], words: readonly Word[], reading: ParseContext, line: number): void {
  const reader = new Reader(words);
  reader.any({ title: 'monitor' });
  const monitor = readMonitor(reader, reading.vocabulary);
  reader.finish();
  const { resource } = monitor;
  const known = drafts.find(({ kind, element }) => kind === PRIMITIVE && element.id === resource)?.element;
  const element = known ?? reading.primitive?.(resource)?.clone();
  if (!element) throw new CibError('ENXIO', `monitor: primitive ${resource} not found`);
  addMonitor(element, monitor);
  if (!known) drafts.push({ kind: PRIMITIVE, element, line });
}

/** XML is split at blanks only: its quotes are its own. */
function wordsOf(line: string): Word[] {
  if (!/^xml\s/.test(line)) return splitWords(line);
  return [...line.matchAll(/\S+/g)].map(({ 0: text, index }) => ({ text, start: index, end: index + text.length }));
}
