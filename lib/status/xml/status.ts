import { historyKey } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import { executionText, exitText } from '../../../cib/cluster/history/text.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Ticket } from '../../../cib/cluster/model/constraint.js';
import { isGuest, printableId } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { hashOrder } from '../../../cib/order/hash.js';
import { ctime } from '../../../cib/time/ctime.js';
import { formatDate } from '../../../cib/time/format.js';
import { localTime } from '../../../cib/time/local.js';
import type { Element } from '../../../cib/xml/element.js';
import { escapeText } from '../../../cib/xml/serialize.js';
import { attributesByNode } from '../attributes.js';
import { shownBans } from '../bans.js';
import { shownFailures } from '../failures.js';
import { shownFencing } from '../fencing.js';
import { fencingXml } from '../fencing-history.js';
import { shownResources } from '../filter.js';
import { operationFields, type ShownHistory, shownHistory } from '../history.js';
import { featureSetOf, healthOf } from '../node-state.js';
import { type Summary, summaryOf } from '../summary.js';
import { shownTickets } from '../tickets.js';
import { includesNode, type View } from '../view.js';
import { around, element } from './make.js';
import { resourceXml } from './resource.js';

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
    operations.map((operation) => element('operation_history', operationFields(operation, view.show))),
  );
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

function summaryXml(cluster: Cluster, view: View): Element[] {
  const { sections } = view;
  const summary = summaryOf(cluster, view);
  const parts: Element[] = [];
  if (sections.has('stack'))
    parts.push(element('stack', { type: summary.stack, 'pacemakerd-state': summary.stackState }));
  if (sections.has('dc')) parts.push(dcXml(summary));
  if (sections.has('times')) parts.push(...timesXml(summary));
  if (sections.has('counts')) {
    parts.push(element('nodes_configured', { number: cluster.nodes.length }));
    const { instanceCount, disabledCount, blockedCount } = cluster;
    const counts = { number: instanceCount, disabled: disabledCount, blocked: blockedCount };
    parts.push(element('resources_configured', counts));
  }
  if (sections.has('options')) parts.push(optionsXml(cluster));
  return parts;
}

function dcXml({ dc, dcVersion, quorum, mixedVersion }: Summary): Element {
  if (!dc) return element('current_dc', { present: false });
  return element('current_dc', {
    present: true,
    version: dcVersion ?? '',
    name: dc.name,
    id: dc.id,
    with_quorum: quorum,
    mixed_version: mixedVersion,
  });
}

function timesXml({ now, localNode, written }: Summary): Element[] {
  const { time = '', user = '', client = '', origin = '' } = written;
  return [
    element('last_update', { time: ctime(now / 1000), origin: localNode }),
    element('last_change', { time, user, client, origin }),
  ];
}

function optionsXml({ options }: Cluster): Element {
  return element('cluster_options', {
    'fencing-enabled': options.fencingEnabled,
    'fencing-timeout-ms': options.fencingTimeoutMs,
    'symmetric-cluster': options.symmetric,
    'no-quorum-policy': options.noQuorumPolicy,
    'maintenance-mode': options.maintenanceMode,
    'stop-all-resources': options.stopAll,
    'priority-fencing-delay-ms': options.priorityFencingDelayMs,
    'stonith-enabled': options.fencingEnabled,
    'stonith-timeout-ms': options.fencingTimeoutMs,
  });
}

function nodesXml(cluster: Cluster, view: View): Element {
  const { show, onlyNodes, onlyResources } = view;
  const selection = { show: { ...show, resourceOnly: true }, nodes: onlyNodes, resources: onlyResources };
  const nodes = cluster.nodes.filter((node) => includesNode(onlyNodes, node));
  return element(
    'nodes',
    {},
    nodes.map((node) => {
      const attributes = {
        name: node.name,
        id: node.id,
        online: node.online,
        standby: node.standby,
        standby_onfail: node.standbyOnFail,
        maintenance: node.maintenance,
        pending: node.pending,
        unclean: node.unclean,
        health: healthOf(cluster, node),
        feature_set: featureSetOf(node),
        shutdown: node.shutdown,
        expected_up: node.expectedUp,
        is_dc: node === cluster.dc,
        resources_running: node.running.length,
        type: node.kind === 'cluster' ? 'member' : 'remote',
        id_as_resource: isGuest(node) ? node.remote.container.id : undefined,
      };
      const running = show.byNode ? node.running.flatMap((resource) => resourceXml(resource, selection)) : [];
      return element('node', attributes, running);
    }),
  );
}

function failureXml(operation: Element): Element {
  const { exit, status, interval, time } = readEntry(operation);
  return element('failure', {
    [operation.has('operation_key') ? 'op_key' : 'id']: historyKey(operation),
    node: operation.get('uname'),
    exitstatus: exitText(exit),
    exitreason: escapeReason(operation.get('exit-reason') ?? 'none'),
    exitcode: exit,
    call: operation.get('call-id'),
    status: executionText(Math.max(0, status)),
    ...(time > 0 && {
      'last-rc-change': formatDate(localTime(new Date(time)), { zone: true }),
      queued: operation.get('queue-time'),
      exec: operation.get('exec-time'),
      interval,
      task: operation.get('operation'),
    }),
  });
}

/** Pacemaker escapes the exit reason twice. */
const escapeReason = (text: string): string =>
  /[<>&"\t\n\r]/.test(text) ? escapeText(text).replaceAll('"', '&quot;') : text;
