/** Words a health report for people: by service, instead of by primitive. */
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { type GroupIndex, shortNames, wholeGroup } from '../../cib/view/view.js';
import type { Downtime } from '../prediction/downtime.js';
import { downtimeText, serviceDowntimes } from '../prediction/downtime-text.js';
import { finding, type HealthFinding } from './codes.js';

const MAX_NAMED = 4;

/**
 * A finding that all members of a service have, with the same fix, becomes one. So does an outage of some of them.
 * @param isLong also gives each node only one line for its downtimes
 */
export function foldFindings(
  findings: readonly HealthFinding[],
  services: GroupIndex,
  isLong: boolean,
): HealthFinding[] {
  const keyOf = (each: HealthFinding): string | HealthFinding => {
    const { node, code, state, fix, resource = '', downtime } = each;
    if (downtime) return `downtime ${node}`;
    const service = services.get(resource);
    return service ? JSON.stringify([node, code, state, fix, textAbout(each, service.id), service.id]) : each;
  };
  return [...groupBy(findings, keyOf).values()].flatMap((similar) => {
    const first = similar[0] as HealthFinding;
    if (first.downtime) {
      const all = similar.flatMap(({ downtime }) => downtime ?? []);
      const downtimes = serviceDowntimes(all, services);
      const texts = isLong && downtimes.length > 1 ? [downtimesText(downtimes)] : downtimes.map(downtimeText);
      return texts.map((text) => finding('downtime', `if this node fails, ${text}`, { node: first.node }));
    }
    if (first.resources) return { ...first, text: withServices(first.text, first.resources, services) };
    const ids = similar.map(({ resource = '' }) => resource);
    if (first.code === 'no-failover' && ids.length === 1)
      return { ...first, text: textAbout(first, shortNames(services, ids).join()) };
    const service = wholeGroup(services, ids);
    if (service) return { ...first, text: textAbout(first, `service ${service.id}`) };
    const owner = services.get(first.resource ?? '');
    if (first.code !== 'resource-down' || !owner || owner.id === first.resource) return similar;
    const members = owner.members.length > 1 ? ` (${firstOf(ids, MAX_NAMED)})` : '';
    return { ...first, text: textAbout(first, `service ${owner.id}${members}`) };
  });
}

function withServices(text: string, resources: readonly string[], services: GroupIndex): string {
  const ids = new Set(resources.map((id) => services.get(id)?.id ?? id));
  return text.replace(` ${resources.join(', ')} `, () => ` ${firstOf([...ids], MAX_NAMED)} `);
}

/** Leaves the text as it is if the id is also another word of it. */
function textAbout({ text, resource }: HealthFinding, subject: string): string {
  const words = text.split(/([\s,;:()']+)/);
  if (words.filter((word) => word === resource).length !== 1) return text;
  return words.map((word) => (word === resource ? subject : word)).join('');
}

function downtimesText(downtimes: readonly Downtime[]): string {
  const timeOf = ({ seconds, unrecorded }: Downtime): string =>
    unrecorded.length === 0 ? `about ${seconds}s` : seconds > 0 ? `at least ${seconds}s` : 'unknown';
  const parts = [...groupBy(downtimes, timeOf)].map(
    ([time, same]) => `${time} for ${same.map(({ resource }) => resource).join(', ')}`,
  );
  return `downtime is ${parts.join('; ')}`;
}
