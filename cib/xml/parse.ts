import { SaxesParser } from 'saxes';
import { CibError } from '../result/error.js';
import { Comment, Element, Text } from './element.js';
import { parsePlain } from './plain.js';
import { dropText } from './text.js';

export interface ParseLimits {
  /** UTF-16 code units of input. */
  readonly maxLength: number;
  /** Nested elements. */
  readonly maxDepth: number;
  /** Children of one element; unlimited by default. */
  readonly maxChildren?: number;
  /** Attributes of one element; unlimited by default. */
  readonly maxAttributes?: number;
  /** Leave out all text, CDATA too. */
  readonly withoutText?: boolean;
}

export const DEFAULT_LIMITS: ParseLimits = { maxLength: 512 * 1024 * 1024, maxDepth: 256 };

/**
 * Parse one XML document into a tree. White space between elements is dropped, comments are kept.
 * A document type declaration is refused, so there are no external entities and no entity
 * expansion.
 * @throws CibError `bad_xml`, with line and column
 */
export function parseXml(text: string, limits: ParseLimits = DEFAULT_LIMITS): Element {
  assertLength(text, limits);
  return parsePlain(text, limits.maxDepth, limits.maxChildren) ?? parseAny(text, limits);
}

function assertLength({ length }: string, { maxLength }: ParseLimits): void {
  if (length > maxLength) throw new CibError('bad_xml', `XML document is larger than ${maxLength} characters`);
}

/**
 * Parse a Pacemaker document. Text between its elements has no meaning and is left out, as Pacemaker's programs do.
 * @throws CibError `bad_xml`, with line and column
 */
export function parseDocument(text: string): Element {
  assertLength(text, DEFAULT_LIMITS);
  return parsePlain(text, DEFAULT_LIMITS.maxDepth) ?? dropText(parseAny(text, DEFAULT_LIMITS));
}

/** Parse with the full XML parser, which also reports errors. */
export function parseAny(text: string, limits: ParseLimits): Element {
  // XML 1.1 allows control characters, which could be stored and never be read again.
  const parser = new SaxesParser({ position: true, defaultXMLVersion: '1.0', forceXMLVersion: true });
  let root: Element | undefined;
  let at: Element | null = null;
  let depth = 0;
  let attributes = 0;
  const { maxChildren = Infinity, maxAttributes = Infinity } = limits;

  const fail = (message: string): never => {
    throw new CibError('bad_xml', message, { line: parser.line, column: parser.column });
  };
  parser.on('error', (error) => {
    refuseBareAmpersand(text.slice(0, parser.position));
    fail(error.message.replace(/^[^:]*?\d+:\d+: /, '').replace(/\.$/, ''));
  });
  parser.on('doctype', () => fail('a document type declaration (DOCTYPE) is not allowed'));
  parser.on('attribute', () => {
    if (++attributes > maxAttributes) fail(`an element has more than ${maxAttributes} attributes`);
  });
  parser.on('opentag', (tag) => {
    if (++depth > limits.maxDepth) fail(`elements are nested deeper than ${limits.maxDepth}`);
    const element = new Element(tag.name);
    element.line = parser.line;
    for (const key in tag.attributes) element.flat.push(key, tag.attributes[key] as string);
    attributes = 0;
    if (at) at.append(element);
    else root = element;
    if (at && at.children.length > maxChildren) fail(`an element has more than ${maxChildren} children`);
    at = element;
  });
  parser.on('closetag', () => {
    depth--;
    at = at?.parent ?? null;
  });
  const append = (node: Comment | Text) => {
    if (limits.withoutText && node.kind === 'text') return;
    if (at && at.children.length >= maxChildren) fail(`an element has more than ${maxChildren} children`);
    at?.append(node);
  };
  parser.on('comment', (comment) => append(new Comment(comment)));
  parser.on('cdata', (data) => append(new Text(data, true)));
  parser.on('text', (data) => {
    if (at && /\S/.test(data)) append(new Text(data));
  });
  parser.write(text).close();
  return root ?? fail('document is empty');
}

/** Comments, CDATA and processing instructions, or an ampersand that begins no reference. */
const LITERAL_OR_AMPERSAND = /<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)|<\?.*?(?:\?>|$)|&(?![\w#.:-]+;)/gs;

/** The parser reads such a "reference" up to the next semicolon, and so reports it at another place. */
function refuseBareAmpersand(text: string): void {
  for (const { 0: found, index } of text.matchAll(LITERAL_OR_AMPERSAND)) {
    if (found !== '&') continue;
    const lines = text.slice(0, index + 1).split('\n');
    const place = { line: lines.length, column: lines.at(-1)?.length ?? 0 };
    throw new CibError('bad_xml', 'an ampersand must be written as &amp;', place);
  }
}
