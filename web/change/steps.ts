/**
 * The changes that make up a draft, each as the configuration after it. The shadow copy remains the draft: a record
 * beside it only divides it into steps, and whatever the record lacks, such as an edit in the shell, is one more step.
 */
import { randomUUID } from 'node:crypto';
import { isSameConfiguration } from '../../cib/merge/configuration.js';
import type { Conflict, ConflictValue, Side } from '../../cib/merge/conflict.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { type Edits, MergeConflict, mergeConfigurations, theirsFor } from '../../lib/editing/workspace.js';
import { tryParseJson } from '../../lib/os/json.js';
import { planOf } from '../../shell/plan/plan.js';
import { carried, type DraftVersion, renamesBetween } from './carry.js';
import { editedBy } from './commands.js';
import { packed, unpacked } from './packed.js';
import { contentsOf, diffLinesOf, digestOf, type Requester } from './review.js';

/** A change of the user, as the page lists it. */
export interface DraftStep {
  /** For `drop`. */
  readonly id: string;
  /** The ids of the objects that it changes; a node has its name. */
  readonly objects: readonly string[];
  /** Its diff, as crm prints it. */
  readonly lines: readonly string[];
}

export interface Step extends DraftStep, Omit<DraftVersion, 'cib'> {
  readonly packedCib: string;
}

const FORMAT = 1;

export interface StepRecord {
  readonly format: typeof FORMAT;
  /** That of the shadow copy, which a reset changes. */
  readonly created: string;
  /** Of the draft that the steps lead to. */
  readonly digest: string;
  readonly packedBase: string;
  readonly steps: readonly Step[];
}

export const recordOf = (draft: Edits, created: string, steps: readonly Step[]): StepRecord => ({
  format: FORMAT,
  created,
  digest: digestOf(contentsOf(draft)),
  packedBase: packed(draft.base),
  steps,
});

/** @returns undefined if the text is damaged, or belongs to another copy */
export function parseRecord(text: string | undefined, created: string): StepRecord | undefined {
  const record = tryParseJson(text ?? '') as Partial<StepRecord> | null | undefined;
  return record?.format === FORMAT && record.created === created ? (record as StepRecord) : undefined;
}

type Named = DraftVersion & { readonly id?: string };

const versionOf = ({ id, packedCib, renames, origin }: Step): Named => ({
  id,
  cib: unpacked(packedCib),
  renames,
  origin,
});

/** A version that changes nothing is no step. */
export async function stepsFrom(start: DraftVersion, versions: readonly Named[]): Promise<Step[]> {
  const steps: Step[] = [];
  let before = start;
  for (const after of versions) {
    const { id = randomUUID(), cib, renames, origin } = after;
    const changes = await planOf(before.cib, cib, configuredSecrets(), renamesBetween(before, after));
    if (changes.length === 0) continue;
    const objects = changes.map((change) => change.name ?? change.id);
    steps.push({ id, objects, lines: diffLinesOf(changes), packedCib: packed(cib), renames, origin });
    before = after;
  }
  return steps;
}

const textOf = (side: ConflictValue): unknown => (side instanceof Element ? serialize(side) : side);

/** Not by its path, which is that of my element: the merged draft may have it elsewhere, or under another id. */
const placeOf = ({ owners, element, attribute, base, theirs }: Conflict): string =>
  JSON.stringify([
    [owners.base?.id, owners.theirs?.id, element.name, element.get('name'), attribute],
    [base, theirs].map(textOf),
  ]);

/** Moves the recorded steps to the draft's base. Where they conflict with it, they take the side that the draft has. */
async function rebased(client: CibClient, record: StepRecord, draft: Edits): Promise<Named[]> {
  const base = unpacked(record.packedBase);
  const versions = record.steps.map(versionOf);
  if (isSameConfiguration(base, draft.base)) return versions;
  const theirs = await theirsFor(client, { ...draft, base }, draft.base);
  const sinceRecord = { base, cib: draft.cib, renames: renamesBetween({ cib: base }, draft, theirs.renames) };
  const kept = new Set((await mergeConfigurations(sinceRecord, theirs, 'mine')).conflicts.map(placeOf));
  const sideOf = (conflict: Conflict): Side => (kept.has(placeOf(conflict)) ? 'mine' : 'theirs');
  const moved: Named[] = [];
  for (const version of versions) {
    const { cib, renames } = await mergeConfigurations({ ...version, base }, theirs, sideOf);
    moved.push({ ...version, cib, renames });
  }
  return moved;
}

/**
 * The steps from a draft's base to the draft.
 * @param restId for the step that the record lacks
 */
export async function stepsOf(
  client: CibClient,
  record: StepRecord | undefined,
  draft: Edits,
  restId: string,
): Promise<readonly Step[]> {
  if (record?.digest === digestOf(contentsOf(draft))) return record.steps;
  const recorded = record ? await rebased(client, record, draft) : [];
  return stepsFrom({ cib: draft.base }, [...recorded, { id: restId, cib: draft.cib, renames: draft.renames }]);
}

/** A later value stands by itself. Other edits need what they change or refer to. */
const replaying = ({ kind, element, mine, theirs }: Conflict): Side | undefined =>
  element.name === 'nvpair' || (kind === 'value' && typeof (mine ?? theirs) === 'string') ? 'mine' : undefined;

/**
 * Without the dropped step, a value may have to create its operation, and a deletion may have other side effects. In
 * these cases the step is run again.
 * @throws CibError
 */
async function rerun(
  cib: Element,
  { origin }: DraftVersion,
  conflict: MergeConflict,
  requester: Requester,
): Promise<Element> {
  if (origin && 'scope' in origin) return (await import('./values.js')).withValue(cib, origin, requester);
  if (!origin || conflict.conflicts.some(({ mine }) => mine !== undefined)) throw conflict;
  return (await editedBy(origin, cib, requester.now)).cib;
}

/** @returns undefined if the step needs one that is gone */
async function replayed(
  step: readonly [DraftVersion, DraftVersion],
  onto: DraftVersion,
  requester: Requester,
): Promise<DraftVersion | undefined> {
  try {
    // A form's value copies the inherited operation, so it follows that. Any other override is meant as written.
    const { origin } = step[1];
    return await carried(step, onto, replaying, { purpose: origin && 'scope' in origin ? 'merge' : 'replay' });
  } catch (error) {
    if (!(error instanceof MergeConflict)) throw error;
    const cib = await rerun(onto.cib, step[1], error, requester).catch(ignoreCibError);
    return cib && { ...onto, cib, origin: step[1].origin };
  }
}

/**
 * Replays a draft without one of its steps.
 * @throws CibError if a later step needs it
 */
export async function withoutStep(
  draft: Edits,
  steps: readonly Step[],
  id: string,
  requester: Requester,
): Promise<{ edits: Edits; steps: Step[] }> {
  const at = steps.findIndex((step) => step.id === id);
  if (at < 0) throw new CibError('ENXIO', 'The draft no longer has this change.');
  const start: DraftVersion = at === 0 ? { cib: draft.base } : versionOf(steps[at - 1] as Step);
  const later: Named[] = [];
  let before = versionOf(steps[at] as Step);
  for (const step of steps.slice(at + 1)) {
    const after = versionOf(step);
    const next = await replayed([before, after], later.at(-1) ?? start, requester);
    if (!next) {
      const needing = `the later change of ${step.objects.join(', ')}`;
      throw new CibError('EINVAL', `Cannot drop this change, because ${needing} depends on it. Drop that one first.`);
    }
    later.push({ ...next, id: step.id });
    before = after;
  }
  const { cib, renames } = later.at(-1) ?? start;
  return { edits: { ...draft, cib, renames }, steps: [...steps.slice(0, at), ...(await stepsFrom(start, later))] };
}
