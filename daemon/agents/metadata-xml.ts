import { DOMParser, type Element as DomElement, ParseError } from '@xmldom/xmldom';
import { CibError } from '../../cib/result/error.js';
import { Element, Text } from '../../cib/xml/element.js';

const MAX_DEPTH = 256;

/**
 * Parse what an agent prints. Unlike a CIB it has a document type, which is ignored: nothing is fetched or expanded.
 * @throws CibError `bad_xml`
 */
export function parseAgentXml(text: string): Element {
  let problem: string | undefined;
  const onError = (level: string, message: string): void => {
    if (level === 'warning') return;
    problem ??= message;
    throw new Error(message);
  };
  try {
    const { documentElement } = new DOMParser({ onError }).parseFromString(text.trimStart(), 'text/xml');
    return convert(documentElement as DomElement, 0);
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    const { lineNumber: line, columnNumber: column } = error.locator ?? {};
    throw new CibError('bad_xml', problem ?? error.message, { line, column });
  }
}

function convert(source: DomElement, depth: number): Element {
  if (depth > MAX_DEPTH) throw new CibError('bad_xml', `elements are nested deeper than ${MAX_DEPTH}`);
  const element = new Element(
    source.tagName,
    [...source.attributes].flatMap(({ name, value }) => [name, value]),
  );
  for (const child of source.childNodes) {
    const isText = child.nodeType === child.TEXT_NODE || child.nodeType === child.CDATA_SECTION_NODE;
    if (child.nodeType === child.ELEMENT_NODE) element.append(convert(child as DomElement, depth + 1));
    else if (isText && child.nodeValue?.trim()) element.append(new Text(child.nodeValue));
  }
  return element;
}
