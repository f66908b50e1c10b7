/** Makes the free text of agents, probes and users fit for a terminal and a report. */
import { outputMask, secretsIn, type TextMask } from '../../cib/options/secret-text.js';
import { SECRET_NAMES, secretNamesWith, secretsOf } from '../../cib/options/secrets.js';
import type { Element } from '../../cib/xml/element.js';
import { secretValues } from '../agents/secret-values.js';
import type { Environment } from '../os/environment.js';
import type { LiveResult } from './result.js';

export type Mask = TextMask;

const MAX_LENGTH = 2000;

/** Hides the secrets of the configuration and of the probe wherever they occur, and whatever else looks like one. */
export function maskOf(cib: Element, env: Environment, names: RegExp | undefined, probe = ''): Mask {
  const hide = outputMask([
    ...secretsIn(cib, secretNamesWith(names ? [names] : [])),
    ...secretsOf('command', probe, SECRET_NAMES),
    ...secretValues(cib, env),
  ]);
  return (text) =>
    hide(text)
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
