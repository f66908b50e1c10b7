import { historyKey } from '../../cib/cluster/history/operation.js';
import { activeSpan, byAge } from '../../cib/cluster/history/order.js';
import { executionText } from '../../cib/cluster/history/text.js';
import { whereActive } from '../../cib/cluster/kinds/status.js';
import { agentCapabilities } from '../../cib/cluster/model/agent.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { historiesIn } from '../../cib/cluster/model/history.js';
import { isPrimitive, primitivesOf, printableId } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { int } from '../../cib/number/int.js';
import { ctime } from '../../cib/time/ctime.js';
import { Element } from '../../cib/xml/element.js';
import { primitiveText } from '../../lib/status/primitive.js';
import { element } from '../../lib/status/xml/make.js';
import { lookup } from '../../lib/waiting/waiting.js';
import type { ClusterJob } from './job.js';
import { lines } from './report.js';

/** These agents take a node for idle unless a line ends in `pending`, as on Pacemaker 2.1. */
const LEGACY_READERS: readonly string[] = ['azure-events', 'azure-events-az'];

/** --list-operations and --list-all-operations. */
export function listOperations({ request, cluster, node, report }: ClusterJob): undefined {
  const found = findOperations(cluster, {
    resource: request.resource,
    node: node?.name,
    active: request.command === 'list-operations',
  });
  if (found.length === 0) return;
  const shown = found.map((operation) => ({ ...operation, resource: lookup(cluster, operation.id, 'history') }));
  const hasLegacyReader = primitivesOf(cluster).some(({ agent }) => LEGACY_READERS.includes(agent.type));
  const spelled = (line: string): string => (hasLegacyReader ? line.replace(/Pending$/, 'pending') : line);
  report.show({
    text: () => lines(shown.map(operationText).map(spelled)),
    xml: () => [new Element('operations', {}, shown.map(operationXml))],
  });
}

/** An entry of the operation history. */
interface Operation {
  readonly entry: Element;
  readonly node: string;
  /** The resource id in the history. */
  readonly id: string;
}

interface Scope {
  readonly resource: string | undefined;
  readonly node: string | undefined;
  /** Only the operations of active resources, since their last start. */
  readonly active: boolean;
}

/** The recorded operations by node and resource, oldest first. */
function findOperations(cluster: Cluster, { resource, node, active }: Scope): Operation[] {
  const found: Operation[] = [];
  for (const state of cluster.cib.child('status')?.elements('node_state') ?? []) {
    const name = state.get('uname');
    if (name === undefined || (node !== undefined && name.toLowerCase() !== node.toLowerCase())) continue;
    const known = findNode(cluster, name);
    // Without fencing, the history of an offline node is ignored.
    if (!known || !(known.online || cluster.options.fencingEnabled)) continue;
    for (const history of historiesIn(state)) {
      const { id = '' } = history;
      if (resource !== undefined && id !== resource) continue;
      const entries = byAge(history.elements('lrm_rsc_op'), cluster);
      for (const entry of active ? sinceLastStart(entries) : entries) found.push({ entry, node: name, id });
    }
  }
  return found;
}

function sinceLastStart(entries: readonly Element[]): readonly Element[] {
  const { start, stop } = activeSpan(entries);
  return start < stop ? [] : entries.slice(Math.max(0, start));
}

interface ListedOperation extends Operation {
  /** Undefined if the resource no longer exists. */
  readonly resource: Resource | undefined;
}

const statusText = (entry: Element): string => executionText(int(entry.get('op-status'), -2));
const changeOf = (entry: Element): number | undefined => int(entry.get('last-rc-change'), undefined);

function operationText({ entry, node, id, resource }: ListedOperation): string {
  const or = (name: string): string => entry.get(name) ?? '(null)';
  const changed = changeOf(entry);
  const time = changed === undefined ? '' : `, last-rc-change='${ctime(changed)}', exec=${or('exec-time')}ms`;
  const facts = `node=${node}, call=${or('call-id')}, rc=${or('rc-code')}${time}`;
  return `${resourceText(resource, id)}: ${historyKey(entry)} (${facts}): ${statusText(entry)}`;
}

function resourceText(resource: Resource | undefined, id: string): string {
  if (!isPrimitive(resource)) return `Unknown resource ${id}`;
  return primitiveText(resource, {
    name: printableId(resource),
    node: whereActive(resource).node ?? resource.pendingNode,
    show: { resourceOnly: true, pending: true },
    nodes: false,
  });
}

function operationXml({ entry, node, resource }: ListedOperation): Element {
  const changed = changeOf(entry);
  return element('operation', {
    op: historyKey(entry),
    node,
    call: entry.get('call-id'),
    rc: entry.get('rc-code'),
    status: statusText(entry),
    ...(isPrimitive(resource) ? { rsc: printableId(resource), agent: agentText(resource) } : {}),
    ...(changed === undefined ? {} : { 'last-rc-change': ctime(changed), 'exec-time': entry.get('exec-time') }),
  });
}

/** In this output, a class without providers gets an empty provider field. */
function agentText({ agent }: Primitive): string {
  const provider = agentCapabilities(agent.class).provider ? agent.provider : '';
  return `${agent.class}:${provider ?? ''}:${agent.type}`;
}
