/** Finds what ends an outage: the fewest ends of its obstacles with which a prediction has the resource running. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import type { Element } from '../../cib/xml/element.js';
import { playUntilIdle } from '../player/player.js';
import { schedule } from '../scheduler/schedule.js';
import { accountOf } from '../services/account.js';
import { Copy } from '../services/cib-copy.js';
import type { Correction } from '../services/explain/correction.js';
import { costOf } from '../services/explain/cost.js';
import type { Remedy } from '../services/explain/explanation.js';
import { destinationOf, isUp, type Subject, subjectNamed } from '../services/explain/subject.js';
import { afterRepair, type Edit, together } from '../services/obstacles/edits.js';
import { obstaclesOf } from '../services/obstacles/views.js';
import { endsFor, movesFor, type Question, repairBeforeRetry } from './edits.js';

/** Limits the single edits of each kind. An attempt costs at least one scheduler run. */
const MAX_ATTEMPTS = 30;

interface Success {
  readonly edit: Edit;
  readonly after: Subject;
  /** The scheduler's results until the cluster is idle. */
  readonly runs: readonly Cluster[];
}

/** @returns undefined if the edit does not reach the goal */
type Attempt = (edit: Edit) => Success | undefined;

const has = (subject: Subject, ...kinds: readonly string[]): boolean =>
  obstaclesOf(subject).some(({ kind }) => kinds.includes(kind));

/** It may count as running, but the cluster can neither stop nor recover it. */
const isStuck = (subject: Subject): boolean =>
  has(subject, 'held', 'blocked', 'unfenceable') ||
  subject.primitives.some(({ failed, managed }) => failed && !managed);

const isSound = (subject: Subject, node: string | undefined): boolean =>
  isUp(subject, node) && !isStuck(subject) && (node !== undefined || !has(subject, 'unpromoted'));

function attemptAt(subject: Subject, goal: (after: Subject) => boolean): Attempt {
  const { cluster } = subject.resource;
  const attempt = (edit: Edit, plays: boolean): Success | undefined => {
    const copy = new Copy(cluster, cluster);
    edit.apply(copy);
    const first = schedule(copy.cib, { now: cluster.run.now });
    const runs = plays ? runsFrom(first, cluster) : [first];
    const after = subjectNamed(runs.at(-1) ?? first, subject.id);
    return after && goal(after) ? { edit, after, runs } : undefined;
  };
  // If the pending actions suffice, any edit would seem to help in the end. Then only its first transition counts.
  const plays = attempt(together([]), true) === undefined;
  return (edit) => attempt(edit, plays);
}

/** Ending temporary states, even several, comes before all else. Only a question about a node leads to a move. */
function search(question: Question): (Success & { isRoutine?: true }) | undefined {
  const { subject, node } = question;
  const isLeaving = isSound(subject, node);
  if (isLeaving && node === undefined) return undefined;
  const wasStuck = isStuck(subject);
  const { routine, others } = endsFor(question, wasStuck);
  const moves = wasStuck ? [] : movesFor(question, isLeaving);
  const further = [...others, ...moves];
  const goals = [
    (after: Subject) => (isLeaving ? !isUp(after, node) : isSound(after, node)),
    ...(wasStuck ? [(after: Subject) => !isStuck(after)] : []),
  ];
  for (const goal of goals) {
    const attempt = attemptAt(subject, goal);
    const usual = firstOf(routine, attempt) ?? fewestOf(routine, attempt);
    if (usual) return { ...usual, isRoutine: true };
    const all = further.length > 0 ? [...routine, ...others, ...moves.slice(-1)] : [];
    const found = firstOf(further, attempt) ?? fewestOf(all, attempt);
    if (found) return found;
  }
  return undefined;
}

export function findRemedy(
  question: Question,
  commandOf: (correction: Correction) => string,
  argumentsOf?: (correction: Correction) => string,
): Remedy | undefined {
  const found = search(question);
  if (!found) return undefined;
  const { after, runs, isRoutine } = found;
  const repair = repairBeforeRetry(question);
  const edit = afterRepair(repair && [found.edit.repair, repair].filter(Boolean).join(', and '), found.edit);
  const commands = edit.corrections.map(commandOf);
  return {
    change: edit.text,
    ...(edit.repair !== undefined && { repair: edit.repair }),
    command: commands.join('; '),
    commands,
    ...(argumentsOf && commands.length > 0 && { arguments: edit.corrections.map(argumentsOf) }),
    ...effectOf(question.subject, after, runs),
    ...(isRoutine && { isRoutine }),
  };
}

type Effect = Pick<Remedy, 'result' | 'cost'>;

const effectOf = (subject: Subject, after: Subject, runs: readonly Cluster[]): Effect => ({
  result: resultOf(subject, after),
  cost: [...new Set(runs.flatMap((each) => costOf(subject, subject.resource.cluster, each)))],
});

/** The scheduler's results from the first until the cluster is idle. */
function runsFrom(first: Cluster, origin: Cluster): Cluster[] {
  const { transitions } = playUntilIdle(first, { origin });
  return [first, ...transitions.slice(1).map((each) => each.cluster)];
}

/** What another CIB would do, if it gives the resource what it lacks, and the pending actions alone do not. */
export function effectOfRepair(cluster: Cluster, subject: Subject, cib: Element): Effect | undefined {
  const role = accountOf(subject.copies).unpromoted.length > 0 ? Role.promoted : Role.started;
  const effectIn = (each: Element): Effect | undefined => {
    const runs = runsFrom(schedule(each, { now: cluster.run.now }), cluster);
    const after = subjectNamed(runs.at(-1) as Cluster, subject.id);
    if (!after || !isUp(after) || !reaches(after.resource, role)) return undefined;
    return effectOf(subject, after, runs);
  };
  const effect = effectIn(cib);
  return effect && !effectIn(cluster.cib.clone()) ? effect : undefined;
}

function firstOf(edits: readonly Edit[], attempt: Attempt): Success | undefined {
  for (const edit of edits.slice(0, MAX_ATTEMPTS)) {
    const success = attempt(edit);
    if (success) return success;
  }
  return undefined;
}

/** If all edits together help, drop those that are not needed: in ever smaller batches, and the last ones first. */
function fewestOf(edits: readonly Edit[], attempt: Attempt): Success | undefined {
  let kept = edits;
  let best = edits.length > 1 ? attempt(together(edits)) : undefined;
  for (let size = edits.length; best && size > 1; ) {
    size = Math.ceil(size / 2);
    for (let end = kept.length; end > 0; end -= size) {
      const fewer = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
      const success = attempt(together(fewer));
      if (success) {
        kept = fewer;
        best = success;
      }
    }
  }
  return best;
}

function resultOf(before: Subject, after: Subject): string {
  const promoted = after.primitives.map(destinationOf).find((next) => next?.role === Role.promoted);
  if (promoted && isUp(before) && !reaches(before.resource, Role.promoted))
    return `${after.id} would be promoted on ${promoted.node.name}`;
  const places = new Set(after.primitives.flatMap((each) => destinationOf(each)?.node.name ?? []));
  return places.size === 0 ? `${after.id} would be stopped` : `${after.id} would run on ${[...places].join(', ')}`;
}

const reaches = (resource: Resource, role: Role): boolean =>
  primitivesIn([resource]).some((each) => (destinationOf(each)?.role ?? Role.stopped) >= role);
