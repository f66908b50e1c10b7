/** Masks secret values in recorded command lines and patchsets. */

import {
  HIDDEN,
  maskedAttribute,
  maskedCopy,
  maskedValue,
  RECIPIENT,
  secretFields,
  secretsOf,
} from '../../../cib/options/secrets.js';
import type { PatchChange, Patchset } from '../../../cib/patch/patchset.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { JournalEntry } from '../../clients/cib/client.js';

/** A name can also follow a short option without a space, or end a path or an ID. A file's name is none. */
function isSecretName(word: string, secret: RegExp): boolean {
  if (/\.(?:env|crm|xml)$/.test(word)) return false;
  const tails = [...word.matchAll(/[.-]/g)].map(({ index = 0 }) => word.slice(index + 1));
  return [word, word.replace(/^-[a-z]/i, ''), ...tails].some((name) => secret.test(name));
}

/**
 * Masks any text that may be a secret value. Recorded commands have lost their quotes, so the end of a value is
 * unknown. In XML and in the options of Pacemaker's tools, the value can also come before the name.
 */
export function maskedLine(original: string, secret: RegExp | undefined): string {
  if (!secret) return original;
  // Corosync's token is a timeout.
  const withoutTotemToken = original.replace(/(\btotem\b.*)\btoken[ =]\d+\b/, '$1');
  if (withoutTotemToken !== original && maskedLine(withoutTotemToken, secret) === withoutTotemToken) return original;
  const alert = /\b(?:alert|recipient)\b|hook/.test(original) ? RECIPIENT : '';
  const line = maskedValue(alert, maskedValue(/\b\w+_options\b/.exec(original)?.[0] ?? '', original, secret), secret);
  const found = [...line.matchAll(/[\w.-]+/g)].find(([word]) => isSecretName(word, secret));
  if (!found) return line;
  const end = (found.index ?? 0) + found[0].length;
  const unordered = line.slice(0, end).search(/^(?:crm_|cibadmin|attrd_updater)/.test(line) ? / -/ : /<\w/);
  if (unordered >= 0) return `${line.slice(0, unordered).trimEnd()} ${HIDDEN}`;
  return end === line.length ? line : `${line.slice(0, end)}${line[end] === '=' ? '=' : ' '}${HIDDEN}`;
}

/** A command can select a pair without its name, so the values that it wrote are masked too. */
export function maskedEntry(original: JournalEntry, secret: RegExp | undefined): JournalEntry {
  const entry = original.comment ? { ...original, comment: maskedValue('', original.comment, secret) } : original;
  if (entry.command === undefined || !secret) return entry;
  let command = maskedLine(entry.command, secret);
  // Parsing every patch of a long journal would be slow.
  const names = [...entry.patch.matchAll(/ name="([^"]*)"/g)];
  const mayHaveSecrets =
    entry.patch.includes(`<${RECIPIENT} `) ||
    names.some(([, name = '']) => secret.test(name) || name.endsWith('_options'));
  if (command === entry.command && mayHaveSecrets)
    for (const { name, value } of secretFields(parseXml(entry.patch), secret))
      for (const { text } of secretsOf(name, value, secret)) command = command.replaceAll(text, HIDDEN);
  return { ...entry, command };
}

/** A patchset for display only. */
export function maskedPatch(patch: Patchset, secret: RegExp | undefined): Patchset {
  const masked = (change: PatchChange): PatchChange => {
    if (change.operation === 'create') return { ...change, node: maskedCopy(change.node, secret) };
    if (change.operation !== 'modify') return change;
    const attributes = change.attributes.map(({ name, value }) =>
      value === undefined ? { name } : { name, value: maskedAttribute(change.result, name, value, secret) },
    );
    return { ...change, attributes, result: maskedCopy(change.result, secret) };
  };
  return { ...patch, changes: patch.changes.map(masked) };
}
