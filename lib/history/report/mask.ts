/** Masks secrets in the files of a report. */

import { publicWordsOf, SecretSearch, secretsIn } from '../../../cib/options/secret-text.js';
import { maskedCopy, SECRET, secretFields, secretNamesWith, secretsOf } from '../../../cib/options/secrets.js';
import { CibError, tryOrUndefined } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { openTag, serialize, serializePretty } from '../../../cib/xml/serialize.js';
import { secretValues } from '../../agents/secret-values.js';
import type { Environment } from '../../os/environment.js';

export const DEFAULT_RULES: readonly string[] = ['passw.*'];

/** Logs and damaged files have fragments of XML, so each start tag and comment is read by itself. */
const MARKUP = /(<[\w-]+(?:\s+[\w:.-]+="[^"<]*")+|<!--(?:(?!--).)*-->)/s;

export interface ReportMask {
  /** The CIB has secrets. */
  readonly needed: boolean;
  hide(text: string): string;
  /** A trace shows secrets without their names. It begins with the agent's environment, which can have former ones. */
  hideInTrace(trace: string): string;
  /** Also updates the digests, so that a replay does not treat a masked value as a parameter change. */
  hideInCib(text: string, now: number): Promise<string>;
}

function parseMarkup(markup: string): Element {
  const document = markup.startsWith('<!--') ? `<comment>${markup}</comment>` : `${markup}/>`;
  return tryOrUndefined(() => parseXml(document)) ?? new Element('invalid');
}

function maskedMarkup(markup: string, secret: RegExp): string {
  const element = parseMarkup(markup);
  if (secretFields(element, secret).length === 0) return markup;
  const masked = maskedCopy(element, secret);
  return masked.children[0] ? serialize(masked.children[0]) : openTag(masked);
}

/**
 * @param rules regular expressions of further secret names. With `:raw` their values are masked wherever they occur,
 *   even if they are ordinary words.
 * @param cibs texts in which the names and values are found
 * @param env locates the values of their placeholders
 */
export function reportMask(rules: readonly string[], cibs: readonly string[], env: Environment): ReportMask {
  const namesOf = (rule: string): RegExp => new RegExp(`^(?:${rule.replace(/:raw$/, '')})`);
  const secret = secretNamesWith(rules.map(namesOf));
  const rawNames = rules.filter((rule) => rule.endsWith(':raw')).map(namesOf);
  const tags = [...new Set(cibs.flatMap((cib) => cib.split(MARKUP).filter((_, at) => at % 2 === 1)))].map(parseMarkup);
  const roots = cibs.flatMap((cib) => (cib.includes(SECRET) && tryOrUndefined(() => parseXml(cib))) || []);
  const inCib = tags.flatMap((tag) => secretsIn(tag, secret));
  const found = [...inCib, ...roots.flatMap((root) => secretValues(root, env))];
  const search = new SecretSearch(publicWordsOf(tags, secret)).addStored(found);
  const raw = new SecretSearch().addStored(found.filter(({ label }) => rawNames.some((names) => names.test(label))));
  const withMaskedMarkup = (text: string): string =>
    text
      .split(MARKUP)
      .map((part, at) => (at % 2 === 1 ? maskedMarkup(part, secret) : part))
      .join('');
  const hide = (text: string): string => raw.everywhere(search.inLog(withMaskedMarkup(text)));
  return {
    needed: inCib.length > 0,
    hide,
    hideInTrace(trace) {
      const variables = [...trace.matchAll(/^OCF_RESKEY_(\w+)=(.+)$/gm)];
      const given = variables.flatMap(([, name = '', value = '']) => secretsOf(name, value, secret));
      return new SecretSearch().addStored([...found, ...given]).everywhere(withMaskedMarkup(trace));
    },
    async hideInCib(text, now) {
      const { maskedCib } = await import('../../editing/objects.js');
      try {
        const masked = await maskedCib(parseXml(text), secret, now);
        return raw.everywhere(masked.count === 0 ? text : serializePretty(masked.cib));
      } catch (error) {
        if (error instanceof CibError) return hide(text);
        throw error;
      }
    },
  };
}
