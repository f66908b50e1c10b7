/** Settings that the Pacemaker of a snapshot lacks. A commit to that cluster refuses them. */
import { dcVersionOf } from '../../../cib/document/release.js';
import { clusterOptions } from '../../../cib/view/view.js';
import { type IgnoredSetting, ignoredSettings } from '../../clients/pacemaker/ignored.js';
import { enclosingObject } from '../objects/configured.js';
import { deployedCib } from './deployed.js';
import { type CheckFinding, finding } from './finding.js';
import type { Scope } from './scope.js';

/** Files do not have the ids of their pairs. */
const keyOf = ({ pair }: IgnoredSetting): string =>
  JSON.stringify([enclosingObject(pair)?.id, pair.get('name'), pair.get('value')]);

export function unsupportedSettings(scope: Scope): CheckFinding[] {
  const deployed = deployedCib(scope);
  const version = dcVersionOf(deployed);
  if (version === undefined || clusterOptions(deployed).usual('dc-version')?.includes('metronome')) return [];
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
