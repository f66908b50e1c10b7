import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { schedule } from '../../scheduler/schedule.js';
import { addScores, missingScores } from './assumed-scores.js';
import { configurationEdits, type Findings, undoingEdits } from './candidates.js';
import type { Correction } from './correction.js';
import { costOf } from './cost.js';
import { type Edit, together } from './edit.js';
import type { Remedy } from './explanation.js';
import { isNeeded } from './needed.js';
import { stopBlockersOf } from './obstacles.js';
import { destinationOf, isUp, type Subject, subjectNamed } from './subject.js';

/** Limits the single edits of each kind. An attempt costs a scheduler run. */
const MAX_ATTEMPTS = 30;

interface Success {
  readonly edit: Edit;
  readonly after: Subject;
  readonly assumesScores: boolean;
}

/** @returns undefined if the edit does not alter the result */
type Attempt = (edit: Edit) => Success | undefined;

/**
 * Tries edits on copies of the CIB, and returns the first that alters the result. Undoing temporary states, even
 * several, comes before any change of the configuration.
 */
export function findRemedy(
  cluster: Cluster,
  findings: Findings,
  commandOf: (correction: Correction) => string,
  argumentsOf?: (correction: Correction) => string,
): Remedy | undefined {
  const scores = missingScores(cluster);
  const attemptWith = (edit: Edit, assumesScores: boolean): Success | undefined => {
    const cib = cluster.cib.clone();
    if (!edit.apply(cib)) return undefined;
    if (assumesScores) addScores(cib, scores);
    const after = subjectNamed(schedule(cib, { now: cluster.run.now }), findings.subject.id);
    if (!after || !altersResult(findings, after)) return undefined;
    const isHarmful = edit.corrections.some(
      (each) => each.kind === 'delete-constraint' && isNeeded(each.id, cluster, after.resource.cluster),
    );
    return isHarmful ? undefined : { edit, after, assumesScores };
  };
  const mayStartClone = ({ corrections }: Edit): boolean =>
    scores.length > 0 && !findings.runs && corrections.some(({ kind }) => kind === 'start');
  const attempt: Attempt = (edit) =>
    attemptWith(edit, false) ?? (mayStartClone(edit) ? attemptWith(edit, true) : undefined);
  const undoing = distinct(undoingEdits(cluster, findings));
  const found =
    firstOf(undoing, attempt) ??
    fewestOf(undoing, attempt) ??
    firstOf(distinct(configurationEdits(cluster, findings)), attempt);
  if (!found) return undefined;
  const { edit, after, assumesScores } = found;
  const commands = edit.corrections.map(commandOf);
  return {
    change: edit.text,
    command: commands.join('; '),
    commands,
    ...(argumentsOf && commands.length > 0 && { arguments: edit.corrections.map(argumentsOf) }),
    result: assumesScores ? `${after.id} would run once an instance is promoted` : resultOf(after),
    cost: costOf(findings.subject, cluster, after.resource.cluster),
  };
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
