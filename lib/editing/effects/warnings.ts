import { withoutInstance } from '../../../cib/cluster/find.js';
import { DIGEST_TASKS } from '../../../cib/cluster/history/kept-digests.js';
import { SECRET } from '../../../cib/options/secrets.js';
import { firstOf, groupBy } from '../../../cib/order/lists.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { type ResourceView, sectionIn, settingsOf } from '../../../cib/view/view.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { CibClient } from '../../clients/cib/client.js';
import { finding, type Problem } from '../checks/finding.js';
import { differingObjects, type ObjectChange } from '../objects/changes.js';
import type { Edits } from '../workspace/merge.js';
import { sideEffects } from './effects.js';

const MAX_LISTED = 10;
const MAX_WARNINGS = 50;

const listed = (names: readonly (string | undefined)[]): string => firstOf([...new Set(names)], MAX_LISTED);

/** The scheduler counts the parameters of the last start, promotion, migration or probe among those of the resource. */
const startParameters = ({ operations }: ResourceView): string =>
  operations
    .flatMap(({ name, intervalMs, element }) =>
      DIGEST_TASKS.test(name) && !intervalMs ? settingsOf(element, 'instance_attributes').all : [],
    )
    .map(({ name, value }) => `${name}=${value}`)
    .join();

/** The scheduler sees only the placeholder, so it takes a value that moves into or out of a secret for a new one. */
const secretParameters = ({ parameters }: ResourceView): string =>
  parameters.all.flatMap(({ name, value }) => (value === SECRET ? name : [])).join();

const isHarmless = ({ effects, affected }: ReturnType<typeof sideEffects>): boolean =>
  effects.length === 0 &&
  affected.every(([old, now]) => [startParameters, secretParameters].every((of) => of(old) === of(now)));

/** An XPath that tests only the names and attributes of an element and its ancestors. */
const LOCAL_XPATH = /^(?:\/\/?[\w*-]+(?:\[@[\w-]+(?:='[^']*'|="[^"]*")?\])*)+$/;

/** Judges by an excerpt, in which other XPaths may select other elements than in the whole. */
export async function mayHaveSideEffects(
  edits: Edits,
  changes: readonly ObjectChange[],
  named?: ReadonlySet<string>,
): Promise<boolean> {
  const acls = sectionIn(edits.base, 'acls');
  if (acls?.some((part) => !LOCAL_XPATH.test(part.get('xpath') ?? '/cib'))) return true;
  if (acls?.child('acl_role')) await loadEngine();
  return !isHarmless(sideEffects(edits, changes, named));
}

/**
 * The warnings about the side effects of edits. The scheduler runs only if those could restart a resource.
 * @param named as for `sideEffects`
 */
export async function sideEffectFindings(
  edits: Edits,
  client: CibClient,
  now: Date,
  named?: ReadonlySet<string>,
  changes: readonly ObjectChange[] = differingObjects(edits.base, edits.cib),
): Promise<Problem[]> {
  if (sectionIn(edits.base, 'acls')?.child('acl_role')) await loadEngine();
  const { effects, affected } = sideEffects(edits, changes, named);
  const groups = groupBy(effects, ({ label, change }) => `${label} ${change}`);
  const warnings = [...groups].slice(0, MAX_WARNINGS).map(([text, same]): Problem => {
    const subjects = same.flatMap((effect) => effect.subjects());
    const resources = [...new Set(subjects.map((subject) => subject.get('uname') ?? subject.id ?? ''))];
    return { ...finding(same[0]?.code ?? 'side-effect', `side effect on ${listed(resources)}: ${text}`), resources };
  });
  if (groups.size > MAX_WARNINGS)
    warnings.push(finding('side-effect', `and ${groups.size - MAX_WARNINGS} more side effects`));
  if (isHarmless({ effects, affected })) return warnings;
  const { impactOfEdits } = await import('../impact/edits.js');
  // ACLs may hide the status, which must not stop the edit.
  const impact = await impactOfEdits(edits, client, now.getTime()).catch(ignoreCibError);
  const restarted = (impact?.effects ?? [])
    .filter(
      ({ what, from = '', alternatives }) => what === 'Restart' || (what === 'Move' && alternatives?.includes(from)),
    )
    .map(({ subject }) => withoutInstance(subject));
  const restart = finding('side-effect-restart', `this change restarts ${listed(restarted)}`);
  return restarted.length > 0 ? [...warnings, { ...restart, resources: [...new Set(restarted)] }] : warnings;
}

export const sideEffectWarnings = async (...given: Parameters<typeof sideEffectFindings>): Promise<string[]> =>
  (await sideEffectFindings(...given)).map(({ text }) => text);
