import { exitText } from '../../../cib/cluster/history/text.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Ticket } from '../../../cib/cluster/model/constraint.js';
import { printableId } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { int } from '../../../cib/number/int.js';
import { hashOrder } from '../../../cib/order/hash.js';
import { ctime } from '../../../cib/time/ctime.js';
import type { Element } from '../../../cib/xml/element.js';
import { attributesByNode } from '../attributes.js';
import { shownBans } from '../bans.js';
import { shownFailures } from '../failures.js';
import { shownFencing } from '../fencing.js';
import { fencingXml } from '../fencing-history.js';
import { shownResources } from '../filter.js';
import { type ShownHistory, shownHistory } from '../history.js';
import { taskText } from '../text/history.js';
import { shownTickets } from '../tickets.js';
import type { View } from '../view.js';
import { failureXml } from './failure.js';
import { around, element } from './make.js';
import { nodesXml } from './node.js';
import { resourceXml } from './resource.js';
import { summaryXml } from './summary.js';

/** The cluster status as XML, with an element for each non-empty section. */
export function statusXml(cluster: Cluster, view: View): Element[] {
  const { sections } = view;
  const parts: Element[] = [...around('summary', summaryXml(cluster, view))];
  if (sections.has('nodes')) parts.push(nodesXml(cluster, view));
  if (sections.has('resources')) parts.push(...resourcesXml(cluster, view));
  if (sections.has('attributes')) parts.push(...attributesXml(cluster, view));
  if (sections.has('operations') || sections.has('failcounts')) parts.push(...historyXml(cluster, view));
  if (sections.has('failures')) parts.push(...around('failures', shownFailures(cluster, view).map(failureXml)));
  if (view.fencing && sections.has('fencing-succeeded'))
    parts.push(...around('fence_history', shownFencing(view).map(fencingXml)));
  if (sections.has('tickets')) parts.push(...around('tickets', shownTickets(cluster).map(ticketXml)));
  if (sections.has('bans')) parts.push(...bansXml(cluster, view));
  return parts;
}

export function resourcesXml(cluster: Cluster, view: View): Element[] {
  const { show, onlyNodes, onlyResources } = view;
  if (show.byNode && !show.inactive) return [];
  const selection = { show, nodes: onlyNodes, resources: onlyResources };
  const shown = shownResources(cluster, view);
  const resources = shown.flatMap((resource) => resourceXml(resource, selection));
  return shown.length > 0 ? [element('resources', {}, resources)] : [];
}

function attributesXml(cluster: Cluster, { onlyNodes }: View): Element[] {
  const nodes = attributesByNode(cluster, onlyNodes).map(({ node, attributes }) => {
    const entries = attributes.map(({ name, value, expected }) => element('attribute', { name, value, expected }));
    return element('node', { name: node.name }, entries);
  });
  return around('node_attributes', nodes);
}

function historyXml(cluster: Cluster, view: View): Element[] {
  const nodes = shownHistory(cluster, view);
  if (nodes.length === 0) return [];
  const shown = nodes.filter(({ resources }) => resources.length > 0);
  return [
    element(
      'node_history',
      {},
      shown.map(({ node, resources }) =>
        element(
          'node',
          { name: node.name },
          resources.map((history) => entryXml(history, view)),
        ),
      ),
    ),
  ];
}

function entryXml({ id, resource, failures, operations }: ShownHistory, view: View): Element {
  const { failCount, lastFailure } = failures;
  const attributes = {
    id: operations.length > 0 ? printableId(resource) : id,
    orphan: false,
    removed: false,
    'migration-threshold': resource.migrationThreshold,
    'fail-count': failCount > 0 ? failCount : undefined,
    'last-failure': lastFailure > 0 ? ctime(lastFailure) : undefined,
  };
  return element(
    'resource_history',
    attributes,
    operations.map((operation) => operationXml(operation, view)),
  );
}

function operationXml(operation: Element, { show }: View): Element {
  const rc = Math.max(0, int(operation.get('rc-code'), 0));
  const interval = operation.get('interval');
  const changed = int(operation.get('last-rc-change'), 0);
  const time = (name: string): string | undefined =>
    show.timing && operation.has(name) ? `${operation.get(name)}ms` : undefined;
  return element('operation_history', {
    call: operation.get('call-id'),
    task: taskText(operation),
    rc,
    rc_text: exitText(rc),
    interval: interval === undefined || interval === '0' ? undefined : `${interval}ms`,
    'last-rc-change': show.timing && changed > 0 ? ctime(changed) : undefined,
    'exec-time': time('exec-time'),
    'queue-time': time('queue-time'),
  });
}

const OMITTED_TICKET_ATTRIBUTES = new Set(['last-granted', 'expires']);

function ticketXml({ id, granted, standby, lastGranted, attributes }: Ticket): Element {
  const xml = element('ticket', {
    id,
    status: granted ? 'granted' : 'revoked',
    standby,
    'last-granted': lastGranted > -1 ? ctime(lastGranted) : undefined,
  });
  for (const name of hashOrder(attributes.keys())) {
    if (!OMITTED_TICKET_ATTRIBUTES.has(name)) xml.set(name, attributes.get(name) ?? '');
  }
  return xml;
}

function bansXml(cluster: Cluster, view: View): Element[] {
  const bans = shownBans(cluster, view).map(({ location, candidate }) => {
    const promoted = location.role === Role.promoted;
    return element('ban', {
      id: location.id,
      resource: location.resource.id,
      node: candidate.node.name,
      weight: candidate.score,
      'promoted-only': promoted,
      master_only: promoted,
    });
  });
  return around('bans', bans);
}
