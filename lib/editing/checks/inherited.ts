/** The scheduler blames a resource also for what it gets from elsewhere. Such an error is no mistake of a change. */
import { booleanValue } from '../../../cib/options/boolean.js';
import { clusterOptions, sectionIn } from '../../../cib/view/view.js';
import { asWarning, type CheckFinding } from './finding.js';
import type { Scope } from './scope.js';

export function withInheritedAsWarnings(findings: readonly CheckFinding[], scope: Scope): CheckFinding[] {
  const { workspace, changes, isWhole } = scope;
  const { base } = workspace;
  const isOldDefault = ({ word, after = [] }: CheckFinding): boolean =>
    ['rsc_defaults', 'op_defaults'].some((name) =>
      sectionIn(base, name)?.some((pair) => pair.get('value') === word && after.includes(pair.get('name'))),
    );
  // Disabling fencing is a repair, also if an operation asks for fencing.
  const losesFencing = ({ code, after = [], object }: CheckFinding): boolean =>
    code === 'fencing-disabled' &&
    after.includes('on-fail') &&
    !changes.some(({ id }) => id === object) &&
    booleanValue(clusterOptions(base).usual('fencing-enabled')) !== false;
  // The role is meant for the bundle's primitive.
  const isRoleOfBundle = ({ object = '', word = '', after = [] }: CheckFinding): boolean =>
    after.includes('target-role') &&
    /^(?:un)?promoted$|^(?:master|slave)$/i.test(word) &&
    workspace.cib
      .child('configuration')
      ?.child('resources')
      ?.elements('bundle')
      .some(({ id }) => `${object}-`.startsWith(`${id}-`)) === true;
  // Its constraints have no effect until a resource uses it.
  const isUnusedTemplate = ({ code, word }: CheckFinding): boolean =>
    code === 'constraint-ignored' && sectionIn(workspace.cib, 'resources')?.child('template', word ?? '') !== undefined;
  const isInherited = (found: CheckFinding): boolean =>
    isRoleOfBundle(found) || isUnusedTemplate(found) || (!isWhole && (isOldDefault(found) || losesFencing(found)));
  return findings.map((found) =>
    found.level === 'error' && isInherited(found) ? { ...asWarning(found), serious: false } : found,
  );
}
