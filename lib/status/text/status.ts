import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Ticket } from '../../../cib/cluster/model/constraint.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { ctime } from '../../../cib/time/ctime.js';
import { item, list, type Outline, outlineText } from '../../command/outline.js';
import { attributesByNode, connectivityText, type ShownAttribute } from '../attributes.js';
import { shownBans } from '../bans.js';
import { briefList } from '../brief.js';
import { shownFailures } from '../failures.js';
import { type FencingList, failedFencing, otherFencing } from '../fencing.js';
import { filterByName, shownResources } from '../filter.js';
import { shownHistory } from '../history.js';
import { displayName } from '../node-state.js';
import { shownTickets } from '../tickets.js';
import { includesNode, type View } from '../view.js';
import { failureText } from './failures.js';
import { historyText } from './history.js';
import { nodeList } from './nodes.js';
import { resourceText } from './resource.js';
import { maintenanceText, summaryText } from './summary.js';

/**
 * The cluster status as text.
 * @param level the indentation level
 */
export function statusText(cluster: Cluster, view: View, level = 0): string {
  const { sections } = view;
  const parts: string[] = [];
  const add = (...entries: Outline[]): void => {
    if (entries.length > 0) parts.push(outlineText(entries, level));
  };
  const summary = summaryText(cluster, view);
  const notice = sections.has('maint-mode') ? maintenanceText(cluster.options) : '';
  if (summary.length > 0 || notice !== '') {
    parts.push(outlineText(summary.length > 0 ? [list('Cluster Summary', summary)] : [], level) + notice);
  }
  if (sections.has('nodes') && cluster.nodes.some((node) => includesNode(view.onlyNodes, node))) {
    add(list('Node List', nodeList(cluster, view)));
  }
  if (sections.has('resources')) add(...resourceList(cluster, view, true));
  if (sections.has('attributes')) add(...attributeList(cluster, view));
  if (sections.has('operations') || sections.has('failcounts')) add(...historyList(cluster, view));
  for (const section of closingLists(cluster, view)) add(section);
  return parts.join('\n');
}

/** The last sections, which text and HTML share: failures, fencing, tickets and bans. */
export function closingLists(cluster: Cluster, view: View): Outline[] {
  const { sections, show } = view;
  const titled = (title: string, lines: readonly string[]): Outline[] => {
    const items = lines.map((line) => item(line));
    return items.length > 0 ? [list(title, items)] : [];
  };
  const fencing = (shown: FencingList | undefined): Outline[] => (shown ? titled(shown.title, shown.lines) : []);
  const failed = sections.has('failures') ? shownFailures(cluster, view).map((each) => failureText(each, show)) : [];
  return [
    ...titled('Failed Resource Actions', failed),
    ...fencing(failedFencing(view)),
    ...titled('Tickets', sections.has('tickets') ? shownTickets(cluster).map(ticketText) : []),
    ...(sections.has('bans') ? banList(cluster, view) : []),
    ...fencing(otherFencing(view)),
  ];
}

/**
 * The resources section.
 * @param summary add a message if it is empty
 */
export function resourceList(cluster: Cluster, view: View, summary: boolean): Outline[] {
  const { show, onlyNodes, onlyResources } = view;
  if (show.byNode && !show.inactive) return [];
  const entries: Outline[] = [];
  const brief = show.brief && !show.byNode;
  if (brief) entries.push(...briefList(filterByName(cluster.resources, onlyResources), show));
  for (const resource of shownResources(cluster, view)) {
    if (brief && isPrimitive(resource)) continue;
    entries.push(...resourceText(resource, { show, nodes: onlyNodes, resources: onlyResources }));
  }
  if (entries.length === 0 && summary) {
    entries.push(item(show.byNode ? 'No inactive resources' : show.inactive ? 'No resources' : 'No active resources'));
  }
  const title = show.byNode ? 'Inactive Resources' : show.inactive ? 'Full List of Resources' : 'Active Resources';
  return entries.length > 0 || brief ? [list(title, entries)] : [];
}

function attributeList(cluster: Cluster, { onlyNodes, show }: View): Outline[] {
  const nodes = attributesByNode(cluster, onlyNodes).map(({ node, attributes }) =>
    list(`Node: ${displayName(node, show.nodeId)}`, attributes.map(attributeItem)),
  );
  return nodes.length > 0 ? [list('Node Attributes', nodes)] : [];
}

function attributeItem(attribute: ShownAttribute): Outline {
  const note = connectivityText(attribute);
  return item(`${attribute.name.padEnd(32)}\t: ${attribute.value.padEnd(10)}${note === '' ? '' : `\t: ${note}`}`);
}

function historyList(cluster: Cluster, view: View): Outline[] {
  const nodes = shownHistory(cluster, view);
  if (nodes.length === 0) return [];
  const title = view.sections.has('operations') ? 'Operations' : 'Migration Summary';
  return [list(title, historyText(nodes, view.show))];
}

function ticketText({ id, granted, standby, lastGranted }: Ticket): string {
  const last = lastGranted > -1 ? ` last-granted="${ctime(lastGranted)}"` : '';
  return `${id}\t${granted ? 'granted' : 'revoked'}${standby ? ' [standby]' : ''}${last}`;
}

function banList(cluster: Cluster, view: View): Outline[] {
  const bans = shownBans(cluster, view).map(({ location, candidate }) => {
    const role = location.role === Role.promoted ? 'in Promoted role ' : '';
    const node = displayName(candidate.node, view.show.nodeId);
    return item(`${location.id}\tprevents ${location.resource.id} from running ${role}on ${node}`);
  });
  return bans.length > 0 ? [list('Negative Location Constraints', bans)] : [];
}
