import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import type { Element } from '../../cib/xml/element.js';
import { USUAL_AGENTS } from '../prediction/engine/agent-model.js';
import { reactionTo } from '../prediction/engine/change.js';
import { schedule } from '../scheduler/schedule.js';
import { accountOf } from '../services/account.js';
import { configurationEdits, type Findings, undoingEdits } from '../services/explain/candidates.js';
import type { Correction } from '../services/explain/correction.js';
import { costOf } from '../services/explain/cost.js';
import { constraintOf, type Edit, together } from '../services/explain/edit.js';
import type { Remedy } from '../services/explain/explanation.js';
import { stopBlockersOf } from '../services/explain/obstacles.js';
import { destinationOf, isUp, type Subject, subjectNamed } from '../services/explain/subject.js';

/** Limits the single edits of each kind. An attempt costs at least one scheduler run. */
const MAX_ATTEMPTS = 30;

const NO_EDIT: Edit = { text: '', corrections: [], apply: () => true };

interface Success {
  readonly edit: Edit;
  readonly after: Subject;
  /** The scheduler's results until the cluster is idle. */
  readonly runs: readonly Cluster[];
}

/** @returns undefined if the edit does not alter the result */
type Attempt = (edit: Edit) => Success | undefined;

/**
 * Predicts edits as a plan does, and returns the first that alters the result. Undoing temporary states, even
 * several, comes before any change of the configuration.
 */
export function findRemedy(
  cluster: Cluster,
  findings: Findings,
  commandOf: (correction: Correction) => string,
  argumentsOf?: (correction: Correction) => string,
): Remedy | undefined {
  const attemptWith = (edit: Edit, plays: boolean): Success | undefined => {
    const cib = cluster.cib.clone();
    if (!edit.apply(cib)) return undefined;
    const first = schedule(cib, { now: cluster.run.now });
    const runs = plays ? runsFrom(first, cluster) : [first];
    const after = subjectNamed(runs.at(-1) ?? first, findings.subject.id);
    if (!after || !altersResult(findings, after)) return undefined;
    const isHarmful = edit.corrections.some(
      (each) => each.kind === 'delete-constraint' && isNeeded(each.id, cluster, first),
    );
    return isHarmful ? undefined : { edit, after, runs };
  };
  // If the pending actions suffice, any edit would seem to help in the end. Then only its first transition counts.
  const plays = attemptWith(NO_EDIT, true) === undefined;
  const attempt: Attempt = (edit) => attemptWith(edit, plays);
  const undoing = distinct(undoingEdits(cluster, findings));
  const routine = firstOf(undoing, attempt) ?? fewestOf(undoing, attempt);
  const found = routine ?? firstOf(distinct(configurationEdits(cluster, findings)), attempt);
  if (!found) return undefined;
  const { edit, after, runs } = found;
  const commands = edit.corrections.map(commandOf);
  return {
    change: edit.text,
    command: commands.join('; '),
    commands,
    ...(argumentsOf && commands.length > 0 && { arguments: edit.corrections.map(argumentsOf) }),
    ...effectOf(findings.subject, after, runs),
    ...(routine && { isRoutine: true }),
  };
}

type Effect = Pick<Remedy, 'result' | 'cost'>;

const effectOf = (subject: Subject, after: Subject, runs: readonly Cluster[]): Effect => ({
  result: resultOf(after),
  cost: [...new Set(runs.flatMap((each) => costOf(subject, subject.resource.cluster, each)))],
});

/** The scheduler's results from the first until the cluster is idle. */
function runsFrom(first: Cluster, origin: Cluster): Cluster[] {
  const { transitions } = reactionTo(first, { agents: USUAL_AGENTS, origin });
  return [first, ...transitions.slice(1).map((each) => each.cluster)];
}

/** What another CIB would do, if it gives the resource what it lacks, and the pending actions alone do not. */
export function effectOfRepair(cluster: Cluster, subject: Subject, cib: Element): Effect | undefined {
  const role = accountOf(subject.copies).unpromoted.length > 0 ? Role.promoted : Role.started;
  const effectIn = (each: Element): Effect | undefined => {
    const runs = runsFrom(schedule(each, { now: cluster.run.now }), cluster);
    const after = subjectNamed(runs.at(-1) as Cluster, subject.id);
    if (!after || !isUp(after) || !reaches(after.resource, role)) return undefined;
    const promoted = after.primitives.map(destinationOf).find((next) => next?.role === Role.promoted);
    const result = promoted && { result: `${after.id} would be promoted on ${promoted.node.name}` };
    return { ...effectOf(subject, after, runs), ...result };
  };
  const effect = effectIn(cib);
  return effect && !effectIn(cluster.cib.clone()) ? effect : undefined;
}

const distinct = (edits: Iterable<Edit>): Edit[] => [...new Map([...edits].map((edit) => [edit.text, edit])).values()];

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

function altersResult({ runs, node, subject }: Findings, after: Subject): boolean {
  if (stopBlockersOf(subject).length > 0) return stopBlockersOf(after).length === 0;
  return isUp(after, node) !== runs;
}

function resultOf(after: Subject): string {
  const places = new Set(after.primitives.flatMap((each) => destinationOf(each)?.node.name ?? []));
  return places.size === 0 ? `${after.id} would be stopped` : `${after.id} would run on ${[...places].join(', ')}`;
}

const reaches = (resource: Resource, role: Role): boolean =>
  primitivesIn([resource]).some((each) => (destinationOf(each)?.role ?? Role.stopped) >= role);

/**
 * Whether removing a constraint is no remedy, because a resource would then run without one that it needs, or
 * stop following the promoted instance.
 * @param after the cluster without it, in which a dependency may run that was part of a cycle
 */
function isNeeded(id: string, before: Cluster, after: Cluster): boolean {
  const constraint = constraintOf(before.cib, id);
  const ids = new Set([...(constraint?.walk() ?? [])].flatMap((each) => each.id ?? []));
  const lacks = (resource: Resource | undefined, role: Role): boolean => {
    const subject = resource && subjectNamed(after, resource.id);
    return subject !== undefined && !(isUp(subject) && reaches(subject.resource, role));
  };
  return (
    before.colocations.some(
      (each) =>
        ids.has(each.id) &&
        each.score >= INFINITY_SCORE &&
        (each.primaryRole === Role.promoted || lacks(each.primary, Role.started)),
    ) ||
    before.orderings.some(({ constraint: origin = '', firstResource, firstTask }) => {
      const task = ids.has(origin) ? /(?:^|_)(start|running|promote)d?(?:_0)?$/.exec(firstTask)?.[1] : undefined;
      return task !== undefined && lacks(firstResource, task === 'promote' ? Role.promoted : Role.started);
    })
  );
}
