import { ownId } from '../../../cib/references/targets.js';
import { CibError } from '../../../cib/result/error.js';
import { isKnown, versionOf } from '../../../cib/schema/versions.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import type { Environment } from '../../../daemon/agents/name.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import type { CheckFinding } from '../checks/finding.js';
import { removalFindings } from '../checks/removals.js';
import { impossibleValues } from '../checks/values.js';
import { enclosingObject, objectName } from '../objects.js';
import { referrersIn } from './dependants.js';
import type { Workspace } from './workspace.js';

export interface Verdict {
  /** What makes the configuration unusable, a line each. */
  readonly errors: readonly string[];
  /** What is wrong by what agents and others say; whether it stops a commit is up to the user's options. */
  readonly findings: readonly CheckFinding[];
  /** Nothing found is reason enough not to commit it. */
  readonly accepted: boolean;
}

/** Does the edited configuration conform to its schema, and do its references resolve? A line for each that does not. */
export async function validate(workspace: Pick<Workspace, 'cib'>): Promise<string[]> {
  const { validateConfigured } = await import('../../../cib/schema/validate.js');
  const findings = await validateConfigured(workspace.cib);
  if (findings.length === 0) return [];
  const told = [
    ...(await idsTakenTwice(workspace.cib)),
    ...impossibleValues(workspace.cib),
    ...missingTargets(workspace.cib),
  ];
  return told.length > 0 ? told : findings.map(({ path, message }) => `${path}: ${message}`);
}

/**
 * @returns false if the cluster's CIB is invalid too, as the part that an ACL user sees may be; the daemon decides then
 * @throws CibError if only the merged configuration is invalid
 */
export async function validateMerge(current: Element, merged: Element): Promise<boolean> {
  if (!isKnown(merged.get('validate-with'))) return false;
  const errors = await validate({ cib: merged });
  if (errors.length === 0) return true;
  if ((await validate({ cib: current })).length > 0) return false;
  throw new CibError('schema_validation', 'the merged configuration is invalid; nothing was changed', {}, errors);
}

/** What `crm_verify` finds in a merged configuration and not in the cluster's. @throws as `validateMerge` */
export async function verifyMerge(merged: Workspace, client: CibClient, now: Date): Promise<CheckFinding[]> {
  if (!(await validateMerge(merged.base, merged.cib))) return [];
  return [...(await findingsOfCluster(merged, now.getTime(), true)), ...(await removalFindings(client, merged, now))];
}

/**
 * What the cluster itself will object to, as `crm_verify` says it.
 * @param changedOnly what it objected to before the edits is not told again, and does not stop them:
 * else nothing could be mended step by step
 */
async function findingsOfCluster({ cib, base }: Workspace, now: number, changedOnly: boolean): Promise<CheckFinding[]> {
  const found = await objections(cib, now);
  const before = new Set(changedOnly && found.length > 0 ? (await objections(base, now)).map(keyOf) : []);
  return found
    .filter((finding) => !before.has(keyOf(finding)))
    .map((finding) => ({ ...finding, serious: finding.level === 'error' }));
}

async function objections(cib: Element, now: number): Promise<CheckFinding[]> {
  const [{ clusterFindings }, { NEEDS_FENCING }] = await Promise.all([
    import('../verification.js'),
    import('../../../cib/cluster/resources.js'),
  ]);
  const resources = cib.child('configuration')?.child('resources');
  const found = await clusterFindings(cib, now);
  // A cluster that has no resources yet has nothing to fence for: its options may be set in any order.
  return (resources?.elements().length ?? 0) > 0 ? found : found.filter(({ text }) => text !== NEEDS_FENCING);
}

const keyOf = ({ level, text }: CheckFinding): string => `${level}: ${text}`;

/** What a schema has to say of ids that are used twice is hard to understand. */
async function idsTakenTwice(cib: Element): Promise<string[]> {
  const version = versionOf(cib.get('validate-with'));
  if (version === undefined) return [];
  const { ReferenceIndex } = await import('../../../cib/references/index.js');
  return ReferenceIndex.of(cib, version)
    .repeated()
    .map(({ id, element, first }) => `${pathOf(element)}: the id ${id} is already used by ${pathOf(first)}`);
}

/** References that the schema would report as unknown IDREFs. */
function missingTargets(cib: Element): string[] {
  const ids = new Set([...cib.walk()].map(ownId));
  return [...referrersIn(cib)].flatMap(([id, referrers]) =>
    referrers.flatMap((referrer) => {
      const object = ids.has(id) || referrer.name === 'fencing-level' ? undefined : enclosingObject(referrer);
      return object ? `${objectName(object)} refers to '${id}', which does not exist` : [];
    }),
  );
}

export interface VerifyOptions {
  readonly env: Environment;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
  /** Look only at what was changed, besides the schema. */
  readonly changedOnly: boolean;
  /** When more than the schema is asked: whenever something is checked, only if everything is, or never. */
  readonly frequency: 'always' | 'on-verify' | 'never';
  /** Errors that agents and others find stop a commit. */
  readonly strict: boolean;
  /** It is fine if an agent is not there to be asked. */
  readonly ignoreMissing: boolean;
}

/** Check the edited configuration against its schema, and what is in it against agents and itself. */
export async function verify(workspace: Workspace, options: VerifyOptions): Promise<Verdict> {
  const { env, now, changedOnly, frequency, strict, ignoreMissing } = options;
  const unknown = !isKnown(workspace.cib.get('validate-with'));
  const errors = unknown ? [] : await validate(workspace);
  const remark: CheckFinding = {
    level: 'warning',
    text: 'cannot validate the CIB: validate-with is not a known schema',
  };
  const objects = workspace.objects.filter(({ id }) => !changedOnly || workspace.changed.has(id));
  const checks =
    frequency === 'never'
      ? []
      : await (await import('../checks/check.js')).check(workspace, objects, {
          env,
          agents: frequency === 'always' || !changedOnly,
          ignoreMissing,
        });
  // What the schema does not allow, the scheduler is not asked about.
  const cluster = unknown || errors.length > 0 ? [] : await findingsOfCluster(workspace, now, changedOnly);
  const findings = [...(unknown ? [remark] : []), ...cluster, ...checks];
  const stopped = findings.some(({ level, serious }) => serious || (strict && level === 'error'));
  return { errors, findings, accepted: errors.length === 0 && !stopped };
}
