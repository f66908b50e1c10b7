import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';

const DECLARATION = /^\s*<\?xml\s[^>]*>/;
const DOCTYPE = /<!DOCTYPE[^>[]*(?:\[[^\]]*\][^>]*)?>/;
const VERBATIM = /(<!\[CDATA\[.*?\]\]>|<!--.*?-->)/s;
const CONTROL_CHARACTER = /[^\P{Cc}\t\r\n]/gu;
const BARE_AMPERSAND = /&(?!(?:amp|lt|gt|quot|apos|#\d+|#x[\da-fA-F]+);)/g;
const START_TAG = /(<[\w:-]+\s)((?:"[^"]*"|'[^']*'|[^<>"'])*?)(\/?>)/g;
const ATTRIBUTE = /([\w:.-]+)(?:\s*=\s*(?:("[^"]*"|'[^']*')|([^\s"']+)))?/g;

/**
 * Parse an agent's metadata. All commands and daemons use this reader, so they accept the same agents. The document
 * type is ignored: nothing is fetched or expanded.
 * @throws CibError `bad_xml`
 */
export function parseAgentXml(text: string): Element {
  const body = text.replace(DECLARATION, lineBreaksOf).replace(DOCTYPE, lineBreaksOf);
  try {
    return parseXml(body);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const parts = body.replace(CONTROL_CHARACTER, '').split(VERBATIM);
    return parseXml(parts.map((part, at) => (at % 2 === 0 ? repair(part) : part)).join(''));
  }
}

/** Keeps the line numbers in errors right. */
const lineBreaksOf = (text: string): string => text.replace(/[^\n]/g, '');

/** Shell scripts print their metadata unescaped, and Pacemaker 2 recovers from that. Broken nesting stays an error. */
function repair(markup: string): string {
  const quote = (_: string, name: string, quoted?: string, bare = name) =>
    `${name}=${quoted?.replaceAll('<', '&lt;') ?? `"${bare}"`} `;
  return markup
    .replace(BARE_AMPERSAND, '&amp;')
    .replaceAll(']]>', ']]&gt;')
    .replace(
      START_TAG,
      (_, open: string, inside: string, close: string) => open + inside.replace(ATTRIBUTE, quote) + close,
    );
}
