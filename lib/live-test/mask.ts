/** Makes the free text of agents, probes and users fit for a terminal and a report. */
import { withMaskedParts } from '../../cib/options/secrets.js';
import { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import { maskFor } from '../history/report/mask.js';
import type { LiveResult } from './result.js';

export type Mask = (text: string) => string;

const MAX_LENGTH = 2000;

/** Hides the secrets of the configuration and of the probe wherever they occur, and whatever else looks like one. */
export function maskOf(cib: Element, names: RegExp | undefined, probe = ''): Mask {
  const sources = [cib, new Element('nvpair', { name: 'command', value: probe })];
  const { hide } = maskFor(names ? [names.source] : [], sources.map((each) => serialize(each)).join('\n'), true);
  return (text) =>
    withMaskedParts('', hide(text))
      .replace(/\p{Cc}+/gu, ' ')
      .slice(0, MAX_LENGTH);
}

export const maskedResult = (result: LiveResult, mask: Mask): LiveResult => ({
  ...result,
  failures: result.failures.map((each) => ({ ...each, problem: mask(each.problem) })),
  ...(result.timeline && { timeline: result.timeline.map((each) => ({ ...each, text: mask(each.text) })) }),
});
