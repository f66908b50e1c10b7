/** Masks secrets in the files of a report. */
import { patternOf } from '../../../cib/options/secret-text.js';
import { HIDDEN, maskedCopy, secretFields, secretNamesWith, secretsOf } from '../../../cib/options/secrets.js';
import { CibError, tryOrUndefined } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { openTag, serialize, serializePretty } from '../../../cib/xml/serialize.js';

export const DEFAULT_RULES: readonly string[] = ['passw.*'];

/** Logs and damaged files have fragments of XML, so each start tag and comment is read by itself. */
const MARKUP = /(<[\w-]+(?:\s+[\w:.-]+="[^"<]*")+|<!--(?:(?!--).)*-->)/s;

export interface Mask {
  /** The CIB has secrets. */
  readonly needed: boolean;
  hide(text: string): string;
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
 *   otherwise after their name on the same line.
 * @param cib text in which the names and values are found
 */
export function maskFor(rules: readonly string[], cib: string, isAllRaw = false): Mask {
  const namesOf = (rule: string): RegExp => new RegExp(`^(?:${rule.replace(/:raw$/, '')})`);
  const secret = secretNamesWith(rules.map(namesOf));
  const rawNames = rules.filter((rule) => rule.endsWith(':raw')).map(namesOf);
  const found = [...new Set(cib.split(MARKUP).filter((_, at) => at % 2 === 1))]
    .flatMap((markup) => secretFields(parseMarkup(markup), secret))
    .flatMap(({ name, value }) => secretsOf(name, value, secret));
  const textsOf = (predicate: (label: string) => boolean) =>
    found.filter(({ label }) => predicate(label)).map(({ text }) => text);
  const raw = textsOf((label) => isAllRaw || rawNames.some((names) => names.test(label)));
  const everywhere = raw.length > 0 ? patternOf(raw) : undefined;
  const labelled = [...new Set(found.map(({ label }) => label))].map(
    (label) => [label, patternOf(textsOf((other) => other === label))] as const,
  );
  const hideInLines = (text: string): string => {
    const present = labelled.filter(([label]) => text.includes(label));
    if (present.length === 0) return text;
    return text.replace(/.+/g, (line) => present.reduce((rest, [label, value]) => hideAfter(rest, label, value), line));
  };
  const hideRaw = (text: string): string => (everywhere ? text.replace(everywhere, HIDDEN) : text);
  const hide = (text: string): string =>
    hideRaw(
      hideInLines(
        text
          .split(MARKUP)
          .map((part, at) => (at % 2 === 1 ? maskedMarkup(part, secret) : part))
          .join(''),
      ),
    );
  return {
    needed: found.length > 0,
    hide,
    async hideInCib(text, now) {
      const { maskedCib } = await import('../../editing/objects.js');
      try {
        const masked = await maskedCib(parseXml(text), secret, now);
        return hideRaw(masked.count === 0 ? text : serializePretty(masked.cib));
      } catch (error) {
        if (error instanceof CibError) return hide(text);
        throw error;
      }
    },
  };
}

/**
 * A trace shows secrets in command lines too, without their names. It begins with the agent's environment, which
 * also has the secrets that are kept out of the CIB.
 */
export function maskedTrace(rules: readonly string[], cib: string, trace: string): string {
  const pairs = [...trace.matchAll(/^OCF_RESKEY_(\w+)=(.+)$/gm)].map(([, name = '', value = '']) =>
    serialize(new Element('nvpair', { name, value })),
  );
  return maskFor(rules, [cib, ...pairs].join('\n'), true).hide(trace);
}

/** Mask a value after its name, but not before or within the name. */
function hideAfter(line: string, name: string, value: RegExp): string {
  const at = line.indexOf(name);
  if (at < 0) return line;
  const from = at + name.length;
  return line.slice(0, from) + line.slice(from).replace(value, HIDDEN);
}
