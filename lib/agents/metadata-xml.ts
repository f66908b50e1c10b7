import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { loadXmldom } from './xmldom.js';

const DECLARATION = /^\s*<\?xml\s[^>]*>/;
const DOCTYPE = /<!DOCTYPE[^>[]*(?:\[[^\]]*\][^>]*)?>/;
const UNPRINTABLE = /^\uFEFF|[^\P{Cc}\t\r\n]/gu;
/** Captures a start tag that is outside CDATA and comments. */
const START_TAG = /<!\[CDATA\[.*?\]\]>|<!--.*?-->|(<[\w:-]+\s(?:"[^"]*"|'[^']*'|\]\]>|[^<>"'])*?)(?=\/?>)/gs;
const ATTRIBUTE = /(?<=[\s"'])([^ \t\r\n="']*)\s*=\s*(?:("[^"]*"|'[^']*')|([^\s"']+))/g;
const ATTRIBUTE_NAME = /^[\p{L}_][\p{L}\d_.-]*(?::[\p{L}_][\p{L}\d_.-]*)?$/u;
/** Captures a `<` that is outside CDATA and comments, and starts no markup. */
const LESS_THAN = /<!\[CDATA\[.*?\]\]>|<!--.*?-->|(<)(?![\p{L}_:/!?])/gsu;
const NAMESPACE_PREFIX = /(?<=[<\s"'])(?!xml(?:ns)?:)[\w.-]+(?=:)/g;
/** xmldom's errors for `&` and `<` in text. After the others it would drop an element, such as a private parameter. */
const HARMLESS_ERROR = /^entity|^element parse error: Error: (?:invalid tagName|unexpected < in tag name)/i;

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
    const repaired = error instanceof CibError && body.includes('<') && repair(body);
    if (!repaired) throw error;
    return parseXml(repaired);
  }
}

/** Keeps the line numbers in errors right. */
const lineBreaksOf = (text: string): string => text.replace(/[^\n]/g, '');

/** xmldom refuses `<` in a value, a path without quotes, and an invalid name. No reader needs such an attribute. */
const repairAttribute = (_: string, name: string, quoted?: string, bare?: string): string =>
  ATTRIBUTE_NAME.test(name) ? `${name}=${quoted?.replaceAll('<', '&lt;') ?? `"${bare}"`}` : '';

const repairTag = (match: string, tag?: string): string => tag?.replace(ATTRIBUTE, repairAttribute) ?? match;

const escapeLessThan = (match: string, sign?: string): string => (sign ? '&lt;' : match);

/**
 * Shell scripts print their metadata unescaped, and Pacemaker 2 recovers from that.
 * @returns undefined if the structure is broken
 */
function repair(text: string): string | undefined {
  const { DOMParser, ParseError, XMLSerializer } = loadXmldom();
  const parser = new DOMParser({
    // The strict parser needs no namespace declarations either.
    xmlns: Object.fromEntries((text.match(NAMESPACE_PREFIX) ?? []).map((name) => [name, name])),
    normalizeLineEndings: (source) => source.replace(/\r\n?/g, '\n'),
    onError(level, message) {
      if (level !== 'warning' && !HARMLESS_ERROR.test(message)) throw new ParseError(message);
    },
  });
  const source = text.replace(UNPRINTABLE, '').replace(LESS_THAN, escapeLessThan).replace(START_TAG, repairTag);
  try {
    return new XMLSerializer().serializeToString(parser.parseFromString(source, 'text/xml'));
  } catch (error) {
    if (error instanceof ParseError) return undefined;
    throw error;
  }
}
