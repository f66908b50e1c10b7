import { isKnown } from '../../../cib/schema/versions.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { Environment } from '../../os/environment.js';
import { sideEffectWarnings } from '../effects/warnings.js';
import { changedObjects } from '../objects/changes.js';
import { type ConfiguredObject, objectKey } from '../objects/configured.js';
import { TEMPLATE } from '../objects/kinds.js';
import type { Edits } from '../workspace/merge.js';
import { Workspace } from '../workspace/workspace.js';
import { deprecatedNames } from './aliases.js';
import { type CheckFinding, warning, withHint } from './finding.js';
import { heuristicsWarnings, newHeuristicsWarnings } from './heuristics.js';
import { KnownProblems } from './known.js';
import { removalFindings } from './removals.js';
import { withoutRepeats } from './repeated.js';
import { validate, violationsIn } from './schema.js';
import { stallFindings } from './stall.js';
import { watchdogFindings } from './watchdog.js';

export interface Verdict {
  /** Schema and reference errors. */
  readonly errors: readonly string[];
  /** The same errors, with the object and the word at fault. */
  readonly violations?: readonly CheckFinding[];
  /** Semantic problems. The user's options decide whether they block a commit. */
  readonly findings: readonly CheckFinding[];
  /** No error or finding blocks the commit. */
  readonly accepted: boolean;
}

/** The scheduler's findings, as `crm_verify` reports them. */
async function schedulerFindings(cib: Element, now: number): Promise<CheckFinding[]> {
  const [{ clusterFindings }, { NEEDS_FENCING }] = await Promise.all([
    import('./scheduler.js'),
    import('../../../cib/cluster/resources.js'),
  ]);
  const resources = cib.child('configuration')?.child('resources');
  const found = (await clusterFindings(cib, now)).map((finding) => ({
    ...finding,
    serious: finding.level === 'error',
  }));
  // A cluster without resources needs no fencing yet, so its options may be set in any order.
  return (resources?.elements().length ?? 0) > 0 ? found : found.filter(({ text }) => text !== NEEDS_FENCING);
}

export interface CheckSettings {
  readonly env: Environment;
  /**
   * When to check against agent metadata: on every change, or only in `verify`. `never` skips all checks of objects.
   */
  readonly frequency: 'always' | 'on-verify' | 'never';
  /** Findings of level `error` block a commit. */
  readonly strict: boolean;
  /** Do not report agents that are not installed. */
  readonly ignoreMissing: boolean;
  /** Deleting or renaming a running resource is an error, as in crmsh. */
  readonly refusesRunning?: boolean;
  /** Omit the findings that crmsh's regression tests do not expect: deprecations and running resources. */
  readonly isRegression?: boolean;
  /** Report a warning for each object, even if many share it. */
  readonly keepsRepeats?: boolean;
}

/** crm's default settings, for front ends without user options. */
export const defaultChecks = (env: Environment): CheckSettings => ({
  env,
  frequency: 'always',
  strict: true,
  ignoreMissing: false,
});

const UNKNOWN_SCHEMA = warning('cannot validate the CIB: validate-with is not a known schema');

/** Verify a whole configuration: its schema, its consistency, and its resources against agent metadata. */
export async function verify(
  workspace: Workspace,
  client: CibClient,
  settings: CheckSettings,
  now: Date,
): Promise<Verdict> {
  const isChecked = isKnown(workspace.cib.get('validate-with'));
  const errors = isChecked ? await violationsIn(workspace) : [];
  // The scheduler needs a schema-valid configuration.
  const isUsable = isChecked && errors.length === 0;
  const cluster = isUsable ? await schedulerFindings(workspace.cib, now.getTime()) : [];
  const findings = [
    ...(isChecked ? [] : [UNKNOWN_SCHEMA]),
    ...cluster,
    ...(await heuristicsWarnings(workspace.cib, now.getTime())).map(warning),
    ...(await watchdogFindings({ base: workspace.base, cib: workspace.cib }, client, settings.env, now.getTime())),
    ...(await checkObjects(workspace, workspace.objects, settings, true)),
    ...(await typoWarnings(workspace.objects, settings, cluster)),
    ...(settings.isRegression ? [] : await removalFindings(client, workspace, now, settings.refusesRunning)),
    ...(isUsable && !settings.isRegression ? await stallFindings(client, workspace, now) : []),
  ];
  return verdictOn(errors, findings, settings);
}

/**
 * Verify the changed objects. Existing problems do not block a commit, so that they can be repaired one at a time. An
 * ACL user's view of the configuration may even be invalid; the daemon then decides.
 */
export async function verifyChange(
  { base, cib, renames }: Edits,
  client: CibClient,
  settings: CheckSettings,
  now: Date,
): Promise<Verdict> {
  const workspace = Workspace.resumed(base, cib, []);
  const isChecked = isKnown(cib.get('validate-with'));
  const invalid = isChecked ? await violationsIn(workspace) : [];
  const wasInvalid = invalid.length > 0 ? new Set(await validate({ cib: base })) : new Set<string>();
  const isRefused = invalid.length > 0 && wasInvalid.size === 0;
  const changes = changedObjects(base, cib);
  const known = new KnownProblems(changes);
  const cluster = isChecked && invalid.length === 0 ? await schedulerFindings(cib, now.getTime()) : [];
  if (cluster.length > 0) known.add(await schedulerFindings(base, now.getTime()));
  const newInCluster = cluster.filter((finding) => !known.match(finding));
  const affected = affectedBy(changes, workspace);
  const checked = await checkObjects(workspace, affected, settings, false);
  if (checked.some((finding) => blocks(finding, settings))) {
    const before = new Workspace(base);
    const earlier = changes.flatMap((change) => change.earlier ?? []);
    known.add(await checkObjects(before, affectedBy(earlier, before), settings, false));
  }
  const findings = [
    ...(isChecked ? [] : [UNKNOWN_SCHEMA]),
    ...(wasInvalid.size > 0 ? invalid.filter(({ text }) => !wasInvalid.has(text)).map(demoted) : []),
    ...newInCluster,
    ...(isRefused ? [] : await sideEffectWarnings({ base, cib, renames }, client, now, undefined, changes)).map(
      warning,
    ),
    ...(await newHeuristicsWarnings({ base, cib }, now.getTime())).map(warning),
    ...(await watchdogFindings({ base, cib }, client, settings.env, now.getTime())),
    ...checked.map((finding) => (blocks(finding, settings) && known.match(finding) ? demoted(finding) : finding)),
    ...(await typoWarnings(affected, settings, cluster)),
    ...deprecatedNames(base, cib),
    ...(settings.isRegression ? [] : await removalFindings(client, workspace, now, settings.refusesRunning)),
  ];
  return verdictOn(
    wasInvalid.size > 0 ? [] : invalid,
    settings.isRegression || settings.keepsRepeats ? findings : withoutRepeats(findings),
    settings,
  );
}

const demoted = ({ text, object, word, after = [] }: CheckFinding): CheckFinding => ({
  ...warning(text),
  object,
  word,
  after,
});

/** The workspace's versions of the given objects, and the resources that use one of them as a template. */
function affectedBy(objects: readonly ConfiguredObject[], { objects: all }: Workspace): ConfiguredObject[] {
  const keys = new Set(objects.map(objectKey));
  const usesTemplate = ({ element }: ConfiguredObject): boolean =>
    element.has('template') && keys.has(`${TEMPLATE.name} ${element.get('template')}`);
  return all.filter((object) => keys.has(objectKey(object)) || usesTemplate(object));
}

async function checkObjects(
  workspace: Workspace,
  objects: readonly ConfiguredObject[],
  { env, frequency, ignoreMissing }: CheckSettings,
  isFull: boolean,
): Promise<CheckFinding[]> {
  if (frequency === 'never') return [];
  const { check } = await import('./check.js');
  return check(workspace, objects, { env, agents: frequency === 'always' || isFull, ignoreMissing });
}

/** Only the prompt refuses a typo. @param reported the scheduler's findings, which have some of them */
async function typoWarnings(
  objects: readonly ConfiguredObject[],
  { frequency, isRegression }: CheckSettings,
  reported: readonly CheckFinding[],
): Promise<CheckFinding[]> {
  if (frequency === 'never' || isRegression) return [];
  const { checkTypos } = await import('./typos.js');
  const quoted = new Set(reported.flatMap(({ text }) => text.match(/'[^']*'/g) ?? []));
  return objects
    .flatMap(checkTypos)
    .flatMap((typo) => (quoted.has(`'${typo.word}'`) ? [] : { ...typo, level: 'warning' }));
}

/** Whether a finding blocks a commit. */
export const blocks = ({ level, serious }: CheckFinding, { strict }: CheckSettings): boolean =>
  serious === true || (strict && level === 'error');

function verdictOn(
  violations: readonly CheckFinding[],
  all: readonly CheckFinding[],
  settings: CheckSettings,
): Verdict {
  const findings = settings.isRegression
    ? all.filter(({ isDeprecation }) => !isDeprecation)
    : all.map((finding) => ({ ...finding, text: withHint(finding) }));
  const errors = violations.map(({ text }) => text);
  return {
    errors,
    violations,
    findings,
    accepted: errors.length === 0 && !findings.some((finding) => blocks(finding, settings)),
  };
}
