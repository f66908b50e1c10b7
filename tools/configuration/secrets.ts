/** Masks secret values in recorded command lines and patchsets. */

import { HIDDEN } from '../../cib/options/secrets.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { JournalEntry } from '../../daemon/clients/cib/client.js';

/** A name can also follow a short option without a space, or end a path or an ID. */
function isSecretName(word: string, secret: RegExp): boolean {
  const tails = [...word.matchAll(/[.-]/g)].map(({ index = 0 }) => word.slice(index + 1));
  return [word, word.replace(/^-[a-z]/i, ''), ...tails].some((name) => secret.test(name));
}

/**
 * Drops all that can be the value of a secret. Recorded commands have lost their quotes, so the end of a value is
 * unknown. In XML and in the options of Pacemaker's tools, the value can also come before the name.
 */
export function maskedLine(line: string, secret: RegExp | undefined): string {
  const found = secret && [...line.matchAll(/[\w.-]+/g)].find(([word]) => isSecretName(word, secret));
  if (!found) return line;
  const end = (found.index ?? 0) + found[0].length;
  const unordered = line.slice(0, end).search(/^(?:crm_|cibadmin|attrd_updater)/.test(line) ? / -/ : /<\w/);
  if (unordered >= 0) return `${line.slice(0, unordered).trimEnd()} ${HIDDEN}`;
  return end === line.length ? line : `${line.slice(0, end)}${line[end] === '=' ? '=' : ' '}${HIDDEN}`;
}

/** A command can select a pair without its name, so the values that it wrote are masked too. */
export function maskedEntry(entry: JournalEntry, secret: RegExp | undefined): JournalEntry {
  if (entry.command === undefined || !secret) return entry;
  let command = maskedLine(entry.command, secret);
  const names = [...entry.patch.matchAll(/ name="([^"]*)"/g)];
  if (command === entry.command && names.some(([, name = '']) => secret.test(name))) {
    for (const pair of parseXml(entry.patch).walk()) {
      const value = pair.name === 'nvpair' && secret.test(pair.get('name') ?? '') && pair.get('value');
      if (value) command = command.replaceAll(value, HIDDEN);
    }
  }
  return { ...entry, command };
}

/**
 * Masks the output of `describePatchset`, which has only new values.
 * @param after the CIB that the patchset leads to
 */
export function maskedPatch(lines: readonly string[], after: Element, secret: RegExp | undefined): string[] {
  const pairs = [...after.walk()].filter((each) => each.name === 'nvpair' && secret?.test(each.get('name') ?? ''));
  const forms = pairs.flatMap((pair) => {
    const [path, value] = [`nvpair[@id='${pair.id}']:  `, pair.get('value')];
    if (value === undefined) return [];
    const modified = [path, `${path}@name=${pair.get('name')}, `].map((head) =>
      [value, HIDDEN].map((shown) => `${head}@value=${shown}`),
    );
    return [...modified, [pair, pair.clone().set('value', HIDDEN)].map((each) => serialize(each))];
  });
  return lines.map((line) =>
    forms.reduce((text, [plain = '', masked = '']) => text.replace(plain, () => masked), line),
  );
}
