import { CibError } from '../../cib/result/error.js';
import { nearest } from '../../lib/command/suggest.js';
import { word } from '../grammar/argument.js';
import { type Expectation, existingId, fromSources } from '../grammar/expectation.js';

/** Arguments that many commands take. */

export const RESOURCE: Expectation = existingId('<rsc>', (sources) => sources.resources());
export const NODE: Expectation = fromSources('<node>', (sources) => sources.nodes());

export const resource = word(RESOURCE);
export const node = word(NODE);

/**
 * Reject unknown keywords. Options are passed on to the tool.
 * @throws CibError `EINVAL`
 */
export function refuseUnknown(words: readonly string[], known: readonly string[]): void {
  const unknown = words.find((each) => !known.includes(each) && !each.startsWith('-'));
  if (unknown === undefined) return;
  const near = nearest(unknown, known);
  const hint = near === undefined ? `expected one of ${known.join(', ')}` : `did you mean ${near}?`;
  throw new CibError('EINVAL', `invalid argument '${unknown}' (${hint})`);
}

export const SIMULATION_WORDS = ['nograph', 'scores', 'utilization', 'actions'];

export const isSimulationWord = (text: string): boolean => SIMULATION_WORDS.includes(text) || /^v+$/.test(text);

/** The options of crm_simulate for the words of a simulation. */
export const simulationFlags = (words: readonly string[]): string[] => [
  ...(words.includes('scores') ? ['-s'] : []),
  ...(words.includes('utilization') ? ['-U'] : []),
  ...words.filter((text) => /^v+$/.test(text)).map((text) => `-${text.toUpperCase()}`),
];
