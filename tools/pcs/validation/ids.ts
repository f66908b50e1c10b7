import type { Element } from '../../../cib/xml/element.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pair } from '../cli/words.js';
import { findElement } from '../editing/elements.js';
import { alreadyExists, idProblems } from '../output/messages.js';
import type { Reports } from '../output/reports.js';

/**
 * Report an invalid or duplicate id for a new element.
 * @param what its label in messages
 */
export function checkNewId(reports: Reports, cib: Element, id: string | undefined, what = 'constraint id'): void {
  if (id === undefined) return;
  const problems = idProblems(id, what);
  if (problems.length === 0 && findElement(cib, id)) problems.push(alreadyExists(id));
  for (const problem of problems) reports.error(problem);
}

/**
 * The same check with the messages of pcs's older commands.
 * @throws Refused
 */
export function requireNewId(cib: Element, id: string): void {
  const [problem] = idProblems(id, 'constraint id');
  if (problem !== undefined) throw new Refused(problem);
  if (findElement(cib, id)) throw new Refused(`id '${id}' is already in use, please specify another one`);
}

/**
 * `name=value` with a value.
 * @throws CommandLineError
 */
export function fullPair(word: string): readonly [name: string, value: string] {
  const found = pair(word);
  if (found[1] === '') throw new CommandLineError(`value of '${found[0]}' option is empty`);
  return found;
}

export const STANDALONE_SCORE =
  'Specifying score as a standalone value is deprecated and might be removed in a future release, use score=value instead';

export function checkTicketName(reports: Reports, name: string): void {
  if (/^[A-Za-z0-9-]{1,63}$/.test(name)) return;
  reports.error(`booth ticket name '${name}' is not valid, use up to 63 alphanumeric characters or dash`);
}

/** Report both an invalid id and one that is in use, which `checkNewId` does not. */
export function checkIdFully(reports: Reports, cib: Element, id: string, what?: string): void {
  for (const problem of idProblems(id, what)) reports.error(problem);
  if (findElement(cib, id)) reports.error(alreadyExists(id));
}
