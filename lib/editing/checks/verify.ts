import { addTo } from '../../../cib/order/lists.js';
import { isKnown } from '../../../cib/schema/versions.js';
import type { CibClient } from '../../clients/cib/client.js';
import { changedObjects, type ObjectChange, renamesAmong } from '../objects/changes.js';
import { type ConfiguredObject, objectKey } from '../objects/configured.js';
import { TEMPLATE } from '../objects/kinds.js';
import type { Edits } from '../workspace/merge.js';
import { Workspace } from '../workspace/workspace.js';
import { excerptOf } from './excerpt.js';
import { type CheckFinding, isProblem, type Problem, withHint } from './finding.js';
import { atPolicyLevel, blocks, reviewsObjects } from './policy.js';
import { withoutRepeats } from './repeated.js';
import { violationsIn } from './schema.js';
import type { Scope } from './scope.js';
import type { CheckSettings } from './settings.js';
import { CHECKS, type Check } from './table.js';
import { withoutEchoes } from './typos.js';

export { type CheckSettings, defaultChecks } from './settings.js';

export interface Verification {
  /** Schema and reference errors. */
  readonly violations: readonly Problem[];
  /** Semantic problems. The user's options decide whether they block a commit. */
  readonly findings: readonly Problem[];
  /** The findings that refuse the change, unless it is forced. */
  readonly refusals: readonly Problem[];
  /** Advice, if the settings ask for it. */
  readonly notes?: readonly CheckFinding[];
  /** No error or finding blocks the commit. */
  readonly accepted: boolean;
}

/** Verify a whole configuration: its schema, its consistency, and its resources against agent metadata. */
export async function verify(
  workspace: Workspace,
  client: CibClient,
  settings: CheckSettings,
  now: Date,
): Promise<Verification> {
  const { base, cib, objects } = workspace;
  const isChecked = isKnown(cib.get('validate-with'));
  const violations = isChecked ? await violationsIn(workspace) : [];
  const schema = !isChecked ? 'unknown' : violations.length > 0 ? 'refused' : 'valid';
  const changes = base === cib ? [] : changedObjects(base, cib, workspace.renames);
  const input = { workspace, edits: workspace, client, settings, now, objects, changes };
  const found = await runChecks({ ...input, schema, isWhole: true });
  return verdictOn(violations, found, settings);
}

/**
 * Verify the changed objects. Existing problems do not block a commit, so that they can be repaired one at a time. An
 * ACL user's view of the configuration may even be invalid; the daemon then decides.
 */
export async function verifyChange(
  edits: Edits,
  client: CibClient,
  settings: CheckSettings,
  now: Date,
): Promise<Verification> {
  const isLarge = (edits.base.child('configuration')?.child('resources')?.children.length ?? 0) >= MIN_FOR_EXCERPT;
  if (isLarge && (await isClearByExcerpt(edits, client, settings, now))) return verdictOn([], [], settings);
  return verifyChangeInFull(edits, client, settings, now);
}

/** With fewer resources, a full run costs no more. */
const MIN_FOR_EXCERPT = 10;

/** If true, `verifyChangeInFull` finds nothing. False is inconclusive. */
export async function isClearByExcerpt(
  edits: Edits,
  client: CibClient,
  settings: CheckSettings,
  now: Date,
): Promise<boolean> {
  const excerpt = isKnown(edits.cib.get('validate-with')) && excerptOf(edits);
  if (!excerpt || (await violationsIn(excerpt)).length > 0) return false;
  const { base, cib, renames } = excerpt;
  const workspace = Workspace.resumed(base, cib, [], renames);
  const changes = changedObjects(base, cib, renames);
  const objects = affectedBy(changes, workspace);
  const scope: Scope = {
    workspace,
    edits: excerpt,
    client,
    settings,
    now,
    objects,
    changes,
    schema: 'valid',
    reported: [],
  };
  for (const check of CHECKS.filter(({ when }) => when?.(scope) ?? true)) {
    const finds = async (given: Scope): Promise<boolean> =>
      (await comparedWithBase(check, await check.run(given), given)).length > 0;
    if (await (check.isConcerned?.(scope, edits, finds) ?? finds(scope))) return false;
  }
  return true;
}

export async function verifyChangeInFull(
  edits: Edits,
  client: CibClient,
  settings: CheckSettings,
  now: Date,
): Promise<Verification> {
  const { base, cib } = edits;
  const workspace = edits instanceof Workspace ? edits : Workspace.resumed(base, cib, [], edits.renames);
  const changes = changedObjects(base, cib, edits.renames);
  const isChecked = isKnown(cib.get('validate-with'));
  const violations = isChecked ? await violationsIn(workspace) : [];
  const earlier = violations.length > 0 ? await violationsIn({ cib: base }) : [];
  const schema = !isChecked ? 'unknown' : earlier.length > 0 ? 'invalid' : violations.length > 0 ? 'refused' : 'valid';
  const known = new KnownProblems(changes, earlier);
  const objects = affectedBy(changes, workspace);
  const found = [
    ...(schema === 'invalid' ? violations.filter((each) => !known.match(each)).map(demoted) : []),
    ...(await runChecks({ workspace, edits, client, settings, now, objects, changes, schema })),
  ];
  const shown = settings.keepsRepeats ? found : withoutRepeats(found);
  return verdictOn(schema === 'refused' ? violations : [], shown, settings);
}

async function runChecks(input: Omit<Scope, 'reported'>): Promise<CheckFinding[]> {
  const reported: CheckFinding[] = [];
  const scope = { ...input, reported };
  const results: (readonly CheckFinding[])[] = [];
  for (const check of CHECKS) {
    if (check.when?.(scope) === false) continue;
    const found = await check.run(scope);
    const shown = scope.isWhole ? found : await comparedWithBase(check, found, scope);
    const isMerged = check.isDistinct && !scope.settings.keepsRepeats;
    results.push(isMerged ? [...new Map(shown.map((each) => [each.text, each])).values()] : shown);
    for (const each of found) reported.push(each);
  }
  return withoutEchoes(results.flat());
}

async function comparedWithBase(
  { existing: usual, run }: Check,
  found: readonly CheckFinding[],
  scope: Scope,
): Promise<readonly CheckFinding[]> {
  const { changes, settings } = scope;
  const existing = usual && !reviewsObjects(settings) ? 'omit' : usual;
  const isCompared = (each: CheckFinding): boolean => existing === 'omit' || blocks(each, settings);
  if (!existing || !found.some(isCompared)) return found;
  const workspace = new Workspace(scope.workspace.base);
  const objects = affectedBy(
    changes.flatMap(({ earlier }) => earlier ?? []),
    workspace,
  );
  const known = new KnownProblems(changes, await run({ ...scope, workspace, edits: workspace, objects }));
  return found.flatMap((each) =>
    !isCompared(each) || !known.match(each) ? each : existing === 'omit' ? [] : demoted(each),
  );
}

const demoted = (found: CheckFinding): CheckFinding => ({
  ...found,
  level: 'warning',
  serious: false,
  hint: undefined,
});

/** The workspace's versions of the given objects, and the resources that use one of them as a template. */
function affectedBy(objects: readonly ConfiguredObject[], { objects: all }: Workspace): ConfiguredObject[] {
  const keys = new Set(objects.map(objectKey));
  const usesTemplate = ({ element }: ConfiguredObject): boolean =>
    element.has('template') && keys.has(`${TEMPLATE.name} ${element.get('template')}`);
  return all.filter((object) => keys.has(objectKey(object)) || usesTemplate(object));
}

function verdictOn(
  violations: readonly CheckFinding[],
  all: readonly CheckFinding[],
  settings: CheckSettings,
): Verification {
  const shown = all.map((each) => ({ ...atPolicyLevel(each, settings), text: withHint(each) }));
  const findings = shown.filter(isProblem);
  const refusals = findings.filter((each) => blocks(each, settings));
  return {
    violations: violations.filter(isProblem),
    findings,
    ...(settings.notes && { notes: shown.filter((each) => !isProblem(each)) }),
    refusals,
    accepted: refusals.length === 0 && (violations.length === 0 || !reviewsObjects(settings)),
  };
}

/** The problems that existed before a change, by code and subject. Renamed objects are recorded under their new ids. */
class KnownProblems {
  /** Old and new ids. A word may be a reference, which follows a rename, or equal an id only by chance. */
  private readonly renamedIds: ReadonlySet<string | undefined>;
  /** An additional occurrence is a new problem. */
  private readonly counts = new Map<string, number>();
  private readonly groups = new Map<string, ReadonlySet<string>[]>();

  constructor(changes: readonly ObjectChange[], findings: readonly CheckFinding[]) {
    const newIds = renamesAmong(changes);
    const renamed = (id: string): string => newIds.get(id) ?? id;
    this.renamedIds = new Set([...newIds].flat());
    for (const found of findings) {
      const { object, resources } = found;
      const key = this.keyOf(found, object && renamed(object));
      if (resources) addTo(this.groups, key, new Set(resources.map(renamed)));
      else this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    }
  }

  /** @returns whether the finding existed before the change. Each recorded one matches only once. */
  match(found: CheckFinding): boolean {
    const { object, resources } = found;
    const key = this.keyOf(found, object);
    if (resources) return this.groups.get(key)?.some((group) => resources.every((id) => group.has(id))) ?? false;
    const count = this.counts.get(key) ?? 0;
    this.counts.set(key, count - 1);
    return count > 0;
  }

  private keyOf({ code, level, word, after, detail, resources }: CheckFinding, object: string | undefined): string {
    return JSON.stringify([code, level, resources ? '' : object, this.renamedIds.has(word) || word, after, detail]);
  }
}
