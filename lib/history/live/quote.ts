/** Makes an agent's output fit to be shown. */
import { stripVTControlCharacters } from 'node:util';
import { outputMask, secretsIn, type TextMask } from '../../../cib/options/secret-text.js';
import type { Element } from '../../../cib/xml/element.js';
import type { EventRecord } from '../../os/logging/events.js';
import { abridged, printable } from '../../os/logging/printable.js';

export const MAX_LINES = 50;
/** How many lines an explanation quotes. */
export const QUOTED_LINES = 5;

export type Quote = (output: string | undefined, maxLines: number) => string[];

/** Masks the secrets of the present configuration. The executor knows only the built-in names. */
export const configurationMask = (configuration: Element | undefined, names?: RegExp): TextMask =>
  outputMask(secretsIn(configuration, names));

/** Quotes the last non-empty lines, masked. */
export function quoting(configuration: Element | undefined, names?: RegExp): Quote {
  const mask = configurationMask(configuration, names);
  return (output = '', maxLines) => {
    const lines = mask(stripVTControlCharacters(output))
      .split(/[\r\n]/)
      .map((line) => line.replace(/^ocf-exit-reason:/, ''))
      .filter((line) => line.trim() !== '');
    return lines.slice(Math.max(0, lines.length - maxLines)).map((line) => printable(abridged(line)).trim());
  };
}

const quote = quoting(undefined);

/** Only `output` keeps its line breaks. */
export function printableEvent(event: EventRecord): EventRecord {
  const texts = Object.entries(event).flatMap(([key, value]) => {
    if (typeof value !== 'string') return [];
    return [[key, key === 'output' ? quote(value, MAX_LINES).join('\n') : printable(value)]];
  });
  return { ...event, ...Object.fromEntries(texts) };
}
