/** The differences that docs/differences.md lists, and how each shows in a day. Any other difference fails the day. */
import { REMOTE } from './configuration.js';
import type { Difference, Observation } from './oracle.js';

export interface Finding {
  readonly difference: Difference;
  /** The text of the step. */
  readonly step: string;
  readonly theirs: Observation;
  readonly ours: Observation;
  readonly hasFullDisk: boolean;
  /** Too few nodes for quorum were up at some time during the step. */
  readonly regainsQuorum: boolean;
}

interface Documented {
  /** Words of docs/differences.md. */
  readonly quote: string;
  explains(finding: Finding): boolean;
}

export const DOCUMENTED: readonly Documented[] = [
  {
    quote: 'a change takes effect but its command fails',
    explains: ({ hasFullDisk, ours }) => hasFullDisk && /too few nodes could write it/.test(ours.error?.message ?? ''),
  },
  {
    quote: 'a crashed controller need not get its node fenced',
    explains: ({ step, theirs, ours }) =>
      /^kill -9 pacemaker-(?:controld|based|execd) /.test(step) &&
      (theirs.fenced.length > 0 || !theirs.isSettled) &&
      ours.fenced.length + ours.interrupted.length === 0,
  },
  {
    quote: 'When another cluster node takes over a connection, the former host stays connected',
    explains: ({ step, theirs, ours }) =>
      theirs.fencedAlive.includes(REMOTE) && ours.interrupted.length === 0 && step === `${ours.fenced} is cut off`,
  },
  {
    quote: 'When quorum returns, resources start at once',
    explains: ({ regainsQuorum, difference }) => regainsQuorum && ['placement', 'restart'].includes(difference.kind),
  },
  {
    quote: 'A lower `clone-max` can stop the instances on other nodes',
    explains: ({ step, difference }) =>
      difference.kind === 'placement' && step.startsWith(`${difference.service}: clone-max=`),
  },
];

/** @returns the words that document a difference. Nothing excuses one that is `worse`. */
export const documentationOf = (finding: Finding): string | undefined =>
  finding.difference.verdict === 'worse' ? undefined : DOCUMENTED.find(({ explains }) => explains(finding))?.quote;
