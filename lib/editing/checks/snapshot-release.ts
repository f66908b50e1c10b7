/** Settings that the Pacemaker of a snapshot lacks. A commit to that cluster refuses them. */
import { dcVersionOf, hasMetronomeDc } from '../../../cib/document/release.js';
import { type IgnoredSetting, ignoredSettings } from '../../clients/pacemaker/ignored.js';
import { enclosingObject } from '../objects/configured.js';
import { type CheckFinding, finding } from './finding.js';
import { deployedCib, type Scope } from './scope.js';

/** Files do not have the ids of their pairs. */
const keyOf = ({ pair }: IgnoredSetting): string =>
  JSON.stringify([enclosingObject(pair)?.id, pair.get('name'), pair.get('value')]);

export function unsupportedSettings(scope: Scope): CheckFinding[] {
  const deployed = deployedCib(scope);
  const version = dcVersionOf(deployed);
  if (version === undefined || hasMetronomeDc(deployed)) return [];
  const known = new Set(ignoredSettings(deployed, version).map(keyOf));
  return ignoredSettings(scope.workspace.cib, version)
    .filter((each) => !known.has(keyOf(each)))
    .map(({ pair, reason, replacement }) => ({
      ...finding('setting-unsupported', reason),
      object: enclosingObject(pair)?.id,
      word: pair.get(replacement?.[0] ?? 'name'),
      replacement: replacement?.[1],
    }));
}
