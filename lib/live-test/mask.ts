/** Makes the free text of agents, probes and users fit for a terminal and a report. */
import { MIN_DISTINCT_LENGTH } from '../../cib/options/secret-text.js';
import { withMaskedParts } from '../../cib/options/secrets.js';
import { tryOrUndefined } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import { SECRET, type SecretStore } from '../agents/secrets.js';
import { maskFor } from '../history/report/mask.js';
import type { LiveResult } from './result.js';

export type Mask = (text: string) => string;

const MAX_LENGTH = 2000;

/** The values that `cibsecret` keeps out of the CIB, whatever their names. A mask on every `1` would reveal that value. */
const storedSecrets = (cib: Element, store: Pick<SecretStore, 'get'>): string[] =>
  [...cib.walk()]
    .filter((pair) => pair.get('value') === SECRET)
    .flatMap((pair) => tryOrUndefined(() => store.get(pair.parent?.parent?.id ?? '', pair.get('name') ?? '')) ?? [])
    .filter((value) => value.length >= MIN_DISTINCT_LENGTH);

/** Hides the secrets of the configuration and of the probe wherever they occur, and whatever else looks like one. */
export function maskOf(cib: Element, store: Pick<SecretStore, 'get'>, names: RegExp | undefined, probe = ''): Mask {
  const sources = [
    cib,
    new Element('nvpair', { name: 'command', value: probe }),
    ...storedSecrets(cib, store).map((value) => new Element('nvpair', { name: 'password', value })),
  ];
  const { hide } = maskFor(names ? [names.source] : [], sources.map((each) => serialize(each)).join('\n'), true);
  return (text) =>
    withMaskedParts('', hide(text))
      .replace(/\p{Cc}+/gu, ' ')
      .slice(0, MAX_LENGTH);
}

export const maskedResult = (result: LiveResult, mask: Mask): LiveResult => ({
  ...result,
  failures: result.failures.map((each) => ({
    ...each,
    problem: mask(each.problem),
    ...(each.why && { why: each.why.replace(/.+/g, (line) => mask(line)) }),
  })),
  ...(result.timeline && { timeline: result.timeline.map((each) => ({ ...each, text: mask(each.text) })) }),
});

/** The program of a shell command. Its variables and arguments can hold a password in any form. */
export const programOf = (command: string): string =>
  /^\s*(?:\w+=(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\(`])*\s+)*([\w./-]+)(?:\s|$)/.exec(command)?.[1] ?? 'sh';
