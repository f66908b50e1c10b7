/** Settings that our scheduler knows and a running Pacemaker would silently ignore. */

import { dcVersionOf, isOlder, RENAMING_RELEASE } from '../../../cib/document/release.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { MAX_FAIL_IGNORE } from '../../../cib/options/fail-ignore.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';

interface Setting {
  readonly set: 'cluster_property_set' | 'meta_attributes';
  readonly name: string;
  /** Only this value is new. */
  readonly value?: string;
  /** The first release with the setting, followed by the first in each later major series that initially lacked it. */
  readonly since: readonly [string, ...string[]];
  readonly instead?: string;
}

/** The settings that are newer than the oldest supported release. */
const SETTINGS: readonly Setting[] = [
  { set: 'meta_attributes', name: 'allow-unhealthy-nodes', since: ['2.1.3'] },
  { set: 'meta_attributes', name: 'multiple-active', value: 'stop_unexpected', since: ['2.1.3'] },
  { set: 'cluster_property_set', name: 'node-pending-timeout', since: ['2.1.7'] },
  { set: 'cluster_property_set', name: 'no-quorum-policy', value: 'fence', since: ['2.1.9'], instead: 'suicide' },
  { set: 'cluster_property_set', name: 'fence-remote-without-quorum', since: ['2.1.10', '3.0.1'] },
  ...CLUSTER_OPTIONS.options.flatMap(({ name, alias }): Setting[] =>
    alias ? [{ set: 'cluster_property_set', name, since: [RENAMING_RELEASE], instead: alias }] : [],
  ),
];

const OWN_OPTIONS: ReadonlySet<string | undefined> = new Set([
  'start-interlock',
  'fencing-loop-limit',
  'fencing-loop-period',
  'fencing-race-delay',
]);

export interface IgnoredSetting {
  readonly pair: Element;
  readonly reason: string;
  /** The older spelling of the same setting. */
  readonly replacement?: readonly [attribute: 'name' | 'value', text: string];
}

function asIgnoredSetting(pair: Element, version: string | undefined): IgnoredSetting | undefined {
  const set = pair.parent?.name;
  const name = pair.get('name');
  const value = pair.get('value')?.toLowerCase();
  const isOurs = set === 'cluster_property_set' ? OWN_OPTIONS.has(name) : name === MAX_FAIL_IGNORE;
  if (isOurs) return { pair, reason: `${name} needs metronome's daemons` };
  const setting = SETTINGS.find((each) => each.name === name && each.set === set && (each.value ?? value) === value);
  if (!setting || version === undefined) return undefined;
  const { since, instead } = setting;
  const first = since.find((each) => Number.parseInt(each, 10) === Number.parseInt(version, 10)) ?? since[0];
  if (!isOlder(version, first)) return undefined;
  const remedy = instead ? `use ${instead}` : `it needs ${first} or later`;
  const reason = `Pacemaker ${version} ignores ${name}${setting.value ? `=${value}` : ''}: ${remedy}`;
  return { pair, reason, ...(instead && { replacement: [setting.value ? 'value' : 'name', instead] }) };
}

export const ignoredSettings = (cib: Element, version: string | undefined): IgnoredSetting[] =>
  [...(cib.child('configuration')?.walk() ?? [])].flatMap(
    (each) => (each.name === 'nvpair' && asIgnoredSetting(each, version)) || [],
  );

/** @throws CibError `ENOTSUP` if a change adds or modifies a setting that Pacemaker would ignore */
export function refuseIgnoredSettings(before: Element, after: Element): void {
  const version = dcVersionOf(before);
  const ignoredIn = (cib: Element): Map<string, string> =>
    new Map(
      ignoredSettings(cib, version).map(({ pair, reason }) => [
        JSON.stringify([pair.id, pair.get('name'), pair.get('value')]),
        reason,
      ]),
    );
  const known = ignoredIn(before);
  for (const [setting, reason] of ignoredIn(after))
    if (!known.has(setting)) throw new CibError('ENOTSUP', `${reason}; nothing was changed`);
}
