/** The health check's predictions as a matrix: what happens to each service if each node fails. */
import { firstOf, groupBy } from '../../cib/order/lists.js';
import type { HealthFinding } from '../../lib/health/codes.js';
import { foldFindings } from '../../lib/health/fold.js';
import type { Downtime } from '../../lib/prediction/downtime.js';
import { serviceDowntimes } from '../../lib/prediction/downtime-text.js';
import { isFenceAgent } from './agent.js';
import { highestPriorityFirst } from './order.js';
import { serviceIndexOf } from './service-index.js';
import type { ClusterView, ResourceView } from './view.js';

export type Takeover =
  | { readonly kind: 'downtime'; readonly downtime: Downtime }
  | { readonly kind: 'down'; readonly reason: string }
  /** It loses its instance on that node, and serves on the others. */
  | { readonly kind: 'continues' }
  | { readonly kind: 'unaffected' }
  /** The other nodes lose quorum, and follow `no-quorum-policy`. */
  | { readonly kind: 'no-quorum' }
  /** The check made no prediction, as for a node that cannot be fenced. */
  | { readonly kind: 'unknown' };

export interface TakeoverMatrix {
  /** Those that can fail, because they are up. */
  readonly nodes: readonly string[];
  /** The active services, except for fence devices. Those that would stay down come first. */
  readonly rows: readonly { readonly service: string; readonly cells: readonly Takeover[] }[];
}

export function takeoverMatrix(view: ClusterView, findings: readonly HealthFinding[]): TakeoverMatrix {
  const nodes = view.nodes
    .filter(({ state }) => !['offline', 'unclean', 'pending'].includes(state))
    .map(({ id }) => id);
  const predictions = predictionsIn(view, findings);
  // The check skips a node whose loss the cluster cannot recover from, and reports only the reason.
  const mayHaveSkipped = (node: string): boolean =>
    !predictions.has(node) &&
    findings.some(
      (each) => each.state === 'error' && ['quorum', 'fencing'].includes(each.check) && (each.node ?? node) === node,
    );
  const skipped = new Set(nodes.filter(mayHaveSkipped));
  const essential = findings.flatMap((each) => each.nodes ?? []);
  const cellOf = ({ id, places }: ResourceView, node: string): Takeover => {
    if (essential.includes(node)) return { kind: 'no-quorum' };
    const predicted = predictions.get(node)?.get(id);
    if (predicted) return predicted;
    if (skipped.has(node)) return { kind: 'unknown' };
    const place = places.find((each) => each.node === node);
    if (!place) return { kind: 'unaffected' };
    return { kind: places.length > 1 && place.state !== 'promoted' ? 'continues' : 'unknown' };
  };
  const resources = new Map(view.resources.map((each) => [each.id, each]));
  const rows = view.services
    .toSorted(highestPriorityFirst)
    .flatMap(({ id }) => resources.get(id) ?? [])
    .filter(({ places, agent }) => places.length > 0 && !isFenceAgent(agent))
    .map((resource) => ({ service: resource.id, cells: nodes.map((node) => cellOf(resource, node)) }));
  const staysDown = ({ cells }: (typeof rows)[number]): number => Number(cells.some(({ kind }) => kind === 'down'));
  return { nodes, rows: rows.sort((a, b) => staysDown(b) - staysDown(a)) };
}

const MAX_NAMED = 4;

/** The findings without what the matrix shows: no downtimes, and one line for all that a node's loss leaves down. */
export function findingsBesideMatrix(view: ClusterView, findings: readonly HealthFinding[]): HealthFinding[] {
  const index = serviceIndexOf(view);
  const others = findings.filter(({ code }) => code !== 'downtime');
  const groups = groupBy(foldFindings(others, index, false), (each) =>
    each.code === 'no-failover' ? each.node : each,
  );
  return [...groups.values()].flatMap((similar) => {
    if (similar.length === 1) return similar;
    const services = new Set(similar.map(({ resource = '' }) => index.get(resource)?.id ?? resource));
    const first = similar[0] as HealthFinding;
    return { ...first, text: first.text.replace(/(?<=take over ).*/, firstOf([...services], MAX_NAMED)) };
  });
}

const downIn = ({ code, resource, resources = [] }: HealthFinding): readonly string[] =>
  code === 'no-failover' && resource !== undefined ? [resource] : resources;

/** By node, and then by service. */
function predictionsIn(view: ClusterView, findings: readonly HealthFinding[]): Map<string, Map<string, Takeover>> {
  const index = serviceIndexOf(view);
  const serviceOf = (resource: string): string => index.get(resource)?.id ?? resource;
  const relevant = findings.filter((each) => each.downtime || downIn(each).length > 0);
  return new Map(
    [...groupBy(relevant, ({ node = '' }) => node)].map(([node, found]) => {
      const cells = new Map<string, Takeover>();
      const downtimes = found.flatMap(({ downtime }) => downtime ?? []);
      for (const [service, parts] of groupBy(downtimes, ({ resource }) => serviceOf(resource)))
        cells.set(service, { kind: 'downtime', downtime: serviceDowntimes(parts, index)[0] as Downtime });
      for (const finding of found)
        for (const resource of downIn(finding)) cells.set(serviceOf(resource), { kind: 'down', reason: finding.text });
      return [node, cells];
    }),
  );
}
