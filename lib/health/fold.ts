/** Shortens a long health report for a terminal. */
import { groupBy } from '../../cib/order/lists.js';
import { type GroupIndex, wholeGroup } from '../../cib/view/view.js';
import type { Downtime } from '../prediction/downtime.js';
import { finding, type HealthFinding } from './codes.js';

/** A node's downtimes become one finding, and so does a finding that all members of a group have, with the same fix. */
export function foldFindings(findings: readonly HealthFinding[], groups: GroupIndex): HealthFinding[] {
  const keyOf = (each: HealthFinding): string | HealthFinding => {
    const { node, code, state, fix, resource = '', downtime } = each;
    if (downtime) return `downtime ${node}`;
    const group = groups.get(resource);
    return group ? JSON.stringify([node, code, state, fix, textAbout(each, group.id), group.id]) : each;
  };
  return [...groupBy(findings, keyOf).values()].flatMap((similar) => {
    const first = similar[0] as HealthFinding;
    if (similar.length === 1) return first;
    if (first.downtime) {
      const text = downtimesText(
        similar.flatMap(({ downtime }) => downtime ?? []),
        groups,
      );
      return finding('downtime', `if this node fails, downtime is ${text}`, { node: first.node });
    }
    const group = wholeGroup(
      groups,
      similar.map(({ resource = '' }) => resource),
    );
    return group ? { ...first, text: textAbout(first, `group ${group.id}`) } : similar;
  });
}

/** Leaves the text as it is if the id is also another word of it. */
function textAbout({ text, resource }: HealthFinding, subject: string): string {
  const words = text.split(/([\s,;:()']+)/);
  if (words.filter((word) => word === resource).length !== 1) return text;
  return words.map((word) => (word === resource ? subject : word)).join('');
}

/** The longest come first. A group is down until its last member is back. */
function downtimesText(downtimes: readonly Downtime[], groups: GroupIndex): string {
  const services = [...groupBy(downtimes, ({ resource }) => groups.get(resource)?.id ?? resource).values()]
    .map((members) => {
      const ids = members.map(({ resource }) => resource);
      const seconds = Math.max(...members.map((each) => each.seconds));
      const isRecorded = members.every(({ unrecorded }) => unrecorded.length === 0);
      const time = isRecorded ? `about ${seconds}s` : seconds > 0 ? `at least ${seconds}s` : 'unknown';
      return { name: wholeGroup(groups, ids)?.id ?? ids.join(', '), seconds, time };
    })
    .sort((a, b) => b.seconds - a.seconds);
  return [...groupBy(services, ({ time }) => time)]
    .map(([time, same]) => `${time} for ${same.map(({ name }) => name).join(', ')}`)
    .join('; ');
}
