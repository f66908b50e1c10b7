import { CibError } from '../../cib/result/error.js';
import { nearest } from '../../lib/command/suggest.js';
import { word } from '../grammar/argument.js';
import { type Expectation, fromSources } from '../grammar/expectation.js';

/** Arguments that many commands take. */

export const RESOURCE: Expectation = fromSources('<rsc>', (sources) => sources.resources());
export const PRIMITIVE: Expectation = fromSources('<rsc>', (sources) => sources.ids('primitive'));
export const NODE: Expectation = fromSources('<node>', (sources) => sources.nodes());

export const resource = word(RESOURCE);
export const node = word(NODE);

/** Words that mean nothing here are mistakes; options are for the tool that does the work. @throws CibError `EINVAL` */
export function refuseUnknown(words: readonly string[], known: readonly string[]): void {
  const strange = words.find((each) => !known.includes(each) && !each.startsWith('-'));
  if (strange === undefined) return;
  const near = nearest(strange, known);
  const hint = near === undefined ? `expected one of ${known.join(', ')}` : `did you mean ${near}?`;
  throw new CibError('EINVAL', `invalid argument '${strange}' (${hint})`);
}
