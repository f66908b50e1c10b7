/** Settings that our scheduler knows and a running Pacemaker would silently ignore. */
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { MAX_FAIL_IGNORE } from '../../../cib/options/fail-ignore.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';

/** It introduced the new names of all cluster options that have two, such as `fencing-enabled`. */
const RENAMING_RELEASE = '3.0.2';

/** The version of the Pacemaker on the DC, such as `2.1.5`. */
export function dcVersionOf(cib: Element): string | undefined {
  const pairs = [...(cib.child('configuration')?.child('crm_config')?.walk() ?? [])];
  return /^\d+(?:\.\d+)+/.exec(pairs.find((pair) => pair.get('name') === 'dc-version')?.get('value') ?? '')?.[0];
}

function reasonFor(pair: Element, version: string | undefined): string | undefined {
  const name = pair.get('name');
  const isOption = pair.parent?.name === 'cluster_property_set';
  if (isOption ? name === 'start-interlock' : name === MAX_FAIL_IGNORE) return `${name} needs metronome's daemons`;
  const isOld = version !== undefined && version.localeCompare(RENAMING_RELEASE, 'en', { numeric: true }) < 0;
  const alias = isOption && isOld && CLUSTER_OPTIONS.options.find((option) => option.name === name)?.alias;
  return alias ? `Pacemaker ${version} ignores ${name}: use ${alias}` : undefined;
}

/** @throws CibError `ENOTSUP` if a change adds such a setting, or gives it another value */
export function refuseIgnoredSettings(before: Element, after: Element): void {
  const version = dcVersionOf(before);
  const ignoredIn = (cib: Element): Map<string, string> =>
    new Map(
      [...(cib.child('configuration')?.walk() ?? [])].flatMap((each) => {
        const reason = each.name === 'nvpair' && reasonFor(each, version);
        return reason ? [[JSON.stringify([each.id, each.get('name'), each.get('value')]), reason] as const] : [];
      }),
    );
  const known = ignoredIn(before);
  for (const [setting, reason] of ignoredIn(after))
    if (!known.has(setting)) throw new CibError('ENOTSUP', `${reason}; nothing was changed`);
}
